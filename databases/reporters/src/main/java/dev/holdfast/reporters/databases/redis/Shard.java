package dev.holdfast.reporters.databases.redis;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A master and its replicas, with the rules that do not depend on who promotes.
 *
 * @param name that of its group
 * @param servers those that answer
 */
record Shard(String name, Optional<Pod> master, Map<Pod, RedisServer> servers) {

    /** Whether a restart that erases a master counts. */
    static boolean needsPersistence(DatabaseConnection database) throws Unanswered {
        if (!database.option("persistence").orElse("ignored").equals("ignored")) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS,
                    "the option persistence must be ignored, or be left out");
        }
        return database.option("persistence").isEmpty();
    }

    /**
     * Says what its group needs, and adds the groups for what a failover or a restart would break.
     */
    void fill(GroupObservation group, Observation seen, boolean needsPersistence)
            throws Unanswered {
        int replicas = RedisServer.replicasToWrite(servers.values());
        group.needs(1, 1 + replicas).acked(1);
        Optional<RedisServer> leader = master.map(servers::get).filter(RedisServer::isMaster);
        if (leader.isEmpty()) {
            return;
        }
        Optional<String> full = leader.get().whyNoWrites();
        if (full.isPresent()) {
            // No number of members takes a write.
            group.needs(1, servers.size() + 1)
                    .because(
                            "%s %s, and refuses writes".formatted(master.get().name(), full.get()));
        } else {
            addTakeover(seen, master.get(), replicas);
        }
        if (needsPersistence) {
            addRestart(group, seen, master.get(), leader.get());
        }
    }

    /**
     * Neither Sentinel nor the cluster knows of these faults, so the replica that has one may be
     * chosen.
     */
    private void addTakeover(Observation seen, Pod leader, int replicasToWrite) throws Unanswered {
        List<Pod> replicas = servers.keySet().stream().filter(pod -> !pod.equals(leader)).toList();
        for (Pod pod : replicas) {
            Optional<String> why =
                    server(pod).whyNoWrites().or(() -> whyAlone(pod, replicas, replicasToWrite));
            if (why.isPresent() && !server(pod).info().is("slave_priority", "0")) {
                // Each replica serves reads, and only the master has the weight for a write.
                int weight = replicas.size() + 1;
                GroupObservation group =
                        seen.group("the writes to %s after a failover".formatted(name))
                                .member(leader, weight)
                                .needs(1, weight)
                                .withoutData()
                                .because(
                                        "%s %s, so it would refuse writes as the master"
                                                .formatted(pod.name(), why.get()));
                replicas.forEach(group::member);
                return;
            }
        }
        if (replicasToWrite > 0
                && replicas.stream().anyMatch(pod -> server(pod).login().isEmpty())) {
            seen.unseen(
                    "Without CONFIG GET and ACL GETUSER, the servers do not tell whether the replicas can sign in to a new master.");
        }
    }

    private Optional<String> whyAlone(Pod candidate, List<Pod> replicas, int needed) {
        Optional<ReplicationLogin> own = server(candidate).login();
        long refused =
                replicas.stream()
                        .filter(pod -> !pod.equals(candidate))
                        .flatMap(pod -> server(pod).login().stream())
                        .filter(login -> own.filter(it -> it.refuses(login)).isPresent())
                        .count();
        return refused > 0 && replicas.size() - 1 - refused < needed
                ? Optional.of("does not take the masterauth of the other replicas")
                : Optional.empty();
    }

    /**
     * A master that is back before a failover is still the master, and its replicas copy what it
     * has.
     */
    private void addRestart(GroupObservation group, Observation seen, Pod pod, RedisServer leader) {
        if (servers.values().stream().allMatch(RedisServer::savesNothing)) {
            group.inMemory();
        }
        if (leader.savesNothing()) {
            seen.group("%s after a restart of its master".formatted(name))
                    .member(pod)
                    .needs(1, 1)
                    .inMemory()
                    .guardOnly()
                    .because(
                            "%s saves nothing to disk, and its replicas would copy its empty data set. If it fails over before it stops, or the data is a cache, annotate its StatefulSet or its pods with %s=persistence=ignored"
                                    .formatted(pod.name(), WellKnown.REPORT_OPTIONS));
        } else if (leader.info().is("aof_enabled", "0") && !leader.settings().has("save")) {
            seen.unseen(
                    "Without CONFIG GET, a master does not tell whether it saves its data. If not, its restart erases its replicas, too.");
        }
    }

    private RedisServer server(Pod pod) {
        return requireNonNull(servers.get(pod));
    }
}

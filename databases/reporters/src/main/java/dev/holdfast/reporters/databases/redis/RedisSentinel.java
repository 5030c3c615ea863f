package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Redis and Valkey with replicas, with Sentinels or without. Each master has a group with its
 * replicas, and one that says who can replace it.
 */
public final class RedisSentinel implements Reporter {
    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        boolean withSentinels = database.option("sentinels").isEmpty();
        if (!database.option("sentinels").orElse("none").equals("none")) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS, "the option sentinels must be none, or be left out");
        }
        new Masters(database, new SentinelMap(database, withSentinels), seen).add(withSentinels);
        RedisServer.addUnseen(seen);
    }

    /** Gives each server to one master, in one round. */
    private static final class Masters {
        private final SentinelMap map;
        private final Observation seen;
        private final long maxLag;
        private final StalledReplicas stalled;
        private final boolean needsPersistence;

        /** The pods that no master has yet. */
        private final Set<Pod> left;

        /** The groups of the masters with their replicas. */
        private final List<GroupObservation> copies = new ArrayList<>();

        Masters(DatabaseConnection database, SentinelMap map, Observation seen) throws IOException {
            this.map = map;
            this.seen = seen;
            this.maxLag = RedisServer.maxLag(database);
            this.stalled = StalledReplicas.among(database, map.servers());
            this.needsPersistence = Shard.needsPersistence(database);
            this.left = new LinkedHashSet<>(database.pods());
        }

        void add(boolean withSentinels) throws Unanswered {
            Map<String, List<SentinelView>> monitored = map.byMaster();
            for (Map.Entry<String, List<SentinelView>> master : monitored.entrySet()) {
                addMonitored(master.getKey(), new SentinelElection(map, master.getValue()));
            }
            for (Map.Entry<Pod, RedisServer> server : map.servers().entrySet()) {
                if (server.getValue().isMaster() && left.contains(server.getKey())) {
                    addUnmonitored(server.getKey(), withSentinels, !monitored.isEmpty());
                }
            }
            if (copies.isEmpty() && isStandby()) {
                addStandby();
            } else {
                addRest();
            }
        }

        /** Whether the master runs elsewhere. A pod that does not answer may be it. */
        private boolean isStandby() throws Unanswered {
            boolean follows = false;
            for (RedisServer server : map.servers().values()) {
                follows |= server.whyBehind(Optional.empty(), maxLag).isEmpty();
            }
            return follows && map.servers().keySet().containsAll(left);
        }

        private void addStandby() throws Unanswered {
            seen.standby();
            left.forEach(seen.group("the replicas").needs(1, 1)::member);
            for (Map.Entry<Pod, RedisServer> server : map.servers().entrySet()) {
                MemberObservation member = seen.member(server.getKey());
                server.getValue()
                        .whyBehind(Optional.empty(), maxLag)
                        .ifPresentOrElse(member::behind, member::current);
            }
        }

        private void addMonitored(String name, SentinelElection election) throws Unanswered {
            List<Pod> pods = add("master " + name, election.master(), election.replicas(), true);
            for (Pod pod : pods) {
                MemberObservation member = seen.member(pod).serves(name);
                Optional<RedisServer> replica = map.server(pod).filter(it -> !it.isMaster());
                if (replica.isPresent() && replica.get().info().number("slave_priority") == 0) {
                    member.unelectable("has replica-priority 0");
                } else if (replica.isPresent() && !election.canPromote(pod)) {
                    member.unelectable("is not reached or not known by all Sentinels");
                } else if (replica.isPresent()) {
                    switch (map.promotion(pod)) {
                        case Promotion.Refused(String why) -> member.unelectable(why);
                        case Promotion.Untold _ ->
                                seen.unseen(
                                        "Without CLIENT LIST and ACL DRYRUN, the servers do not tell whether the Sentinels may run the commands of a failover.");
                        case Promotion.Possible _ -> {}
                    }
                }
            }
            election.fill(seen.group("the failover of " + name), name);
            election.addSentinels(seen, name);
        }

        /**
         * @param stray whether the Sentinels monitor other masters, to which clients are sent
         */
        private void addUnmonitored(Pod master, boolean withSentinels, boolean stray)
                throws Unanswered {
            for (Pod pod :
                    add("the data of " + master.name(), Optional.of(master), List.of(), !stray)) {
                MemberObservation member = seen.member(pod).serves(master.name());
                if (stray) {
                    member.behind(
                            pod.equals(master)
                                    ? "is a master that no Sentinel monitors"
                                    : "replicates a master that no Sentinel monitors");
                } else if (withSentinels && !pod.equals(master)) {
                    member.unelectable("has no Sentinel to promote it");
                }
            }
            if (!withSentinels) {
                // As a group of one, the master may restart: nobody would ever take over for it.
                seen.group("the master " + master.name())
                        .member(master)
                        .needs(1, 1)
                        .withoutData()
                        .because("no replica takes over, because there is no Sentinel");
            }
        }

        /**
         * Adds the group of a master and its replicas, and returns their pods.
         *
         * @param leads whether clients should write to this master
         */
        private List<Pod> add(String name, Optional<Pod> named, List<Pod> listed, boolean leads)
                throws Unanswered {
            GroupObservation group = seen.group(name);
            Optional<Pod> leader = named.filter(left::contains);
            Optional<RedisServer> master =
                    leader.flatMap(map::server).filter(RedisServer::isMaster);
            if (leader.isEmpty()) {
                group.withoutPod("its master");
            }
            List<Pod> pods = new ArrayList<>();
            for (Pod pod : left) {
                Optional<RedisServer> server = map.server(pod);
                boolean descends =
                        server.isPresent()
                                && master.isPresent()
                                && server.get().descendsFrom(master.get());
                if (leader.equals(Optional.of(pod))) {
                    judgeMaster(seen.member(pod), server, leads);
                } else if (descends || (listed.contains(pod) && !followsAnother(server))) {
                    Optional<String> behind =
                            server.isEmpty()
                                    ? Optional.of("does not answer")
                                    : server.get()
                                            .whyBehind(master, maxLag)
                                            .or(() -> stalled.whyBehind(pod));
                    behind.ifPresentOrElse(seen.member(pod)::behind, seen.member(pod)::current);
                } else {
                    continue;
                }
                pods.add(pod);
                group.member(pod);
            }
            pods.forEach(left::remove);
            Map<Pod, RedisServer> servers = new LinkedHashMap<>();
            pods.forEach(pod -> map.server(pod).ifPresent(server -> servers.put(pod, server)));
            new Shard(name, leader, servers).fill(group, seen, needsPersistence);
            copies.add(group);
            return pods;
        }

        /** A Sentinel never forgets a replica, also when it has gone to another master since. */
        private boolean followsAnother(Optional<RedisServer> server) throws Unanswered {
            for (Map.Entry<Pod, RedisServer> other : map.servers().entrySet()) {
                if (server.isPresent()
                        && !server.get().isMaster()
                        && other.getValue().isMaster()
                        && left.contains(other.getKey())
                        && server.get().descendsFrom(other.getValue())) {
                    return true;
                }
            }
            return false;
        }

        private static void judgeMaster(
                MemberObservation member, Optional<RedisServer> server, boolean leads) {
            if (server.isEmpty()) {
                member.silent();
            } else if (!server.get().isMaster()) {
                member.behind("is a replica, and the Sentinels take it for the master");
            } else if (server.get().isLoading()) {
                member.behind("loads its data");
            } else if (leads) {
                member.current().leader();
            }
        }

        /**
         * Sentinels in pods of their own, and servers of which nobody tells whose replicas they
         * are.
         */
        private void addRest() throws Unanswered {
            for (Pod pod : left) {
                Optional<RedisServer> server = map.server(pod);
                if (server.isEmpty() && map.hasSentinel(pod) && !map.namesServer(pod)) {
                    seen.member(pod).current();
                    continue;
                }
                Optional<String> behind =
                        server.isEmpty()
                                ? Optional.of("does not answer")
                                : server.get().whyBehind(Optional.empty(), maxLag);
                seen.member(pod)
                        .behind(behind.orElse("replicates a master that is not among the pods"));
                if (copies.isEmpty() || behind.isEmpty()) {
                    seen.group("the data of " + pod.name())
                            .member(pod)
                            .withoutPod("its master")
                            .needs(1, 1);
                } else if (server.isPresent() || !map.isOnlySentinel(pod)) {
                    copies.forEach(group -> group.member(pod));
                }
            }
        }
    }
}

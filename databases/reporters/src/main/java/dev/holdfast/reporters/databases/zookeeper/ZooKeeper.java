package dev.holdfast.reporters.databases.zookeeper;

import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.databases.lag.CatchUp.Lag;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.databases.zookeeper.ZooKeeperServer.Mode;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks each server of ZooKeeper with four-letter words. They need no login and no session, which
 * would be a write.
 */
public final class ZooKeeper implements Reporter {

    private final CatchUp catchUp;

    public ZooKeeper() {
        this(CatchUp.USUAL);
    }

    ZooKeeper(CatchUp catchUp) {
        this.catchUp = catchUp;
    }

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        Map<Pod, ZooKeeperServer> servers =
                new LinkedHashMap<>(database.each(pod -> ZooKeeperServer.ask(database, pod)));
        List<Pod> alone = having(Mode.STANDALONE, servers);
        for (Pod pod : alone) {
            seen.member(pod).current().leader();
            seen.group("server " + pod.name())
                    .member(pod)
                    .needs(1, 1)
                    .because("it is part of no ensemble");
        }
        List<Pod> rest = database.pods().stream().filter(pod -> !alone.contains(pod)).toList();
        List<Pod> leaders = having(Mode.LEADER, servers);
        if (leaders.size() > 1) {
            throw new Unanswered(
                    Kind.NONSENSE,
                    "%s and %s both say that they are the leader"
                            .formatted(leaders.get(0).name(), leaders.get(1).name()));
        }
        if (!leaders.isEmpty()) {
            ensemble(database, seen, leaders.getFirst(), rest, servers);
        } else if (!having(Mode.FOLLOWER, servers).isEmpty()) {
            throw new Unanswered(
                    Kind.UNREACHABLE, "the leader does not answer, or is none of these pods");
        } else if (!having(Mode.OBSERVER, servers).isEmpty()
                && rest.stream().filter(Pod::ready).allMatch(servers::containsKey)) {
            // An observer serves only while it has a leader, so the voters run elsewhere.
            seen.standby();
            rest.forEach(seen.group("the observers").needs(1, 1)::member);
            having(Mode.OBSERVER, servers).forEach(pod -> seen.member(pod).current());
        } else if (!rest.isEmpty()) {
            GroupObservation group =
                    seen.group("the ensemble").needs(1, 1).because("it has no leader");
            rest.forEach(group::member);
            rest.stream()
                    .filter(servers::containsKey)
                    .forEach(pod -> seen.member(pod).behind("serves no clients"));
        }
    }

    private static List<Pod> having(Mode mode, Map<Pod, ZooKeeperServer> servers) {
        return servers.entrySet().stream()
                .filter(it -> it.getValue().mode() == mode)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void ensemble(
            DatabaseConnection database,
            Observation seen,
            Pod leader,
            List<Pod> pods,
            Map<Pod, ZooKeeperServer> servers)
            throws IOException {
        ZooKeeperServer first = requireNonNull(servers.get(leader));
        Map<Pod, Voters> lists = Voters.ask(database, servers, seen);
        Voters voters =
                Optional.ofNullable(lists.get(leader))
                        .orElseThrow(() ->
                                new Unanswered(
                                        Kind.UNREACHABLE, "the leader has stopped answering"));
        lists.forEach((pod, own) -> {
            if (own.size() != voters.size()
                    || !Set.copyOf(own.pods()).equals(Set.copyOf(voters.pods()))) {
                election(seen, leader, pod, own);
            }
        });
        // A server that is part of no quorum serves no reads either.
        GroupObservation group =
                seen.group("the ensemble")
                        .quorum(voters.majority())
                        .needs(voters.majority(), voters.majority());
        voters.withoutPod().forEach(group::withoutPod);
        Map<Pod, Lag> lags = new HashMap<>();
        for (Pod pod : pods) {
            boolean votes = lists.values().stream().anyMatch(own -> own.pods().contains(pod));
            // A server that only followers list has a vote in the next election alone.
            if (!votes || voters.pods().contains(pod)) {
                group.member(pod);
            }
            MemberObservation member = seen.member(pod).votes(votes ? 1 : 0);
            @Nullable ZooKeeperServer server = servers.get(pod);
            if (server == null) {
                member.silent();
            } else if (pod.equals(leader)) {
                member.current().leader();
            } else if (server.mode() == Mode.LOOKING) {
                member.silent("follows no leader");
            } else {
                lags.put(pod, new Lag(first.changesOf(first), first.changesOf(server)));
            }
        }
        catchUp.watchReplay(
                        database, lags, pod -> first.changesOf(ZooKeeperServer.ask(database, pod)))
                .forEach((pod, lag) -> {
                    if (lag.isStalled()) {
                        seen.member(pod)
                                .behind("has not applied %d changes".formatted(lag.distance()));
                    } else {
                        seen.member(pod).current();
                    }
                });
        if (voters.pods().size() > 2) {
            seen.unseen(Mesh.UNSEEN);
        }
    }

    /**
     * Without the leader, a follower looks for a majority of its own list. The lists differ while a
     * new size is rolled out.
     */
    private static void election(Observation seen, Pod leader, Pod follower, Voters own) {
        GroupObservation group =
                seen.group("the next election")
                        .needs(own.majority(), own.majority())
                        .withoutData()
                        .member(leader, own.majority())
                        .because(
                                "%s has another list of voters than the leader, with %d servers; restart the followers first"
                                        .formatted(follower.name(), own.size()));
        own.pods().stream().filter(pod -> !pod.equals(leader)).forEach(group::member);
    }
}

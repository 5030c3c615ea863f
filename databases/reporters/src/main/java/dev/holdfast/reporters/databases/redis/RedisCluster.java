package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.redis.ClusterMap.View;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Redis Cluster and Valkey Cluster. Each shard is a group. The masters are one more, because the
 * cluster serves and promotes only while a majority of them is up.
 */
public final class RedisCluster implements Reporter {
    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        long maxLag = RedisServer.maxLag(database);
        ClusterMap map = new ClusterMap(database);
        BitSet free = new BitSet();
        free.set(0, ClusterNode.SLOTS);
        Map<ClusterNode, BitSet> owned = share(map, free);
        List<ClusterNode> voters =
                owned.entrySet().stream()
                        .filter(it -> !it.getValue().isEmpty())
                        .map(Map.Entry::getKey)
                        .toList();
        List<View> judges =
                voters.stream().flatMap(it -> map.view(it).stream()).filter(View::serves).toList();
        StalledReplicas stalled = StalledReplicas.among(database, map.servers());
        Shards shards =
                new Shards(map, judges, maxLag, stalled, Shard.needsPersistence(database), seen);
        for (Map.Entry<ClusterNode, BitSet> master : owned.entrySet()) {
            shards.add(master.getKey(), master.getValue());
        }
        for (ClusterNode node : map.nodes()) {
            if (!owned.containsKey(node)
                    && owned.keySet().stream().noneMatch(it -> follows(node, it))) {
                map.pod(node).ifPresent(pod -> seen.member(pod).behind("serves no slots"));
            }
        }
        if (!voters.isEmpty()) {
            addVote(map, voters, seen);
        }
        if (!free.isEmpty()) {
            String slots = ClusterNode.describe(free);
            seen.group(slots).lacks(1).needs(1, 1).because("no master serves " + slots);
        }
        RedisServer.addUnseen(seen);
    }

    /** The masters that have keys, with the slots that are theirs: the latest epoch wins a slot. */
    private static Map<ClusterNode, BitSet> share(ClusterMap map, BitSet free) {
        List<ClusterNode> masters = new ArrayList<>(map.nodes());
        masters.removeIf(node -> !node.is("master"));
        masters.sort(Comparator.comparingLong(ClusterNode::epoch).reversed());
        Map<ClusterNode, BitSet> owned = new LinkedHashMap<>();
        for (ClusterNode master : masters) {
            BitSet slots = (BitSet) master.slots().clone();
            slots.and(free);
            free.andNot(slots);
            // One that answers serves the slots that it claims, with or without the permission to.
            boolean claims = map.view(master).isPresent() && !master.slots().isEmpty();
            if (!slots.isEmpty() || claims || master.imports()) {
                owned.put(master, slots);
            }
        }
        return owned;
    }

    private static void addVote(ClusterMap map, List<ClusterNode> voters, Observation seen) {
        int majority = voters.size() / 2 + 1;
        // A master that does not answer gives no vote either, so the need is one for current
        // members.
        GroupObservation vote =
                seen.group("the vote of the masters")
                        .needs(majority, majority)
                        .withoutData()
                        .because(
                                "the cluster needs %d of its %d masters"
                                        .formatted(majority, voters.size()));
        for (ClusterNode master : voters) {
            Optional<Pod> pod = map.pod(master);
            if (pod.isEmpty()) {
                vote.withoutPod(nameOf(master));
            } else if (map.view(master).filter(View::serves).isPresent()) {
                vote.member(pod.get());
            } else {
                vote.behind(pod.get());
            }
        }
    }

    private static boolean follows(ClusterNode node, ClusterNode master) {
        return node.is("slave") && node.master().equals(master.id());
    }

    private static String nameOf(ClusterNode node) {
        return "node " + node.id();
    }

    /**
     * Makes the groups of the shards.
     *
     * @param judges the masters that vote now
     */
    private record Shards(
            ClusterMap map,
            List<View> judges,
            long maxLag,
            StalledReplicas stalled,
            boolean needsPersistence,
            Observation seen) {
        void add(ClusterNode master, BitSet slots) throws Unanswered {
            BitSet named = slots.isEmpty() ? master.slots() : slots;
            String name =
                    "the shard of "
                            + (named.isEmpty() ? "slots that move" : ClusterNode.describe(named));
            GroupObservation group = seen.group(name);
            Map<Pod, RedisServer> servers = new LinkedHashMap<>();
            for (ClusterNode node : map.nodes()) {
                if (!node.equals(master) && !follows(node, master)) {
                    continue;
                }
                Optional<Pod> pod = map.pod(node);
                if (pod.isEmpty()) {
                    group.withoutPod(nameOf(node));
                    continue;
                }
                group.member(pod.get());
                MemberObservation member = seen.member(pod.get());
                if (!slots.isEmpty()) {
                    member.serves("slot-" + slots.nextSetBit(0));
                }
                map.view(node).ifPresent(view -> servers.put(pod.get(), view.server()));
                if (slots.isEmpty() && !master.slots().isEmpty()) {
                    member.behind("has slots that another master owns");
                } else {
                    judge(member, node, master);
                }
            }
            new Shard(name, map.pod(master), servers).fill(group, seen, needsPersistence);
        }

        private void judge(MemberObservation member, ClusterNode node, ClusterNode master)
                throws Unanswered {
            Optional<String> behind = whyBehind(node, master);
            if (behind.isPresent()) {
                member.behind(behind.get());
                return;
            }
            View view = map.view(node).orElseThrow();
            member.current();
            if (!view.serves()) {
                member.unelectable("says that the cluster is down");
            } else if (node.equals(master)) {
                member.leader();
            } else if (node.is("nofailover")) {
                member.unelectable("has cluster-replica-no-failover");
            } else if (isTooOld(view.server())) {
                member.unelectable("has not heard of its master within the validity factor");
            }
        }

        private Optional<String> whyBehind(ClusterNode node, ClusterNode master) throws Unanswered {
            Optional<RedisServer> server = map.view(node).map(View::server);
            if (server.isEmpty()) {
                return Optional.of("does not answer");
            }
            Optional<String> own =
                    node.equals(master)
                            ? Optional.of("loads its data").filter(_ -> server.get().isLoading())
                            : server.get().whyBehind(map.view(master).map(View::server), maxLag);
            boolean known = judges.stream().allMatch(judge -> knows(judge, node));
            return own.or(() -> map.pod(node).flatMap(stalled::whyBehind))
                    .or(() ->
                            known
                                    ? Optional.empty()
                                    : Optional.of("is not reached or not known by all masters"));
        }

        /** A master votes only for a node that it knows as a replica of the one that failed. */
        private static boolean knows(View judge, ClusterNode node) {
            ClusterNode known = judge.nodes().get(node.id());
            return known != null && known.isReached() && known.master().equals(node.master());
        }

        /** The rule by which a replica does not stand for election, with the server's defaults. */
        private static boolean isTooOld(RedisServer replica) throws Unanswered {
            RedisFields settings = replica.settings();
            double factor = (double) settings.number("cluster-replica-validity-factor", 10);
            double timeout = settings.number("cluster-node-timeout", 15_000) / 1000.0;
            double limit = settings.number("repl-ping-replica-period", 10) + timeout * factor;
            return factor > 0 && replica.info().number("master_last_io_seconds_ago") > limit;
        }
    }
}

package dev.holdfast.replica;

import dev.holdfast.policy.Goal;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.SiteNeed;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.StorageSystemState.Voter;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The quorum of a storage system itself. Portworx, for example, serves no volume unless a majority
 * of its storage nodes runs, wherever the volume's copies are.
 *
 * @param up the ids of the voting nodes that run
 * @param outside the names of the voters that run and are not nodes of the cluster
 * @param unknown the names of the voters whose state is unknown
 * @param majority how many voters must run; 0 if no failure that the role asks about can take
 *     enough of them
 */
record StorageQuorum(BitSet up, List<String> outside, List<String> unknown, int majority) {

    /**
     * Counts the voters of a storage system.
     *
     * @param lost the nodes on which the storage system is treated as stopped
     */
    static StorageQuorum of(RoleContext context, StorageSystemState system, Set<String> lost) {
        BitSet up = new BitSet();
        List<String> outside = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (Voter voter : system.voters()) {
            if (voter.state() == Voter.State.Down || lost.contains(voter.node())) {
                continue;
            }
            int node = context.view().nodeId(voter.node());
            if (voter.state() == Voter.State.Unknown || (node < 0 && !system.outside())) {
                unknown.add(voter.node());
            } else if (node < 0) {
                outside.add(voter.node());
            } else if (context.isAlive(node)) {
                up.set(node);
            }
        }
        // The voters of a large cluster stay out of the search for the worst failure.
        return up.cardinality() - mostLost(context, up) >= system.majority()
                ? new StorageQuorum(new BitSet(), List.of(), List.of(), 0)
                : new StorageQuorum(up, outside, unknown, system.majority());
    }

    /**
     * Returns an upper bound on the voters that any failure which the role asks about takes at
     * once.
     */
    private static int mostLost(RoleContext context, BitSet up) {
        Topology topology = context.topology();
        int most = RoleContext.MOST_NODES;
        for (Goal goal : context.role().survive()) {
            int[] lose = context.question(goal).lose();
            int lost = lose[topology.labelled()];
            for (int domain = 0; domain < topology.labelled(); domain++) {
                lost += lose[domain] == 0 ? 0 : lose[domain] * mostInOneValue(topology, domain, up);
            }
            most = Math.max(most, lost);
        }
        return most;
    }

    private static int mostInOneValue(Topology topology, int domain, BitSet up) {
        Map<Integer, Integer> counts = new HashMap<>();
        up.stream().forEach(node -> counts.merge(topology.value(domain, node), 1, Integer::sum));
        int anywhere = counts.getOrDefault(Topology.UNKNOWN, 0);
        counts.remove(Topology.UNKNOWN);
        return anywhere + counts.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    }

    /**
     * Returns the sites that every volume of the system needs. The best case counts the unknown
     * voters as always up.
     */
    SiteNeed need(GroupSites sites, Assume assume) {
        int count = majority - (assume == Assume.BEST ? unknown.size() : 0);
        return count <= 0
                ? SiteNeed.NOTHING
                : new SiteNeed(
                        IntStream.concat(
                                        up.stream().map(sites::of),
                                        outside.stream().mapToInt(sites::outside))
                                .toArray(),
                        count);
    }
}

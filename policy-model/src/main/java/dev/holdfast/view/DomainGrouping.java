package dev.holdfast.view;

import dev.holdfast.policy.Domain;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one list of domains makes of the nodes.
 *
 * @param counts for each labelled domain how many nodes have its label, and last how many nodes
 *     there are
 */
record DomainGrouping(Topology topology, NodeClasses classes, int[] counts) {
    /** Of the nodes whose ids are below a bound. */
    static DomainGrouping of(List<Domain> domains, NodeColumn<NodeState> nodes, int bound) {
        int[] counts = new int[domains.size()];
        for (int id = 0; id < bound; id++) {
            count(domains, nodes.get(id), 1, counts);
        }
        Topology topology = Topology.of(domains, unlabelled(counts));
        NodeClasses classes = NodeClasses.EMPTY;
        for (int id = 0; id < bound; id++) {
            @Nullable NodeState node = nodes.get(id);
            if (node != null) {
                topology = topology.with(id, node);
                classes = classes.with(id, node, topology.cell(id));
            }
        }
        return new DomainGrouping(topology, classes, counts);
    }

    /** With a node that has the labels that it had. */
    DomainGrouping with(int id, @Nullable NodeState node) {
        return new DomainGrouping(topology, classes.with(id, node, topology.cell(id)), counts);
    }

    /**
     * With a node that was added or is gone, or has other labels. Only the first node with a
     * domain's label and the last one change what the other nodes are.
     *
     * @param nodes after the change
     */
    DomainGrouping relabelled(
            int id, @Nullable NodeState before, NodeColumn<NodeState> nodes, int bound) {
        @Nullable NodeState node = nodes.get(id);
        int[] counted = counts.clone();
        count(topology.domains(), before, -1, counted);
        count(topology.domains(), node, 1, counted);
        return unlabelled(counted).equals(unlabelled(counts))
                ? new DomainGrouping(topology.with(id, node), classes, counted).with(id, node)
                : of(topology.domains(), nodes, bound);
    }

    private static void count(
            List<Domain> domains, @Nullable NodeState node, int by, int[] counts) {
        for (int i = 0; node != null && i < counts.length; i++) {
            counts[i] += i == counts.length - 1 || Topology.hasLabel(domains.get(i), node) ? by : 0;
        }
    }

    private static BitSet unlabelled(int[] counts) {
        BitSet unlabelled = new BitSet();
        for (int i = 0; i < counts.length - 1; i++) {
            unlabelled.set(i, counts[i] == 0 && counts[counts.length - 1] > 0);
        }
        return unlabelled;
    }
}

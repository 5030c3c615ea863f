package dev.holdfast.replica;

import dev.holdfast.view.Topology;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Nodes of which one is enough. Where a cell (the innermost labelled domain value) has more of them
 * than a failure takes one by one, only the loss of the whole cell can matter.
 *
 * @param nodes nodes that count one by one
 * @param cells one node of each cell that counts as a whole
 */
record NodeAlternatives(int[] nodes, int[] cells) {
    static NodeAlternatives of(Topology topology, int[] nodes, int mostNodesLost) {
        if (nodes.length <= mostNodesLost) {
            return new NodeAlternatives(nodes, new int[0]);
        }
        Map<Integer, Integer> counts = new HashMap<>();
        for (int node : nodes) {
            counts.merge(topology.cell(node), 1, Integer::sum);
        }
        IntStream.Builder single = IntStream.builder();
        IntStream.Builder whole = IntStream.builder();
        for (int node : nodes) {
            int cell = topology.cell(node);
            int count = counts.getOrDefault(cell, 0);
            if (cell == Topology.UNKNOWN || (count > 0 && count <= mostNodesLost)) {
                single.add(node);
            } else if (count > 0) {
                whole.add(node);
                counts.put(cell, 0);
            }
        }
        return new NodeAlternatives(single.build().toArray(), whole.build().toArray());
    }
}

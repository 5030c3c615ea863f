package dev.holdfast.replica;

import dev.holdfast.view.Topology;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A set of nodes of which one is enough, such as those where a pod could restart, shortened for the
 * search for the worst failure.
 *
 * <p>If a zone has 200 such nodes and no goal loses more than 5 single nodes, they can only be lost
 * all together, with the zone. One entry then stands for all 200. With racks, the same is done for
 * each rack. The innermost labelled domain value is called a cell.
 *
 * @param nodes the ids of the nodes that count one by one
 * @param cells the id of one node in each cell that counts as a whole
 */
record NodeAlternatives(int[] nodes, int[] cells) {
    /**
     * Shortens a set of nodes.
     *
     * @param mostNodesLost the most single nodes that any failure in question takes
     */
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

package dev.holdfast.fit;

import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Simulates where kube-scheduler puts pods about which Holdfast has no say. */
public final class EmptiestNodes {
    private EmptiestNodes() {}

    /**
     * Places each pod on the feasible node with the most room, as kube-scheduler's default scores
     * would.
     *
     * @param pods from nodes that take no pods now
     * @return the nodes of those that fit, by the pods' keys
     */
    public static Map<String, NodeState> place(
            NodeFit fit, List<PodState> pods, List<NodeState> nodes) {
        record Room(NodeState node, int order, double left) {}
        TreeSet<Room> rooms =
                new TreeSet<>(
                        Comparator.comparingDouble(Room::left)
                                .reversed()
                                .thenComparingInt(Room::order));
        for (NodeState node : nodes) {
            if (node.ready() && node.schedulable()) {
                rooms.add(new Room(node, rooms.size(), fit.left(node)));
            }
        }
        Map<String, NodeState> hosts = new HashMap<>();
        for (PodState pod : pods) {
            rooms.stream()
                    .filter(room -> fit.takes(pod, room.node))
                    .findFirst()
                    .ifPresent(room -> {
                        fit.take(pod, room.node);
                        hosts.put(pod.key(), room.node);
                        rooms.remove(room);
                        rooms.add(new Room(room.node, room.order, fit.left(room.node)));
                    });
        }
        return hosts;
    }
}

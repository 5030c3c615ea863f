package dev.holdfast.placement;

import dev.holdfast.placement.OtherMembers.Placed;
import dev.holdfast.placement.OtherMembers.Spot;
import dev.holdfast.policy.Replication;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Nodes that are worth the same to a pod: of one class, with the same of its replica groups on
 * them. Kinds are numbers; those of nodes with nothing on them are the numbers of their classes.
 */
final class AlikeNodes {
    private final BitSet occupied = new BitSet();

    /** The occupied nodes, ascending, and their kinds. */
    private final int[] nodes;

    private final int[] kinds;
    private final int count;

    AlikeNodes(NodeClasses classes, List<RoleValue> roles, PodState pod) {
        Map<Integer, List<Object>> there = new TreeMap<>();
        for (RoleValue role : roles) {
            boolean each = tellsCopiesApart(role.role());
            for (Placed other : role.others().placed()) {
                if (other.spot() instanceof Spot.OnNode(int node)) {
                    there.computeIfAbsent(node, _ -> new ArrayList<>())
                            .add(Occupant.of(role.role(), other.pod()));
                }
                addCopies(role.role(), other.pod(), each, there);
            }
        }
        addCopies(roles.getFirst().role(), pod, true, there);
        Map<Object, Integer> alike = new HashMap<>();
        this.nodes = new int[there.size()];
        this.kinds = new int[there.size()];
        int at = 0;
        for (Map.Entry<Integer, List<Object>> node : there.entrySet()) {
            nodes[at] = node.getKey();
            occupied.set(nodes[at]);
            node.getValue().add(classes.of(nodes[at]));
            kinds[at++] =
                    classes.count() + alike.computeIfAbsent(node.getValue(), _ -> alike.size());
        }
        this.count = classes.count() + alike.size();
    }

    /** How many kinds there are. */
    int count() {
        return count;
    }

    /** The kind of a node of a class. */
    int of(int node, int some) {
        return occupied.get(node) ? kinds[Arrays.binarySearch(nodes, node)] : some;
    }

    /** The nodes with anything on them, ascending. */
    IntStream occupied() {
        return Arrays.stream(nodes);
    }

    /**
     * Whether it matters on which node the copy of another member is although its volume can spare
     * one: where several values are lost at once, or members that restart need free nodes.
     */
    private static boolean tellsCopiesApart(RoleContext role) {
        return role.role().survive().stream()
                .anyMatch(goal ->
                        goal.lose().values().stream().mapToInt(Integer::intValue).sum() > 1
                                || (goal.afterFailover() && !role.caps().isEmpty()));
    }

    /** Nodes with a copy that matters are alike to no other. */
    private static void addCopies(
            RoleContext role, PodState of, boolean each, Map<Integer, List<Object>> there) {
        for (DataVolume data : DataVolume.allOf(role.view(), of)) {
            if (data.volume() != null
                    && data.volume().copies() instanceof VolumeState.Copies.Listed listed) {
                int needed = DataVolume.needed(role.firstRole(of).volume(), listed);
                if (each || data.listedOn(role.view()).filter(role::isAlive).count() <= needed) {
                    for (VolumeState.Copy copy : listed.copies()) {
                        int node = role.view().nodeId(copy.node());
                        if (node >= 0) {
                            there.computeIfAbsent(node, _ -> new ArrayList<>()).add(copy.node());
                        }
                    }
                }
            }
        }
    }

    /** What of a member matters to others of its group that run on its node. */
    private record Occupant(
            String role,
            int votes,
            int data,
            Optional<String> rack,
            boolean local,
            boolean terminating,
            SchedulingConstraints constraints) {
        static Occupant of(RoleContext role, PodState member) {
            Replication replication = role.role().replication();
            return new Occupant(
                    role.role().name(),
                    replication.votes(member.labels()),
                    replication.data(member.labels()),
                    replication.rack().flatMap(Replication.Rack::label).map(member.labels()::get),
                    DataVolume.allOf(role.view(), member).stream()
                            .allMatch(data -> isLocal(role, data)),
                    member.terminating(),
                    member.constraints());
        }

        private static boolean isLocal(RoleContext role, DataVolume data) {
            return data.volume() == null
                    || role.view().matching(data.volume().affinity()).length == 1;
        }
    }
}

package dev.holdfast.placement;

import dev.holdfast.placement.OtherMembers.Placed;
import dev.holdfast.placement.OtherMembers.Spot;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Volume;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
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
final class InterchangeableNodes {
    private final BitSet occupied = new BitSet();

    /** What is on each occupied node. */
    private final Map<Integer, List<Object>> there = new TreeMap<>();

    /** The occupied nodes, ascending, and their kinds. */
    private final int[] nodes;

    private final int[] kinds;
    private final int count;

    InterchangeableNodes(NodeClasses classes, List<RoleValue> roles, PodState pod) {
        for (RoleValue role : roles) {
            boolean each = tellsCopiesApart(role.role());
            for (Placed other : role.others().placed()) {
                List<DataVolume> data = DataVolume.allOf(role.role().view(), other.pod());
                if (other.spot() instanceof Spot.OnNode(int node)) {
                    add(node, Occupant.of(role.role(), role.others().group(), other, data));
                    if (role.precedes(other.pod())) {
                        add(node, other.pod().name());
                    }
                }
                addCopies(role.role(), other.pod(), data, each);
            }
        }
        RoleContext first = roles.getFirst().role();
        addCopies(first, pod, DataVolume.allOf(first.view(), pod), true);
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
    int of(int node, int nodeClass) {
        return occupied.get(node) ? kinds[Arrays.binarySearch(nodes, node)] : nodeClass;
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
        boolean apart = false;
        for (Goal goal : role.role().survive()) {
            apart |=
                    role.question(goal).size() > 1
                            || (goal.afterFailover() && !role.caps().isEmpty());
        }
        return apart;
    }

    /** Nodes with a copy that matters are alike to no other. */
    private void addCopies(RoleContext role, PodState of, List<DataVolume> volumes, boolean each) {
        for (DataVolume data : volumes) {
            if (data.volume() != null
                    && data.volume().copies() instanceof Listed listed
                    && (each || !canSpareOne(role, of, listed))) {
                listed.copies().forEach(copy -> add(role.view().nodeId(copy.node()), copy.node()));
            }
        }
    }

    private static boolean canSpareOne(RoleContext role, PodState of, Listed listed) {
        Volume promise = role.firstRole(of).volume();
        int alive = 0;
        for (Copy copy : listed.copies()) {
            if (DataVolume.counts(promise, listed, copy)
                    && role.isAlive(role.view().nodeId(copy.node()))) {
                alive++;
            }
        }
        return alive > DataVolume.needed(promise, listed)
                && listed.serving().filter(node -> role.isAlive(role.view().nodeId(node))).count()
                        > 1;
    }

    private void add(int node, Object what) {
        if (node >= 0) {
            there.computeIfAbsent(node, _ -> new ArrayList<>()).add(what);
        }
    }

    /** What of a member matters to others of its group that run on its node. */
    private record Occupant(
            String role,
            String group,
            int votes,
            int data,
            Optional<String> rack,
            boolean local,
            boolean terminating,
            boolean waits,
            SchedulingConstraints constraints) {
        static Occupant of(RoleContext role, String group, Placed other, List<DataVolume> volumes) {
            PodState member = other.pod();
            boolean local = true;
            for (DataVolume data : volumes) {
                local &= data.volume() == null || role.view().matching(data.affinity()).length == 1;
            }
            Replication replication = role.role().replication();
            return new Occupant(
                    role.role().name(),
                    group,
                    replication.votes(member.labels()),
                    replication.data(member.labels()),
                    replication.rackOf(member.labels()),
                    local,
                    member.terminating(),
                    other.waits(),
                    member.constraints());
        }
    }
}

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
 * Sorts nodes into kinds that are equally good for a member, so that a policy is evaluated once per
 * kind instead of once per node. For example, on 1,000 equal nodes in three zones, the third member
 * of an etcd has five kinds to choose from: the two nodes of the other members, and any other node
 * of each zone.
 *
 * <p>Two nodes are of one kind if they have the same node class (failure domains, taints and
 * conditions), and losing either would cost the database the same members and volumes. Kinds are
 * numbers. A node that holds nothing of the database has the number of its class.
 */
final class InterchangeableNodes {
    private final BitSet occupied = new BitSet();

    /**
     * By node id, what the database has on the node. The lists are only compared for equality, so a
     * unique name in a list gives its node a kind of its own.
     */
    private final Map<Integer, List<Object>> contentsByNode = new TreeMap<>();

    /** The occupied nodes, ascending, and their kinds. */
    private final int[] nodes;

    private final int[] kinds;
    private final int count;

    InterchangeableNodes(NodeClasses classes, List<RoleValue> roles, PodState pod) {
        for (RoleValue role : roles) {
            boolean allCopiesMatter = everyCopyMatters(role.role());
            for (Placed other : role.others().placed()) {
                List<DataVolume> data = DataVolume.allOf(role.role().view(), other.pod());
                if (other.spot() instanceof Spot.OnNode(int node)) {
                    add(node, MemberTraits.of(role.role(), role.others().group(), other, data));
                    if (role.precedes(other.pod())) {
                        add(node, other.pod().name());
                    }
                }
                addCopies(role.role(), other.pod(), data, allCopiesMatter);
            }
        }
        RoleContext first = roles.getFirst().role();
        addCopies(first, pod, DataVolume.allOf(first.view(), pod), true);
        Map<Object, Integer> kindByContents = new HashMap<>();
        this.nodes = new int[contentsByNode.size()];
        this.kinds = new int[contentsByNode.size()];
        int at = 0;
        for (Map.Entry<Integer, List<Object>> node : contentsByNode.entrySet()) {
            nodes[at] = node.getKey();
            occupied.set(nodes[at]);
            node.getValue().add(classes.of(nodes[at]));
            kinds[at++] =
                    classes.count()
                            + kindByContents.computeIfAbsent(
                                    node.getValue(), _ -> kindByContents.size());
        }
        this.count = classes.count() + kindByContents.size();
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
     * Whether every node with a copy of another member's volume needs a kind of its own. Usually it
     * does not: if the volume has a spare copy, it survives the loss of that node. The shortcut is
     * not safe if the policy must survive several losses at once, or counts on a failover that a
     * required spread limits.
     */
    private static boolean everyCopyMatters(RoleContext role) {
        boolean matters = false;
        for (Goal goal : role.role().survive()) {
            matters |=
                    role.question(goal).size() > 1
                            || (goal.afterFailover() && !role.caps().isEmpty());
        }
        return matters;
    }

    /** Gives each node with a copy that matters a kind of its own. */
    private void addCopies(
            RoleContext role, PodState of, List<DataVolume> volumes, boolean allCopiesMatter) {
        for (DataVolume data : volumes) {
            if (data.volume() != null
                    && data.volume().copies() instanceof Listed listed
                    && (allCopiesMatter || !canSpareOne(role, of, listed))) {
                listed.copies().forEach(copy -> add(role.view().nodeId(copy.node()), copy.node()));
            }
        }
    }

    private static boolean canSpareOne(RoleContext role, PodState of, Listed listed) {
        Volume volumeRule = role.firstRole(of).volume();
        int alive = 0;
        for (Copy copy : listed.copies()) {
            if (DataVolume.counts(volumeRule, listed, copy)
                    && role.isAlive(role.view().nodeId(copy.node()))) {
                alive++;
            }
        }
        return alive > DataVolume.needed(volumeRule, listed)
                && listed.serving().filter(node -> role.isAlive(role.view().nodeId(node))).count()
                        > 1;
    }

    private void add(int node, Object content) {
        if (node >= 0) {
            contentsByNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(content);
        }
    }

    /** The traits of a member that matter to another member on the same node. */
    private record MemberTraits(
            String role,
            String group,
            int votes,
            int data,
            Optional<String> rack,
            boolean local,
            boolean terminating,
            boolean waits,
            SchedulingConstraints constraints) {
        static MemberTraits of(
                RoleContext role, String group, Placed other, List<DataVolume> volumes) {
            PodState member = other.pod();
            boolean local = true;
            for (DataVolume data : volumes) {
                local &= data.volume() == null || role.view().matching(data.affinity()).length == 1;
            }
            Replication replication = role.role().replication();
            return new MemberTraits(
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

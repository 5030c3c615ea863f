package dev.holdfast.placement.member;

import dev.holdfast.placement.member.OtherMembers.Placed;
import dev.holdfast.placement.member.OtherMembers.Spot;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Volume;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.Copy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes what a member's database has on each node: other members, and copies of volumes. Two
 * nodes of one class with equal descriptions are equally good for the member, because losing either
 * would cost the database the same.
 */
final class DatabaseOnNodes {
    /**
     * By node id. The lists are only compared for equality, so a unique name in a list sets its
     * node apart.
     */
    private final Map<Integer, List<Object>> contentsByNode = new HashMap<>();

    private DatabaseOnNodes() {}

    static NodeTrait of(List<OwnGroup> groups, PodState pod) {
        DatabaseOnNodes found = new DatabaseOnNodes();
        groups.forEach(found::addOtherMembers);
        RoleContext first = groups.getFirst().context();
        found.addCopies(
                first, pod, DataVolume.allOf(first.view(), pod), /* allCopiesMatter= */ true);
        return new NodeTrait.Holds(found.contentsByNode);
    }

    private void addOtherMembers(OwnGroup group) {
        RoleContext role = group.context();
        boolean allCopiesMatter = everyCopyMatters(role);
        for (Placed other : group.others().placed()) {
            List<DataVolume> data = DataVolume.allOf(role.view(), other.pod());
            if (other.spot() instanceof Spot.OnNode(int node)) {
                add(node, MemberTraits.of(role, group.others().group(), other, data));
                // Where its copies matter, it also matters which member is lost together with the
                // pod.
                boolean ownCopies =
                        data.stream()
                                .anyMatch(each ->
                                        FollowingCopy.follows(role.view(), each)
                                                || !copiesThatMatter(
                                                                role,
                                                                other.pod(),
                                                                each,
                                                                allCopiesMatter)
                                                        .isEmpty());
                if (ownCopies || group.precedes(other.pod())) {
                    add(node, other.pod().name());
                }
            }
            addCopies(role, other.pod(), data, allCopiesMatter);
        }
    }

    /**
     * Whether every node with a copy of another member's volume must be set apart. Usually it does
     * not: if the volume has a spare copy, it survives the loss of that node. The shortcut is not
     * safe if the policy must survive several losses at once, or counts on a failover that a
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

    /** Sets apart each node with a copy that matters. */
    private void addCopies(
            RoleContext role, PodState of, List<DataVolume> volumes, boolean allCopiesMatter) {
        for (DataVolume data : volumes) {
            copiesThatMatter(role, of, data, allCopiesMatter)
                    .forEach(copy -> add(role.view().nodeId(copy.node()), copy.node()));
        }
    }

    private static List<Copy> copiesThatMatter(
            RoleContext role, PodState of, DataVolume data, boolean allCopiesMatter) {
        return data.volume() != null
                        && data.volume().copies() instanceof Listed listed
                        && (allCopiesMatter || !canSpareOne(role, of, listed))
                ? listed.copies()
                : List.of();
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
            boolean replicated,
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
                    volumes.stream().anyMatch(DataVolume::isListed),
                    member.terminating(),
                    other.waits(),
                    member.constraints());
        }
    }
}

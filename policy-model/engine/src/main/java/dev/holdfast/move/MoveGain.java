package dev.holdfast.move;

import dev.holdfast.fit.Successor;
import dev.holdfast.move.MemberGroups.Group;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** On which nodes one member improves a failing goal. Nodes that are alike are judged once. */
final class MoveGain {
    private final ClusterView view;
    private final MemberGroups all;
    private final PodState pod;
    private final List<Group> groups;
    private final GoalStanding now;

    MoveGain(ClusterView view, MemberGroups all, PodState pod) {
        this.view = view;
        this.all = all;
        this.pod = pod;
        this.groups = all.of(pod);
        this.now = all.standing(groups, pod);
    }

    /** The member's replica groups. */
    List<Group> groups() {
        return groups;
    }

    /** Whether a goal fails for one of them. */
    boolean isNeeded() {
        return now.fails();
    }

    boolean isOn(String node) {
        return isNeeded() && all.standing(groups, pod.runningOn(node)).isNearerThan(now);
    }

    boolean keepsGoalsOn(String node) {
        return all.standing(groups, pod.runningOn(node)).isAsNearAs(now);
    }

    boolean keepsMarginsOn(String node) {
        return all.standing(groups, pod.runningOn(node)).keepsMarginsOf(now);
    }

    /** Those that the member and its volumes can use, by name; fewer if the work is used up. */
    List<NodeState> nodes(MemberGroups.Work work) {
        List<NodeState> found = new ArrayList<>();
        if (!isNeeded()) {
            return found;
        }
        List<NodeAffinity> volumes = UsableNodes.volumeAffinities(view, pod);
        List<NodeClasses> classes =
                view.policiesOf(pod).stream().map(its -> view.classes(its.policy())).toList();
        BitSet occupied = occupied();
        List<FollowingCopy> following = FollowingCopy.among(view, DataVolume.allOf(view, pod));
        Map<List<Object>, Boolean> free = new HashMap<>();
        for (int id : view.matching(Successor.of(view, pod).constraints().affinity())) {
            @Nullable NodeState node = view.node(id);
            work.add(5);
            if (node == null
                    || !node.ready()
                    || work.isUsedUp()
                    || !volumes.stream().allMatch(affinity -> affinity.matches(node))) {
                continue;
            }
            List<Object> kind =
                    List.of(
                            classes.stream().map(its -> its.of(id)).toList(),
                            following.stream().map(copy -> copy.places().on(node)).toList());
            if (occupied.get(id)
                    ? isOn(node.name())
                    : free.computeIfAbsent(kind, _ -> isOn(node.name()))) {
                found.add(node);
            }
        }
        found.sort(Comparator.comparing(NodeState::name));
        return found;
    }

    /** The nodes with a member of the groups, or with a copy of a member's volume. */
    private BitSet occupied() {
        BitSet occupied = new BitSet();
        for (Group group : groups) {
            for (PodState member : group.members()) {
                member.node().map(view::nodeId).filter(id -> id >= 0).ifPresent(occupied::set);
                DataVolume.allOf(view, member)
                        .forEach(data -> data.listedOn(view).forEach(occupied::set));
            }
        }
        return occupied;
    }
}

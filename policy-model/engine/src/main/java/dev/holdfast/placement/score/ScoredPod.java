package dev.holdfast.placement.score;

import dev.holdfast.placement.goals.RankedPlaces;
import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.placement.member.OtherMembers;
import dev.holdfast.placement.member.OwnGroup;
import dev.holdfast.placement.nodes.NodeSites;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.placement.siblings.CurrentCopies;
import dev.holdfast.placement.siblings.Peers;
import dev.holdfast.placement.siblings.SiblingNodes;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Role;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorkKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A pod whose nodes are being scored, with all that the criteria read.
 *
 * @param weight the {@code dataLocality.weight} of its role, or the default
 * @param member present for a member of a policy
 * @param midRollout the member with the old pods of a rolling update counted, if there are any
 * @param copies those that it should run beside
 * @param siblings for a member only the expected nodes of pending members, since its groups have
 *     the others
 */
public record ScoredPod(
        ClusterView view,
        PodState pod,
        NodeSites sites,
        int weight,
        Optional<OfPolicy> member,
        Optional<OfPolicy> midRollout,
        CurrentCopies copies,
        Peers.Plan siblings) {
    /** A member, and how its goals turn out on each node. */
    public record OfPolicy(MemberToPlace facts, RankedPlaces places) {}

    /** Describes a pod without a policy. Its siblings are the other pods of its controller. */
    public static ScoredPod withLocality(ClusterView view, PodState pod) {
        NodeSites sites = NodeSites.of(view, List.of());
        CurrentCopies copies = copiesOf(view, pod);
        List<PodState> sharers = VolumeInUse.sharers(view, pod);
        // Without copies, kube-scheduler's own spreading is enough.
        List<PodState> siblings =
                copies.isEmpty()
                        ? List.of()
                        : view.siblings(pod).stream()
                                .filter(other ->
                                        !other.terminating()
                                                && !other.finished()
                                                && !sharers.contains(other))
                                .toList();
        List<Integer> placed =
                siblings.stream()
                        .flatMap(other -> other.place().stream())
                        .map(view::nodeId)
                        .filter(id -> id >= 0)
                        .toList();
        List<PodState> pending =
                siblings.stream().filter(other -> other.place().isEmpty()).toList();
        Peers peers =
                new Peers(
                        view,
                        sites,
                        pod,
                        placed,
                        pending,
                        _ -> true,
                        other -> copiesOf(view, other));
        return new ScoredPod(
                view,
                pod,
                sites,
                DataLocality.DEFAULT.weight(),
                Optional.empty(),
                Optional.empty(),
                copies,
                peers.plan(placed, /* hasLedger= */ false));
    }

    /** Returns the copies that a pod without a policy should run beside. */
    public static CurrentCopies copiesOf(ClusterView view, PodState pod) {
        return StorkKey.NO_SCORES.isSet(view, pod)
                ? CurrentCopies.NONE
                : CurrentCopies.of(view, DataVolume.allOf(view, pod));
    }

    /** Describes a member. Its siblings are the other members of its first replica group. */
    public static ScoredPod ofMember(
            MemberToPlace member, RankedPlaces places, Optional<OfPolicy> midRollout) {
        OwnGroup group = member.groups().getFirst();
        RoleContext role = group.context();
        NodeSites sites = NodeSites.of(member.view(), role.topology().domains());
        CurrentCopies copies = copiesOf(role, member.pod());
        return new ScoredPod(
                member.view(),
                member.pod(),
                sites,
                role.role().dataLocality().weight(),
                Optional.of(new OfPolicy(member, places)),
                midRollout,
                copies,
                copies.isEmpty()
                        ? new Peers.Plan(0, () -> new SiblingNodes(sites, List.of(), Set.of()))
                        : peers(group, sites)
                                .plan(List.of(), /* hasLedger= */ member.isEnforced()));
    }

    private static Peers peers(OwnGroup group, NodeSites sites) {
        RoleContext role = group.context();
        OtherMembers others = group.others();
        List<Integer> placed = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (OtherMembers.Placed other : others.placed()) {
            names.add(other.pod().name());
            if (other.spot() instanceof OtherMembers.Spot.OnNode(int node)
                    && !group.precedes(other.pod())) {
                placed.add(node);
            }
        }
        return new Peers(
                role.view(),
                sites,
                group.pod(),
                placed,
                others.waiting(),
                other ->
                        !names.contains(other.name())
                                && role.members().groupsOf(other).contains(others.group()),
                other -> copiesOf(role, other));
    }

    private static CurrentCopies copiesOf(RoleContext context, PodState member) {
        Role role = context.role();
        return seeksData(role)
                ? CurrentCopies.of(context.view(), DataVolume.of(context.view(), role, member))
                : CurrentCopies.NONE;
    }

    private static boolean seeksData(Role role) {
        DataLocality wanted = role.dataLocality();
        return wanted.mode() != DataLocality.Mode.Off
                && wanted.weight() > 0
                && !role.volume().isAlwaysAvailable();
    }

    /** Returns the copies that would follow the pod, unless it does not seek its data. */
    List<FollowingCopy> following() {
        return member.map(its -> its.facts().firstRole())
                .map(role ->
                        seeksData(role.role())
                                ? DataVolume.of(view, role.role(), pod).stream()
                                        .flatMap(data -> FollowingCopy.of(view, pod, data).stream())
                                        .toList()
                                : List.<FollowingCopy>of())
                .orElseGet(() -> followingOf(view, pod));
    }

    /** Returns the copies that would follow a pod without a policy. */
    public static List<FollowingCopy> followingOf(ClusterView view, PodState pod) {
        return StorkKey.NO_SCORES.isSet(view, pod)
                ? List.of()
                : FollowingCopy.among(view, DataVolume.allOf(view, pod));
    }

    /** Estimates the work of preparing the {@link Criteria}, in the unit of {@code WorkLimit}. */
    public long work() {
        return siblings.work();
    }

    /**
     * Returns the trait of a criterion that reads a node's zone, its rack or the state of its
     * storage.
     */
    NodeTrait nodeSite() {
        return new NodeTrait.ItsSite(sites);
    }

    /** Returns the node with an id that a criterion is asked about. */
    NodeState node(int id) {
        return Objects.requireNonNull(view.node(id));
    }
}

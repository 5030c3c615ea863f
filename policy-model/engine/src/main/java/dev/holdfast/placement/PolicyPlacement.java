package dev.holdfast.placement;

import dev.holdfast.placement.filter.FilteredNodes;
import dev.holdfast.placement.goals.RankedPlaces;
import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.placement.nodes.Lazy;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.placement.score.Criteria;
import dev.holdfast.placement.score.NodeScore;
import dev.holdfast.placement.score.ScoredPod;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Places a member by one policy. A node is better if the database survives more of the policy's
 * goals, such as the loss of a zone, with the member there. Nodes are given by their ids.
 *
 * @param member without the old pods that a rolling update is about to remove
 * @param volumeNode the node where another pod uses a volume of the member
 * @param midRollout the placement in which those old pods count, too; empty if there are none
 */
public record PolicyPlacement(
        MemberToPlace member,
        FilteredNodes filtered,
        RankedPlaces places,
        Supplier<ScoredPod> scored,
        Supplier<Criteria> criteria,
        Optional<VolumeNode> volumeNode,
        Optional<PolicyPlacement> midRollout) {
    /** A node where a volume is in use, and what speaks against it all the same. */
    public record VolumeNode(VolumeInUse volume, int id, Optional<ReasonCode> refusal) {}

    /**
     * Runs the filters, and evaluates the goals. Scores are computed when they are first asked for.
     */
    public static PolicyPlacement of(MemberToPlace member, WorkLimit limit) {
        Optional<MemberToPlace> afterRollout = member.afterRollout();
        List<NodeTrait> reads = new ArrayList<>(RankedPlaces.reads(member));
        afterRollout.ifPresent(lasting -> reads.add(lasting.contents()));
        // The filters count all running pods, as kube-scheduler does for a hard constraint.
        FilteredNodes filtered = FilteredNodes.of(member, reads);
        PolicyPlacement withAllPods =
                of(member, filtered, limit, volumeNode(member), Optional.empty());
        return afterRollout
                .map(lasting ->
                        of(
                                lasting,
                                filtered,
                                limit,
                                withAllPods.volumeNode,
                                Optional.of(withAllPods)))
                .orElse(withAllPods);
    }

    private static PolicyPlacement of(
            MemberToPlace member,
            FilteredNodes filtered,
            WorkLimit limit,
            Optional<VolumeNode> volumeNode,
            Optional<PolicyPlacement> midRollout) {
        RankedPlaces places = new RankedPlaces(member, filtered, limit.units);
        Supplier<ScoredPod> scored =
                new Lazy<>(() ->
                        ScoredPod.ofMember(
                                member,
                                places,
                                midRollout.map(
                                        all -> new ScoredPod.OfPolicy(all.member, all.places))));
        Supplier<Criteria> criteria = new Lazy<>(() -> new Criteria(scored.get()));
        return new PolicyPlacement(
                member, filtered, places, scored, criteria, volumeNode, midRollout);
    }

    /** Returns the placement in which all pods count, also the old ones of a rolling update. */
    PolicyPlacement withAllPods() {
        return midRollout.orElse(this);
    }

    /** Returns the work of evaluating the goals, in the unit of {@link WorkLimit}. */
    long work() {
        return places.work() + (midRollout.isPresent() ? midRollout.get().work() : 0);
    }

    /**
     * Returns the first reason against a node: that of a filter, or else that the goals turn out
     * better elsewhere.
     *
     * @param minRank the least rank that is allowed. It is {@link RankedPlaces#best} until the
     *     member has waited
     */
    public Optional<ReasonCode> refusal(int node, int minRank) {
        return isVolumeNode(node) ? volumeNode.orElseThrow().refusal : usualRefusal(node, minRank);
    }

    private Optional<ReasonCode> usualRefusal(int node, int minRank) {
        return filtered.refusal(node).or(() -> places.refusal(node, minRank));
    }

    NodeScore score(int node) {
        return criteria.get().score(node);
    }

    /**
     * Writes the {@link #refusal} of each node that is still allowed, as {@link
     * NodeFilter#verdicts} does.
     */
    void verdicts(int[] nodes, int minRank, byte[] into) {
        IntFunction<Byte> usual =
                filtered.groups().cached(node -> NodeFilter.verdict(usualRefusal(node, minRank)));
        for (int i = 0; i < into.length; i++) {
            if (into[i] == NodeFilter.ALLOWED) {
                into[i] =
                        isVolumeNode(nodes[i])
                                ? NodeFilter.verdict(refusal(nodes[i], minRank))
                                : usual.apply(nodes[i]);
            }
        }
    }

    /**
     * Returns the best rank among the offered nodes that are allowed so far, and that pass the
     * filters.
     */
    int bestOf(int[] offered, byte[] verdicts) {
        int best = RankedPlaces.NO_RANK;
        for (int i = 0; i < verdicts.length; i++) {
            if (verdicts[i] == NodeFilter.ALLOWED && filtered.refusal(offered[i]).isEmpty()) {
                best = Math.max(best, places.rank(offered[i]));
            }
        }
        return best;
    }

    /**
     * Whether a preset made this policy for a question only. It is not stored, so the extender does
     * not know it.
     */
    boolean isOnlySuggested() {
        PolicyMembers policy = member.policy();
        return policy.policy().generated()
                && policy.policy().generatedState().isEmpty()
                && !policy.isEnforced();
    }

    /** Returns the volume in use, if this policy keeps the member from its node. */
    Optional<VolumeInUse> refusedVolume() {
        return volumeNode
                .filter(its -> member.isEnforced() && its.refusal.isPresent())
                .map(VolumeNode::volume);
    }

    private boolean isVolumeNode(int node) {
        return volumeNode.isPresent() && volumeNode.get().id == node;
    }

    private static Optional<VolumeNode> volumeNode(MemberToPlace member) {
        return VolumeInUse.of(member.view(), member.pod()).stream()
                .findFirst()
                .map(used -> {
                    int id = member.view().nodeId(used.node().name());
                    return new VolumeNode(used, id, FilteredNodes.besideVolumeInUse(member, id));
                });
    }
}

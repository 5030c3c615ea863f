package dev.holdfast.placement;

import dev.holdfast.placement.nodes.Lazy;
import dev.holdfast.placement.nodes.NodeSites;
import dev.holdfast.placement.score.Criteria;
import dev.holdfast.placement.score.NodeScore;
import dev.holdfast.placement.score.Points;
import dev.holdfast.placement.score.Preference;
import dev.holdfast.placement.score.ScoredPod;
import dev.holdfast.placement.siblings.CurrentCopies;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorkKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Scores the nodes for a pod without a policy, in a namespace with locality. It uses the same
 * {@link Criteria} as a member, and refuses nothing: that is left to {@link LocalityLimits}.
 */
public final class LocalityScorer implements NodeScorer {

    /** Why no node is preferred for the pod's data. */
    public enum Abstention {
        /** No current copy is known of a volume that may have one. */
        UNKNOWN,
        /** The pod's volumes are new, or it reaches them through a file server. */
        NO_GAIN,

        /** It has the annotation by which Stork gives no scores. */
        DISABLED
    }

    private final IntPredicate refused;
    private final CurrentCopies copies;
    private final Optional<Abstention> abstention;
    private final boolean hasScores;
    private final Supplier<ScoredPod> scored;
    private final Supplier<Criteria> criteria;

    /**
     * @param refused tests the nodes that {@link LocalityLimits} refuse, which get no points
     */
    LocalityScorer(ClusterView view, PodState pod, IntPredicate refused) {
        this.refused = refused;
        this.copies = ScoredPod.copiesOf(view, pod);
        this.abstention =
                copies.isEmpty()
                                && VolumeInUse.of(view, pod).isEmpty()
                                && !fitsOnlySomeNodes(view, pod)
                        ? Optional.of(withoutCopies(view, pod))
                        : Optional.empty();
        this.hasScores =
                abstention.isEmpty()
                        || (abstention.get() != Abstention.UNKNOWN
                                && NodeSites.of(view, List.of()).withoutStorage().stream()
                                        .anyMatch(
                                                node -> UsableNodes.lacksStorage(view, pod, node)));
        this.scored = new Lazy<>(() -> ScoredPod.withLocality(view, pod));
        this.criteria = new Lazy<>(() -> new Criteria(scored.get()));
    }

    /** Returns why no node is preferred for the pod's data, or empty if some node is. */
    public Optional<Abstention> abstention() {
        return abstention;
    }

    /** Whether a new volume follows the pod, and some nodes have no room for it. */
    private static boolean fitsOnlySomeNodes(ClusterView view, PodState pod) {
        return ScoredPod.followingOf(view, pod).stream()
                .mapToInt(copy -> copy.nodes().reached().cardinality())
                .anyMatch(nodes -> nodes > 0 && nodes < view.nodeCount());
    }

    private static Abstention withoutCopies(ClusterView view, PodState pod) {
        if (StorkKey.NO_SCORES.isSet(view, pod)) {
            return Abstention.DISABLED;
        }
        return DataVolume.allOf(view, pod).stream()
                        .anyMatch(data ->
                                data.unbound()
                                        || data.awaitsCopies()
                                        || (data.isListed() && !data.attracts()))
                ? Abstention.NO_GAIN
                : Abstention.UNKNOWN;
    }

    private NodeScore score(int node) {
        return hasScores ? criteria.get().score(node) : NodeScore.ZERO;
    }

    @Override
    public boolean hasScores() {
        return hasScores;
    }

    @Override
    public int compare(int node, int other) {
        return score(node).compareTo(score(other));
    }

    @Override
    public void scores(int[] nodes, byte[] into) {
        Points.of(nodes, node -> refused.test(node) ? NodeScore.ZERO : score(node), into);
    }

    @Override
    public Set<Preference> preferences(int node, int other) {
        return score(node).over(score(other));
    }

    @Override
    public int[] dataNodes() {
        return copies.common().stream().mapToInt(Integer::intValue).toArray();
    }

    @Override
    public boolean isOfPolicy() {
        return false;
    }

    @Override
    public long work() {
        return hasScores ? scored.get().work() : 0;
    }
}

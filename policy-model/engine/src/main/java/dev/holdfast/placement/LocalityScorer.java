package dev.holdfast.placement;

import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorkKey;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Scores the nodes for a pod without a policy, in a namespace with locality. It prefers the node
 * where the pod's volume is in use, then nodes away from the other pods of its controller, then
 * nodes with a copy. It refuses nothing: that is left to {@link LocalityLimits}.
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

    private final ClusterView view;
    private final PodState pod;
    private final IntPredicate refused;
    private final NodeSites sites;
    private final Optional<Abstention> abstention;
    private final CurrentCopies copies;
    private final Supplier<Peers.Ranking> ranking;
    private final boolean hasScores;
    private final Optional<VolumeInUse> inUse;

    LocalityScorer(ClusterView view, PodState pod, IntPredicate refused) {
        this.refused = refused;
        this.view = view;
        this.pod = pod;
        this.sites = NodeSites.of(view, List.of());
        this.inUse = VolumeInUse.of(view, pod).stream().findFirst();
        this.copies = copiesOf(pod);
        this.abstention =
                copies.isEmpty() && inUse.isEmpty()
                        ? Optional.of(withoutCopies())
                        : Optional.empty();
        this.ranking = new Lazy<>(this::ranking);
        this.hasScores =
                abstention.isEmpty()
                        || (abstention.get() != Abstention.UNKNOWN
                                && sites.withoutStorage().stream()
                                        .anyMatch(
                                                node -> UsableNodes.lacksStorage(view, pod, node)));
    }

    /** Returns why no node is preferred for the pod's data, or empty if some node is. */
    public Optional<Abstention> abstention() {
        return abstention;
    }

    private CurrentCopies copiesOf(PodState anyPod) {
        return StorkKey.NO_SCORES.isSet(view, anyPod)
                ? CurrentCopies.NONE
                : CurrentCopies.of(view, DataVolume.allOf(view, anyPod));
    }

    private Abstention withoutCopies() {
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

    /**
     * Siblings count only if the pod has copies. Otherwise kube-scheduler's own spreading is
     * enough.
     */
    private Peers.Ranking ranking() {
        List<PodState> sharers = VolumeInUse.sharers(view, pod);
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
        return new Peers(view, sites, pod, placed, pending, _ -> true, this::copiesOf)
                .ranking(placed, false);
    }

    private boolean isScored(int id) {
        @Nullable NodeState node = view.node(id);
        return hasScores && node != null && !UsableNodes.lacksStorage(view, pod, node);
    }

    private NodeScore score(int node) {
        if (!isScored(node)) {
            return NodeScore.EXCLUDED;
        }
        NodeScore usual = ranking.get().nodes().addTo(NodeScore.PLAIN, node);
        return inUse.map(used -> usual.given(used, view, node)).orElse(usual);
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
        NodeScore[] scores = new NodeScore[into.length];
        Arrays.fill(scores, NodeScore.EXCLUDED);
        int[] lastOfZone = new int[sites.zoneCount() + 1];
        Arrays.fill(lastOfZone, -1);
        for (int i = 0; i < scores.length; i++) {
            if (isScored(nodes[i])) {
                int zone = sites.zone(nodes[i]) - NodeSites.NONE;
                int last = lastOfZone[zone];
                scores[i] =
                        last >= 0
                                        && inUse.isEmpty()
                                        && ranking.get().nodes().areAlike(nodes[i], nodes[last])
                                ? scores[last]
                                : score(nodes[i]);
                lastOfZone[zone] = i;
            }
        }
        NodeScore.points(scores, i -> refused.test(nodes[i]), into);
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
        return hasScores ? ranking.get().work() : 0;
    }
}

package dev.holdfast.placement;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StatefulSetState;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scores of a pod without a policy, where locality is switched on. It refuses no node and holds
 * no pod.
 */
public final class LocalityDecision implements PlacementDecision {

    /** Why a pod is not drawn to its copies. */
    public enum Abstention {
        /** No current copy is known of a volume that may have one. */
        UNKNOWN,
        /** Its volumes are new, or a file server is between them and the pod. */
        NO_GAIN,

        /** A sibling may be on its way to a node, which only kube-scheduler knows. */
        SIBLING_PENDING
    }

    private final ClusterView view;
    private final PodState pod;
    private final NodeSites sites;
    private final Optional<Abstention> abstention;
    private final CurrentCopies copies;
    private final NodeRanking ranking;
    private final boolean hasScores;
    private final Optional<VolumeInUse> inUse;

    /** For a pod that it {@link #covers}, whatever policy the view has for it. */
    public LocalityDecision(ClusterView view, PodState pod) {
        this.view = view;
        this.pod = pod;
        this.sites = NodeSites.of(view, List.of());
        this.inUse = VolumeInUse.of(view, pod).stream().findFirst();
        CurrentCopies found = copiesOf(pod);
        List<PodState> sharers = VolumeInUse.sharers(view, pod);
        List<PodState> siblings =
                found.isEmpty()
                        ? List.of()
                        : view.siblings(pod).stream()
                                .filter(other -> !other.terminating() && !other.finished())
                                .filter(other -> !sharers.contains(other))
                                .toList();
        this.abstention =
                found.isEmpty() && inUse.isEmpty()
                        ? Optional.of(withoutCopies())
                        : despiteCopies(siblings);
        this.copies = abstention.isEmpty() ? found : CurrentCopies.NONE;
        this.ranking =
                abstention.isEmpty()
                        ? ranking(siblings)
                        : new NodeRanking(sites, copies, List.of(), Set.of());
        this.hasScores =
                abstention.isEmpty()
                        || (abstention.get() != Abstention.UNKNOWN
                                && sites.withoutStorage().stream()
                                        .anyMatch(
                                                node -> UsableNodes.lacksStorage(view, pod, node)));
    }

    /**
     * Whether locality is switched on for a pod. A command does not know the service's
     * configuration, so there the webhook's label speaks for a namespace without one.
     */
    public static boolean covers(ClusterView view, PodState pod) {
        return mayCover(pod)
                && view.locality(pod.namespace())
                        .orElseGet(() ->
                                WellKnown.PREFERRED.equals(pod.labels().get(WellKnown.LOCALITY))
                                        && (pod.marked()
                                                || !pod.scheduler().equals(Schedulers.DEFAULT)));
    }

    /** Whether it covers a pod in a namespace where it is switched on. */
    public static boolean mayCover(PodState pod) {
        return !pod.claims().isEmpty()
                && !WellKnown.OFF.equalsIgnoreCase(pod.labels().get(WellKnown.LOCALITY))
                && pod.owner().filter(owner -> owner.kind().equals("DaemonSet")).isEmpty();
    }

    /** Empty if the pod is drawn to its copies, or to where its volume is in use. */
    public Optional<Abstention> abstention() {
        return abstention;
    }

    private CurrentCopies copiesOf(PodState some) {
        return CurrentCopies.of(view, DataVolume.allOf(view, some));
    }

    private Abstention withoutCopies() {
        return DataVolume.allOf(view, pod).stream()
                        .anyMatch(data ->
                                data.unbound()
                                        || data.awaitsCopies()
                                        || (data.isListed() && !data.attracts()))
                ? Abstention.NO_GAIN
                : Abstention.UNKNOWN;
    }

    private Optional<Abstention> despiteCopies(List<PodState> siblings) {
        return inUse.isEmpty() && !VolumeInUse.tiesReplicas(view, pod) && mayMiss(siblings)
                ? Optional.of(Abstention.SIBLING_PENDING)
                : Optional.empty();
    }

    /**
     * Whether kube-scheduler may have chosen a node for a sibling, and the view does not show it.
     */
    private boolean mayMiss(List<PodState> siblings) {
        Optional<StatefulSetState> set = CopyAssignment.statefulSet(view, pod);
        boolean inOrder = set.filter(its -> !its.parallel()).isPresent();
        int ordinal = pod.ordinal().orElse(0);
        // Only a plan has the later pods of an ordered set before they are created.
        if (siblings.stream()
                .anyMatch(other ->
                        other.isPending()
                                && !(inOrder
                                        && other.created() == 0
                                        && other.ordinal().orElse(0) > ordinal))) {
            return true;
        }
        // One watch tells the pods in order: a view that has this one has all that are older.
        @Nullable PodState seen = view.pod(pod.namespace(), pod.name());
        if (seen != null && seen.uid().equals(pod.uid())) {
            return false;
        }
        if (set.isPresent()) {
            return inOrder
                    ? CopyAssignment.toCome(view, pod)
                            .anyMatch(other -> other.ordinal().orElse(0) < ordinal)
                    : siblings.size() < set.get().replicas() - 1;
        }
        // The view may not even have the StatefulSet yet.
        return ordinal > 0 && view.siblings(pod).isEmpty();
    }

    private NodeRanking ranking(List<PodState> siblings) {
        List<Integer> bound =
                siblings.stream()
                        .flatMap(other -> other.node().stream())
                        .map(view::nodeId)
                        .filter(id -> id >= 0)
                        .toList();
        List<PodState> later =
                Stream.concat(
                                siblings.stream().filter(PodState::isPending),
                                CopyAssignment.toCome(view, pod))
                        .toList();
        return new NodeRanking(
                sites,
                copies,
                bound,
                later.isEmpty()
                        ? Set.of()
                        : new CopyAssignment(view, sites, pod, bound, later, this::copiesOf)
                                .leavingRoom());
    }

    private boolean isScored(int id) {
        @Nullable NodeState node = view.node(id);
        return hasScores && node != null && !UsableNodes.lacksStorage(view, pod, node);
    }

    private NodeScore score(int node) {
        if (!isScored(node)) {
            return NodeScore.EXCLUDED;
        }
        NodeScore usual = ranking.addTo(NodeScore.PLAIN, node);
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
                        last >= 0 && inUse.isEmpty() && ranking.areAlike(nodes[i], nodes[last])
                                ? scores[last]
                                : score(nodes[i]);
                lastOfZone[zone] = i;
            }
        }
        NodeScore.points(scores, into);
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
    public boolean applies() {
        return false;
    }

    @Override
    public boolean enforced() {
        return false;
    }

    @Override
    public void verdicts(int[] nodes, byte[] into) {
        Arrays.fill(into, (byte) ALLOWED);
    }

    @Override
    public Optional<ReasonCode> refusal(int node) {
        return Optional.empty();
    }

    @Override
    public Optional<PlacementHold> hold() {
        return Optional.empty();
    }

    @Override
    public List<Reason> reasons(int node) {
        return List.of();
    }

    @Override
    public List<String> passed(int node) {
        return List.of();
    }
}

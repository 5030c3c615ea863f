package dev.holdfast.autoscaling;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Occupant;
import dev.holdfast.fit.Successor;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.ListedNodes;
import dev.holdfast.whatif.NextNodes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether Holdfast would undo an eviction by the <a
 * href="https://github.com/kubernetes-sigs/descheduler">descheduler</a>. The descheduler expects
 * the pod to go to another node. If Holdfast puts the pod back, every run of the descheduler
 * restarts it.
 *
 * <p>The service does not watch all pods. The caller lists the pods of {@link #nodesToList}, and
 * passes them to {@link #objection}.
 */
public final class Descheduling {
    /** The annotation of an Eviction that names who asks. */
    public static final String REQUESTED_BY = "requested-by";

    /** The descheduler's value of {@link #REQUESTED_BY}. */
    public static final String DESCHEDULER = "sigs.k8s.io/descheduler";

    /**
     * The plugins that only even out or pack the nodes. Others evict a pod because something is
     * wrong with it.
     */
    private static final Set<String> BALANCING =
            Set.of("LowNodeUtilization", "HighNodeUtilization", "RemoveDuplicates");

    private static final String SPREADING = "RemovePodsViolatingTopologySpreadConstraint";

    /** Limits the lists of pods for one eviction. Among more nodes, one is assumed to have room. */
    private static final int MAX_BETTER_NODES = 8;

    private final ClusterView view;
    private final PodState pod;
    private final List<NodeState> betterNodes;

    private Descheduling(ClusterView view, PodState pod, List<NodeState> betterNodes) {
        this.view = view;
        this.pod = pod;
        this.betterNodes = betterNodes;
    }

    /**
     * Returns the question about an eviction by a plugin of the descheduler, or empty if Holdfast
     * has nothing against it.
     */
    public static Optional<Descheduling> of(
            ClusterView view, PodState pod, String plugin, Instant now) {
        @Nullable NodeState home = pod.node().map(view::node).orElse(null);
        PodState successor = Successor.of(view, pod);

        // The descheduler applies the zone constraints of the other members to this member, too.
        boolean cannotSpread =
                plugin.equals(SPREADING)
                        && !view.policiesOf(pod).isEmpty()
                        && UsableNodes.volumesFixZone(view, pod);
        if (!(cannotSpread || BALANCING.contains(plugin))
                || home == null
                || !NodeFit.admits(view, successor, home)) {
            return Optional.empty();
        }
        Map<String, Integer> scores = NextNodes.after(view, pod, now).scores();
        int atHome = scores.getOrDefault(home.name(), -1);
        List<NodeState> better =
                scores.entrySet().stream()
                        .filter(score -> score.getValue() > atHome)
                        .map(score -> requireNonNull(view.node(score.getKey())))
                        .toList();
        boolean steered =
                cannotSpread || scores.values().stream().anyMatch(score -> score < atHome);
        return steered && better.size() <= MAX_BETTER_NODES
                ? Optional.of(new Descheduling(view, pod, better))
                : Optional.empty();
    }

    /** Returns the nodes whose pods {@link #objection} needs. */
    public List<String> nodesToList() {
        return betterNodes.stream().map(NodeState::name).toList();
    }

    /** Returns why the eviction is useless, or empty if a better node has room for the pod. */
    public Optional<Reason> objection(Map<String, List<Occupant>> podsByNode) {
        ListedNodes room = new ListedNodes(view, podsByNode);
        return betterNodes.stream().anyMatch(node -> room.isFree(pod, node))
                ? Optional.empty()
                : Optional.of(
                        Reason.of(
                                ReasonCode.WOULD_RETURN,
                                "%s is among the best nodes for %s, so the descheduler would evict the pod in every run"
                                        .formatted(pod.node().orElseThrow(), pod.key()),
                                "to move the pod anyway, drain the node"));
    }
}

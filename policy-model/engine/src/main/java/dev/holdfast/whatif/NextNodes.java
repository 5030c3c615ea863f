package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.NodeFilter;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All nodes that a successor may get if they have room. A {@link Simulation} names the likely one,
 * but a move or an autoscaler must be safe on each. A node costs work only when it is asked about.
 */
public final class NextNodes {
    private final ClusterView view;
    private final PodState next;
    private final PlacementDecision decision;

    /**
     * @param next a pod that waits for a node in the view
     */
    public NextNodes(ClusterView view, PodState next, Instant now) {
        this.view = view;
        this.next = next;
        this.decision = Placement.decide(view, next, now);
    }

    /** Returns the nodes for the successor of a running pod, while all other pods stay. */
    public static NextNodes after(ClusterView view, PodState pod, Instant now) {
        PodState next = Successor.of(view, pod);
        return new NextNodes(view.apply(new Change.PodPut(next)), next, now);
    }

    /** Returns the pod that looks for a node. */
    public PodState pod() {
        return next;
    }

    /** Returns what the policies have against a node, enforced or not. */
    public Optional<ReasonCode> refusal(NodeState node) {
        return decision.objections().refusal(view.nodeId(node.name()));
    }

    /**
     * Returns the nodes that the policies allow, and that would take the pod if they were empty.
     */
    public Stream<NodeState> allowed() {
        return allowed(view, 0);
    }

    /**
     * The same, beginning at some place that the seed chooses.
     *
     * @param known a view with at least these nodes. One that lasts remembers which nodes match
     */
    public Stream<NodeState> allowed(ClusterView known, int seed) {
        int[] ids = known.matching(next.constraints().affinity());
        return IntStream.range(0, ids.length)
                .map(i -> ids[(seed % ids.length + i) % ids.length])
                .filter(id -> view.node(id) != null && decision.objections().refusal(id).isEmpty())
                .mapToObj(id -> requireNonNull(view.node(id)))
                .filter(node -> NodeFit.admits(view, next, node));
    }

    /** Orders the names of nodes, the one with the best score first. */
    public Comparator<String> bestFirst() {
        return (node, other) -> decision.scorer().compare(view.nodeId(other), view.nodeId(node));
    }

    /**
     * Returns the extender's score for each node that kube-scheduler may offer, by name. A refused
     * node has -1.
     */
    public Map<String, Integer> scores() {
        int[] offered =
                IntStream.of(view.matching(next.constraints().affinity()))
                        .filter(id -> NodeFit.admits(view, next, requireNonNull(view.node(id))))
                        .toArray();
        byte[] points = new byte[offered.length];
        byte[] verdicts = new byte[offered.length];
        decision.scorer().scores(offered, points);
        if (decision instanceof PlacementDecision.ScoresAndRefusals(_, NodeFilter refusals)) {
            refusals.verdicts(offered, verdicts);
        }
        Map<String, Integer> scores = new HashMap<>();
        for (int i = 0; i < offered.length; i++) {
            scores.put(
                    requireNonNull(view.node(offered[i])).name(),
                    verdicts[i] == NodeFilter.ALLOWED ? (int) points[i] : -1);
        }
        return scores;
    }
}

package dev.holdfast.dryrun.waves;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.placement.nodes.Lazy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.Simulation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether a pod may be evicted although no other node has room for it. It may if a node
 * autoscaler would add a node for it, or if the user accepts that it stays down until its node is
 * back.
 *
 * <p>A node with a pod whose downtime is accepted shares its wave only with nodes whose pods fit
 * elsewhere.
 */
final class LackOfRoom {
    private final Situation situation;
    private final PodShapes shapes;
    private final Simulation.Surroundings surroundings;

    /** The outcomes of each node's drain on its own, by the node's name. */
    private final Map<String, Map<String, PodOutcome>> alone = new HashMap<>();

    private final Supplier<Integer> lowestPriority;

    LackOfRoom(Situation situation, PodShapes shapes) {
        this.situation = situation;
        this.shapes = shapes;
        this.surroundings = situation.surroundings(shapes.view());
        this.lowestPriority =
                new Lazy<>(() ->
                        shapes.view().allPods().stream()
                                .mapToInt(pod -> pod.needs().priority().value())
                                .min()
                                .orElse(0));
    }

    /**
     * Returns whether a wave of so many nodes may leave this pod without room. A wave counts on an
     * autoscaler only up to a tenth of all nodes, as Karpenter's own default does.
     */
    boolean isHarmless(PodState pod, int nodes) {
        return (nodes == 1 && isAccepted(pod))
                || (nodes <= Math.max(1, shapes.view().nodeCount() / 10)
                        && surroundings.getsNewNode().test(pod));
    }

    PodShapes shapes() {
        return shapes;
    }

    boolean isAccepted(PodState pod) {
        return situation.mayBeDown(shapes.view(), pod);
    }

    /** Whether a pod stays down until its node is back, even if that node goes alone. */
    boolean waits(PodState pod) {
        return Recreation.of(shapes.view(), pod) != Recreation.AT_ONCE
                || !(shapes.fitsElsewhere(pod)
                        || surroundings.getsNewNode().test(pod)
                        || preemption(pod).isPresent());
    }

    /**
     * Returns how a pod gets room when only its node is drained, if that is by a preemption which
     * the budgets allow.
     */
    Optional<PodOutcome.Preempts> preemption(PodState pod) {
        if (pod.needs().priority().value() <= lowestPriority.get() || shapes.isTied(pod)) {
            return Optional.empty();
        }
        ClusterView view = shapes.view();
        Map<String, PodOutcome> outcomes =
                alone.computeIfAbsent(
                        pod.node().orElseThrow(),
                        node ->
                                Simulation.ofDrain(
                                        view,
                                        List.of(requireNonNull(view.node(node))),
                                        surroundings,
                                        situation.now()));
        return outcomes.get(pod.key()) instanceof PodOutcome.Preempts preempts
                        && preempts.withinBudgets()
                ? Optional.of(preempts)
                : Optional.empty();
    }
}

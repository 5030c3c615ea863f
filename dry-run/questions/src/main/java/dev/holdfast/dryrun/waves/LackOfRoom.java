package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.presets.facts.NodeAutoscalers;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import java.util.List;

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
    private final NodeAutoscalers autoscalers;

    LackOfRoom(Situation situation, PodShapes shapes) {
        this.situation = situation;
        this.shapes = shapes;
        this.autoscalers = new NodeAutoscalers(shapes.view(), situation.resources());
    }

    /**
     * Returns whether a wave of so many nodes may leave this pod without room. A wave counts on an
     * autoscaler only up to a tenth of all nodes, as Karpenter's own default does.
     */
    boolean isHarmless(PodState pod, int nodes) {
        return (nodes == 1 && isAccepted(pod))
                || (nodes <= Math.max(1, shapes.view().nodeCount() / 10)
                        && autoscalers.addNodeFor(pod));
    }

    boolean isAccepted(PodState pod) {
        return situation.mayBeDown(shapes.view(), pod);
    }

    /** Whether a pod stays down until its node is back, even if that node goes alone. */
    boolean waits(PodState pod) {
        return Recreation.of(shapes.view(), pod) != Recreation.AT_ONCE
                || !(shapes.fitsElsewhere(pod)
                        || autoscalers.addNodeFor(pod)
                        || shapes.preemptsElsewhere(pod));
    }

    /** Returns a clause about the waiting pods of a wave that depend on an autoscaler. */
    List<String> warnings(List<PodState> waiting) {
        List<String> keys =
                waiting.stream()
                        .filter(autoscalers::addNodeFor)
                        .map(PodState::key)
                        .sorted()
                        .toList();
        return keys.isEmpty()
                ? List.of()
                : List.of(
                        "no other node has free capacity for "
                                + Wording.names(keys)
                                + " until the autoscaler adds one");
    }
}

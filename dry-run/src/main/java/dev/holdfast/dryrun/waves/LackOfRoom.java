package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.presets.facts.NodeAutoscalers;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.Successors;
import java.util.List;

/**
 * Which pods may go although no node has room for them: an autoscaler adds one, or their pause is
 * accepted.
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
     * Whether a wave of so many nodes may leave this pod without room. Karpenter itself takes a
     * tenth of the nodes at a time.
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
        return !Successors.exists(pod)
                || !(shapes.fitsElsewhere(pod)
                        || autoscalers.addNodeFor(pod)
                        || shapes.preemptsElsewhere(pod));
    }

    /** Sentences about those of a wave's waiting pods that an autoscaler helps. */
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
                        "no other node has room for "
                                + Wording.names(keys)
                                + " until the autoscaler adds one");
    }
}

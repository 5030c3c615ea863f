package dev.holdfast.guard;

import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a pod goes. */
enum Way {
    EVICTION,
    RESTART,
    PARKING;

    /** Who accepts the outage of a parked member deletes its pod, which no budget keeps. */
    boolean asksBudgets(Verdict verdict) {
        return this == EVICTION || (this == PARKING && verdict instanceof Verdict.Allowed);
    }

    EvictionAnswer ask(ClusterView view, PodState pod, Instant now) {
        if (this == PARKING) {
            return away(Eviction.of(view, pod, now));
        }
        // It starts again on its node only if that takes pods.
        int id = pod.node().map(view::nodeId).orElse(-1);
        @Nullable NodeState node = id < 0 ? null : view.node(id);
        boolean takesIt =
                node != null && node.schedulable() && pod.constraints().tolerates(node.taints());
        return this == EVICTION || !takesIt
                ? Eviction.of(view, pod, now)
                : Eviction.restart(view, pod, now);
    }

    /** A warning says what is down until the member runs again, which it is not to. */
    private static EvictionAnswer away(EvictionAnswer answer) {
        if (!answer.allowed() || answer.warnings().isEmpty()) {
            return answer;
        }
        List<Reason> reasons =
                answer.warnings().stream()
                        .map(warning ->
                                Reason.of(
                                        ReasonCode.PARKING,
                                        warning,
                                        "add a member first, or accept the outage with an annotation on"
                                                + " the pod"))
                        .toList();
        return new EvictionAnswer(EvictionResult.REFUSED, reasons, List.of());
    }
}

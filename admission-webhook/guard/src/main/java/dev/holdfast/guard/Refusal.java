package dev.holdfast.guard;

import dev.holdfast.reason.Reason;
import java.util.List;

/**
 * An eviction, restart or scale-down that the guard has refused. It becomes an event and a metric,
 * because the caller may be a controller that tells nobody.
 *
 * @param name of the pod; of the StatefulSet for {@link Action#SCALE_DOWN}
 * @param user who asked
 * @param reasons none if the guard was only busy
 */
public record Refusal(
        Action action, String namespace, String name, String user, List<Reason> reasons) {
    public Refusal {
        reasons = List.copyOf(reasons);
    }

    /** What was refused. */
    public enum Action {
        EVICTION,
        RESTART,
        SCALE_DOWN
    }
}

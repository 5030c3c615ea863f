package dev.holdfast.eviction;

import dev.holdfast.reason.Reason;
import java.util.List;

/**
 * Whether pods may go, and why not.
 *
 * @param reasons why not; empty when allowed
 * @param warnings what to know although it is allowed
 */
public record EvictionAnswer(EvictionResult result, List<Reason> reasons, List<String> warnings) {
    public EvictionAnswer {
        reasons = List.copyOf(reasons);
        warnings = List.copyOf(warnings);
    }

    /** Whether a policy covers the pods and lets them go. */
    public boolean allowed() {
        return result == EvictionResult.ALLOWED;
    }
}

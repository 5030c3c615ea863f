package dev.holdfast.eviction;

import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import java.util.List;
import java.util.function.UnaryOperator;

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

    static EvictionAnswer unknown(String message, List<Remedy> remedies) {
        return new EvictionAnswer(
                EvictionResult.UNKNOWN,
                List.of(Reason.of(ReasonCode.EVICTION_UNKNOWN, message, remedies)),
                List.of());
    }

    /** Whether a policy covers the pods and lets them go. */
    public boolean allowed() {
        return result == EvictionResult.ALLOWED;
    }

    /** This answer with each reason changed. */
    EvictionAnswer withReasons(UnaryOperator<Reason> change) {
        return new EvictionAnswer(result, reasons.stream().map(change).toList(), warnings);
    }
}

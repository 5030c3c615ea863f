package dev.holdfast.eviction;

import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What was found over all groups. */
final class Findings {
    private final Set<Reason> reasons = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean refused;

    void refused(ReasonCode code, String message, String... fixes) {
        refused = true;
        reasons.add(Reason.of(code, message, fixes));
    }

    void unknown(String message) {
        reasons.add(
                Reason.of(ReasonCode.EVICTION_UNKNOWN, message, "make it known, then ask again"));
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    /** The answer; {@code notCovered} is empty where policies cover all that was asked about. */
    EvictionAnswer answer(String notCovered) {
        EvictionResult found =
                refused
                        ? EvictionResult.REFUSED
                        : reasons.isEmpty() ? EvictionResult.ALLOWED : EvictionResult.UNKNOWN;
        if (!notCovered.isEmpty()) {
            String fix = "check the policy's selector and its namespace";
            reasons.add(Reason.of(ReasonCode.NO_POLICY, notCovered, fix));
            found = found == EvictionResult.ALLOWED ? EvictionResult.NO_POLICY : found;
        }
        return new EvictionAnswer(found, List.copyOf(reasons), List.copyOf(warnings));
    }
}

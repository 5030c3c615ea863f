package dev.holdfast.eviction;

import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.RoleMembers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What was found over all groups of one question. */
final class Findings {
    private final Set<Reason> reasons = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean refused;

    void refused(ReasonCode code, String message, Remedy remedy) {
        refused(code, message, List.of(remedy));
    }

    void refused(ReasonCode code, String message, List<Remedy> remedies) {
        refused = true;
        reasons.add(Reason.of(code, message, remedies));
    }

    void unknown(String message, List<Remedy> remedies) {
        reasons.add(Reason.of(ReasonCode.EVICTION_UNKNOWN, message, remedies));
    }

    /** A member is in no replica group, so nobody can tell who else holds its data. */
    void groupUnknown(RoleMembers role, PodState pod) {
        unknown(
                "the replica group of pod " + pod.name() + " is unknown",
                List.of(UnknownRemedies.ofGroup(role.role().replication(), pod)));
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    /** The answer where policies cover all that was asked about. */
    EvictionAnswer answer() {
        return answer(EvictionResult.ALLOWED);
    }

    /** The answer where no policy covers some of what was asked about. */
    EvictionAnswer answerWithoutPolicy(String message, Remedy remedy) {
        EvictionResult result = answer(EvictionResult.NO_POLICY).result();
        reasons.add(Reason.of(ReasonCode.NO_POLICY, message, List.of(remedy)));
        return new EvictionAnswer(result, List.copyOf(reasons), List.copyOf(warnings));
    }

    private EvictionAnswer answer(EvictionResult withoutReasons) {
        EvictionResult result = refused ? EvictionResult.REFUSED : EvictionResult.UNKNOWN;
        return new EvictionAnswer(
                reasons.isEmpty() ? withoutReasons : result,
                List.copyOf(reasons),
                List.copyOf(warnings));
    }
}

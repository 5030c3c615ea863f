package dev.holdfast.eviction;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A person's permission for one pod to be evicted although its database needs it. It is the way out
 * in an emergency, and consists of two annotations on the pod: {@link WellKnown#MAY_GO_UNTIL} with
 * a time, and {@link WellKnown#MAY_GO_BECAUSE} with a reason. It allows an outage, but never the
 * loss of data.
 *
 * @param until empty if the annotation is no valid time
 */
public record Exemption(Optional<Instant> until, String reason) {
    /** Reads the exemption from a pod's annotations. Empty if the pod has none. */
    public static Optional<Exemption> of(Map<String, String> annotations) {
        if (!annotations.containsKey(WellKnown.MAY_GO_UNTIL)) {
            return Optional.empty();
        }
        return Optional.of(
                new Exemption(
                        time(annotations.getOrDefault(WellKnown.MAY_GO_UNTIL, "")),
                        annotations.getOrDefault(WellKnown.MAY_GO_BECAUSE, "").strip()));
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Whether a pod has an exemption that is valid now. */
    public static boolean holdsFor(PodState pod, Instant now) {
        return of(pod.annotations())
                .filter(exemption -> exemption.fault(now).isEmpty())
                .isPresent();
    }

    /** Whether a refusal names an exemption as a way out. */
    public static boolean isOfferedBy(Reason reason) {
        return reason.remedies().stream().anyMatch(Remedy.Exempt.class::isInstance);
    }

    /**
     * Turns each reason that offers an exemption into a warning. Reasons about the loss of data
     * never offer one, so they stay.
     */
    public static EvictionAnswer overruling(EvictionAnswer answer) {
        List<Reason> left = new ArrayList<>();
        List<String> outages = new ArrayList<>(answer.outages());
        for (Reason reason : answer.reasons()) {
            if (isOfferedBy(reason)) {
                outages.add(
                        "the annotation %s overrules this: %s"
                                .formatted(WellKnown.MAY_GO_UNTIL, reason.message()));
            } else {
                left.add(reason);
            }
        }
        return new EvictionAnswer(
                left.isEmpty() ? EvictionResult.ALLOWED : answer.result(),
                left,
                outages,
                answer.losses());
    }

    /** Says why the exemption is not valid. Empty if it is valid. */
    public Optional<Reason> problem(Instant now) {
        // The reasons of the refusal offer a new one, where that loses no data.
        return fault(now).map(fault -> Reason.of(ReasonCode.EXEMPTION_INVALID, fault));
    }

    private Optional<String> fault(Instant now) {
        if (until.isEmpty()) {
            return Optional.of(
                    "annotation " + WellKnown.MAY_GO_UNTIL + " is no time like " + example(now));
        }
        if (!until.get().isAfter(now)) {
            return Optional.of("annotation " + WellKnown.MAY_GO_UNTIL + " is in the past");
        }
        return reason.isEmpty()
                ? Optional.of(
                        "annotation " + WellKnown.MAY_GO_BECAUSE + " with a reason is missing")
                : Optional.empty();
    }

    private static String example(Instant now) {
        return Instant.ofEpochSecond(now.getEpochSecond() + 3600).toString();
    }
}

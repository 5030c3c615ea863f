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
 * What a person wrote on a pod so that it may go in an emergency: the annotations {@link
 * WellKnown#MAY_GO_UNTIL} and {@link WellKnown#MAY_GO_BECAUSE}.
 *
 * @param until empty when it is no time
 */
public record Exemption(Optional<Instant> until, String reason) {
    /** What the annotations of a pod say; empty when they say nothing about this. */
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

    /** Whether a pod has one that holds. */
    public static boolean holdsFor(PodState pod, Instant now) {
        return of(pod.annotations())
                .filter(exemption -> exemption.fault(now).isEmpty())
                .isPresent();
    }

    /**
     * A command's answer about an exempted pod. It overrules the reasons that offer an exemption,
     * and none that loses data does.
     */
    static EvictionAnswer overruling(EvictionAnswer answer) {
        List<Reason> left = new ArrayList<>();
        List<String> outages = new ArrayList<>(answer.outages());
        for (Reason reason : answer.reasons()) {
            if (reason.remedies().stream().anyMatch(Remedy.Exempt.class::isInstance)) {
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

    /** Why it does not hold; empty when it does. */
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

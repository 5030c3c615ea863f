package dev.holdfast.controller.status;

import dev.holdfast.policy.PolicyStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Records an Event once a policy's status has shown some trouble for a while, and another at its
 * end. The stored status shows what an earlier leader has told. An Event that cannot be written at
 * once is written later if it is still true.
 */
final class LastingEvents {
    private final Kind kind;
    private final Recorder recorder;
    private final LongSupplier nanos;

    /** By policy, whether its last Event told of the trouble. */
    private final Map<String, Boolean> told = new HashMap<>();

    /** The policies whose status differs from that. */
    private final Map<String, Observation> pending = new HashMap<>();

    private record Observation(PolicyStatus status, long since) {}

    /** The troubles that get Events. */
    enum Kind {
        STOP("DatabaseStopped", "DatabaseServing", RiskEvents.SETTLED),
        /** A move holds a member for seconds, or while it waits for a report. */
        UNFINISHED_MOVE("MoveUnfinished", "MoveFinished", Duration.ofMinutes(2));

        private final String begins;
        private final String ends;
        private final Duration lasting;

        Kind(String begins, String ends, Duration lasting) {
            this.begins = begins;
            this.ends = ends;
            this.lasting = lasting;
        }

        /**
         * Whether a status shows the trouble; empty if it shows neither the trouble nor its end.
         */
        Optional<Boolean> isIn(PolicyStatus status) {
            return switch (this) {
                case STOP ->
                        Availability.in(status)
                                .filter(now ->
                                        now == Availability.Stopped || now == Availability.Serving)
                                .map(Availability.Stopped::equals);
                case UNFINISHED_MOVE ->
                        Optional.of(
                                status.conditions().stream()
                                        .anyMatch(condition ->
                                                condition
                                                        .type()
                                                        .equals(StatusAssessment.MOVE_HOLDS)));
            };
        }

        String note(PolicyStatus status, boolean begun) {
            return switch (this) {
                case STOP ->
                        (begun
                                        ? "Some data cannot be read or written. "
                                        : "All data can be read and written again. ")
                                + RiskEvents.note(status);
                case UNFINISHED_MOVE ->
                        begun ? status.why().orElse("") : "holdfast move holds no member any more";
            };
        }
    }

    /** Writes an Event about a policy; false when it has to wait. */
    @FunctionalInterface
    interface Recorder {
        boolean recordEvent(
                String namespace, String name, boolean warning, String reason, String note);
    }

    /**
     * @param nanos a clock that only goes forward
     */
    LastingEvents(Kind kind, Recorder recorder, LongSupplier nanos) {
        this.kind = kind;
        this.recorder = recorder;
        this.nanos = nanos;
    }

    /**
     * Takes note of a judgement.
     *
     * @param before the status that stood in the cluster
     */
    void judged(String policy, Optional<PolicyStatus> before, PolicyStatus now) {
        boolean last = told.computeIfAbsent(policy, _ -> before.flatMap(kind::isIn).orElse(false));
        if (kind.isIn(now).orElse(last) == last) {
            pending.remove(policy);
        } else {
            pending.merge(
                    policy,
                    new Observation(now, nanos.getAsLong()),
                    (first, _) -> new Observation(now, first.since));
        }
    }

    void forget(String policy) {
        told.remove(policy);
        pending.remove(policy);
    }

    /** Forgets everything: another instance leads. */
    void clear() {
        told.clear();
        pending.clear();
    }

    /** Records the Events that are due, as far as the rate limits allow. */
    void flush() {
        pending.entrySet().removeIf(each -> tryRecord(each.getKey(), each.getValue()));
    }

    private boolean tryRecord(String policy, Observation found) {
        boolean begun = !told.getOrDefault(policy, false);
        int slash = policy.indexOf('/');
        boolean written =
                nanos.getAsLong() - found.since
                                >= (begun ? kind.lasting : RiskEvents.SETTLED).toNanos()
                        && recorder.recordEvent(
                                policy.substring(0, slash),
                                policy.substring(slash + 1),
                                begun,
                                begun ? kind.begins : kind.ends,
                                kind.note(found.status, begun));
        if (written) {
            told.put(policy, begun);
        }
        return written;
    }
}

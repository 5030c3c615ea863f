package dev.holdfast.controller.status;

import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Exposure;
import dev.holdfast.policy.PolicyStatus.Result;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records an Event when a policy's data becomes at risk, and when it is safe again. The stored
 * status shows which Event came last, also under another leader. An Event that cannot be written at
 * once is written later if it is still true, so a flapping node causes few Events.
 *
 * <p>A state must persist for {@link #SETTLED} first, because a node turns NotReady a moment before
 * Kubernetes marks it unreachable.
 */
final class RiskEvents {
    /** Longer than two reconciles of a policy are apart. */
    static final Duration SETTLED = PolicyStatuses.GAP.multipliedBy(2);

    /** The conditions that say what is wrong, and what to do. */
    private static final Set<String> QUOTED_CONDITIONS =
            Set.of("Safe", StatusAssessment.UNREACHABLE);

    private final Recorder recorder;
    private final LongSupplier nanos;

    private final Map<String, Recorded> recorded = new HashMap<>();

    /** The policies for which an Event may be due. */
    private final Map<String, Observation> pending = new HashMap<>();

    /** What the events of a policy have said last. */
    private enum Recorded {
        SAFE,
        AT_RISK,
        /** Nothing: the database had no member, and not all of them have been ready since. */
        STARTING,
        /** Nothing, but the database has been safe since it started. */
        STARTED
    }

    /** What was found last, and since when it is so. */
    private record Observation(PolicyStatus status, long since) {
        Optional<Result> state() {
            return status.state();
        }
    }

    /** Writes an event about a policy; false when it has to wait. */
    @FunctionalInterface
    interface Recorder {
        boolean recordEvent(String namespace, String name, boolean atRisk, String note);
    }

    /**
     * @param nanos a clock that only goes forward
     */
    RiskEvents(Recorder recorder, LongSupplier nanos) {
        this.recorder = recorder;
        this.nanos = nanos;
    }

    /**
     * Takes note of a judgement.
     *
     * @param before the status that stood in the cluster
     */
    void judged(String policy, Optional<PolicyStatus> before, PolicyStatus now) {
        recorded.computeIfAbsent(
                policy, _ -> before.map(RiskEvents::recordedBy).orElse(Recorded.SAFE));
        if (now.state().equals(Optional.of(Result.HOLD))) {
            recorded.replace(policy, Recorded.STARTING, Recorded.STARTED);
        }
        @Nullable Observation last = pending.get(policy);
        long since =
                last != null && last.state().equals(now.state()) ? last.since : nanos.getAsLong();
        pending.put(policy, new Observation(now, since));
    }

    private static Recorded recordedBy(PolicyStatus status) {
        if (!status.state().equals(Optional.of(Result.FAIL))) {
            return Recorded.SAFE;
        }
        return hasNoMember(status) ? Recorded.STARTING : Recorded.AT_RISK;
    }

    void forget(String policy) {
        recorded.remove(policy);
        pending.remove(policy);
    }

    /** Forgets everything: another instance leads. */
    void clear() {
        recorded.clear();
        pending.clear();
    }

    /** Records the Events that are due, as far as the rate limits allow. */
    void flush() {
        pending.entrySet().removeIf(each -> tryRecord(each.getKey(), each.getValue()));
    }

    /** Returns false if an Event is due but has to wait. */
    private boolean tryRecord(String policy, Observation found) {
        Recorded last = recorded.getOrDefault(policy, Recorded.SAFE);
        Recorded next = next(last, found.status);
        if (next == last) {
            return true;
        }
        if (nanos.getAsLong() - found.since < SETTLED.toNanos()) {
            return false;
        }
        if (next != Recorded.STARTING
                && !recordEvent(policy, next == Recorded.AT_RISK, found.status)) {
            return false;
        }
        recorded.put(policy, next);
        return true;
    }

    private static Recorded next(Recorded last, PolicyStatus status) {
        return switch (status.state().orElse(Result.UNKNOWN)) {
            case UNKNOWN -> last;
            case HOLD -> Recorded.SAFE;
            case FAIL -> isStarting(last, status) ? Recorded.STARTING : Recorded.AT_RISK;
        };
    }

    /** A database without members has no data at risk, so it gets no Event until it has started. */
    private static boolean isStarting(Recorded last, PolicyStatus status) {
        return switch (last) {
            case AT_RISK -> false;
            case SAFE, STARTED -> hasNoMember(status);
            case STARTING ->
                    status.roles().stream().anyMatch(role -> !role.ready().equals(role.expected()));
        };
    }

    private boolean recordEvent(String policy, boolean atRisk, PolicyStatus status) {
        int slash = policy.indexOf('/');
        return recorder.recordEvent(
                policy.substring(0, slash), policy.substring(slash + 1), atRisk, note(status));
    }

    private static boolean hasNoMember(PolicyStatus status) {
        return status.roles().stream()
                .allMatch(role -> role.exposure().flatMap(Exposure::read).isEmpty());
    }

    static String note(PolicyStatus status) {
        return status.conditions().stream()
                .filter(condition -> QUOTED_CONDITIONS.contains(condition.type()))
                .map(Condition::message)
                .collect(Collectors.joining(". "));
    }
}

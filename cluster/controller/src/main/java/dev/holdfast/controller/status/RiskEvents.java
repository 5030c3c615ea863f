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
 * Writes events when the data of a policy is at risk, and when it is safe again. The status that
 * stands in the cluster says what was told before, also by another leader. What cannot be told at
 * once is told later if it still is so: a node that comes and goes causes few events.
 *
 * <p>Nothing is told before it has been so for {@link #SETTLED}: a node turns NotReady a moment
 * before Kubernetes says that it does not answer.
 */
final class RiskEvents {
    /** Longer than two looks at a policy are apart. */
    static final Duration SETTLED = PolicyStatuses.GAP.multipliedBy(2);

    /** The conditions that say what is wrong, and what to do. */
    private static final Set<String> TOLD = Set.of("Safe", StatusAssessment.UNREACHABLE);

    private final Teller teller;
    private final LongSupplier nanos;

    private final Map<String, Told> told = new HashMap<>();

    /** Policies of which something may be to tell. */
    private final Map<String, News> news = new HashMap<>();

    /** What the events of a policy have said last. */
    private enum Told {
        SAFE,
        AT_RISK,
        /** Nothing: the database had no member, and not all of them have been ready since. */
        STARTING,
        /** Nothing, but the database has been safe since it started. */
        STARTED
    }

    /** What was found last, and since when it is so. */
    private record News(PolicyStatus status, long since) {
        Optional<Result> state() {
            return status.state();
        }
    }

    /** Writes an event about a policy; false when it has to wait. */
    @FunctionalInterface
    interface Teller {
        boolean tell(String namespace, String name, boolean atRisk, String note);
    }

    /**
     * @param nanos a clock that only goes forward
     */
    RiskEvents(Teller teller, LongSupplier nanos) {
        this.teller = teller;
        this.nanos = nanos;
    }

    /**
     * Takes note of a judgement.
     *
     * @param before the status that stood in the cluster
     */
    void judged(String policy, Optional<PolicyStatus> before, PolicyStatus now) {
        told.computeIfAbsent(policy, _ -> before.map(RiskEvents::toldOf).orElse(Told.SAFE));
        if (now.state().equals(Optional.of(Result.HOLD))) {
            told.replace(policy, Told.STARTING, Told.STARTED);
        }
        @Nullable News last = news.get(policy);
        long since =
                last != null && last.state().equals(now.state()) ? last.since : nanos.getAsLong();
        news.put(policy, new News(now, since));
    }

    private static Told toldOf(PolicyStatus status) {
        if (!status.state().equals(Optional.of(Result.FAIL))) {
            return Told.SAFE;
        }
        return hasNoMember(status) ? Told.STARTING : Told.AT_RISK;
    }

    void forget(String policy) {
        told.remove(policy);
        news.remove(policy);
    }

    /** Forgets everything: another instance leads. */
    void clear() {
        told.clear();
        news.clear();
    }

    /** Tells what is to be told and may be told now. */
    void tell() {
        news.entrySet().removeIf(each -> isDone(each.getKey(), each.getValue()));
    }

    private boolean isDone(String policy, News found) {
        Told last = told.getOrDefault(policy, Told.SAFE);
        Told next = next(last, found.status);
        if (next == last) {
            return true;
        }
        if (nanos.getAsLong() - found.since < SETTLED.toNanos()) {
            return false;
        }
        if (next != Told.STARTING && !tell(policy, next == Told.AT_RISK, found.status)) {
            return false;
        }
        told.put(policy, next);
        return true;
    }

    private static Told next(Told last, PolicyStatus status) {
        return switch (status.state().orElse(Result.UNKNOWN)) {
            case UNKNOWN -> last;
            case HOLD -> Told.SAFE;
            case FAIL -> isStarting(last, status) ? Told.STARTING : Told.AT_RISK;
        };
    }

    /** Where nobody holds data yet nothing is at risk. How the start ends is news. */
    private static boolean isStarting(Told last, PolicyStatus status) {
        return switch (last) {
            case AT_RISK -> false;
            case SAFE, STARTED -> hasNoMember(status);
            case STARTING ->
                    status.roles().stream().anyMatch(role -> !role.ready().equals(role.expected()));
        };
    }

    private boolean tell(String policy, boolean atRisk, PolicyStatus status) {
        int slash = policy.indexOf('/');
        return teller.tell(
                policy.substring(0, slash), policy.substring(slash + 1), atRisk, note(status));
    }

    private static boolean hasNoMember(PolicyStatus status) {
        return status.roles().stream()
                .allMatch(role -> role.exposure().flatMap(Exposure::read).isEmpty());
    }

    private static String note(PolicyStatus status) {
        return status.conditions().stream()
                .filter(condition -> TOLD.contains(condition.type()))
                .map(Condition::message)
                .collect(Collectors.joining(". "));
    }
}

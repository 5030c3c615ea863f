package dev.holdfast.controller.status;

import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Conditions as Kubernetes wants them: one of each type, and a transition time that changes only
 * with the condition's status.
 */
final class Conditions {
    private static final int LONGEST = 4096;

    private final Map<String, Condition> before = new LinkedHashMap<>();
    private final Map<String, Condition> conditions = new LinkedHashMap<>();
    private final Optional<Long> generation;
    private final String now;

    /**
     * @param before what stands in the cluster
     * @param generation of the policy that they describe
     */
    Conditions(Optional<PolicyStatus> before, long generation, Instant now) {
        before.ifPresent(
                status -> status.conditions().forEach(each -> this.before.put(each.type(), each)));
        this.generation = Optional.of(generation);
        this.now = now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Adds a condition, or a further sentence to the one of this type. */
    void add(String type, Condition.Status status, String reason, String message) {
        @Nullable Condition same = conditions.get(type);
        String all = same == null ? message : same.message() + "; " + message;
        @Nullable Condition old = before.get(type);
        conditions.put(
                type,
                new Condition(
                        type,
                        status,
                        generation,
                        old != null && old.status() == status ? old.lastTransitionTime() : now,
                        reason,
                        all.length() > LONGEST ? all.substring(0, LONGEST - 3) + "..." : all));
    }

    /** The condition of this type, if it was added with this status. */
    Optional<Condition> with(String type, Condition.Status status) {
        return Optional.ofNullable(conditions.get(type)).filter(each -> each.status() == status);
    }

    /** Whether it stands in the cluster as True. */
    boolean wasTrue(String type) {
        @Nullable Condition old = before.get(type);
        return old != null && old.status() == Condition.Status.True;
    }

    /** Adds the condition as it stands in the cluster; false if none is about this generation. */
    boolean keep(String type) {
        @Nullable Condition old = before.get(type);
        if (old == null || !old.observedGeneration().equals(generation)) {
            return false;
        }
        conditions.put(type, old);
        return true;
    }

    List<Condition> all() {
        return List.copyOf(conditions.values());
    }
}

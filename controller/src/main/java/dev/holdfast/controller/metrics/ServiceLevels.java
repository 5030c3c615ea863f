package dev.holdfast.controller.metrics;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Exposure;
import dev.holdfast.policy.PolicyStatus.GoalStatus;
import dev.holdfast.policy.PolicyStatus.Judgement;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.PolicyStatus.RoleStatus;
import dev.holdfast.view.ClusterView;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Counts for how long all data of a role could be read and written, and for how long all its goals
 * held. Only the leader counts: the sum over all instances is the time that was judged.
 *
 * <p>Every instance has every counter, at 0 from the start. Prometheus counts only what is added
 * after it has first read a counter, so a short outage at the start of a new leader would be lost.
 */
public final class ServiceLevels implements LeaderTask {
    private static final String READ = "read";
    private static final String WRITE = "write";
    private static final String GOALS = "goals";

    private final Function<String, Optional<PolicyStatus>> judged;
    private final MeterRegistry registry;
    private final LongSupplier nanos;
    private final Map<Level, Counter> counters = new HashMap<>();
    private boolean counting;
    private long countedTo;

    /** What one counter counts: for how long this was the result. */
    private record Level(String policy, String role, String what, Result result) {}

    /**
     * @param judged what was found of a policy last, by its key
     * @param nanos a clock that only goes forward
     */
    public ServiceLevels(
            Function<String, Optional<PolicyStatus>> judged,
            MeterRegistry registry,
            LongSupplier nanos) {
        this.judged = judged;
        this.registry = registry;
        this.nanos = nanos;
    }

    /** Adds and removes counters as policies come and go. */
    @Override
    public void changed(Changed change) {
        if (change.objects().isEmpty()) {
            return;
        }
        Set<Level> there = new HashSet<>();
        change.now()
                .forEachPolicy(members ->
                        members.roles()
                                .forEach(role ->
                                        addLevels(
                                                members.policy().key(),
                                                role.role().name(),
                                                there)));
        there.forEach(level -> counters.computeIfAbsent(level, this::counter));
        counters.entrySet()
                .removeIf(each -> {
                    boolean gone = !there.contains(each.getKey());
                    if (gone) {
                        registry.remove(each.getValue());
                    }
                    return gone;
                });
    }

    private static void addLevels(String policy, String role, Set<Level> levels) {
        for (String what : new String[] {READ, WRITE, GOALS}) {
            for (Result result : Result.values()) {
                levels.add(new Level(policy, role, what, result));
            }
        }
    }

    private Counter counter(Level level) {
        return Counter.builder("holdfast.service.level.seconds")
                .description(
                        "For how long all data could be read and written, and all goals held;"
                                + " the leader counts")
                .tag("policy", level.policy)
                .tag("role", level.role)
                .tag("what", level.what)
                .tag("result", level.result.toString())
                .register(registry);
    }

    @Override
    public void follow(ClusterView view) {
        counting = false;
    }

    @Override
    public void lead(ClusterView view) {
        long now = nanos.getAsLong();
        double seconds = (now - countedTo) / 1e9;
        countedTo = now;
        if (counting) {
            view.forEachPolicy(members -> {
                String policy = members.policy().key();
                judged.apply(policy).ifPresent(status -> count(policy, status, seconds));
            });
        }
        counting = true;
    }

    private void count(String policy, PolicyStatus status, double seconds) {
        boolean accepted = isAccepted(status);
        for (RoleStatus role : status.roles()) {
            found(role)
                    .forEach((what, result) -> {
                        // What an invalid policy asks for holds too easily.
                        Result sure = accepted ? result : Result.worse(result, Result.UNKNOWN);
                        Counter counter = counters.get(new Level(policy, role.name(), what, sure));
                        if (counter != null) {
                            counter.increment(seconds);
                        }
                    });
        }
    }

    /** What holds of a role now; nothing while there is no database. */
    private static Map<String, Result> found(RoleStatus role) {
        Map<String, Result> found = new HashMap<>();
        role.exposure().flatMap(Exposure::read).ifPresent(result -> found.put(READ, result));
        role.exposure().flatMap(Exposure::write).ifPresent(result -> found.put(WRITE, result));
        if (!found.isEmpty()) {
            role.goals().stream()
                    .map(GoalStatus::now)
                    .flatMap(Optional::stream)
                    .map(Judgement::result)
                    .reduce(Result::worse)
                    .ifPresent(result -> found.put(GOALS, result));
        }
        return found;
    }

    private static boolean isAccepted(PolicyStatus status) {
        return status.conditions().stream()
                .noneMatch(condition ->
                        condition.type().equals("Accepted")
                                && condition.status() == Condition.Status.False);
    }
}

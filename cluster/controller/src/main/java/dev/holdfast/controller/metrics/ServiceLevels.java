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
import dev.holdfast.view.PolicyMembers;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Counts for how long all data of a role could be read and written, and for how long all its goals
 * held. Only the leader counts: the sum over all instances is the time that was judged.
 *
 * <p>Every instance has every counter, at 0 from the start. Prometheus counts only what is added
 * after it has first read a counter, so a short outage at the start of a new leader would be lost.
 */
public final class ServiceLevels implements LeaderTask, MultiCollector {
    private static final String READ = "read";
    private static final String WRITE = "write";
    private static final String GOALS = "goals";
    private static final List<String> WHATS = List.of(READ, WRITE, GOALS);
    private static final List<Result> RESULTS = List.of(Result.values());
    private static final MetricMetadata METRIC =
            new MetricMetadata(
                    "holdfast_service_level_seconds",
                    "For how long all data could be read and written, and all goals held; the leader counts");

    private final Function<String, Optional<PolicyStatus>> judged;
    private final Supplier<Set<String>> newlyJudged;
    private final LongSupplier nanos;

    /** By the keys of policies and the names of their roles. */
    private final Map<String, Map<String, Levels>> counters = new ConcurrentHashMap<>();

    private boolean counting;
    private long countedTo;

    /** For how long this instance has led, in nanoseconds. */
    private final AtomicLong led = new AtomicLong();

    /**
     * @param judged what was found of a policy last, by its key
     * @param newlyJudged the keys for which that has changed since the last call
     * @param nanos a clock that only goes forward
     */
    public ServiceLevels(
            Function<String, Optional<PolicyStatus>> judged,
            Supplier<Set<String>> newlyJudged,
            LongSupplier nanos) {
        this.judged = judged;
        this.newlyJudged = newlyJudged;
        this.nanos = nanos;
    }

    /** The counters of one role. Time is added when the results change, and when it is read. */
    private final class Levels {
        private final long[] counted = new long[WHATS.size() * RESULTS.size()];
        private Map<String, Result> results = Map.of();
        private long since;

        synchronized void become(Map<String, Result> now) {
            long until = led.get();
            results.forEach((what, result) -> counted[index(what, result)] += until - since);
            results = now;
            since = until;
        }

        synchronized double seconds(String what, Result result) {
            return (counted[index(what, result)]
                            + (results.get(what) == result ? led.get() - since : 0))
                    / 1e9;
        }

        private static int index(String what, Result result) {
            return WHATS.indexOf(what) * RESULTS.size() + RESULTS.indexOf(result);
        }
    }

    /** Adds and removes counters as policies come and go. */
    @Override
    public void changed(Changed change) {
        for (String namespace : change.namespaces()) {
            for (String name : change.before().policiesChangedIn(change.now(), namespace)) {
                Optional.ofNullable(change.now().policy(namespace, name))
                        .ifPresentOrElse(this::keep, () -> counters.remove(namespace + "/" + name));
            }
        }
    }

    private void keep(PolicyMembers policy) {
        Map<String, Levels> before = counters.getOrDefault(policy.policy().key(), Map.of());
        Map<String, Levels> now = new HashMap<>();
        policy.roles()
                .forEach(role ->
                        now.computeIfAbsent(
                                role.role().name(),
                                name ->
                                        Objects.requireNonNullElseGet(
                                                before.get(name), Levels::new)));
        counters.put(policy.policy().key(), Map.copyOf(now));
    }

    @Override
    public void standBy(ClusterView view) {
        if (counting) {
            counters.values()
                    .forEach(roles -> roles.values().forEach(levels -> levels.become(Map.of())));
        }
        counting = false;
    }

    @Override
    public void lead(ClusterView view) {
        if (!counting) {
            counters.keySet().forEach(this::judge);
        }
        newlyJudged.get().forEach(this::judge);
        long now = nanos.getAsLong();
        led.addAndGet(counting ? now - countedTo : 0);
        countedTo = now;
        counting = true;
    }

    private void judge(String policy) {
        Map<String, Map<String, Result>> found = new HashMap<>();
        judged.apply(policy)
                .filter(status -> !DatabaseGauges.hasNoMembers(status))
                .ifPresent(status ->
                        status.roles()
                                .forEach(role -> {
                                    Map<String, Result> results = found(role);
                                    // What an invalid policy asks for holds too easily.
                                    if (!isAccepted(status)) {
                                        results.replaceAll((_, result) ->
                                                Result.worse(result, Result.UNKNOWN));
                                    }
                                    found.put(role.name(), Map.copyOf(results));
                                }));
        counters.getOrDefault(policy, Map.of())
                .forEach((role, levels) -> levels.become(found.getOrDefault(role, Map.of())));
    }

    @Override
    public MetricSnapshots collect() {
        List<CounterDataPointSnapshot> series = new ArrayList<>();
        counters.forEach((policy, roles) ->
                roles.forEach((role, levels) -> {
                    for (String what : WHATS) {
                        for (Result result : RESULTS) {
                            series.add(
                                    new CounterDataPointSnapshot(
                                            levels.seconds(what, result),
                                            Labels.of(
                                                    "policy",
                                                    policy,
                                                    "result",
                                                    result.toString(),
                                                    "role",
                                                    role,
                                                    "what",
                                                    what),
                                            null,
                                            0));
                        }
                    }
                }));
        return series.isEmpty()
                ? MetricSnapshots.of()
                : MetricSnapshots.of(new CounterSnapshot(METRIC, series));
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

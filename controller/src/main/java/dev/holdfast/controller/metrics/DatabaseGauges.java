package dev.holdfast.controller.metrics;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.eviction.AcceptedPauses;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.PolicyMembers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Seven series for each policy: what it is, and what its status says. Only the leader has them,
 * from its first judgement of the policy until the policy is gone.
 *
 * <p>No label is called {@code namespace}: Prometheus gives that name to the namespace of the pod
 * that it scrapes, and would rename ours.
 */
public final class DatabaseGauges implements LeaderTask {
    private final Function<String, Optional<PolicyStatus>> judged;
    private final Supplier<Set<String>> newlyJudged;
    private final MeterRegistry registry;
    private final Map<String, OfPolicy> gauges = new HashMap<>();

    /** An annotation may change while the status stays. */
    private volatile ClusterView latest = ClusterView.EMPTY;

    /**
     * @param judged what was found of a policy last, by its key; empty once it is gone
     * @param newlyJudged the keys for which that has changed since the last call
     */
    public DatabaseGauges(
            Function<String, Optional<PolicyStatus>> judged,
            Supplier<Set<String>> newlyJudged,
            MeterRegistry registry) {
        this.judged = judged;
        this.newlyJudged = newlyJudged;
        this.registry = registry;
    }

    private final class OfPolicy {
        private final String key;
        private final Tags names;
        private final List<Gauge> states;
        private volatile PolicyStatus status;
        private Tags settings;
        private Gauge info;

        OfPolicy(String key, Tags names, Tags settings, PolicyStatus first) {
            this.key = key;
            this.names = names;
            this.settings = settings;
            this.status = first;
            this.info = info(names.and(settings));
            this.states = states().map(each -> each.tags(names).register(registry)).toList();
        }

        private Stream<Gauge.Builder<Supplier<Number>>> states() {
            return Stream.of(
                    Gauge.builder("holdfast.database.at.risk", oneIf(now -> is(now, Result.FAIL)))
                            .description("1 while a goal of the policy fails"),
                    Gauge.builder(
                                    "holdfast.database.risk.accepted",
                                    oneIf(now -> isAccepted(key, now)))
                            .description(
                                    "1 while only goals of single pods fail whose pause is accepted"),
                    Gauge.builder(
                                    "holdfast.database.unknown",
                                    oneIf(now -> is(now, Result.UNKNOWN)))
                            .description(
                                    "1 while no goal is known to fail, and one is not known to hold"),
                    Gauge.builder(
                                    "holdfast.database.unavailable",
                                    oneIf(DatabaseGauges::isUnavailable))
                            .description("1 while some data cannot be read or written"),
                    Gauge.builder(
                                    "holdfast.database.policy.refused",
                                    oneIf(DatabaseGauges::isRefused))
                            .description("1 while the policy has an error or cannot be read"),
                    Gauge.builder(
                                    "holdfast.database.routing.conflict",
                                    oneIf(DatabaseGauges::hasConflict))
                            .description("1 while fresh reports disagree about a leader"));
        }

        private Supplier<Number> oneIf(Predicate<PolicyStatus> test) {
            return () -> test.test(status) ? 1 : 0;
        }

        void show(Tags newSettings, PolicyStatus now) {
            status = now;
            if (!newSettings.equals(settings)) {
                // The old one goes first: a query that joins by policy fails on two.
                registry.remove(info);
                settings = newSettings;
                info = info(names.and(settings));
            }
        }

        void remove() {
            registry.remove(info);
            states.forEach(registry::remove);
        }
    }

    private Gauge info(Tags tags) {
        return Gauge.builder("holdfast.database.info", () -> 1)
                .description("1 for each policy, with its enforcement and whether it is generated")
                .tags(tags)
                .register(registry);
    }

    @Override
    public void follow(ClusterView view) {
        gauges.values().forEach(OfPolicy::remove);
        gauges.clear();
        latest = ClusterView.EMPTY;
    }

    @Override
    public void lead(ClusterView view) {
        latest = view;
        for (String key : newlyJudged.get()) {
            judged.apply(key).ifPresentOrElse(status -> show(view, key, status), () -> remove(key));
        }
    }

    private void show(ClusterView view, String key, PolicyStatus status) {
        int slash = key.indexOf('/');
        String namespace = key.substring(0, slash);
        String name = key.substring(slash + 1);
        Tags names = names(key);
        Tags settings = settings(policy(view, namespace, name));
        gauges.computeIfAbsent(key, _ -> new OfPolicy(key, names, settings, status))
                .show(settings, status);
    }

    static Tags names(String key) {
        int slash = key.indexOf('/');
        return Tags.of(
                "policy",
                key,
                "database_namespace",
                key.substring(0, slash),
                "database",
                key.substring(slash + 1));
    }

    private void remove(String key) {
        @Nullable OfPolicy gone = gauges.remove(key);
        if (gone != null) {
            gone.remove();
        }
    }

    /** Empty if no version of it could be read. */
    private static Optional<DataPlacementPolicy> policy(
            ClusterView view, String namespace, String name) {
        return Optional.ofNullable(view.policy(namespace, name))
                .map(PolicyMembers::policy)
                .or(() ->
                        Optional.ofNullable(view.pendingPolicy(namespace, name))
                                .flatMap(PendingPolicy::policy));
    }

    private static Tags settings(Optional<DataPlacementPolicy> policy) {
        return Tags.of(
                "enforcement",
                policy.map(each -> each.spec().enforcement().name()).orElse("unknown"),
                "generated",
                policy.map(each -> String.valueOf(each.generated())).orElse("unknown"));
    }

    private static boolean is(PolicyStatus status, Result result) {
        return status.state().orElse(Result.UNKNOWN) == result;
    }

    private boolean isAccepted(String key, PolicyStatus status) {
        ClusterView view = latest;
        return is(status, Result.FAIL)
                && view.policy(key)
                        .filter(policy ->
                                status.roles().stream()
                                        .filter(role ->
                                                role.goals().stream()
                                                        .flatMap(goal -> goal.now().stream())
                                                        .anyMatch(
                                                                now -> now.result() == Result.FAIL))
                                        .allMatch(role ->
                                                AcceptedPauses.areAccepted(
                                                        view, policy, role.name())))
                        .isPresent();
    }

    private static boolean isUnavailable(PolicyStatus status) {
        return status.roles().stream()
                .flatMap(role -> role.exposure().stream())
                .flatMap(now -> Stream.concat(now.read().stream(), now.write().stream()))
                .anyMatch(Result.FAIL::equals);
    }

    /** Nothing is wrong with a policy whose namespace is not listed yet. */
    private static boolean isRefused(PolicyStatus status) {
        return conditions(status, "Accepted", Condition.Status.False)
                .anyMatch(condition -> !condition.reason().equals("NotListed"));
    }

    private static boolean hasConflict(PolicyStatus status) {
        return conditions(status, "RoutingConflict", Condition.Status.True).findAny().isPresent();
    }

    private static Stream<Condition> conditions(
            PolicyStatus status, String type, Condition.Status value) {
        return status.conditions().stream()
                .filter(condition -> condition.type().equals(type) && condition.status() == value);
    }
}

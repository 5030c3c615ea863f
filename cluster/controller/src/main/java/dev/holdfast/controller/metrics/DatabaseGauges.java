package dev.holdfast.controller.metrics;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.status.Availability;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.PolicyMembers;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nine series for each policy: what it is, and what its status says. Only the leader has them, from
 * its first judgement of the policy until the policy is gone. They are made for each scrape,
 * because a meter of Micrometer keeps most of a kilobyte.
 *
 * <p>No label is called {@code namespace}: Prometheus gives that name to the namespace of the pod
 * that it scrapes, and would rename ours.
 */
public final class DatabaseGauges implements LeaderTask, MultiCollector {
    private final Map<String, PolicyStatus> judged;

    /** An annotation may change while the status stays. */
    private volatile ClusterView latest = ClusterView.EMPTY;

    /**
     * @param judged what was found of each policy last, by its key; it is read at each scrape
     */
    public DatabaseGauges(Map<String, PolicyStatus> judged) {
        this.judged = judged;
    }

    private record Row(String key, Labels names, PolicyStatus status) {}

    @Override
    public void standBy(ClusterView view) {
        latest = ClusterView.EMPTY;
    }

    @Override
    public void lead(ClusterView view) {
        latest = view;
    }

    @Override
    public MetricSnapshots collect() {
        ClusterView view = latest;
        // A status may be a moment ahead of this view, or behind it.
        List<Row> rows =
                judged.entrySet().stream()
                        .filter(each ->
                                view.policy(each.getKey()).isPresent()
                                        || pending(view, each.getKey()).isPresent())
                        .map(each -> row(each.getKey(), each.getValue()))
                        .toList();
        return rows.isEmpty()
                ? MetricSnapshots.of()
                : MetricSnapshots.of(
                        gauge(
                                "info",
                                "1 for each policy, with its enforcement and whether it is generated",
                                rows.stream()
                                        .map(row ->
                                                new GaugeDataPointSnapshot(
                                                        1,
                                                        row.names.merge(
                                                                settings(policy(view, row.key))),
                                                        null))),
                        state(
                                "at_risk",
                                "1 while a goal of the policy fails, and its database exists",
                                rows,
                                row -> is(row.status, Result.FAIL) && !hasNoMembers(row.status)),
                        state(
                                "single",
                                "1 while only goals of single pods fail",
                                rows,
                                row ->
                                        onlyFails(
                                                view,
                                                row.key,
                                                row.status,
                                                DatabaseGauges::isSingle)),
                        state(
                                "risk_accepted",
                                "1 while only goals of single pods fail whose downtime is accepted",
                                rows,
                                row -> isAccepted(view, row.key, row.status)),
                        state(
                                "unknown",
                                "1 while no goal is known to fail, and one is not known to hold",
                                rows,
                                row -> is(row.status, Result.UNKNOWN)),
                        state(
                                "guessed",
                                "1 while the goals are unknown only because a role is a guess",
                                rows,
                                row -> isOnlyGuessed(view, row.key, row.status)),
                        state(
                                "unavailable",
                                "1 while some data cannot be read or written",
                                rows,
                                row -> isUnavailable(row.status)),
                        state(
                                "policy_refused",
                                "1 while the policy has an error or cannot be read",
                                rows,
                                row -> isRefused(row.status)),
                        state(
                                "routing_conflict",
                                "1 while fresh reports disagree about a leader",
                                rows,
                                row -> hasConflict(row.status)));
    }

    private static Row row(String key, PolicyStatus status) {
        return new Row(key, Labels.of(names(key)), status);
    }

    /** The labels that name a policy, each before its value. */
    static String[] names(String key) {
        int slash = key.indexOf('/');
        return new String[] {
            "policy",
            key,
            "database_namespace",
            key.substring(0, slash),
            "database",
            key.substring(slash + 1)
        };
    }

    private static GaugeSnapshot state(
            String name, String help, List<Row> rows, Predicate<Row> test) {
        return gauge(
                name,
                help,
                rows.stream()
                        .map(row ->
                                new GaugeDataPointSnapshot(
                                        test.test(row) ? 1 : 0, row.names, null)));
    }

    private static GaugeSnapshot gauge(
            String name, String help, Stream<GaugeDataPointSnapshot> series) {
        return new GaugeSnapshot(
                new MetricMetadata("holdfast_database_" + name, help), series.toList());
    }

    /** Empty if no version of it could be read. */
    private static Optional<DataPlacementPolicy> policy(ClusterView view, String key) {
        return view.policy(key)
                .map(PolicyMembers::policy)
                .or(() -> pending(view, key).flatMap(PendingPolicy::policy));
    }

    private static Optional<PendingPolicy> pending(ClusterView view, String key) {
        int slash = key.indexOf('/');
        return Optional.ofNullable(
                view.pendingPolicy(key.substring(0, slash), key.substring(slash + 1)));
    }

    private static Labels settings(Optional<DataPlacementPolicy> policy) {
        return Labels.of(
                "enforcement",
                policy.map(each -> each.spec().enforcement().name()).orElse("unknown"),
                "generated",
                policy.map(each -> String.valueOf(each.generated())).orElse("unknown"));
    }

    private static boolean is(PolicyStatus status, Result result) {
        return status.state().orElse(Result.UNKNOWN) == result;
    }

    private static boolean isAccepted(ClusterView view, String key, PolicyStatus status) {
        return onlyFails(
                view,
                key,
                status,
                (policy, role) -> AcceptedPauses.areAccepted(view, policy, role));
    }

    /** A healthy RabbitMQ is such a case, because each queue has its own number of copies. */
    private static boolean isOnlyGuessed(ClusterView view, String key, PolicyStatus status) {
        return is(status, Result.UNKNOWN)
                && !isRefused(status)
                && view.policy(key)
                        .filter(policy ->
                                policy.roles().stream()
                                                .anyMatch(role ->
                                                        role.role()
                                                                .doubtOf(Result.HOLD)
                                                                .isPresent())
                                        && IntStream.range(0, policy.roles().size())
                                                .mapToObj(role ->
                                                        Survival.arithmetic(
                                                                view.at(Instant.now()),
                                                                policy,
                                                                role))
                                                .flatMap(List::stream)
                                                .allMatch(goal -> goal.result() == Result.HOLD))
                        .isPresent();
    }

    private static boolean isSingle(PolicyMembers policy, String role) {
        return policy.policy().spec().roles().stream()
                .anyMatch(its -> its.name().equals(role) && its.replication().factor() == 1);
    }

    /** Whether goals fail, and only those of the roles whose names pass a test. */
    private static boolean onlyFails(
            ClusterView view,
            String key,
            PolicyStatus status,
            BiPredicate<PolicyMembers, String> test) {
        return is(status, Result.FAIL)
                && view.policy(key)
                        .filter(policy ->
                                status.roles().stream()
                                        .filter(role ->
                                                role.goals().stream()
                                                        .flatMap(goal -> goal.now().stream())
                                                        .anyMatch(
                                                                now -> now.result() == Result.FAIL))
                                        .allMatch(role -> test.test(policy, role.name())))
                        .isPresent();
    }

    static boolean hasNoMembers(PolicyStatus status) {
        return Availability.in(status).equals(Optional.of(Availability.NoMembers));
    }

    private static boolean isUnavailable(PolicyStatus status) {
        return !hasNoMembers(status)
                && status.roles().stream()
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

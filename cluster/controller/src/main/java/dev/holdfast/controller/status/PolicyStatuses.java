package dev.holdfast.controller.status;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.controller.Reconciler;
import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.controller.event.PolicyEvents;
import dev.holdfast.kube.ApiFailure;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The controller that writes the {@code status} of each DataPlacementPolicy. Its keys are {@code
 * namespace/name}. {@link StatusAssessment} computes the status. This class writes it if it has
 * changed, and otherwise every {@link #RENEWED}, so that users can see that it is current. It also
 * feeds {@link RiskEvents} and the metrics.
 */
public final class PolicyStatuses extends Reconciler {
    /** Between two reconciles of one policy. */
    static final Duration GAP = Duration.ofSeconds(3);

    /** A status that is older says nothing: it may be that nobody writes it any more. */
    static final Duration RENEWED = Duration.ofMinutes(5);

    /** A status is written no sooner than this if only the words of a report changed. */
    static final Duration REWORDED = Duration.ofMinutes(1);

    /**
     * No event tells that a webhook is in place. The more policies there are, the less often all
     * are checked.
     */
    private static final Duration READINESS_CHECK_PER_POLICY = Duration.ofMillis(1).dividedBy(2);

    private final Store objects;
    private final Supplier<Map<ObjectId, List<Problem>>> refused;
    private final Optional<Function<String, WebhookCoverage.State>> coverage;
    private final Supplier<Schedulers> schedulers;
    private final LongSupplier nanos;
    private final InstantSource clock;

    private final RiskEvents risks;
    private final List<LastingEvents> troubles;
    private final ScaleUps scaleUps = new ScaleUps();
    private final MoveNotes moves = new MoveNotes();
    private final Map<String, StoredStatus> known = new ConcurrentHashMap<>();

    /** The last judgement of each policy, written or not. */
    private final Map<String, PolicyStatus> judged = new ConcurrentHashMap<>();

    private final Set<String> newlyJudged = new HashSet<>();
    private final Set<String> listing = new HashSet<>();

    /** Of each policy, how its webhook and the schedulers were at the last reconcile. */
    private final Map<String, Readiness> lastReadiness = new HashMap<>();

    private long nextReadinessCheck;
    private Instant lastRound = Instant.EPOCH;

    /** By the view of this round. */
    private StatusAssessment assessment =
            new StatusAssessment(ClusterView.EMPTY, new MoveNotes(), Instant.EPOCH);

    /** The statuses in the cluster. */
    interface Store {
        /** What stands there. */
        Optional<PolicyStatus> read(String namespace, String name);

        /**
         * Puts a status in place of the one that stands there.
         *
         * @param checkedAt of that one; it is an error if another one stands there
         */
        void write(String namespace, String name, PolicyStatus status, Optional<String> checkedAt);
    }

    /**
     * What stands in the cluster.
     *
     * @param policy as the view had it then: one that was recreated has no status
     * @param writtenAt by the clock that only goes forward
     */
    private record StoredStatus(Object policy, PolicyStatus status, long writtenAt) {
        boolean isOld(long now) {
            return now - writtenAt >= RENEWED.toNanos();
        }
    }

    PolicyStatuses(
            Store objects,
            Supplier<Map<ObjectId, List<Problem>>> refused,
            Optional<Function<String, WebhookCoverage.State>> coverage,
            Supplier<Schedulers> schedulers,
            RiskEvents.Recorder events,
            LastingEvents.Recorder troubleEvents,
            BooleanSupplier leads,
            LongSupplier nanos,
            InstantSource clock) {
        super("write the status", GAP, leads, nanos);
        this.objects = objects;
        this.risks = new RiskEvents(events, nanos);
        this.troubles =
                Stream.of(LastingEvents.Kind.values())
                        .map(kind -> new LastingEvents(kind, troubleEvents, nanos))
                        .toList();
        this.refused = refused;
        this.coverage = coverage;
        this.schedulers = schedulers;
        this.nanos = nanos;
        this.clock = clock;
        this.nextReadinessCheck = nanos.getAsLong();
    }

    /**
     * In a cluster; the caller closes the client.
     *
     * @param refused the objects that cannot be read, with what is wrong with each
     * @param coverage whether the API server asks about new pods of a policy, by its key; absent
     *     where there are no webhooks
     * @param events where it is told that data is at risk, and that it is safe again
     */
    public static PolicyStatuses of(
            KubernetesClient client,
            Supplier<Map<ObjectId, List<Problem>>> refused,
            Optional<Function<String, WebhookCoverage.State>> coverage,
            Supplier<Schedulers> schedulers,
            PolicyEvents events,
            BooleanSupplier leads) {
        return new PolicyStatuses(
                new PolicyObjects(client),
                refused,
                coverage,
                schedulers,
                events::recordRisk,
                events::recordTrouble,
                leads,
                System::nanoTime,
                InstantSource.system());
    }

    /** For the task that moves members back. */
    public MoveNotes moves() {
        return moves;
    }

    /** How many policies came to this result; none while this instance does not lead. */
    public double count(Result result) {
        return judged.values().stream()
                .filter(each -> each.state().equals(Optional.of(result)))
                .count();
    }

    /**
     * What was found of a policy last, by its key; empty while it was not checked yet, and while
     * this instance does not lead.
     */
    public Optional<PolicyStatus> judged(String policy) {
        return Optional.ofNullable(judged.get(policy));
    }

    /** Returns a live map of the latest status of each policy; any thread may read it. */
    public Map<String, PolicyStatus> judged() {
        return Collections.unmodifiableMap(judged);
    }

    /** The keys of the policies that were judged, or found gone, since the last call. */
    public Set<String> takeNewlyJudged() {
        Set<String> keys = Set.copyOf(newlyJudged);
        newlyJudged.clear();
        return keys;
    }

    @Override
    public void changed(Changed change) {
        super.changed(change);
        change.workloads()
                .forEach(namespace -> scaleUps.changed(change.before(), change.now(), namespace));
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        return policies(view);
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        return Stream.concat(
                        change.policies().stream().filter(key -> !awaitsFacts(change.now(), key)),
                        pending(change.before()).stream())
                .toList();
    }

    private static List<String> pending(ClusterView view) {
        List<String> keys = new ArrayList<>();
        view.forEachPending(pending -> keys.add(pending.namespace() + "/" + pending.name()));
        return keys;
    }

    @Override
    protected void reset() {
        known.clear();
        judged.clear();
        newlyJudged.clear();
        risks.clear();
        troubles.forEach(LastingEvents::clear);
        listing.clear();
        lastReadiness.clear();
        moves.clear();
    }

    @Override
    protected void beforeRound(ClusterView view) {
        moves.takeUnread().forEach(this::enqueue);
        Instant time = clock.instant();
        // The clock has jumped, or the machine has slept. Either way every status looks old.
        if (isOld(lastRound, time)) {
            known.keySet().forEach(this::enqueue);
        }
        lastRound = time;
        if (nanos.getAsLong() - nextReadinessCheck >= 0) {
            nextReadinessCheck =
                    nanos.getAsLong() + lastReadiness.size() * READINESS_CHECK_PER_POLICY.toNanos();
            Schedulers now = schedulers.get();
            lastReadiness.forEach((key, before) -> {
                if (!readiness(key, now).equals(before)) {
                    enqueue(key);
                }
            });
        }
        // A view does not say when the cause changes for which a policy is pending.
        pending(view).forEach(this::enqueue);
        assessment = new StatusAssessment(view, moves, clock.instant());
    }

    @Override
    protected void afterRound() {
        troubles.forEach(LastingEvents::flush);
        risks.flush();
    }

    private static ObjectId id(String key) {
        int slash = key.indexOf('/');
        return new ObjectId(
                DataPlacementPolicy.GROUP,
                DataPlacementPolicy.KIND,
                key.substring(0, slash),
                key.substring(slash + 1));
    }

    @Override
    protected Optional<Duration> reconcile(ClusterView view, String key) {
        ObjectId id = id(key);
        @Nullable PolicyMembers members = view.policy(id.namespace(), id.name());
        @Nullable PendingPolicy pending = view.pendingPolicy(id.namespace(), id.name());
        @Nullable Object policy = members == null ? pending : members.policy();
        if (policy == null) {
            known.remove(key);
            judged.remove(key);
            newlyJudged.add(key);
            risks.forget(key);
            troubles.forEach(events -> events.forget(key));
            listing.remove(key);
            lastReadiness.remove(key);
            moves.stored(key, Optional.empty());
            return Optional.empty();
        }
        if (isListing(key, members, pending) || awaitsFacts(view, key)) {
            return Optional.empty();
        }
        try {
            Optional<PolicyStatus> before = before(key, policy);
            Optional<String> problems = pending == null ? Optional.empty() : problems(id);
            PolicyStatus found;
            PolicyStatus forAlerts;
            if (members == null) {
                found = assessment.unknown(problems, before);
                forAlerts = found;
            } else {
                List<PolicyStatus.NewMember> added =
                        scaleUps.of(
                                view,
                                members,
                                before.map(PolicyStatus::newMembers).orElse(List.of()));
                Readiness readiness = refreshReadiness(key);
                Function<StatusAssessment, PolicyStatus> assess =
                        by -> by.of(members, added, problems, readiness, before);
                found =
                        moves.addTo(
                                assess.apply(assessment),
                                members.policy(),
                                before,
                                clock.instant());
                forAlerts = assessment.forAlerts(members).map(assess).orElse(found);
            }
            judged.put(key, forAlerts);
            newlyJudged.add(key);
            risks.judged(key, before, forAlerts);
            for (LastingEvents events : troubles) {
                events.judged(key, before, forAlerts);
            }
            Optional<Duration> wait = writeIfChanged(id, policy, before, found);
            moves.stored(key, Optional.ofNullable(known.get(key)).map(StoredStatus::status));
            // No event tells that a report turns stale.
            Optional<Duration> change =
                    Optional.ofNullable(members).flatMap(assessment::untilReportsChange);
            Duration renewal =
                    RENEWED.minusNanos(
                            nanos.getAsLong() - Objects.requireNonNull(known.get(key)).writtenAt);
            return Stream.of(wait, change, Optional.of(renewal))
                    .flatMap(Optional::stream)
                    .min(Comparator.naturalOrder());
        } catch (KubernetesClientException e) {
            known.remove(key);
            if (ApiFailure.of(e) == ApiFailure.GONE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Readiness readiness(String key, Schedulers now) {
        return new Readiness(coverage.map(of -> of.apply(key)), now);
    }

    private Readiness refreshReadiness(String key) {
        Readiness now = readiness(key, schedulers.get());
        lastReadiness.put(key, now);
        return now;
    }

    /**
     * Writes the status if it has changed or is old. If the write is postponed, returns for how
     * long.
     */
    private Optional<Duration> writeIfChanged(
            ObjectId id, Object policy, Optional<PolicyStatus> before, PolicyStatus found) {
        String key = id.namespace() + "/" + id.name();
        long now = nanos.getAsLong();
        @Nullable StoredStatus last = known.get(key);
        if (before.filter(this::looksRecent).isPresent() && (last == null || !last.isOld(now))) {
            PolicyStatus current = before.get();
            long since = last == null ? now : last.writtenAt;
            Duration wait = REWORDED.minusNanos(now - since);
            boolean same =
                    ComparableStatus.withoutTimes(current)
                            .equals(ComparableStatus.withoutTimes(found));
            if (same
                    || (wait.isPositive()
                            && ComparableStatus.withoutWords(current)
                                    .equals(ComparableStatus.withoutWords(found)))) {
                known.put(key, new StoredStatus(policy, current, since));
                return same ? Optional.empty() : Optional.of(wait);
            }
        }
        String time = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        PolicyStatus status = found.checkedAt(Optional.of(time));
        objects.write(id.namespace(), id.name(), status, before.flatMap(PolicyStatus::checkedAt));
        known.put(key, new StoredStatus(policy, status, now));
        return Optional.empty();
    }

    /**
     * Users judge a status by its own time, which is that of an earlier leader, or from before a
     * jump of the clock.
     */
    private boolean looksRecent(PolicyStatus status) {
        try {
            return status.checkedAt()
                    .map(Instant::parse)
                    .filter(time -> !isOld(time, clock.instant()))
                    .isPresent();
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    private static boolean isOld(Instant time, Instant now) {
        return Duration.between(time, now).abs().compareTo(RENEWED) > 0;
    }

    /** They come in a moment, with a change of the view. Until then a yes might be wrong. */
    private static boolean awaitsFacts(ClusterView view, String key) {
        return view.factsOf(key).pending().contains(key);
    }

    /** A new policy waits for a moment until its namespace is listed; that is no news. */
    private boolean isListing(
            String key, @Nullable PolicyMembers members, @Nullable PendingPolicy pending) {
        if (members != null || pending == null || pending.policy().isEmpty()) {
            listing.remove(key);
            return false;
        }
        return listing.add(key);
    }

    @SuppressWarnings("ReferenceEquality") // One that was recreated may be equal.
    private Optional<PolicyStatus> before(String key, Object policy) {
        @Nullable StoredStatus last = known.get(key);
        if (last != null && last.policy == policy) {
            return Optional.of(last.status);
        }
        ObjectId id = id(key);
        return objects.read(id.namespace(), id.name());
    }

    private Optional<String> problems(ObjectId id) {
        return Optional.ofNullable(refused.get().get(id))
                .map(problems ->
                        problems.stream().map(Problem::toString).collect(Collectors.joining("; ")));
    }
}

package dev.holdfast.cluster.live;

import dev.holdfast.cluster.ViewAssembly;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.VolumeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Presets (descriptions of database software) derive {@link DatabaseFacts} from the objects of a
 * namespace, such as a database's health and what it depends on. That is too slow to repeat for
 * every event. This class marks the namespaces that have changed, and remakes their facts one at a
 * time, with pauses so that no namespace takes much of the time. For the thread that updates the
 * view.
 *
 * <p>A policy is {@linkplain DatabaseFacts#pending pending} while its facts would be misleading: it
 * is new, its first pod is Ready and the facts were made without any, or a list that the facts need
 * is on its way. For example, the first Kafka broker names a ZooKeeper in a namespace that is not
 * watched yet.
 */
final class LiveFacts {
    private static final Logger LOG = LoggerFactory.getLogger(LiveFacts.class);

    /**
     * After this time {@link #proceed} starts no further namespace, so that events are handled
     * again.
     */
    private static final long ROUND = Duration.ofMillis(20).toNanos();

    /**
     * The shortest pause before a namespace's facts are made again, unless a policy waits for them.
     */
    private static final long GAP = Duration.ofMillis(100).toNanos();

    /**
     * The pause is also this many times as long as the work took: a namespace gets 5 % of the time.
     */
    private static final int REST = 19;

    /**
     * How often a namespace may give up namespaces that it depended on. A tenant that keeps
     * changing an address must not make others' namespaces be listed all the time.
     */
    private static final long BETWEEN_RELEASES = Duration.ofMinutes(1).toNanos();

    private final FactMaker maker;
    private final OperatorObjects objects;
    private final ViewAssembly assembly;
    private final WatchedNamespaces namespaces;
    private final Predicate<String> exists;
    private final AffectedNamespaces changes;
    private final NeededNamespaces needs = new NeededNamespaces();
    private final Map<String, Known> known = new HashMap<>();

    /** The namespaces whose facts must be made again. */
    private final Set<String> due = new LinkedHashSet<>();

    /** The keys of the policies that wait for their facts, by namespace. */
    private final Map<String, Set<String>> pending = new HashMap<>();

    /** The namespaces whose facts were made while a list that they need was on its way. */
    private final Set<String> incomplete = new HashSet<>();

    /** The namespaces that others depend on, and that cannot be listed or watched. */
    private Set<String> lost = Set.of();

    /** When each namespace last gave up another, if that was within {@link #BETWEEN_RELEASES}. */
    private final Map<String, Long> releasedAt = new HashMap<>();

    /**
     * The last facts of a namespace.
     *
     * @param offers whether the facts were made for other namespaces to use, and with all resources
     *     listed
     * @param policies the keys of the policies that the facts were made for
     * @param withoutMembers the keys of the policies that had no pod at that time
     */
    private record Known(
            FactMaker.Made made,
            boolean offers,
            Set<String> policies,
            Set<String> withoutMembers,
            long endedAt,
            long cost) {}

    /**
     * @param exists tests whether a namespace may exist
     */
    LiveFacts(
            FactMaker maker,
            OperatorObjects objects,
            ViewAssembly assembly,
            WatchedNamespaces namespaces,
            Predicate<String> exists,
            AffectedNamespaces changes) {
        this.maker = maker;
        this.objects = objects;
        this.assembly = assembly;
        this.namespaces = namespaces;
        this.exists = exists;
        this.changes = changes;
    }

    /** Hears of a change of the view. */
    void note(Change change) {
        switch (change) {
            case Change.PodPut(var pod) -> notePod(pod);
            case Change.PodGone(String namespace, _) -> touch(namespace);
            case Change.StatefulSetPut(var owner) -> touch(owner.namespace());
            case Change.StatefulSetGone(String namespace, _) -> touch(namespace);
            case Change.ClaimPut(var claim) -> touch(claim.namespace());
            case Change.ClaimGone(String namespace, _) -> touch(namespace);
            case Change.PolicyGone(String namespace, _) -> touch(namespace);
            case Change.ProtectionPut(String namespace, _) -> touch(namespace);
            case Change.PolicyPut(var policy) -> notePolicy(policy.namespace(), policy.key());
            case Change.VolumePut(var volume)
                    when !(volume.copies() instanceof VolumeState.Copies.Listed) ->
                    Optional.ofNullable(assembly.view().claimOf(volume.name()))
                            .ifPresent(claim -> touch(claim.substring(0, claim.indexOf('/'))));
            default -> {}
        }
    }

    private void notePolicy(String namespace, String key) {
        touch(namespace);
        @Nullable Known last = known.get(namespace);
        if (last == null || !last.policies.contains(key)) {
            markPending(namespace, key);
        }
    }

    private void notePod(PodState pod) {
        touch(pod.namespace());
        @Nullable Known last = known.get(pod.namespace());
        if (last == null || last.withoutMembers.isEmpty() || !pod.ready()) {
            return;
        }
        for (PolicyMembers policy : assembly.view().policiesOf(pod)) {
            String key = policy.policy().key();
            if (last.withoutMembers.contains(key) && hasMembers(policy)) {
                markPending(pod.namespace(), key);
            }
        }
    }

    private static boolean hasMembers(PolicyMembers policy) {
        return policy.roles().stream().anyMatch(role -> !role.all().isEmpty());
    }

    private void markPending(String namespace, String key) {
        pending.computeIfAbsent(namespace, _ -> new HashSet<>()).add(key);
    }

    /** Marks a namespace in which something has changed that presets may read. */
    void touch(String namespace) {
        due.add(namespace);
    }

    /**
     * Is told that a Namespace was added, changed or deleted. If its existence has changed, the
     * namespaces whose databases name it get new facts.
     */
    void noteNamespace(String name) {
        // A named namespace is needed only while it exists. So either it exists and is not needed
        // yet, or it is gone and still needed.
        if (exists.test(name) == needs.dependentsOf(name).isEmpty()) {
            due.addAll(needs.naming(name));
        }
    }

    /** The namespaces whose answers may change with the volumes or reports of this one. */
    Set<String> dependentsOf(String namespace) {
        Set<String> all = new HashSet<>(needs.dependentsOf(namespace));
        if (!assembly.view().facts(namespace).needs().found().isEmpty()) {
            all.add(namespace);
        }
        return all;
    }

    /**
     * Notices what changes without an event: a needed namespace can no longer be watched or can be
     * again, or a namespace may give up others again.
     */
    void look() {
        Set<String> now =
                needs.all().stream()
                        .filter(name -> namespaces.whyUnlisted(name).isPresent())
                        .collect(Collectors.toSet());
        for (String name : needs.all()) {
            if (now.contains(name) != lost.contains(name)) {
                due.add(name);
                due.addAll(needs.dependentsOf(name));
            }
        }
        lost = now;
        List<String> over =
                releasedAt.entrySet().stream()
                        .filter(each -> System.nanoTime() - each.getValue() > BETWEEN_RELEASES)
                        .map(Map.Entry::getKey)
                        .toList();
        over.forEach(releasedAt::remove);
        due.addAll(over);
    }

    /** Whether {@link #proceed} should be called soon, even if no event comes. */
    boolean hasWork() {
        return !due.isEmpty() || !incomplete.isEmpty();
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }

    /** Makes the facts of the namespaces that are due, for about one {@link #ROUND}. */
    void proceed() {
        long start = System.nanoTime();
        incomplete.stream()
                .filter(namespace -> !objects.isReading(namespace) && !lacksOffer(namespace))
                .forEach(due::add);
        // Pending policies come first: evictions and their status wait for them.
        Set<String> order = new LinkedHashSet<>(pending.keySet());
        order.addAll(due);
        for (String namespace : order) {
            if (System.nanoTime() - start > ROUND) {
                break;
            }
            if (due.contains(namespace)
                    && hasRested(namespace)
                    && !namespaces.isListing(namespace)
                    && !namespaces.isRetrying(namespace)) {
                due.remove(namespace);
                make(namespace);
            }
        }
        pending.forEach((namespace, policies) ->
                assembly.put(namespace, assembly.view().facts(namespace).withPending(policies)));
    }

    private boolean hasRested(String namespace) {
        @Nullable Known last = known.get(namespace);
        return last == null
                || System.nanoTime() - last.endedAt
                        >= (isAwaited(namespace, last)
                                ? last.cost
                                : Math.max(GAP, REST * last.cost));
    }

    /** Whether a policy of this namespace, or of one that needs it, waits for its facts. */
    private boolean isAwaited(String namespace, Known last) {
        return pending.containsKey(namespace)
                || (!last.offers
                        && needs.dependentsOf(namespace).stream().anyMatch(pending::containsKey));
    }

    /** Whether this namespace depends on another whose facts are still to come. */
    private boolean lacksOffer(String namespace) {
        return needs.dependenciesOf(namespace).stream()
                .filter(other ->
                        Optional.ofNullable(known.get(other)).filter(Known::offers).isEmpty())
                .anyMatch(other -> namespaces.whyUnlisted(other).isEmpty());
    }

    /**
     * Makes the facts of one namespace and puts them into the view. Its policies stay pending if a
     * list was missing, and the namespaces that depend on it are marked if it has changed for them.
     */
    private void make(String namespace) {
        ClusterView view = assembly.view();
        // Whether databases of other namespaces depend on this one, and its objects can be listed.
        boolean offered =
                !needs.dependentsOf(namespace).isEmpty()
                        && namespaces.whyUnlisted(namespace).isEmpty();
        Set<String> policies =
                view.policies(namespace).stream()
                        .map(members -> members.policy().key())
                        .collect(Collectors.toSet());
        if (policies.isEmpty() && !offered) {
            forget(namespace);
            return;
        }
        long start = System.nanoTime();
        FactMaker.Made made = callPresets(view, namespace, offered, policies);
        dependOn(namespace, made.lookedAt());
        // Whether the presets asked for operators' objects whose first list had not arrived.
        boolean early = objects.takeAskedEarly(namespace);
        @Nullable Known before = known.get(namespace);

        // Until these lists, and the facts of the namespaces that this one needs, have arrived, its
        // policies are pending: they give no answers.
        if (early || lacksOffer(namespace)) {
            incomplete.add(namespace);
            policies.forEach(key -> markPending(namespace, key));
        } else {
            incomplete.remove(namespace);
            pending.remove(namespace);
        }
        long end = System.nanoTime();
        known.put(
                namespace,
                new Known(
                        made,
                        offered && !early,
                        policies,
                        withoutMembers(view, namespace),
                        end,
                        end - start));
        // The outline sums up which databases this namespace has. If it changes, the
        // namespaces that depend on this one must look again for theirs.
        if (before == null || !before.made.outline().equals(made.outline())) {
            due.addAll(needs.dependentsOf(namespace));
        }
        // If only the members of those databases change, the facts stay, but whoever listens to the
        // view must judge the dependent namespaces again.
        if (before == null || !before.made.members().equals(made.members())) {
            needs.dependentsOf(namespace).forEach(changes::addBusy);
        }
        DatabaseFacts facts = made.facts();
        for (String other : made.lookedAt()) {
            Optional<String> why = whyUnread(namespace, other);
            facts = why.isPresent() ? facts.withUnread(policies, why.get()) : facts;
        }
        assembly.put(namespace, facts.withPending(pending.getOrDefault(namespace, Set.of())));
    }

    private static Set<String> withoutMembers(ClusterView view, String namespace) {
        return view.policies(namespace).stream()
                .filter(policy -> !hasMembers(policy))
                .map(policy -> policy.policy().key())
                .collect(Collectors.toSet());
    }

    private Optional<String> whyUnread(String namespace, String other) {
        return needs.dependenciesOf(namespace).contains(other)
                ? namespaces.whyUnlisted(other)
                : Optional.of(other)
                        .filter(exists)
                        .map(_ ->
                                "Holdfast watches at most %d other namespaces for needed databases, and not %s"
                                        .formatted(NeededNamespaces.MOST, other));
    }

    /**
     * Calls the presets. A failure is caught, so that whatever a tenant writes can harm only the
     * answers for its own namespace.
     */
    private FactMaker.Made callPresets(
            ClusterView view, String namespace, boolean offered, Set<String> policies) {
        try {
            return maker.of(view, namespace, offered, objects);
        } catch (RuntimeException | StackOverflowError e) {
            LOG.atError()
                    .setCause(e)
                    .addKeyValue("namespace", namespace)
                    .log("presets failed; this is a bug");
            return new FactMaker.Made(
                    DatabaseFacts.NONE.withUnread(
                            policies, "Holdfast failed to read the settings of this namespace"),
                    Set.of(),
                    "",
                    "");
        }
    }

    /** Records the other namespaces that this one depends on, and starts or ends their watches. */
    private void dependOn(String namespace, Set<String> others) {
        boolean dropsSome = !others.containsAll(needs.dependenciesOf(namespace));
        // A namespace may drop others only once in a while. The map records that it does so now.
        boolean releases =
                dropsSome && releasedAt.putIfAbsent(namespace, System.nanoTime()) == null;
        // The namespaces that have just got their first dependent, or lost their last.
        for (String changed : needs.put(namespace, others, exists, releases)) {
            namespaces.need(changed, !needs.dependentsOf(changed).isEmpty());
            touch(changed);
        }
    }

    private void forget(String namespace) {
        dependOn(namespace, Set.of());
        known.remove(namespace);
        maker.forget(namespace);
        due.addAll(needs.dependentsOf(namespace));
        pending.remove(namespace);
        incomplete.remove(namespace);
        assembly.put(namespace, DatabaseFacts.NONE);
        // The web page may ask about the databases of a namespace without a policy.
        if (!assembly.view().hasPods(namespace)
                && assembly.view().protection(namespace).isEmpty()) {
            objects.forget(namespace);
        }
    }
}

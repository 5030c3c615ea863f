package dev.holdfast.cluster.live;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A Kafka may name a ZooKeeper in a namespace that Holdfast does not watch. This class starts and
 * ends the watches of such namespaces, and notices when one fails. Whenever that outdates what is
 * known about a namespace's databases, it names the namespace to a listener. For the thread that
 * updates the view.
 */
final class DependencyWatches {
    /**
     * How often a namespace may give up namespaces that it depended on. A tenant that keeps
     * changing an address must not make others' namespaces be listed all the time.
     */
    private static final long BETWEEN_RELEASES = Duration.ofMinutes(1).toNanos();

    private final NeededNamespaces needs;
    private final WatchedNamespaces namespaces;
    private final Predicate<String> exists;
    private final Consumer<String> outdated;

    /** The namespaces that others depend on, and that cannot be listed or watched. */
    private Set<String> unreadable = Set.of();

    /** When each namespace last gave up another, if that was within {@link #BETWEEN_RELEASES}. */
    private final Map<String, Long> releasedAt = new HashMap<>();

    /**
     * @param needs which namespace depends on which; only this class changes it
     * @param exists tests whether a namespace may exist
     */
    DependencyWatches(
            NeededNamespaces needs,
            WatchedNamespaces namespaces,
            Predicate<String> exists,
            Consumer<String> outdated) {
        this.needs = needs;
        this.namespaces = namespaces;
        this.exists = exists;
        this.outdated = outdated;
    }

    /** Records the other namespaces that this one depends on, and starts or ends their watches. */
    void setDependencies(String namespace, Set<String> others) {
        boolean dropsSome = !others.containsAll(needs.dependenciesOf(namespace));
        // A namespace may drop others only once in a while. The map records that it does so now.
        boolean releases =
                dropsSome && releasedAt.putIfAbsent(namespace, System.nanoTime()) == null;
        // The namespaces that have just got their first dependent, or lost their last.
        for (String changed : needs.put(namespace, others, exists, releases)) {
            namespaces.need(changed, !needs.dependentsOf(changed).isEmpty());
            outdated.accept(changed);
        }
    }

    /** Is told that a Namespace was added, changed or deleted. */
    void noteNamespace(String name) {
        // A namespace that databases name has dependents only while it exists.
        boolean existed = !needs.dependentsOf(name).isEmpty();
        if (exists.test(name) != existed) {
            needs.naming(name).forEach(outdated);
        }
    }

    /** Notices what changes without an event. Call it regularly. */
    void tick() {
        noteFailedAndRecoveredWatches();
        // These namespaces may now give up the dependencies that they had to keep.
        List<String> mayRelease =
                releasedAt.entrySet().stream()
                        .filter(each -> System.nanoTime() - each.getValue() > BETWEEN_RELEASES)
                        .map(Map.Entry::getKey)
                        .toList();
        mayRelease.forEach(releasedAt::remove);
        mayRelease.forEach(outdated);
    }

    private void noteFailedAndRecoveredWatches() {
        Set<String> before = unreadable;
        unreadable =
                needs.all().stream().filter(name -> !isReadable(name)).collect(Collectors.toSet());
        for (String name : needs.all()) {
            if (unreadable.contains(name) != before.contains(name)) {
                outdated.accept(name);
                needs.dependentsOf(name).forEach(outdated);
            }
        }
    }

    boolean isReadable(String namespace) {
        return namespaces.whyUnlisted(namespace).isEmpty();
    }

    /**
     * Says why Holdfast cannot read another namespace that the databases of {@code namespace} name;
     * empty if it can, or if the other namespace does not exist.
     */
    Optional<String> whyUnread(String namespace, String other) {
        return needs.dependenciesOf(namespace).contains(other)
                ? namespaces.whyUnlisted(other)
                : Optional.of(other)
                        .filter(exists)
                        .map(_ ->
                                "Holdfast watches at most %d other namespaces for needed databases, and not %s"
                                        .formatted(NeededNamespaces.MOST, other));
    }
}

package dev.holdfast.operations.report;

import dev.holdfast.reporters.targets.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list of the databases that {@code holdfast report} asks. It runs the presets again only
 * for a namespace whose pods or StatefulSets have changed, or whose operators' resources are due to
 * be read again. Not thread-safe.
 */
final class DatabaseFinder {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseFinder.class);

    /**
     * How often operators' resources are read. A change of port or TLS restarts pods, which is seen
     * at once.
     */
    private static final Duration READ_AGAIN = Duration.ofMinutes(5);

    /** How soon a resource that could not be listed is tried again. */
    private static final Duration TRY_AGAIN = Duration.ofSeconds(30);

    private final DatabaseInventory inventory;
    private final Supplier<ListedResources> resources;

    /** When the resources that presets have read are due again, by namespace. */
    private final Map<String, Instant> due = new HashMap<>();

    private final Map<String, List<Target>> found = new HashMap<>();
    private List<Target> all = List.of();

    DatabaseFinder(DatabaseInventory inventory, Supplier<ListedResources> resources) {
        this.inventory = inventory;
        this.resources = resources;
    }

    /** All databases. It looks only at the namespaces that have changed or are due. */
    List<Target> targets(Instant now) {
        Set<String> namespaces = new TreeSet<>(inventory.changed());
        due.forEach((namespace, time) -> {
            if (!now.isBefore(time)) {
                namespaces.add(namespace);
            }
        });
        if (!namespaces.isEmpty()) {
            namespaces.forEach(namespace -> look(namespace, now));
            found.values().removeIf(List::isEmpty);
            all = found.values().stream().flatMap(List::stream).toList();
        }
        return all;
    }

    /** Finds the databases of one namespace again. */
    private void look(String namespace, Instant now) {
        ListedResources listed = resources.get();
        due.remove(namespace);
        try {
            found.put(namespace, inventory.targets(namespace, listed));
            if (listed.wasAsked()) {
                due.put(namespace, now.plus(listed.isComplete() ? READ_AGAIN : TRY_AGAIN));
            }
        } catch (RuntimeException | StackOverflowError e) {
            // One tenant's objects must not stop the others' reports. The message may quote them.
            LOG.error("the databases of {} cannot be found: {}", namespace, e.getClass().getName());
            found.remove(namespace);
            due.put(namespace, now.plus(READ_AGAIN));
        }
    }
}

package dev.holdfast.cluster.live;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A database may depend on one in another namespace, as Kafka does on a ZooKeeper that its settings
 * name. That namespace must then be watched, too. This class records these dependencies in both
 * directions. A namespace is <em>named</em> if an address points to it, and <em>needed</em> if it
 * also exists and is within the limit of {@link #MOST}. For one thread.
 */
final class NeededNamespaces {
    /**
     * The most namespaces that one may need. Tenants write the addresses, and each namespace costs
     * three watches.
     */
    static final int MOST = 8;

    private final Map<String, Set<String>> named = new HashMap<>();
    private final Map<String, Set<String>> namedBy = new HashMap<>();
    private final Map<String, Set<String>> needed = new HashMap<>();
    private final Map<String, Set<String>> neededBy = new HashMap<>();

    /**
     * Sets the namespaces that the databases of one namespace name.
     *
     * @param exists tests a name, since an address outside the cluster may seem to name a namespace
     * @param releases whether namespaces that are no longer named stop being needed
     * @return the namespaces that are needed now and were not, or the other way round
     */
    Set<String> put(
            String namespace, Set<String> names, Predicate<String> exists, boolean releases) {
        replace(named, namedBy, namespace, names);
        Stream<String> kept =
                dependenciesOf(namespace).stream()
                        .filter(name -> !releases || names.contains(name));
        return replace(
                needed,
                neededBy,
                namespace,
                Stream.concat(kept, names.stream().sorted())
                        .filter(exists)
                        .distinct()
                        .limit(MOST)
                        .collect(Collectors.toSet()));
    }

    /**
     * Replaces a namespace's entries in a map and in its inverse. Returns the namespaces that got
     * their first entry in the inverse, or lost their last.
     */
    private static Set<String> replace(
            Map<String, Set<String>> forth,
            Map<String, Set<String>> back,
            String namespace,
            Set<String> now) {
        Set<String> before =
                Objects.requireNonNullElse(
                        now.isEmpty() ? forth.remove(namespace) : forth.put(namespace, now),
                        Set.of());
        Set<String> turned = new HashSet<>();
        for (String other : now) {
            if (!back.containsKey(other)) {
                turned.add(other);
            }
            back.computeIfAbsent(other, _ -> new HashSet<>()).add(namespace);
        }
        for (String other : before) {
            Set<String> rest = Objects.requireNonNull(back.get(other));
            if (!now.contains(other) && rest.remove(namespace) && rest.isEmpty()) {
                back.remove(other);
                turned.add(other);
            }
        }
        return turned;
    }

    /** Returns the namespaces that the databases of this namespace need. */
    Set<String> dependenciesOf(String namespace) {
        return needed.getOrDefault(namespace, Set.of());
    }

    /** Returns the namespaces whose databases may need one in this namespace. */
    Set<String> dependentsOf(String namespace) {
        return neededBy.getOrDefault(namespace, Set.of());
    }

    /** Returns the namespaces whose databases name this namespace, whether or not it exists. */
    Set<String> naming(String namespace) {
        return namedBy.getOrDefault(namespace, Set.of());
    }

    /** Returns every namespace that some other namespace needs. */
    Set<String> all() {
        return neededBy.keySet();
    }
}

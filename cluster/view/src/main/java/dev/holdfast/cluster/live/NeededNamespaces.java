package dev.holdfast.cluster.live;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which namespace's databases may need those of which other. For one thread. */
final class NeededNamespaces {
    /** Tenants write the addresses, and each namespace costs three watches. */
    static final int MOST = 8;

    private final Map<String, Set<String>> named = new HashMap<>();
    private final Map<String, Set<String>> namedBy = new HashMap<>();
    private final Map<String, Set<String>> needed = new HashMap<>();
    private final Map<String, Set<String>> neededBy = new HashMap<>();

    /**
     * Notes where the databases of a namespace look.
     *
     * @param exists an address outside the cluster seems to name a namespace, too
     * @param releases whether those that it no longer names stop to be needed
     * @return the namespaces that are needed now and were not, or the other way round
     */
    Set<String> put(
            String namespace, Set<String> names, Predicate<String> exists, boolean releases) {
        replace(named, namedBy, namespace, names);
        Stream<String> kept =
                neededBy(namespace).stream().filter(name -> !releases || names.contains(name));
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

    Set<String> neededBy(String namespace) {
        return needed.getOrDefault(namespace, Set.of());
    }

    /** Those whose databases may need one of this namespace. */
    Set<String> needing(String namespace) {
        return neededBy.getOrDefault(namespace, Set.of());
    }

    /** The same, whether or not the namespace exists. */
    Set<String> naming(String namespace) {
        return namedBy.getOrDefault(namespace, Set.of());
    }

    /** All that some other namespace needs. */
    Set<String> all() {
        return neededBy.keySet();
    }
}

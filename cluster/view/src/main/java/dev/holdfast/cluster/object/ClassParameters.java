package dev.holdfast.cluster.object;

import dev.holdfast.policy.document.Printable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The parameters of a StorageClass, and which of them a reader has understood. What is left over
 * may affect the copies of a volume in a way that Holdfast does not know. For one thread.
 */
final class ClassParameters {
    /** Kubernetes' own provisioner reads these, for every driver. */
    static final String OF_KUBERNETES = "csi.storage.k8s.io/";

    private static final int LONGEST_QUOTE = 60;

    private final Map<String, String> all = new TreeMap<>();
    private final Map<String, String> left = new TreeMap<>();
    private final Set<String> empty = new HashSet<>();
    private final List<String> invalid = new ArrayList<>();

    /** The keys as the class spells them. */
    private final Map<String, String> spelt = new HashMap<>();

    /**
     * @param normal gives the key as the driver reads it
     */
    ClassParameters(Map<String, String> parameters, UnaryOperator<String> normal) {
        new TreeMap<>(parameters)
                .forEach((key, value) -> {
                    if (value.isEmpty()) {
                        empty.add(key);
                    } else if (!key.startsWith(OF_KUBERNETES)) {
                        String read = normal.apply(key);
                        // Of two spellings with different values, nobody knows which one counts.
                        String own = all.getOrDefault(read, value).equals(value) ? read : key + " ";
                        all.put(own, value);
                        left.put(own, value);
                        spelt.put(own, key);
                    }
                });
    }

    /** Returns a parameter whose every value is modelled; empty if it is absent. */
    String take(String key) {
        return take(key, _ -> true);
    }

    /** Returns a parameter if its value is one of these. Another value stays unknown. */
    String take(String key, Set<String> modelled) {
        return take(key, modelled::contains);
    }

    String take(String key, Predicate<String> modelled) {
        String value = all.getOrDefault(key, "");
        if (value.isEmpty() || !modelled.test(value)) {
            return "";
        }
        left.remove(key);
        return value;
    }

    /** Returns a parameter of which the driver refuses all other values. */
    String require(String key, Predicate<String> valid) {
        String value = take(key, valid);
        if (left.containsKey(key)) {
            invalid.add(quoted(key));
            left.remove(key);
        }
        return value;
    }

    /** Notes a value that the driver refuses. Any other is still to be taken. */
    void refuse(String key, Predicate<String> wrong) {
        if (!take(key, wrong).isEmpty()) {
            invalid.add(quoted(key));
        }
    }

    /**
     * Notes that the driver refuses an empty value for these. For all others it counts as absent.
     */
    void requireNotEmpty(String... keys) {
        Stream.of(keys).filter(empty::contains).forEach(key -> invalid.add(key + ": \"\""));
    }

    /**
     * Marks parameters that cannot affect the copies.
     *
     * @param keys separated by white space; one that ends in {@code *} is a prefix
     */
    void ignore(String keys) {
        for (String key : keys.strip().split("\\s+", -1)) {
            String prefix = key.substring(0, key.length() - 1);
            left.keySet()
                    .removeIf(own -> key.endsWith("*") ? own.startsWith(prefix) : own.equals(key));
        }
    }

    /** Those that nobody took, each as {@code key: value}. */
    List<String> unknown() {
        return left.keySet().stream().map(this::quoted).toList();
    }

    List<String> invalid() {
        return List.copyOf(invalid);
    }

    private String quoted(String key) {
        String value = all.getOrDefault(key, "");
        String name = spelt.getOrDefault(key, key);
        return Printable.escape(
                value.length() > LONGEST_QUOTE || value.contains("\n")
                        ? name
                        : name + ": " + value);
    }
}

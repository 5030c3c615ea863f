package dev.holdfast.presets.format;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A database's settings often stand outside its pods, in an operator's resource or a ConfigMap.
 * This interface gives presets these objects, whether they come from the API server or from files.
 * It tells a kind without objects from a kind that could not be listed, because unread settings
 * weaken an answer.
 */
@FunctionalInterface
public interface PresetResources {
    /** Has no objects of any kind. */
    PresetResources NONE = (_, _) -> Optional.of(Map.of());

    /**
     * The objects of a kind in a namespace as plain trees, by their names in order. The empty
     * namespace gives the objects of all namespaces, by {@code namespace/name}.
     *
     * @return empty when the kind could not be listed, for want of the permission or otherwise
     */
    Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace);

    /**
     * Like {@link #in}, for a caller that needs only the object of this name. Others may be left
     * out.
     */
    default Optional<Map<String, Map<?, ?>>> including(Kind kind, String namespace, String name) {
        return in(kind, namespace);
    }

    /**
     * Whether an object that {@link #in} does not have may exist all the same, as with the output
     * of {@code kubectl get}.
     */
    default boolean mayLack(Kind kind, String namespace) {
        return false;
    }

    /** Why {@link #in} is empty for a kind: the beginning of a sentence that ends in the kind. */
    default String whyUnlisted(Kind kind, String namespace) {
        return "You could not list " + kind.resource();
    }

    /**
     * A kind of objects.
     *
     * @param group empty for the core group
     */
    record Kind(String group, String kind, String plural) {
        /** ConfigMaps, which have settings of pods. */
        public static final Kind CONFIG_MAP = new Kind("", "ConfigMap", "configmaps");

        /** Deployments, whose annotation may say what their data needs. */
        public static final Kind DEPLOYMENT = new Kind("apps", "Deployment", "deployments");

        /** CronJobs, whose pods may have left data in hostPaths. */
        public static final Kind CRON_JOB = new Kind("batch", "CronJob", "cronjobs");

        /** The workloads that may have data on a node without a pod that shows it. */
        public static final List<Kind> WITH_HOST_PATHS = List.of(DEPLOYMENT, CRON_JOB);

        /** As kubectl names it, for example {@code kafkas.kafka.strimzi.io}. */
        public String resource() {
            return group.isEmpty() ? plural : plural + "." + group;
        }
    }

    /**
     * Returns resources that consist of these objects. An object without a namespace is in {@code
     * default}.
     */
    static PresetResources of(Collection<? extends Map<?, ?>> objects) {
        Map<List<String>, SortedMap<String, Map<?, ?>>> all = new HashMap<>();
        for (Map<?, ?> object : objects) {
            String version = text(object, "apiVersion", "");
            Map<?, ?> metadata = object.get("metadata") instanceof Map<?, ?> its ? its : Map.of();
            List<String> place =
                    List.of(
                            version.substring(0, Math.max(0, version.indexOf('/'))),
                            text(object, "kind", ""),
                            text(metadata, "namespace", "default"));
            all.computeIfAbsent(place, _ -> new TreeMap<>())
                    .put(text(metadata, "name", ""), object);
            all.computeIfAbsent(List.of(place.get(0), place.get(1), ""), _ -> new TreeMap<>())
                    .put(place.get(2) + "/" + text(metadata, "name", ""), object);
        }
        return (kind, in) ->
                Optional.of(all.getOrDefault(List.of(kind.group, kind.kind, in), new TreeMap<>()));
    }

    private static String text(Map<?, ?> object, String field, String otherwise) {
        return object.get(field) instanceof String text && !text.isEmpty() ? text : otherwise;
    }

    /**
     * Returns these resources as they would be after applying others. An applied object replaces
     * the one with its name.
     */
    default PresetResources with(PresetResources applied) {
        PresetResources stored = this;
        return new PresetResources() {
            @Override
            public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
                Map<String, Map<?, ?>> more = applied.in(kind, namespace).orElse(Map.of());
                if (more.isEmpty()) {
                    return stored.in(kind, namespace);
                }
                Map<String, Map<?, ?>> both =
                        new TreeMap<>(stored.in(kind, namespace).orElse(Map.of()));
                both.putAll(more);
                return Optional.of(both);
            }

            @Override
            public boolean mayLack(Kind kind, String namespace) {
                return stored.mayLack(kind, namespace) || stored.in(kind, namespace).isEmpty();
            }

            @Override
            public String whyUnlisted(Kind kind, String namespace) {
                return stored.whyUnlisted(kind, namespace);
            }
        };
    }
}

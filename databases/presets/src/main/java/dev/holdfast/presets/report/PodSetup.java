package dev.holdfast.presets.report;

import dev.holdfast.policy.document.ValuePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A reporter logs in to a database with the password and certificates that the database's own pods
 * use. This record tells where the variables and files of a pod's containers come from, such as a
 * key of a Secret. The pods of a StatefulSet have equal setups.
 */
public record PodSetup(List<Container> containers) {
    /** For a pod of which nothing is known. */
    public static final PodSetup NONE = new PodSetup(List.of());

    /**
     * One container.
     *
     * @param envFrom the last one wins
     */
    public record Container(Map<String, Origin> env, List<Entries> envFrom, List<Mount> mounts) {}

    /** Where one text stands. */
    public sealed interface Origin {}

    /** A text in the pod's spec. It may be a password. */
    public record Inline(String text) implements Origin {
        @Override
        public String toString() {
            return "Inline";
        }
    }

    /** A text in a Secret or a ConfigMap. */
    public record Entry(boolean secret, String name, String key) implements Origin {}

    /** All entries of a Secret or a ConfigMap, as variables with a prefix. */
    public record Entries(boolean secret, String name, String prefix) {}

    /**
     * A mounted Secret or ConfigMap.
     *
     * @param keys by the paths of their files in the volume; empty: each file has its key's name
     */
    public record Mount(
            String path, String subPath, boolean secret, String name, Map<String, String> keys) {
        /** Returns the entry behind a file of the container, if this mount can have the file. */
        Optional<Entry> entry(String file) {
            if (!file.equals(path) && !file.startsWith(path + "/")) {
                return Optional.empty();
            }
            String within = (subPath + file.substring(path.length())).replaceFirst("^/+", "");
            return Optional.ofNullable(keys.isEmpty() ? within : keys.get(within))
                    .filter(key -> !key.isEmpty() && !key.contains("/"))
                    .map(key -> new Entry(secret, name, key));
        }
    }

    /** The names of the Secrets of which the pod has a file or a variable. */
    public Set<String> secrets() {
        Set<String> names = new HashSet<>();
        for (Container container : containers) {
            container.mounts.stream().filter(Mount::secret).forEach(it -> names.add(it.name));
            container.envFrom.stream().filter(Entries::secret).forEach(it -> names.add(it.name));
            for (Origin origin : container.env.values()) {
                if (origin instanceof Entry entry && entry.secret) {
                    names.add(entry.name);
                }
            }
        }
        return names;
    }

    /** Reads the plain tree of a pod. */
    public static PodSetup of(Map<?, ?> pod) {
        List<Object> volumes = all(pod, "spec.volumes");
        return new PodSetup(
                Stream.of("spec.containers", "spec.initContainers")
                        .flatMap(kind -> all(pod, kind).stream())
                        .map(it -> container(it, volumes))
                        .toList());
    }

    private static Container container(Object container, List<Object> volumes) {
        Map<String, Origin> env = new HashMap<>();
        for (Object variable : all(container, "env")) {
            origin(variable).ifPresent(origin -> env.put(text(variable, "name"), origin));
        }
        List<Entries> envFrom = new ArrayList<>();
        for (Object from : all(container, "envFrom")) {
            String secret = text(from, "secretRef.name");
            String name = secret.isEmpty() ? text(from, "configMapRef.name") : secret;
            envFrom.add(new Entries(!secret.isEmpty(), name, text(from, "prefix")));
        }
        List<Mount> mounts = new ArrayList<>();
        for (Object mount : all(container, "volumeMounts")) {
            String name = text(mount, "name");
            volumes.stream()
                    .filter(volume -> text(volume, "name").equals(name))
                    .flatMap(it ->
                            Stream.concat(Stream.of(it), all(it, "projected.sources").stream()))
                    .forEach(source -> mount(mount, source).ifPresent(mounts::add));
        }
        return new Container(Map.copyOf(env), List.copyOf(envFrom), List.copyOf(mounts));
    }

    private static Optional<Origin> origin(Object variable) {
        for (String kind : List.of("secretKeyRef", "configMapKeyRef")) {
            for (Object from : all(variable, "valueFrom." + kind)) {
                return Optional.of(
                        new Entry(
                                kind.equals("secretKeyRef"),
                                text(from, "name"),
                                text(from, "key")));
            }
        }
        return Optional.of(text(variable, "value")).filter(it -> !it.isEmpty()).map(Inline::new);
    }

    private static Optional<Mount> mount(Object mount, Object source) {
        for (String kind : List.of("secret", "configMap")) {
            for (Object from : all(source, kind)) {
                Map<String, String> keys = new HashMap<>();
                all(from, "items").forEach(it -> keys.put(text(it, "path"), text(it, "key")));
                // A volume has secretName, and a source of a projected one has name.
                String name = text(from, "secretName") + text(from, "name");
                return Optional.of(
                        new Mount(
                                text(mount, "mountPath").replaceFirst("(?<!/)/+$", ""),
                                text(mount, "subPath"),
                                kind.equals("secret"),
                                name,
                                Map.copyOf(keys)));
            }
        }
        return Optional.empty();
    }

    private static List<Object> all(Object tree, String path) {
        return path(path).readAll(tree);
    }

    private static String text(Object tree, String path) {
        return path(path).text(tree);
    }

    private static ValuePath path(String names) {
        return new ValuePath(
                Stream.of(names.split("\\.", -1))
                        .<ValuePath.Step>map(ValuePath.Step.Name::new)
                        .toList());
    }
}

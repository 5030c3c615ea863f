package dev.holdfast.presets.recognition;

import dev.holdfast.presets.format.Resources;
import dev.holdfast.presets.format.Seen;
import dev.holdfast.presets.format.Source;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Software;
import dev.holdfast.view.Software.Container;
import dev.holdfast.view.Software.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a setting of one pod. A Secret is never read: what may stand in one is not known. */
record PodSettings(PodState pod, Resources resources) {
    static final String PODS = "the pods";

    Seen read(Source source) {
        if (source.label().isPresent()) {
            return ofPod(Stream.ofNullable(pod.labels().get(source.label().get())));
        }
        if (pod.software().containers().isEmpty()) {
            return new Seen.Unread("The settings of the pods were not read.");
        }
        if (source.annotation().isPresent()) {
            return ofPod(
                    Stream.of(pod.annotations(), pod.software().reports())
                            .flatMap(all -> Stream.ofNullable(all.get(source.annotation().get()))));
        }
        if (source.env().isPresent()) {
            return variable(source.env().get());
        }
        if (source.file().isPresent()) {
            return file(source.file().get());
        }
        return source.image().isPresent()
                ? found(source.image().get(), Container::image)
                : found(source.argument().orElseThrow(), it -> String.join(" ", it.arguments()));
    }

    private static Seen ofPod(Stream<String> texts) {
        return new Seen.Read(PODS, texts.toList());
    }

    private Seen found(Pattern pattern, Function<Container, String> text) {
        return ofPod(
                pod.software().containers().stream()
                        .map(text.andThen(pattern::matcher))
                        .filter(Matcher::find)
                        .flatMap(matcher -> Stream.ofNullable(matcher.group(1)))
                        .limit(1));
    }

    /** The first container that has it speaks. */
    private Seen variable(String name) {
        List<Seen> all =
                pod.software().containers().stream().map(it -> variable(it, name)).toList();
        return all.stream()
                .filter(seen -> seen instanceof Seen.Read read && !read.texts().isEmpty())
                .findFirst()
                .or(() -> all.stream().filter(Seen.Unread.class::isInstance).findFirst())
                .orElse(all.getFirst());
    }

    private Seen variable(Container container, String name) {
        return switch (container.env().get(name)) {
            case Value.Text(String text) -> ofPod(Stream.of(text));
            case Value.InConfigMap(String configMap, String key) -> entries(configMap, key::equals);
            case Value.Hidden _ -> hidden(name);
            case null -> inherited(container, name);
        };
    }

    private Seen inherited(Container container, String name) {
        for (Software.EnvFrom from : container.envFrom().reversed()) {
            if (name.startsWith(from.prefix())) {
                String key = name.substring(from.prefix().length());
                Seen seen =
                        from.configMap().map(it -> entries(it, key::equals)).orElse(hidden(name));
                if (!(seen instanceof Seen.Read read && read.texts().isEmpty())) {
                    return seen;
                }
            }
        }
        return ofPod(Stream.of());
    }

    private static Seen hidden(String name) {
        return new Seen.Unread(name + " may come from a Secret, which Holdfast never reads.", true);
    }

    /** Without such a file the settings stand elsewhere, for example in a Secret. */
    private Seen file(Pattern key) {
        List<Seen> all =
                pod.software().configMaps().stream()
                        .map(name -> entries(name, key.asMatchPredicate()))
                        .filter(seen -> !(seen instanceof Seen.Read read && read.texts().isEmpty()))
                        .toList();
        return all.stream()
                .filter(Seen.Unread.class::isInstance)
                .findFirst()
                .or(() -> all.size() == 1 ? Optional.of(all.getFirst()) : together(all))
                .orElse(new Seen.Unread("The pods mount no ConfigMap with their settings."));
    }

    private static Optional<Seen> together(List<Seen> all) {
        List<Seen.Read> read = all.stream().map(Seen.Read.class::cast).toList();
        List<String> texts = read.stream().flatMap(one -> one.texts().stream()).toList();
        return read.stream().findFirst().map(first -> new Seen.Read(first.origin(), texts));
    }

    private Seen entries(String name, Predicate<String> wanted) {
        String origin = "ConfigMap " + pod.namespace() + "/" + name;
        Optional<Map<String, Map<?, ?>>> all =
                resources.including(Resources.Kind.CONFIG_MAP, pod.namespace(), name);
        if (all.isEmpty()) {
            return Seen.unlisted(resources, Resources.Kind.CONFIG_MAP, pod.namespace());
        }
        @Nullable Map<?, ?> configMap = all.get().get(name);
        if (configMap == null) {
            return Seen.missing(origin);
        }
        Map<?, ?> data = configMap.get("data") instanceof Map<?, ?> its ? its : Map.of();
        return new Seen.Read(
                origin,
                data.entrySet().stream()
                        .filter(entry -> wanted.test(String.valueOf(entry.getKey())))
                        .map(entry -> String.valueOf(entry.getValue()))
                        .toList());
    }
}

package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.view.PodAnnotations;
import dev.holdfast.view.pod.Software;
import dev.holdfast.view.pod.Software.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads what a pod or a pod template runs: images, commands, environment variables and ConfigMaps.
 * Presets, Holdfast's descriptions of known databases, need these to recognise a database and its
 * settings. It also keeps short annotations in JSON, in which software such as Patroni reports its
 * state.
 */
public final class SoftwareReader {
    /**
     * The longest JSON annotation that is kept. Patroni's has about 300 characters. Much longer
     * ones are copies of a whole spec.
     */
    private static final int LONGEST_REPORT = 2048;

    private static final Value HIDDEN = new Value.Hidden();

    private SoftwareReader() {}

    public static Software read(Field pod) {
        try {
            Field spec = pod.at("spec");
            List<Software.Container> containers =
                    spec.at("containers").items().stream().map(SoftwareReader::container).toList();
            Software read =
                    new Software(
                            SharedValues.of(List.copyOf(containers)),
                            SharedValues.of(List.copyOf(configMaps(spec))),
                            reports(pod.at("metadata")));
            // Reports differ from pod to pod, and would only displace what is shared.
            return read.reports().isEmpty() ? SharedValues.of(read) : read;
        } catch (MalformedObjectException _) {
            // Support bundles blank out parts of a container. Only presets miss them, and say so.
            return Software.UNREAD;
        }
    }

    private static Software.Container container(Field container) {
        Map<String, Value> env = new HashMap<>();
        container.at("env").items().forEach(one -> env.put(one.at("name").text(), value(one)));
        return new Software.Container(
                container.at("image").text(),
                Stream.of("command", "args")
                        .flatMap(field -> container.at(field).items().stream())
                        .map(word -> SharedValues.of(String.valueOf(word.value())))
                        .toList(),
                env,
                container.at("envFrom").items().stream()
                        .map(source ->
                                new Software.EnvFrom(
                                        source.at("configMapRef").at("name").nonEmptyText(),
                                        source.at("prefix").text()))
                        .toList());
    }

    private static Value value(Field variable) {
        Field from = variable.at("valueFrom");
        Field configMap = from.at("configMapKeyRef");
        if (configMap.isPresent()) {
            return new Value.InConfigMap(configMap.at("name").text(), configMap.at("key").text());
        }
        Field value = variable.at("value");
        if (from.isPresent()) {
            return HIDDEN;
        }
        String text = value.isPresent() ? String.valueOf(value.value()) : "";
        return SharedValues.of(new Value.Text(text));
    }

    private static List<String> configMaps(Field spec) {
        List<String> names = new ArrayList<>();
        for (Field volume : spec.at("volumes").items()) {
            Stream.concat(Stream.of(volume), volume.at("projected").at("sources").items().stream())
                    .forEach(one ->
                            one.at("configMap").at("name").nonEmptyText().ifPresent(names::add));
        }
        return names;
    }

    private static Map<String, String> reports(Field metadata) {
        Map<String, String> reports = new HashMap<>();
        if (metadata.at("annotations").value() instanceof Map<?, ?> all) {
            all.forEach((key, value) -> {
                if (key instanceof String name
                        && value instanceof String text
                        && text.startsWith("{")
                        && text.length() <= LONGEST_REPORT
                        && PodAnnotations.keepsKey(name)) {
                    reports.put(name, text);
                }
            });
        }
        return reports;
    }
}

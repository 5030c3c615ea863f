package dev.holdfast.presets.recognition;

import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.SettingSource;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Presets read a database's settings from its pods, but most pods of a cluster are of no interest
 * to them. This predicate tells which pods they may read: possible members of a database, and other
 * pods that a preset names as a source, such as a router. It is not thread-safe.
 */
public final class ReadPods implements Predicate<PodState> {
    private final Predicate<PodState> members;
    private final List<Map<String, Pattern>> others;

    /** Accepts the pods that any of these presets may read. */
    public ReadPods(List<Preset> presets) {
        this.members = Recognition.candidates(presets);
        this.others =
                presets.stream()
                        .flatMap(Preset::sources)
                        .filter(source -> source.label().isEmpty())
                        .map(SettingSource::of)
                        .filter(labels -> !labels.isEmpty())
                        .distinct()
                        .map(ReadPods::patterns)
                        .toList();
    }

    @Override
    public boolean test(PodState pod) {
        return members.test(pod) || others.stream().anyMatch(labels -> mayHave(pod, labels));
    }

    private static boolean mayHave(PodState pod, Map<String, Pattern> labels) {
        for (Map.Entry<String, Pattern> label : labels.entrySet()) {
            @Nullable String value = pod.labels().get(label.getKey());
            if (value == null || !label.getValue().matcher(value).matches()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Turns the values of labels into patterns. A placeholder differs from one database to the
     * next, so it matches anything.
     */
    private static Map<String, Pattern> patterns(Map<String, String> labels) {
        return labels.entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                label ->
                                        Pattern.compile(
                                                Stream.of(label.getValue().split("<[^>]*>", -1))
                                                        .map(Pattern::quote)
                                                        .collect(Collectors.joining(".*")))));
    }
}

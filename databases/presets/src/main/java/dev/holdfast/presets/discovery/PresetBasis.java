package dev.holdfast.presets.discovery;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a preset's policy rests on.
 *
 * @param read what the operator's resource says, in whole sentences; may be empty
 * @param assumed what nothing tells, in whole sentences; may be empty
 */
public record PresetBasis(String read, String assumed) {
    /** Where nobody knows what it rests on. */
    public static final PresetBasis NONE = new PresetBasis("", "");

    /** That of several roles. */
    static PresetBasis of(Collection<PresetBasis> roles) {
        return new PresetBasis(
                joined(roles.stream().map(PresetBasis::read)),
                joined(roles.stream().map(PresetBasis::assumed)));
    }

    /** For people: {@code Read from Kafka db/bus: ... Assumed: ...}. */
    public String text() {
        return joined(Stream.of(read, assumed.isEmpty() ? "" : "Assumed: " + assumed));
    }

    /** The same where the text before it says that it is assumed. */
    public String sentences() {
        return joined(Stream.of(read, assumed));
    }

    public static String joined(Stream<String> sentences) {
        return sentences
                .filter(sentence -> !sentence.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }
}

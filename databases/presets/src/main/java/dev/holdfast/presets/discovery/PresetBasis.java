package dev.holdfast.presets.discovery;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A policy that Holdfast generates for a database rests partly on settings that were read, and
 * partly on what is usual for the software. This record has both as sentences, so that users can
 * see which assumptions to check.
 *
 * @param read what the operator's resource says, in whole sentences; may be empty
 * @param assumed what nothing tells, in whole sentences; may be empty
 */
public record PresetBasis(String read, String assumed) {
    /** For a role about which nothing was read or assumed. */
    public static final PresetBasis NONE = new PresetBasis("", "");

    /** Joins the sentences of several roles, without repeats. */
    static PresetBasis of(Collection<PresetBasis> roles) {
        return new PresetBasis(
                joined(roles.stream().map(PresetBasis::read)),
                joined(roles.stream().map(PresetBasis::assumed)));
    }

    /** For people: {@code Read from Kafka db/bus: ... Assumed: ...}. */
    public String text() {
        return joined(Stream.of(read, assumed.isEmpty() ? "" : "Assumed: " + assumed));
    }

    /** Returns the sentences without the word "Assumed:", for a text that has already said so. */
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

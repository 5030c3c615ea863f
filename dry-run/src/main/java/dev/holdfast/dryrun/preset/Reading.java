package dev.holdfast.dryrun.preset;

import dev.holdfast.policy.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something about a role that the operator's resource may say.
 *
 * @param assumed for people: what is assumed where the resource does not say it
 * @param from the fields that may say it; the first with an expected value counts
 */
public record Reading(@Schema.Default("\"\"") String assumed, List<Source> from) {
    /** In a text: the value, or its sum with a number. */
    private static final Pattern VALUE = Pattern.compile("<value(?: \\+ ([0-9]{1,4}))?>");

    private static final int LONGEST = 60;

    public Reading {
        if (from.isEmpty()) {
            throw new IllegalArgumentException("each of read needs from");
        }
        from = List.copyOf(from);
    }

    /**
     * A field of the resource.
     *
     * @param path to it, as in a profile of a storage system
     * @param find a regular expression whose first group is the value, where the field holds a
     *     whole configuration file or has a prefix
     * @param is a regular expression for the values that count; absent: numbers from 1 to 999
     * @param unset the value where the resource does not have the field
     * @param says for people: what the value means
     * @param assumed for people: what is assumed even so
     * @param role fields that the role has then
     */
    public record Source(
            String path,
            Optional<Pattern> find,
            Optional<Pattern> is,
            Optional<String> unset,
            String says,
            @Schema.Default("\"\"") String assumed,
            @Schema.Free Map<String, Object> role) {
        private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,2}");

        /** The value, whether it counts or not; empty when there is none. */
        private String value(UnaryOperator<String> values) {
            String text = values.apply(path);
            if (find.isPresent()) {
                Matcher matcher = find.get().matcher(text);
                text = matcher.find() ? String.valueOf(matcher.group(1)) : "";
            }
            if (text.isEmpty()) {
                return unset.orElse("");
            }
            // Whoever wrote it shall write neither to a terminal nor into a printed policy.
            return text.replaceAll("[^\\p{Graph}]+", " ");
        }

        private boolean counts(String value) {
            return is.orElse(NUMBER).matcher(value).matches();
        }

        /** The same with a value in place of its placeholders. */
        Source with(String value) {
            return new Source(
                    path,
                    find,
                    is,
                    unset,
                    String.valueOf(filled(says, value)),
                    assumed,
                    Preset.replaced(role, text -> filled(text, value)));
        }
    }

    /** What the resource says, with its values in place of placeholders; the first counts. */
    Stream<Source> in(UnaryOperator<String> values) {
        return from.stream()
                .filter(source -> source.counts(source.value(values)))
                .map(source -> source.with(source.value(values)));
    }

    /** Values that the resource has, each with its path. */
    Stream<String> found(UnaryOperator<String> values) {
        return from.stream()
                .filter(source -> !source.value(values).isEmpty())
                .map(source -> source.path() + ": " + shortened(source.value(values)))
                .distinct();
    }

    private static String shortened(String value) {
        return value.length() <= LONGEST ? value : value.substring(0, LONGEST) + "...";
    }

    private static Object filled(String text, String value) {
        String filled =
                VALUE.matcher(text)
                        .replaceAll(
                                found -> Matcher.quoteReplacement(computed(found.group(1), value)));
        return !filled.equals(text) && filled.matches("[0-9]{1,4}")
                ? (Object) Integer.valueOf(filled)
                : filled;
    }

    private static String computed(@Nullable String more, String value) {
        return more == null || !value.matches("[0-9]{1,4}")
                ? value
                : Integer.toString(Integer.parseInt(value) + Integer.parseInt(more));
    }
}

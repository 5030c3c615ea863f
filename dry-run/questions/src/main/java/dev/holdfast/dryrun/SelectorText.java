package dev.holdfast.dryrun;

import dev.holdfast.dryrun.Unanswerable.Cause;
import dev.holdfast.policy.LabelSelector.Operator;
import dev.holdfast.policy.LabelSelector.Requirement;
import dev.holdfast.policy.check.LabelSyntax;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A label selector as kubectl's {@code -l} takes it: {@code key=value}, {@code key!=value}, {@code
 * key in (a,b)}, {@code key notin (a,b)}, {@code key}, {@code !key}, {@code key>1} and {@code
 * key<1}, joined by commas.
 */
final class SelectorText {
    private static final String WORD = "([^\\s=!<>(),]*+)";
    private static final Pattern PRESENCE = Pattern.compile("(!?+)\\s*+" + WORD);
    private static final Pattern COMPARISON =
            Pattern.compile(WORD + "\\s*+(==?|!=|<|>)\\s*+" + WORD);
    private static final Pattern SET =
            Pattern.compile(WORD + "\\s++(in|notin)\\s*+\\(([^()]*+)\\)");

    private final String text;
    private final List<String> keys = new ArrayList<>();
    private final List<Predicate<Map<String, String>>> terms = new ArrayList<>();

    /**
     * Parses a selector.
     *
     * @throws Unanswerable if the text is not a selector. That includes an empty text, which
     *     kubectl takes for everything: it usually comes from a variable that is not set
     */
    SelectorText(String text) throws Unanswerable {
        this.text = text;
        if (text.isBlank()) {
            throw new Unanswerable(
                    Cause.MALFORMED, "the selector is empty; write KEY=VALUE, or leave it out");
        }
        int start = 0;
        boolean inSet = false;
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            inSet = next == '(' || (inSet && next != ')');
            if (next == ',' && !inSet) {
                terms.add(term(text.substring(start, at).strip()));
                start = at + 1;
            }
        }
        terms.add(term(text.substring(start).strip()));
    }

    boolean matches(Map<String, String> labels) {
        return terms.stream().allMatch(term -> term.test(labels));
    }

    /** The keys of the labels that it looks at. */
    List<String> keys() {
        return List.copyOf(keys);
    }

    @Override
    public String toString() {
        return text;
    }

    /** Parses one of the comma-separated requirements. */
    private Predicate<Map<String, String>> term(String term) throws Unanswerable {
        if (term.isEmpty()) {
            throw wrong("it has a comma too many");
        }
        Matcher presence = PRESENCE.matcher(term);
        if (presence.matches()) {
            Operator operator =
                    presence.group(1).isEmpty() ? Operator.Exists : Operator.DoesNotExist;
            return requirement(presence.group(2), operator, List.of());
        }
        Matcher set = SET.matcher(term);
        if (set.matches()) {
            return requirement(
                    set.group(1),
                    set.group(2).equals("in") ? Operator.In : Operator.NotIn,
                    Arrays.stream(set.group(3).split(",", -1)).map(String::strip).toList());
        }
        Matcher comparison = COMPARISON.matcher(term);
        if (!comparison.matches()) {
            throw wrong(
                    "'%s' is not KEY=VALUE, KEY!=VALUE, KEY in (A,B), KEY notin (A,B), KEY or !KEY"
                            .formatted(term));
        }
        String key = comparison.group(1);
        String value = comparison.group(3);
        return switch (comparison.group(2)) {
            case "<" -> compared(key, value, -1);
            case ">" -> compared(key, value, 1);
            case "!=" -> requirement(key, Operator.NotIn, List.of(value));
            default -> requirement(key, Operator.In, List.of(value));
        };
    }

    private Predicate<Map<String, String>> requirement(
            String key, Operator operator, List<String> values) throws Unanswerable {
        addKey(key);
        for (String value : values) {
            if (!LabelSyntax.isValue(value)) {
                throw wrong("'%s' cannot be the value of a label".formatted(value));
            }
        }
        return new Requirement(key, operator, values)::matches;
    }

    /** A label that is absent or no number does not match. */
    private Predicate<Map<String, String>> compared(String key, String value, int sign)
            throws Unanswerable {
        addKey(key);
        long bound =
                number(value)
                        .orElseThrow(
                                () -> wrong("< and > need a whole number, not '" + value + "'"));
        return labels ->
                number(labels.getOrDefault(key, ""))
                        .filter(found -> Integer.signum(Long.compare(found, bound)) == sign)
                        .isPresent();
    }

    private static Optional<Long> number(String text) {
        try {
            return Optional.of(Long.parseLong(text));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private void addKey(String key) throws Unanswerable {
        if (!LabelSyntax.isKey(key)) {
            throw wrong(
                    key.isEmpty()
                            ? "the key of a label is missing"
                            : "'%s' cannot be the key of a label".formatted(key));
        }
        keys.add(key);
    }

    private Unanswerable wrong(String why) {
        return new Unanswerable(
                Cause.MALFORMED, "the selector '%s' cannot be read: %s".formatted(text, why));
    }
}

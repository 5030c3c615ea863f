package dev.holdfast.presets.expression;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A preset's texts and roles have expressions in angle brackets, as in {@code factor: <members up
 * to 3>}. This class fills them in for one database. What is no expression, or has no known value,
 * stays as it is. A value is never read as an expression again.
 */
public final class TextTemplate {
    /** A cache of parsed texts. It needs no limit, because only presets have such texts. */
    private static final Map<String, List<Part>> PARSED = new ConcurrentHashMap<>();

    /** Fields of a policy that hold texts only, whatever these look like. */
    private static final List<String> TEXTS = List.of("matchLabels", "values", "name", "because");

    private TextTemplate() {}

    private record Part(String text, Optional<Expression> expression) {
        Object value(ExpressionNames names) {
            return expression.flatMap(it -> it.value(names)).orElse(text);
        }
    }

    /** A text with values in place of its expressions. */
    public static String text(String text, ExpressionNames names) {
        StringBuilder filled = new StringBuilder();
        parts(text).forEach(part -> filled.append(part.value(names)));
        return filled.toString();
    }

    /**
     * Fills in all texts of a tree of maps and lists. A text that is a single expression may become
     * a number.
     */
    public static Map<String, Object> tree(Map<?, ?> tree, ExpressionNames names) {
        return tree(tree, names, false);
    }

    private static Map<String, Object> tree(Map<?, ?> tree, ExpressionNames names, boolean texts) {
        Map<String, Object> filled = new LinkedHashMap<>();
        tree.forEach((key, each) ->
                filled.put(
                        text(String.valueOf(key), names),
                        filled(each, names, texts || TEXTS.contains(key))));
        return filled;
    }

    private static Object filled(Object value, ExpressionNames names, boolean texts) {
        return switch (value) {
            case Map<?, ?> map -> tree(map, names, texts);
            case List<?> list -> list.stream().map(each -> filled(each, names, texts)).toList();
            case String text when texts || parts(text).size() != 1 -> text(text, names);
            case String text -> plain(parts(text).getFirst().value(names));
            default -> value;
        };
    }

    private static Object plain(Object value) {
        return value instanceof Long number && number == number.intValue()
                ? (Object) number.intValue()
                : value;
    }

    /** The expressions of a text. */
    public static List<Expression> expressions(String text) {
        return parts(text).stream().flatMap(part -> part.expression.stream()).toList();
    }

    private static List<Part> parts(String text) {
        return text.indexOf('<') < 0
                ? List.of(new Part(text, Optional.empty()))
                : PARSED.computeIfAbsent(text, TextTemplate::parsed);
    }

    private static List<Part> parsed(String text) {
        List<Part> parts = new ArrayList<>();
        int done = 0;
        for (int start = text.indexOf('<');
                start >= 0;
                start = text.indexOf('<', Math.max(done, start + 1))) {
            // In a regular expression this begins a named group.
            int end = text.startsWith("(?", start - 2) ? -1 : closing(text, start);
            Optional<Expression> expression =
                    end < 0 ? Optional.empty() : expression(text.substring(start + 1, end));
            if (expression.isPresent()) {
                parts.add(new Part(text.substring(done, start), Optional.empty()));
                parts.add(new Part(text.substring(start, end + 1), expression));
                done = end + 1;
            }
        }
        parts.add(new Part(text.substring(done), Optional.empty()));
        parts.removeIf(part -> part.text.isEmpty());
        return List.copyOf(parts);
    }

    private static int closing(String text, int start) {
        int depth = 0;
        for (int i = start; i < text.length(); i++) {
            depth += text.charAt(i) == '<' ? 1 : text.charAt(i) == '>' ? -1 : 0;
            if (depth == 0) {
                return i;
            }
        }
        return -1;
    }

    private static Optional<Expression> expression(String text) {
        try {
            return Optional.of(Expression.of(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}

package dev.holdfast.presets.generate;

import dev.holdfast.policy.document.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes one short YAML document with comments, for {@code holdfast init}. Its texts come partly
 * from the cluster, and users apply the output. So every text is escaped, and none can end its
 * comment or its scalar.
 */
final class YamlText {
    private static final int WIDTH = 80;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z][-A-Za-z0-9_./]*");
    private static final Pattern WORD = Pattern.compile("(?i)true|false|null|yes|no|on|off|y|n");

    private final List<String> lines = new ArrayList<>();
    private final boolean inComments;
    private final int width;

    /**
     * @param inComments whether each line gets a comment sign, which the reader may remove
     */
    YamlText(boolean inComments) {
        this.inComments = inComments;
        this.width = inComments ? WIDTH - 2 : WIDTH;
    }

    void comment(String indent, String comment) {
        if (!comment.isEmpty()) {
            Printable.wrapped(escaped(comment), width - indent.length() - 2)
                    .forEach(line -> lines.add(indent + "# " + line));
        }
    }

    /** Writes a shell command as a comment that is never wrapped, so that it can be copied. */
    void command(String command) {
        lines.add("#   " + escaped(command));
    }

    /** Writes the name of a field whose content follows on the next lines. */
    void open(String indent, String name) {
        lines.add(indent + scalar(name) + ":");
    }

    void field(String indent, String name, Object value) {
        String line = indent + scalar(name) + ": " + flow(value);
        String under = " ".repeat(indent.length());
        if (line.length() > width && value instanceof Map<?, ?> map) {
            open(indent, name);
            map.forEach((key, each) -> field(under + "  ", String.valueOf(key), each));
        } else if (line.length() > width && value instanceof List<?> list) {
            open(indent, name);
            list.forEach(each -> lines.add(under + "- " + flow(each)));
        } else {
            lines.add(line);
        }
    }

    /** Writes an item of a list, with one field on each line. */
    void item(String indent, Map<String, Object> fields) {
        String start = indent + "- ";
        for (Map.Entry<String, Object> field : fields.entrySet()) {
            field(start, field.getKey(), field.getValue());
            start = indent + "  ";
        }
    }

    String text() {
        return lines.stream()
                .map(line -> !inComments ? line : (line.startsWith("#") ? "#" : "# ") + line)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns a value in YAML's flow style, on one line. */
    static String flow(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(it ->
                                    scalar(String.valueOf(it.getKey()))
                                            + ": "
                                            + flow(it.getValue()))
                            .collect(Collectors.joining(", ", "{", "}"));
            case List<?> list ->
                    list.stream().map(YamlText::flow).collect(Collectors.joining(", ", "[", "]"));
            case String word -> scalar(word);
            default -> value.toString();
        };
    }

    private static String scalar(String text) {
        return PLAIN.matcher(text).matches() && !WORD.matcher(text).matches()
                ? text
                : "\"" + escaped(text.replace("\\", "\\\\").replace("\"", "\\\"")) + "\"";
    }

    /** Escapes what is not printable, and U+FFFE and U+FFFF, which YAML also forbids. */
    private static String escaped(String text) {
        return Printable.escape(text).replace("\uFFFE", "\\uFFFE").replace("\uFFFF", "\\uFFFF");
    }
}

package dev.holdfast.policy.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Makes input fit to be quoted in a message. A control character could forge a line of a log or
 * steer a terminal, and an invisible one makes a wrong value look right.
 */
public final class Printable {
    private static final int LONGEST_QUOTE = 64;

    private Printable() {}

    /**
     * The text on one line, with control characters and invisible ones written as JSON escapes
     * them. Backslashes stay, so a second call changes nothing.
     */
    public static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        text.codePoints().forEach(character -> append(character, escaped));
        return escaped.toString();
    }

    /** The start of a text in double quotes. It is for a message that is escaped as a whole. */
    public static String quote(String text) {
        return "\"" + text.substring(0, Math.min(LONGEST_QUOTE, text.length())) + "\"";
    }

    /**
     * A message, escaped. If it or its place has an invisible character, it ends with the name of
     * that character.
     *
     * @param place where the message applies, for example the path of a field
     */
    public static String message(String place, String message) {
        return escape(message)
                + invisible(place + message).map(found -> "; it has " + found).orElse("");
    }

    /**
     * Names the first character that looks like a space or like nothing, and says what to do: for
     * example {@code a no-break space (U+00A0): replace it with a plain space}.
     */
    public static Optional<String> invisible(String text) {
        // It runs for each word of a dump, and the first compiler makes charAt four calls.
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] > '~' && isInvisible(text.codePointAt(i))) {
                return Optional.of(describe(text.codePointAt(i)));
            }
        }
        return Optional.empty();
    }

    private static String describe(int character) {
        String name = Character.getName(character).toLowerCase(Locale.ROOT);
        String article = "aeiou".indexOf(name.charAt(0)) < 0 ? "a" : "an";
        String fix =
                Character.getType(character) == Character.SPACE_SEPARATOR
                        ? "replace it with a plain space"
                        : "delete it";
        return "%s %s (U+%04X): %s".formatted(article, name, character, fix);
    }

    private static boolean isInvisible(int character) {
        return switch (Character.getType(character)) {
            case Character.SPACE_SEPARATOR -> character != ' ';
            case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }

    private static void append(int character, StringBuilder escaped) {
        switch (character) {
            case '\n' -> escaped.append("\\n");
            case '\r' -> escaped.append("\\r");
            case '\t' -> escaped.append("\\t");
            default -> {
                if (isPrintable(character)) {
                    escaped.appendCodePoint(character);
                } else {
                    for (char unit : Character.toChars(character)) {
                        escaped.append("\\u%04X".formatted((int) unit));
                    }
                }
            }
        }
    }

    private static boolean isPrintable(int character) {
        return !Character.isISOControl(character)
                && !isInvisible(character)
                && Character.getType(character) != Character.SURROGATE;
    }

    /** Breaks at spaces; a word that is longer than a line stays whole. */
    public static List<String> wrapped(String text, int width) {
        if (text.length() <= width && !text.startsWith(" ")) {
            return List.of(text);
        }
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ", -1)) {
            if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}

package dev.holdfast.reporters.ask;

import dev.holdfast.policy.document.Printable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the words of a database fit for a report: printable, short, and without a password. */
final class ReportTexts {
    /** A shorter password is part of many words, and hiding it there would give it away. */
    private static final int SHORTEST_HIDDEN = 6;

    private static final int LONGEST_LABEL = 63;
    private static final String MORE = "...";

    private final List<String> hidden;

    /**
     * @param hidden passwords, and the forms in which they were sent
     */
    ReportTexts(List<String> hidden) {
        this.hidden =
                hidden.stream()
                        .map(String::strip)
                        .filter(text -> text.length() >= SHORTEST_HIDDEN)
                        .toList();
    }

    /** A text of at most so many characters; empty when there is nothing to say. */
    Optional<String> fit(@Nullable String text, int longest) {
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        // Escapes make a text longer, and a huge one costly.
        return Optional.of(cut(Printable.escape(cut(hide(text), longest)), longest));
    }

    /** The value of a label. Different texts give different values. */
    String label(String text) {
        String shown = hide(text);
        String plain = cut(shown, 4 * LONGEST_LABEL).replaceAll("[^A-Za-z0-9_.-]", "-");
        if (plain.equals(shown) && plain.matches("[A-Za-z0-9](.{0,61}[A-Za-z0-9])?")) {
            return plain;
        }
        String hash = "%08x".formatted(shown.hashCode());
        String start = plain.substring(0, Math.min(plain.length(), LONGEST_LABEL - 9));
        return (start + "-" + hash).replaceFirst("^[-_.]+", "");
    }

    private String hide(String text) {
        String shown = text;
        for (String password : hidden) {
            shown = shown.replace(password, "(hidden)");
        }
        return shown;
    }

    private static String cut(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int end = longest - MORE.length();
        return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + MORE;
    }
}

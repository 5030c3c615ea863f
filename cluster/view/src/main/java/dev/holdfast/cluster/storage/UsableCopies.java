package dev.holdfast.cluster.storage;

import dev.holdfast.policy.Amount;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How many copies of a volume must be available for it to attach, as a {@link StorageProfile}
 * writes it. Some storage systems serve from any one copy, and others need a majority. So the same
 * failure can leave one volume usable and stop another.
 */
public record UsableCopies(Amount amount) {
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,5}");
    private static final List<Amount.Word> WORDS =
            List.of(Amount.Word.One, Amount.Word.Majority, Amount.Word.All);

    /**
     * Reads One, Majority, All or a number of at least 1.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static UsableCopies of(String text) {
        for (Amount.Word word : WORDS) {
            if (word.name().equals(text)) {
                return new UsableCopies(word);
            }
        }
        if (NUMBER.matcher(text).matches()) {
            return new UsableCopies(new Amount.Units(Integer.parseInt(text)));
        }
        throw new IllegalArgumentException(
                "usable must be One, Majority, All or a number of copies, not \"" + text + "\"");
    }

    /**
     * Reads a quorum as DRBD writes it; empty for an empty text. An unknown word counts as All, the
     * worst case.
     */
    static Optional<Amount> stated(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "" -> Optional.empty();
            case "off" -> Optional.of(Amount.Word.One);
            case "majority" -> Optional.of(Amount.Word.Majority);
            default ->
                    Optional.of(NUMBER.matcher(text).matches() ? of(text).amount : Amount.Word.All);
        };
    }
}

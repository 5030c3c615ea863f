package dev.holdfast.app.ask;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import picocli.CommandLine.Help.Ansi;

/**
 * Colours the verdicts in an answer for people: green for yes, red for no, yellow for unknown. The
 * words stay, so nothing is said by colour alone. A server sends plain text, so the words are found
 * here.
 */
public final class Colours {
    /** Compiled only for a terminal. */
    private static final class Verdicts {
        /** The cell of a table, the beginning of a line, or the verb of drain-check and why. */
        static final Pattern WORDS =
                Pattern.compile(
                        "(?<=   )(?:(yes)|(NO)|unknown)(?=   |$)"
                                + "|^(?:(Yes)|(No|error)|Probably|Unknown|warning)(?=: )"
                                + "|(?<= )(?:(may be (?:drained|evicted)(?=\\.$))|(must not be (?:drained|evicted)|no node(?=\\.$))|is unknown(?=:$))",
                        Pattern.MULTILINE);
    }

    private Colours() {}

    /**
     * The text in colour if this process prints to a terminal. {@code NO_COLOR} and {@code
     * CLICOLOR_FORCE} in the environment overrule that.
     */
    public static String forTerminal(String text) {
        return Ansi.AUTO.enabled() && !isDumb() ? of(text) : text;
    }

    /** Whether the terminal knows no escape sequences. */
    static boolean isDumb() {
        return "dumb".equals(System.getenv("TERM"));
    }

    /** The text with the escape sequences of ECMA-48. */
    static String of(String text) {
        return Verdicts.WORDS
                .matcher(text)
                .replaceAll(found -> style(found).on() + "$0" + Ansi.Style.reset.on());
    }

    /** Odd groups are words for yes, even ones for no. */
    private static Ansi.Style style(MatchResult found) {
        for (int group = 1; group <= found.groupCount(); group++) {
            if (found.group(group) != null) {
                return group % 2 == 1 ? Ansi.Style.fg_green : Ansi.Style.fg_red;
            }
        }
        return Ansi.Style.fg_yellow;
    }
}

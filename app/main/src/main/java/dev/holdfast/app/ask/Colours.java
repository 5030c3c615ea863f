package dev.holdfast.app.ask;

import dev.holdfast.dryrun.text.Lines;
import picocli.CommandLine.Help.Ansi;

/**
 * Decides whether a command's output is coloured, from the terminal and the usual environment
 * variables.
 */
public final class Colours {
    private Colours() {}

    /**
     * Whether this process prints to a terminal with colours. {@code NO_COLOR} and {@code
     * CLICOLOR_FORCE} in the environment overrule that.
     */
    public static boolean wanted() {
        return Ansi.AUTO.enabled() && !isDumb();
    }

    /** The lines, in colour if that is wanted. */
    public static String forTerminal(Lines lines) {
        return wanted() ? lines.coloured() : lines.text();
    }

    /** Whether the terminal knows no escape sequences. */
    static boolean isDumb() {
        return "dumb".equals(System.getenv("TERM"));
    }
}

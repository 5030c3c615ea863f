package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.presets.discovery.ReportUse;
import java.io.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --watch}: asks again and again, and prints the answer when it has changed. */
final class WatchOption {
    /** Listing a large cluster is work for its API server. */
    static final Duration PAUSE = Duration.ofSeconds(15);

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /** Moves the cursor home and clears the screen (ECMA-48). */
    private static final String CLEAR = "\u001b[H\u001b[2J";

    @Option(
            names = {"-w", "--watch"},
            description =
                    "check again every 15 seconds until Ctrl-C, and print each changed result")
    private boolean watch;

    /** A question of the command line. */
    @FunctionalInterface
    interface Asked {
        /** Prints the answer, and returns the exit code. */
        int answer(PrintWriter out, PrintWriter err) throws CommandFailed, Unanswerable;
    }

    /** Waits between two questions. */
    @FunctionalInterface
    interface Pause {
        void pass() throws InterruptedException;
    }

    /**
     * Asks once, or with {@code --watch} until the thread is interrupted or the process ends.
     *
     * @param live whether the question is about a running cluster
     */
    int ask(Asked asked, boolean live, OutputOptions output, PrintWriter out, PrintWriter err)
            throws CommandFailed, Unanswerable {
        if (!watch) {
            return asked.answer(out, err);
        }
        if (!live) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--watch is for a running cluster; a file never changes");
        }
        boolean redraw =
                Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
                        && !Colours.isDumb()
                        && !output.forPrograms();
        try {
            repeat(asked, output, redraw, () -> Thread.sleep(PAUSE), out, err);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.OK;
    }

    /** Asks until the pause is interrupted. A cluster that was there is waited for. */
    static void repeat(
            Asked asked,
            OutputOptions output,
            boolean redraw,
            Pause pause,
            PrintWriter out,
            PrintWriter err)
            throws CommandFailed, Unanswerable, InterruptedException {
        String last = "";
        while (true) {
            StringWriter answer = new StringWriter();
            StringWriter notes = new StringWriter();
            String now;
            try {
                asked.answer(new PrintWriter(answer), new PrintWriter(notes));
                now = ReportUse.timeless(notes.toString() + answer);
                if (!now.equals(last)) {
                    if (!output.forPrograms()) {
                        out.println((redraw ? CLEAR : "") + "As of " + time() + ":");
                        out.flush();
                    }
                    err.print(notes);
                    err.flush();
                    out.print(answer);
                    out.flush();
                }
            } catch (CommandFailed e) {
                if (last.isEmpty() || e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                }
                now = "holdfast: " + e.getMessage() + "; asking again";
                if (!now.equals(last)) {
                    err.println(time() + " " + now);
                    err.flush();
                }
            }
            last = now;
            pause.pass();
        }
    }

    private static String time() {
        return TIME.format(LocalDateTime.now(ZoneId.systemDefault()));
    }
}

package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.app.Run;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code --watch} prints of a row of answers. */
final class WatchOptionTest {
    private static final String LOST = "LOST";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    /** Asks until there are no more answers. */
    private void watch(boolean redraw, String... answers) throws CommandFailed, Unanswerable {
        Iterator<String> row = List.of(answers).iterator();
        WatchOption.Asked asked =
                (answer, _) -> {
                    String next = row.next();
                    if (next.equals(LOST)) {
                        throw new CommandFailed(ExitCode.UNAVAILABLE, "the cluster cannot be read");
                    }
                    answer.println(next);
                    return ExitCode.OK;
                };
        WatchOption.Pause pause =
                () -> {
                    if (!row.hasNext()) {
                        throw new InterruptedException();
                    }
                };
        try {
            WatchOption.repeat(
                    asked,
                    new OutputOptions.Plain(),
                    redraw,
                    pause,
                    new PrintWriter(out, true),
                    new PrintWriter(err, true));
        } catch (InterruptedException _) {
            assertThat(row.hasNext()).isFalse();
        }
    }

    private String printed() {
        return out.toString().replaceAll("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d", "TIME");
    }

    @Test
    void answerIsPrintedWhenItChanged() throws CommandFailed, Unanswerable {
        watch(false, "safe", "safe", "at risk", "safe");

        assertThat(printed())
                .isEqualTo("As of TIME:\nsafe\nAs of TIME:\nat risk\nAs of TIME:\nsafe\n");
    }

    @Test
    void terminalIsDrawnAnew() throws CommandFailed, Unanswerable {
        watch(true, "safe", "safe");

        assertThat(printed()).isEqualTo("\u001b[H\u001b[2JAs of TIME:\nsafe\n");
    }

    @Test
    void lostClusterIsSaidOnceAndAskedAgain() throws CommandFailed, Unanswerable {
        watch(false, "safe", LOST, LOST, "safe");

        assertThat(printed()).isEqualTo("As of TIME:\nsafe\nAs of TIME:\nsafe\n");
        assertThat(err.toString())
                .containsOnlyOnce("holdfast: the cluster cannot be read; asking again");
    }

    @Test
    void clusterThatNeverAnsweredEndsTheCommand() {
        assertThatExceptionOfType(CommandFailed.class).isThrownBy(() -> watch(false, LOST, "safe"));
    }

    @Test
    void dumpIsNotWatched() {
        Run run = Run.of("survive", "--watch", "src/test/resources/two-pending/cluster");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("--watch is for a running cluster");
    }
}

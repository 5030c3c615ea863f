package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeProcessesTest {
    @Test
    void theNameOfANodeReachesTheCommandAsTextAndItsOutputIsPrefixed() throws InterruptedException {
        StringWriter out = new StringWriter();
        NodeProcesses processes =
                new NodeProcesses(
                        List.of(
                                "sh",
                                "-c",
                                "echo \"$1 $2 $HOLDFAST_NODE\"; echo oops >&2; exit 4",
                                "sh",
                                "{}",
                                "x{}"),
                        new DrainProgress(new PrintWriter(out), false, Instant::now));

        NodeCommands.Started started = processes.start("a;$b");
        while (started.ending().isEmpty()) {
            Thread.sleep(5);
        }

        assertThat(started.ending()).isEqualTo(FakeCluster.ends(4));
        assertThat(out.toString()).contains("[a;$b] a;$b x{} a;$b", "[a;$b] oops");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "/bin/echo, true", "./echo, false", "ssh, false", "sh, false"})
    void onlyAProgramThatCanRestartNothingNeedsNoRestartWait(String program, boolean harmless) {
        assertThat(NodeProcesses.isHarmless(List.of(program, "{}"))).isEqualTo(harmless);
    }
}

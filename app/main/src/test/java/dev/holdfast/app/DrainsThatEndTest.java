package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The clusters in {@code field/drains}, each with one thing changed. The right answers are
 * model-labelled.
 */
final class DrainsThatEndTest {
    private static final String UNEVEN = "scale-in-left-the-zones-uneven";

    @TempDir private Path folder;

    private Run run(String state, String pattern, String instead, String command)
            throws IOException {
        String recorded =
                Files.readString(Path.of("src/test/resources/field/drains", state, "cluster.yaml"));
        String changed = recorded.replaceAll(pattern, instead);
        assertThat(changed).isNotEqualTo(recorded);
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add("--state=" + Files.writeString(folder.resolve("state.yaml"), changed));
        return Run.of(words.toArray(String[]::new));
    }

    private static String words(Run run) {
        return run.out().replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain-check", "waves", "plan --drain", "drain --dry-run"})
    void everyCommandRefusesADrainAfterWhichAPodStaysPending(String command) throws IOException {
        Run run = run(UNEVEN, "^", "\n", command + " a1");

        assertThat(words(run))
                .contains("would stay Pending even when a1 is back", "topologySpreadConstraints")
                .doesNotContain("until a1 is back", "until a node is uncordoned");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NO);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    the spread allows it | maxSkew: 1 | maxSkew: 2 | drain-check a1 | 0 | may be drained
                    the pod is in the emptiest zone | \\z | # | drain-check c1 | 0 | may be drained
                    the override is printed | \\z | # | drain-check a1 | 1 | holdfast.dev/may-pause=true
                    the pause is accepted | \\z | # | drain a1 --dry-run --accept-pause | 0 | would stay Pending
                    the pod's selector no longer matches | (\\n  )nodeName: c1 | $0$1nodeSelector: {pool: old} | drain-check c1 | 1 | nodeSelector or node affinity excludes
                    """)
    void onlyAPodThatFitsNowhereKeepsItsNode(
            String name, String pattern, String instead, String command, int exit, String text)
            throws IOException {
        Run run = run(UNEVEN, pattern, instead, command);

        assertThat(words(run)).as(run.err()).contains(text);
        assertThat(run.exitCode()).as(run.out()).isEqualTo(exit);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2026-02-10T08:00:00Z | 2026-03-02T09:45:00Z | 0
                    2026-02-10T08:00:00Z | 2026-03-02T09:59:00Z | 1
                    lastChecked | other | 1
                    (?s)(name: n4\\n.*?type: Ready, status: ).True. | $1Unknown | 1
                    HEALTH_OK | HEALTH_WARN | 1
                    HEALTH_OK | HEALTH_WARN, details: {RECENT_CRASH: {message: 1 daemon}} | 0
                    HEALTH_OK | HEALTH_OK, details: {PG_DEGRADED: {message: muted}} | 1
                    """)
    void anOsdIsOutOnlyIfCephSaidLaterThatNothingIsDegraded(String text, String instead, int exit)
            throws IOException {
        Run run = run("osd-out-for-weeks-and-ceph-healthy", text, instead, "drain-check n1");

        assertThat(run.exitCode()).as(run.out()).isEqualTo(exit);
    }

    @Test
    void aBudgetThatTheUserWroteForThePrimaryIsNotTakenAsLifted() throws IOException {
        Run run =
                run(
                        "plan-drain-empties-the-primary",
                        "name: orders-primary",
                        "name: mine",
                        "waves a1");

        assertThat(words(run)).contains("PodDisruptionBudget db/mine never allows");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NO);
    }

    @ParameterizedTest
    @CsvSource({"2000, 1", "0, 0"})
    void aFullNodeTakesTheSuccessorOnlyIfItHasAVictim(int otherPriority, int exit)
            throws IOException {
        String nodeAndPod =
                """
                ---
                {apiVersion: v1, kind: Node, metadata: {name: %1$s}, spec: {taints: [%2$s]},
                 status: {allocatable: {cpu: '1', pods: '9'}, conditions: [{type: Ready, status: 'True'}]}}
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: %1$s-web, namespace: kube-system, ownerReferences: [{kind: ReplicaSet, name: %1$s, controller: true}]},
                 spec: {nodeName: %1$s, priority: %3$d, containers: [{name: web, image: web, resources: {requests: {cpu: '1'}}}]}}
                """;
        Path state =
                Files.writeString(
                        folder.resolve("state.yaml"),
                        nodeAndPod.formatted("n1", "{key: gpu, effect: NoSchedule}", 1000)
                                + nodeAndPod.formatted("n2", "", otherPriority));

        Run run = Run.of("drain-check", "n1", "--state=" + state);

        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exit);
    }
}

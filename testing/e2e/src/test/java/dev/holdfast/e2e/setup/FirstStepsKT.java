package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Playground;
import dev.holdfast.harness.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The walk of docs/first-steps.md, in the playground's cluster. */
@Thorough
@ControlPlane(nodeMonitorGracePeriodSeconds = 50)
final class FirstStepsKT {

    @Test
    void eachCommandDoesWhatThePageSays(Cluster cluster, @TempDir Path folder) throws IOException {
        Playground.install(cluster, Terminal.ROOT, Holdfast.program());
        Files.createSymbolicLink(folder.resolve("manifests"), Terminal.ROOT.resolve("manifests"));
        Terminal terminal =
                Terminal.ofDeveloper(folder)
                        .with("KUBECONFIG", cluster.kubeconfig())
                        .withOnPath(Path.of(cluster.kubectlProgram()).resolveSibling(""));
        Map<String, String> printed = new HashMap<>();

        for (String line : commands()) {
            var run =
                    terminal.run(
                            "sh",
                            "-c",
                            line.replaceFirst("^holdfast", "\"\\$@\""),
                            "sh",
                            Holdfast.program().toArray());
            assertThat(run.exitCode())
                    .as("%s%n%s%s", line, run.out(), run.err())
                    .isEqualTo(line.endsWith("# exit code 1") ? 1 : 0);
            printed.put(line, run.out() + run.err());
        }

        assertThat(printed.get("holdfast locality -A")).containsPattern("wiki-0 .* remote");
        assertThat(printed.get("holdfast locality -n wiki")).containsPattern("wiki-0 .* local");
        assertThat(printed.get("holdfast survive -n shop")).containsPattern("any 1 zone +yes");
        assertThat(printed.values())
                .anyMatch(text ->
                        text.contains(
                                "HF4001: shop/etcd-store (etcd) would lose Reads and Writes: 1 member short"));
        assertThat(cluster.in("shop").pods())
                .extracting(pod -> pod.getSpec().getNodeName().substring(0, 1))
                .containsExactlyInAnyOrder("a", "b", "c");
    }

    private static List<String> commands() throws IOException {
        String page = Files.readString(Terminal.ROOT.resolve("docs/first-steps.md"));
        return Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(page.substring(0, page.indexOf("## Your own cluster")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }
}

package dev.holdfast.e2e.setup;

import static dev.holdfast.e2e.fixture.Terminal.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The manual's curl examples, against a running demo. DocumentedCommandsTest runs the commands. */
final class ReadmeIT {
    private static final String PROMPT = "$ ";

    @Test
    void theCallsPrintWhatThePagesShow(@TempDir Path folder) throws IOException {
        Files.createSymbolicLink(folder.resolve("manifests"), ROOT.resolve("manifests"));
        Terminal terminal = Terminal.ofDeveloper(folder).with("no_proxy", "*");
        Path jq = terminal.installed("scripts/tool", "jq");
        List<String> lines =
                blocks(
                                "console",
                                "README.md",
                                "docs/explanation/life-of-a-pod.md",
                                "docs/how-to/dry-run.md")
                        .filter(block -> block.contains(PROMPT + "curl"))
                        .flatMap(String::lines)
                        .toList();
        String typed =
                lines.stream()
                        .filter(line -> line.startsWith(PROMPT))
                        .map(line -> line.substring(PROMPT.length()))
                        .collect(Collectors.joining("\n"));
        List<String> shown = lines.stream().filter(line -> !line.startsWith(PROMPT)).toList();

        try (Terminal.Started demo =
                terminal.start(Holdfast.program().toArray(), "demo", Unpacked.freePorts())) {
            String script =
                    typed.replace(":9446/", demo.await("(:\\d+/)extender/"))
                            .replace(":9445/", demo.await("(:\\d+/)apis/"));

            assertThat(
                            terminal.withOnPath(jq.resolveSibling(""))
                                    .succeed("sh", "-ec", script)
                                    .lines())
                    .isEqualTo(shown);
        }
        assertThat(typed).contains("/filter", "/prioritize", "/admission/", "/placementreviews");
    }

    @Test
    void thePolicyIsThatOfTheDemo() throws IOException {
        YAMLMapper yaml = new YAMLMapper();

        assertThat(
                        yaml.readTree(ROOT.resolve("manifests/examples/demo/cluster/postgres.yaml"))
                                .path("items"))
                .contains(yaml.readTree(blocks("yaml", "README.md").findFirst().orElseThrow()));
    }

    private static Stream<String> blocks(String language, String... pages) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String page : pages) {
            text.append(Files.readString(ROOT.resolve(page)));
        }
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(text)
                .results()
                .map(block -> block.group(1));
    }
}

package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The rules that the chart renders, as Prometheus' own promtool reads and runs them. */
final class AlertsIT {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Path CHART = Terminal.ROOT.resolve("manifests/chart");

    private final Path folder;
    private final Terminal terminal;

    AlertsIT(@TempDir Path folder) {
        this.folder = folder;
        this.terminal = Terminal.ofDeveloper(folder);
    }

    @Test
    void theRulesAreValidAndFireAsTheirCasesSay() throws IOException {
        Path promtool = terminal.installed("scripts/tool", "promtool");
        YAML.writeValue(folder.resolve("rules.yaml"), rules("monitoring.runbookUrl="));
        Files.copy(Path.of("src/test/resources/alert-cases.yaml"), folder.resolve("cases.yaml"));

        assertThat(terminal.succeed(promtool, "check", "rules", "--lint-fatal", "rules.yaml"))
                .contains("SUCCESS");
        assertThat(terminal.succeed(promtool, "test", "rules", "cases.yaml")).contains("SUCCESS");
    }

    @ParameterizedTest
    @CsvSource({
        "page.service=false, http://localhost:9445/runbook?alert=%s",
        "page.service=true, https://localhost:9445/runbook?alert=%s",
        "monitoring.runbookUrl=https://git.example/alerts, https://git.example/alerts/%s.md",
        "monitoring.runbookUrl=https://git.example/alerts/, https://git.example/alerts/%s.md"
    })
    void everyAlertLinksToItsRunbook(String value, String url) {
        List<JsonNode> alerts = rules(value).findParents("alert");

        assertThat(alerts)
                .isNotEmpty()
                .allSatisfy(alert ->
                        assertThat(alert.at("/annotations/runbook_url").asString(""))
                                .isEqualTo(url.replace("%s", alert.get("alert").asString())));
    }

    @Test
    void aRunbookUrlMustBeAbsolute() {
        Run run = terminal.run(template("monitoring.runbookUrl=docs/alerts"));

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("runbookUrl");
    }

    private JsonNode rules(String value) {
        return YAML.readTree(terminal.succeed(template(value))).get("spec");
    }

    private Object[] template(String value) {
        return new Object[] {
            terminal.installed("testing/harness/helm/build"),
            "template",
            CHART,
            "--namespace=holdfast",
            "--kube-version=1.33.0",
            "--show-only=templates/monitoring.yaml",
            "--set=monitoring.rules=true," + value
        };
    }
}

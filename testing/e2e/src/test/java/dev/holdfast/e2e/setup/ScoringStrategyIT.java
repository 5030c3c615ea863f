package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Terminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The profiles that the chart gives Holdfast's kube-scheduler. */
final class ScoringStrategyIT {
    @Test
    void theValueReachesEveryProfileButTheOneThatPacksNodes(@TempDir Path folder) {
        Terminal terminal = Terminal.ofDeveloper(folder);
        YAMLMapper yaml = new YAMLMapper();

        String rendered =
                terminal.succeed(
                        terminal.installed("testing/harness/helm/build"),
                        "template",
                        Terminal.ROOT.resolve("manifests/chart"),
                        "--namespace=holdfast",
                        "--kube-version=1.33.0",
                        "--set=scheduler.scoringStrategy.type=LeastAllocated,scheduler.aliases={stork}");

        String configuration =
                yaml.readerFor(JsonNode.class).<JsonNode>readValues(rendered).readAll().stream()
                        .flatMap(object -> object.path("data").valueStream())
                        .map(JsonNode::asString)
                        .filter(text -> text.contains("KubeSchedulerConfiguration"))
                        .findFirst()
                        .orElseThrow();
        assertThat(yaml.readTree(configuration).path("profiles"))
                .map(profile ->
                        profile.path("schedulerName").asString()
                                + " "
                                + profile.at("/pluginConfig/0/args/scoringStrategy/type")
                                        .asString())
                .containsExactlyInAnyOrder(
                        "holdfast-scheduler LeastAllocated",
                        "stork LeastAllocated",
                        "holdfast-scheduler-bin-packing MostAllocated");
    }
}

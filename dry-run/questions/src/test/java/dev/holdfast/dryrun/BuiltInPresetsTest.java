package dev.holdfast.dryrun;

import static dev.holdfast.presets.testkit.PresetExamples.YAML;
import static dev.holdfast.presets.testkit.PresetExamples.cluster;
import static dev.holdfast.presets.testkit.PresetExamples.example;
import static dev.holdfast.presets.testkit.PresetExamples.having;
import static dev.holdfast.presets.testkit.PresetExamples.policies;
import static dev.holdfast.presets.testkit.PresetExamples.printedPolicies;
import static dev.holdfast.presets.testkit.PresetExamples.results;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.policy.document.Committed;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.presets.PresetCheck;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.testkit.PresetExamples.Example;
import dev.holdfast.reason.Severity;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;

/**
 * Each preset that comes with Holdfast knows its database, and prints a policy that is accepted.
 */
final class BuiltInPresetsTest {
    @ParameterizedTest
    @MethodSource("dev.holdfast.presets.testkit.PresetExamples#examples")
    void aDatabaseIsKnownByItsLabelsAndJudged(Example example) {
        Databases databases =
                Databases.of(cluster(example), Presets.builtIn(), PresetResources.NONE);

        assertThat(databases.known().values())
                .extracting(Databases.Known::database)
                .containsExactly(
                        Presets.builtIn().stream()
                                .filter(preset -> preset.name().equals(example.preset()))
                                .map(Preset::database)
                                .toArray(String[]::new));
        assertThat(results(databases.view(), policies(databases.view()).getFirst()))
                .isEqualTo(new TreeMap<>(example.survives()));
    }

    @ParameterizedTest
    @MethodSource("dev.holdfast.presets.testkit.PresetExamples#examples")
    void thePrintedPolicyIsAcceptedWhereTheDatabaseRuns(Example example) {
        ClusterView view = cluster(example);
        String printed = printedPolicies(view, PresetResources.NONE);

        assertThat(printed.lines()).allMatch(line -> line.length() <= 100);
        Map<String, Object> document = YAML.readValue(printed, new TypeReference<>() {});
        assertThat(PolicyDecoder.decode(document))
                .isInstanceOfSatisfying(
                        DecodedPolicy.Ok.class,
                        ok -> {
                            ClusterView applied = view.apply(new Change.PolicyPut(ok.policy()));
                            Lint lint = Lint.of(Databases.without(applied));
                            assertThat(lint.count(Severity.Refused))
                                    .as(printed + lint.lines().text())
                                    .isZero();
                            assertThat(
                                            Databases.of(
                                                            applied,
                                                            Presets.builtIn(),
                                                            PresetResources.NONE)
                                                    .known())
                                    .isEmpty();
                        });
    }

    /** The manual links to these files as what {@code init} prints. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cassandra",
                "postgres",
                "kafka",
                "elasticsearch",
                "mongodb",
                "minio",
                "etcd"
            })
    void examplePoliciesAreThoseOfThePresets(String preset) throws IOException {
        Example example = example(preset);
        PresetResources resources =
                example.resource() == null
                        ? PresetResources.NONE
                        : having(example, example.resource());

        Committed.mustBe(
                "manifests/examples/policies/" + preset + ".yaml",
                printedPolicies(cluster(example), resources));
    }

    @Test
    void noPresetHasAMistake() {
        assertThat(Presets.builtIn())
                .allSatisfy(preset ->
                        assertThatCode(() -> PresetCheck.of(preset))
                                .as(preset.name())
                                .doesNotThrowAnyException());
    }
}

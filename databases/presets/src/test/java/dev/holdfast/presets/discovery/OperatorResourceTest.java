package dev.holdfast.presets.discovery;

import static dev.holdfast.presets.testkit.PresetExamples.cluster;
import static dev.holdfast.presets.testkit.PresetExamples.example;
import static dev.holdfast.presets.testkit.PresetExamples.having;
import static dev.holdfast.presets.testkit.PresetExamples.nodes;
import static dev.holdfast.presets.testkit.PresetExamples.policies;
import static dev.holdfast.presets.testkit.PresetExamples.printedPolicies;
import static dev.holdfast.presets.testkit.PresetExamples.results;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.testkit.PresetExamples.Example;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a preset reads from an operator's resource, and what it assumes without it. */
final class OperatorResourceTest {
    @ParameterizedTest
    @CsvSource({
        "opensearch.org, cluster_manager, a2, 1, FAIL",
        "opensearch.org, master, a2 b2 c2, 2, HOLD",
        "opster.io, master, a2, 1, FAIL",
        "opster.io, cluster_manager, a2 b2 c2, 2, HOLD"
    })
    void dedicatedManagersOfOpenSearchHoldNoData(
            String prefix, String role, String dataOn, int factor, String result) {
        String name = prefix + "/opensearch-cluster";
        String pool = prefix + "/opensearch-nodepool";
        SmallCluster cluster = nodes();
        for (String node : List.of("a1", "b1", "c1")) {
            cluster.pod("m-" + node, node, Map.of(name, "lg", pool, "m", "opensearch.role", role));
        }
        for (String node : dataOn.split(" ", -1)) {
            cluster.pod("d-" + node, node, Map.of(name, "lg", pool, "d"));
        }
        PresetResources resources =
                having(List.of("lg"), Map.of("spec.nodePools[roles=" + role + "].component", "m"));

        ClusterView view = Databases.of(cluster.view(), Presets.builtIn(), resources).view();

        PolicyMembers policy = policies(view).getFirst();
        assertThat(results(view, policy)).containsEntry("data", List.of(result, result));
        assertThat(policy.roles().get(1).role().replication().factor()).isEqualTo(factor);
    }

    private static Databases kafka(PresetResources resources) throws IOException {
        return Databases.of(cluster(example("kafka")), Presets.builtIn(), resources);
    }

    private static List<String> brokers(Databases databases) {
        return requireNonNull(
                results(databases.view(), policies(databases.view()).getFirst()).get("brokers"));
    }

    private static PresetBasis basis(Databases databases) {
        return requireNonNull(databases.known().get("db/kafka-bus")).basis("brokers");
    }

    @Test
    void whatTheResourceSaysTakesThePlaceOfAssumptions() throws IOException {
        Databases databases =
                kafka(
                        having(
                                List.of("bus"),
                                Map.of(
                                        "spec.kafka.config['default.replication.factor']", "3",
                                        "spec.kafka.rack.topologyKey",
                                                "topology.kubernetes.io/zone")));

        assertThat(brokers(kafka(PresetResources.NONE))).containsExactly("UNKNOWN", "UNKNOWN");
        assertThat(brokers(databases)).containsExactly("HOLD", "HOLD");
        assertThat(basis(databases).text())
                .isEqualTo(
                        "Read from Kafka db/bus: replication factor 3, min.insync.replicas 1,"
                                + " copies spread over the zones."
                                + " Assumed: Topics without a KafkaTopic have the cluster's"
                                + " defaults."
                                + " All partitions were created or reassigned since"
                                + " spec.kafka.rack was set.");
    }

    @Test
    void aValueThatThePresetDoesNotKnowIsSaidAndChangesNothing() throws IOException {
        Databases databases =
                kafka(
                        having(
                                List.of("bus"),
                                Map.of(
                                        "spec.kafka.config['default.replication.factor']", "${RF}",
                                        "spec.kafka.config['min.insync.replicas']", "2",
                                        "spec.kafka.rack.topologyKey", "kubernetes.io/hostname")));

        assertThat(brokers(databases)).containsExactly("FAIL", "UNKNOWN");
        assertThat(basis(databases).read())
                .isEqualTo("Read from Kafka db/bus: min.insync.replicas 2.");
        assertThat(basis(databases).assumed())
                .contains(
                        "At best 3 copies of each partition",
                        "Kafka db/bus has"
                                + " spec.kafka.config['default.replication.factor']: ${RF}, which"
                                + " the preset does not know.",
                        "spec.kafka.rack.topologyKey: kubernetes.io/hostname, which");
    }

    @Test
    void aValueCannotWriteIntoThePrintedPolicy() throws IOException {
        PresetResources resources =
                having(
                        List.of("bus"),
                        Map.of(
                                "spec.kafka.config['min.insync.replicas']",
                                "2\nmetadata: {name: other}\u001b[2J"));

        assertThat(printedPolicies(cluster(example("kafka")), resources).lines())
                .noneMatch(line -> line.startsWith("metadata: {name: other}"))
                .noneMatch(line -> line.contains("\u001b"));
    }

    @Test
    void whoeverMayNotListTheResourceHearsWhichRightWouldHelp() throws IOException {
        Databases databases = kafka((_, _) -> Optional.empty());

        assertThat(basis(databases).assumed())
                .contains(
                        "You could not list kafkas.kafka.strimzi.io, which have the real settings.");
        assertThat(requireNonNull(databases.known().get("db/kafka-bus")).basis("controllers"))
                .isEqualTo(
                        new PresetBasis(
                                "",
                                "A majority of the controllers elects the leader. A node whose pod is gone is known by its PVC."));
    }

    @Test
    void aResourceThatNobodyReadIsNamed() throws IOException {
        assertThat(basis(kafka(PresetResources.NONE)).assumed())
                .contains("At best 3 copies of each partition")
                .endsWith("Kafka db/bus has the real settings, and was not read.");
    }

    /** Tenants write these files, and whoever asks about all databases waits for the answer. */
    @ParameterizedTest
    @ValueSource(strings = {"\n", "\nlocation-labels = ["})
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aConfigurationFileIsReadInLinearTime(String line) throws IOException {
        Example example = example("tidb-v1");

        Databases databases =
                Databases.of(
                        cluster(example),
                        Presets.builtIn(),
                        having(example, Map.of("spec.pd.config", line.repeat(200_000))));

        assertThat(databases.known()).hasSize(1);
    }

    @Test
    void settingsThatContradictEachOtherHoldNothingAndAreNamedInThePolicy() throws IOException {
        Example example = example("mongodb");
        PresetResources resources =
                having(example, Map.of("spec.defaultRWConcern.writeConcern", "4"));

        Databases databases = Databases.of(cluster(example), Presets.builtIn(), resources);

        assertThat(results(databases.view(), policies(databases.view()).getFirst()))
                .containsEntry("shards", List.of("FAIL", "FAIL"));
        assertThat(printedPolicies(cluster(example), resources))
                .contains("# Change this first: quorum.acks");
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void ofManyTopicsTheStrictestWithEachNumberOfCopiesGetsARole() throws IOException {
        List<Map<String, Object>> objects = new ArrayList<>();
        objects.add(strimzi("Kafka", "bus", Map.of()));
        for (int i = 0; i < 10_000; i++) {
            Map<String, Integer> config = Map.of("min.insync.replicas", i == 7_002 ? 3 : 1);
            objects.add(
                    strimzi(
                            "KafkaTopic",
                            "t" + i,
                            Map.of("replicas", 1 + i % 40, "config", config)));
        }

        Databases databases = kafka(PresetResources.of(objects));

        assertThat(results(databases.view(), policies(databases.view()).getFirst()))
                .hasSizeLessThanOrEqualTo(16)
                .containsEntry("topic-t7002", List.of("FAIL", "FAIL"));
    }

    private static Map<String, Object> strimzi(String kind, String name, Map<String, ?> spec) {
        return Map.of(
                "apiVersion",
                "kafka.strimzi.io/v1",
                "kind",
                kind,
                "metadata",
                Map.of("name", name, "namespace", "db"),
                "spec",
                spec);
    }
}

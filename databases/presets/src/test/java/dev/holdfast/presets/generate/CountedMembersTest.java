package dev.holdfast.presets.generate;

import static dev.holdfast.presets.testkit.PresetExamples.CASSANDRA;
import static dev.holdfast.presets.testkit.PresetExamples.nodes;
import static dev.holdfast.presets.testkit.PresetExamples.policies;
import static dev.holdfast.presets.testkit.PresetExamples.results;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.testkit.PresetExamples;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A preset counts the members that should be there and are not. */
final class CountedMembersTest {
    @Test
    void aMissingMemberOfAStatefulSetCountsAsDown() {
        Map<String, String> labels =
                Map.of("app.kubernetes.io/name", "etcd", "app.kubernetes.io/instance", "e");
        SmallCluster three =
                nodes().pod("e-0", "a1", labels).pod("e-1", "b1", labels).pod("e-2", "c1", labels);

        ClusterView small =
                Databases.of(three.view(), Presets.builtIn(), PresetResources.NONE).view();
        three.owner("e", 5, labels);
        ClusterView growing =
                Databases.of(three.view(), Presets.builtIn(), PresetResources.NONE).view();
        // A bound claim shows that the member has served.
        three.claim("data-e-3", Map.of(), Optional.of("pv-3"));
        three.claim("data-e-4", Map.of(), Optional.of("pv-4"));
        ClusterView large =
                Databases.of(three.view(), Presets.builtIn(), PresetResources.NONE).view();

        assertThat(results(small, policies(small).getFirst()).get("etcd"))
                .containsExactly("HOLD", "HOLD");
        assertThat(results(growing, policies(growing).getFirst()).get("etcd"))
                .containsExactly("UNKNOWN", "UNKNOWN");
        assertThat(results(large, policies(large).getFirst()).get("etcd"))
                .containsExactly("FAIL", "FAIL");
    }

    @Test
    void aStatefulSetWithoutPodsIsStillADatabaseUnlessItIsToHaveNone() {
        ClusterView down = nodes().owner("dc1", 3, CASSANDRA).view();
        ClusterView off = nodes().owner("dc1", 0, CASSANDRA).view();

        assertThat(Databases.of(down, Presets.builtIn(), PresetResources.NONE).known()).hasSize(1);
        assertThat(Databases.of(off, Presets.builtIn(), PresetResources.NONE).known()).isEmpty();
    }

    /** Strimzi makes its pods itself, and its claims do not have the labels of roles. */
    private static SmallCluster kafka(String... idleClaims) {
        Map<String, String> common =
                Map.of("strimzi.io/cluster", "k", "strimzi.io/name", "k-kafka");
        SmallCluster cluster = nodes();
        for (String role : List.of("controller", "broker")) {
            Map<String, String> labels = new TreeMap<>(common);
            labels.put("strimzi.io/" + role + "-role", "true");
            for (int i = 0; i < 3; i++) {
                cluster.pod("k-" + role + "-" + i, "abc".charAt(i) + "1", labels);
                cluster.local("k-" + role + "-" + i, "abc".charAt(i) + "1");
            }
        }
        List.of(idleClaims)
                .forEach(claim -> cluster.claim(claim, common, Optional.of("pv-" + claim)));
        return cluster;
    }

    @ParameterizedTest(name = "{0}: controllers {1}, brokers {2}")
    @CsvSource({
        "data-k-broker-3, HOLD, FAIL",
        "data-0-k-broker-3 data-1-k-broker-3, HOLD, FAIL",
        "data-k-controller-3 data-k-controller-4, FAIL, HOLD",
        "data-k-other-3, FAIL, FAIL",
        "data-1-k-broker-0, HOLD, HOLD"
    })
    void aKafkaNodeWhosePodIsGoneCountsAsDown(String claims, String controllers, String brokers) {
        PresetResources threeCopies =
                PresetExamples.having(
                        List.of("k"),
                        Map.of(
                                "spec.kafka.config['default.replication.factor']", "3",
                                "spec.kafka.config['min.insync.replicas']", "2"));
        ClusterView view =
                Databases.of(kafka(claims.split(" ", -1)).view(), Presets.builtIn(), threeCopies)
                        .view();

        assertThat(results(view, policies(view).getFirst()))
                .isEqualTo(
                        Map.of(
                                "controllers",
                                List.of(controllers, controllers),
                                "brokers",
                                List.of(brokers, brokers)));
    }

    @Test
    void aKafkaWhoseControllersAreAllGoneIsDown() {
        SmallCluster cluster = kafka();
        List.of("0", "1", "2")
                .forEach(i -> cluster.put(new Change.PodGone("db", "k-controller-" + i)));
        Map<String, String> labels =
                Map.of("strimzi.io/cluster", "k", "strimzi.io/name", "k-kafka");
        List.of("0", "1", "2")
                .forEach(i -> cluster.claim("data-k-controller-" + i, labels, Optional.empty()));

        ClusterView view =
                Databases.of(cluster.view(), Presets.builtIn(), PresetResources.NONE).view();

        assertThat(results(view, policies(view).getFirst()))
                .containsEntry("controllers", List.of("FAIL", "FAIL"));
    }
}

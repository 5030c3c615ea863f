package dev.holdfast.presets.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.report.AskableDatabase.InSecret;
import dev.holdfast.presets.report.AskableDatabase.Literal;
import dev.holdfast.testkit.SmallCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Where the presets of Kafka and Cassandra find a listener and a login. */
final class KafkaAndCassandraPresetsTest {
    private static Map<?, ?> tree(String yaml) {
        return new YAMLMapper().readValue(yaml, Map.class);
    }

    private static AskableDatabase found(
            Map<String, String> labels, String pod, String... objects) {
        SmallCluster cluster = new SmallCluster("db").nodes("a1");
        cluster.pod("bus-0", "a1", labels);
        List<Map<?, ?>> trees = Stream.of(objects).<Map<?, ?>>map(it -> tree(it)).toList();
        return new AskableDatabases(
                        cluster.view(),
                        Presets.with(List.of()),
                        PresetResources.of(trees),
                        _ -> PodSetup.of(tree(pod)),
                        _ -> Map.of())
                .in("db")
                .getFirst();
    }

    private static AskableDatabase strimzi(String kafka) {
        return found(
                Map.of("strimzi.io/cluster", "bus", "strimzi.io/name", "bus-kafka"),
                "{}",
                "{apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: bus, namespace: db}, spec: {kafka: {%s}}}"
                        .formatted(kafka));
    }

    @Test
    void strimzisOpenListenerNeedsNoSecret() {
        AskableDatabase kafka =
                strimzi("listeners: [{name: plain, port: 9192, type: internal, tls: false}]");

        assertThat(kafka.port()).contains("9192");
        assertThat(kafka.tls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners: [{name: tls, port: 9093, type: internal, tls: true}]",
                "listeners: [{name: plain, port: 9092, type: nodeport, tls: false}]",
                "listeners: [{name: plain, port: 9092, type: internal, tls: false, authentication: {type: scram-sha-512}}]",
                "listeners: [{name: plain, port: 9092, type: internal, tls: false}], authorization: {type: simple}"
            })
    void anyOtherStrimziIsAskedOnTheBrokersOwnListener(String spec) {
        AskableDatabase kafka = strimzi(spec);

        assertThat(kafka.port()).contains("9091");
        assertThat(kafka.tls().orElseThrow().key())
                .contains(
                        new InSecret(
                                "bus-cluster-operator-certs",
                                "cluster-operator.key",
                                Optional.empty()));
    }

    @Test
    void bitnamisKafkaHasItsUsersInAnInitContainer() {
        AskableDatabase kafka =
                found(
                        Map.of(
                                "app.kubernetes.io/name", "kafka",
                                "app.kubernetes.io/instance", "bus",
                                "app.kubernetes.io/component", "controller-eligible"),
                        """
                        spec:
                          initContainers:
                          - env:
                            - {name: KAFKA_CLIENT_USERS, value: 'user1,user2'}
                            - name: KAFKA_CLIENT_PASSWORDS
                              valueFrom: {secretKeyRef: {name: bus-user-passwords, key: client-passwords}}
                        """);

        assertThat(kafka.user()).contains(new Literal("user1"));
        assertThat(kafka.password())
                .contains(
                        new InSecret(
                                "bus-user-passwords", "client-passwords", Optional.of("^([^,]+)")));
        assertThat(kafka.tls()).isEmpty();
    }

    @Test
    void cassOperatorNamesItsSecretAfterTheCluster() {
        AskableDatabase cassandra =
                found(
                        Map.of(
                                "cassandra.datastax.com/cluster", "shop",
                                "cassandra.datastax.com/datacenter", "dc1"),
                        "{}");

        assertThat(cassandra.password())
                .contains(new InSecret("shop-superuser", "password", Optional.empty()));
    }
}

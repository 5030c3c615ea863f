package dev.holdfast.operations.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Where the presets of RabbitMQ, NATS and Elasticsearch find ports, certificates and logins. */
final class QueuesAndSearchPresetsTest {
    private static final String CONFIG = "{name: config, configMap: {name: config}}";

    private static Map<?, ?> tree(String yaml) {
        return new YAMLMapper().readValue(yaml, Map.class);
    }

    private static List<Target> targets(
            String labels, String container, String volumes, String config) {
        DatabaseInventory inventory = new DatabaseInventory(Presets.builtIn());
        inventory.put(
                tree(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: x-0, namespace: db, uid: u, labels: {%s},
                          ownerReferences: [{kind: StatefulSet, name: x, controller: true}]}
                        spec: {containers: [{image: server, %s}], volumes: [%s]}
                        """
                                .formatted(labels, container, volumes)));
        String configMap =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: config, namespace: db}, data: {%s}}";
        return inventory.targets(
                "db", PresetResources.of(List.of(tree(configMap.formatted(config)))));
    }

    private static DatabaseAccess access(
            String labels, String container, String volumes, String config) {
        return targets(labels, container, volumes, config).getFirst().access();
    }

    private static DatabaseAccess.InSecret secret(String name, String key) {
        return new DatabaseAccess.InSecret(name, key, Optional.empty());
    }

    @Test
    void theOperatorOfRabbitMqHasALoginAndMayHaveTls() {
        String labels = "app.kubernetes.io/name: mq, app.kubernetes.io/component: rabbitmq";
        String mounts =
                "volumeMounts: [{name: config, mountPath: /conf}, {name: tls, mountPath: /etc/rabbitmq-tls/}]";
        String volumes = CONFIG + ", {name: tls, secret: {secretName: certs}}";
        String secure =
                "a.conf: \"management.ssl.port   = 15671\\nmanagement.path_prefix = /mq/\", b.conf: ''";

        DatabaseAccess plain = access(labels, mounts, volumes, "a.conf: ''");
        assertThat(plain.password()).contains(secret("mq-default-user", "password"));
        assertThat(plain.tls()).isEmpty();
        assertThat(plain.options()).isEmpty();

        DatabaseAccess access = access(labels, mounts, volumes, secure);
        assertThat(access.port()).contains("15671");
        assertThat(access.tls().orElseThrow().authority())
                .contains(
                        new DatabaseAccess.FirstOf(
                                List.of(secret("certs", "ca.crt"), secret("certs", "tls.crt"))));
        assertThat(access.options()).isEqualTo(Map.of("pathPrefix", "/mq"));

        DatabaseAccess withoutAuthority =
                access(
                        labels,
                        mounts,
                        volumes,
                        secure.replace("''", "'management.tcp.port = 15672'"));
        assertThat(withoutAuthority.port()).contains("15672");
        assertThat(withoutAuthority.tls()).isEmpty();
    }

    @Test
    void bitnamisRabbitMqHasItsPasswordInAFile() {
        DatabaseAccess access =
                access(
                        "app.kubernetes.io/name: rabbitmq, app.kubernetes.io/instance: mq",
                        "env: [{name: RABBITMQ_USERNAME, value: user}, {name: RABBITMQ_PASSWORD_FILE, value: /s/word}],"
                                + " volumeMounts: [{name: s, mountPath: /s}]",
                        "{name: s, secret: {secretName: mq}}",
                        "");

        assertThat(access.user()).contains(new DatabaseAccess.Literal("user"));
        assertThat(access.password()).contains(secret("mq", "word"));
    }

    @Test
    void natsIsAskedOnItsMonitoringPortIfItHasJetStream() {
        String labels = "app.kubernetes.io/name: nats, app.kubernetes.io/instance: n";
        String mount = "volumeMounts: [{name: config, mountPath: /etc/nats-config}]";
        String config =
                "nats.conf: \"{\\n  \\\"http_port\\\": 8333,\\n  \\\"jetstream\\\": {}\\n}\"";

        assertThat(access(labels, mount, CONFIG, config).port()).contains("8333");
        assertThat(access(labels, mount, CONFIG, config).tls()).isEmpty();
        assertThat(access(labels, mount, CONFIG, config.replace("http_", "https_")).tls())
                .isPresent();
        assertThat(targets(labels, mount, CONFIG, "nats.conf: 'port: 4222'")).isEmpty();
    }

    @Test
    void eckNamesItsSecretsAfterTheCluster() {
        String labels =
                "elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/node-master: 'true'";
        DatabaseAccess access = access(labels, "", "", "");

        assertThat(access.password()).contains(secret("logs-es-elastic-user", "elastic"));
        assertThat(access.tls().orElseThrow().serverName()).contains("logs-es-http.db.svc");
        assertThat(
                        access(
                                        labels + ", elasticsearch.k8s.elastic.co/http-scheme: http",
                                        "",
                                        "",
                                        "")
                                .tls())
                .isEmpty();
    }

    @Test
    void elasticsChartHasCertificatesForTheServiceOfTheMasters() {
        String container =
                """
                volumeMounts: [{name: c, mountPath: /certs}], env: [{name: discovery.seed_hosts, value: es-master-headless},
                  {name: xpack.security.http.ssl.enabled, value: 'true'},
                  {name: xpack.security.http.ssl.certificate_authorities, value: /certs/ca.crt}]\
                """;
        DatabaseAccess.Tls tls =
                access(
                                "chart: elasticsearch",
                                container,
                                "{name: c, secret: {secretName: certs}}",
                                "")
                        .tls()
                        .orElseThrow();

        assertThat(tls.serverName()).contains("es-master");
        assertThat(tls.authority()).contains(secret("certs", "ca.crt"));
    }

    @Test
    void theOperatorOfOpenSearchMountsTheAdministratorsLogin() {
        for (String domain : List.of("opster.io", "opensearch.org")) {
            DatabaseAccess access =
                    access(
                            "%1$s/opensearch-cluster: os, %1$s/opensearch-nodepool: all"
                                    .formatted(domain),
                            "volumeMounts: [{name: a, mountPath: /mnt/admin-credentials}]",
                            "{name: a, secret: {secretName: os-admin-password}}",
                            "");

            assertThat(access.user()).contains(secret("os-admin-password", "username"));
            assertThat(access.tls().orElseThrow().serverName()).contains("os.db.svc");
        }
    }

    @Test
    void onlyOpenSearchsOwnChartHasTlsByDefault() {
        String labels = "app.kubernetes.io/name: opensearch, app.kubernetes.io/instance: os";

        assertThat(access(labels, "", "", "").tls()).isPresent();
        assertThat(access(labels, "env: [{name: BITNAMI_DEBUG, value: 'false'}]", "", "").tls())
                .isEmpty();
    }
}

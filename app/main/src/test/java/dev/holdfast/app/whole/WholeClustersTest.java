package dev.holdfast.app.whole;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The answer for each node and each workload. The right answers are model-labelled. */
final class WholeClustersTest {
    private static final List<String> BY_EXIT_CODE = List.of("yes", "no", "unknown");

    @TempDir Path folder;

    @Test
    void onCloudDisksOnlyRabbitMqAndKeycloakLeaveDrainsUnknown() throws IOException {
        assertThat(drains(Clusters.cloud()))
                .isEqualTo(Map.of("yes", "a1 a2 a4 b2 b3 c1 c3 c4", "unknown", "a3 b1 b4 c2"));
    }

    @Test
    void onRookTheOnlyAlertmanagerWouldLoseItsSilences() throws IOException {
        assertThat(drains(Clusters.rook()))
                .isEqualTo(Map.of("yes", "cp1 cp2 cp3 w4 w5", "no", "w6", "unknown", "w1 w2 w3"));
    }

    @Test
    void onLonghornAnApplicationIsTiedToTheNodeWithItsLocalVolume() throws IOException {
        assertThat(drains(Clusters.longhorn())).isEqualTo(Map.of("yes", "n1 n2 n3 n4", "no", "n5"));
    }

    @Test
    void theBudgetOfLonghornsInstanceManagerIsNoWarningWhereItEndsWithTheCordon()
            throws IOException {
        Path dump = Clusters.longhorn().write(folder.resolve("cluster.yaml"));

        assertThat(Run.of("drain-check", "n2", "--state=" + dump).out().replaceAll("\\s+", " "))
                .startsWith("n2 may be drained.")
                .doesNotContain("instance-manager", "To do");
    }

    @Test
    void aSinglePodOnAZonalDiskIsToldWhatWouldHelp() throws IOException {
        Path dump = Clusters.cloud().write(folder.resolve("cluster.yaml"));

        assertThat(Run.of("survive", "-n", "apps", dump.toString()).out().replaceAll("\\s+", " "))
                .contains("it needs a volume that other nodes can use, or a setup with failover")
                .doesNotContain("To fix it");
    }

    @Test
    void annotationsSettleWhatNothingInTheClusterTells() throws IOException {
        assertThat(
                        drains(
                                Clusters.cloud()
                                        .annotate("queue-server", "majority")
                                        .annotate("keycloak", "none")))
                .containsOnlyKeys("yes");
        assertThat(drains(Clusters.rook().annotate("rabbitmq", "majority")))
                .isEqualTo(Map.of("yes", "cp1 cp2 cp3 w1 w2 w3 w4 w5", "no", "w6"));
    }

    @Test
    void onCloudDisksWhatRunsOnceDoesNotSurviveItsZone() throws IOException {
        assertThat(survives(Clusters.cloud()))
                .isEqualTo(
                        """
                        apps/gitea members: fail hold
                        apps/n8n members: fail hold
                        loki/loki backend: hold hold
                        loki/loki ingesters: hold hold
                        monitoring/alertmanager-kps peers: hold hold
                        monitoring/prometheus-kps shards: hold hold
                        shop/postgres-pg postgres: hold hold
                        shop/rabbitmq-operator-queue servers: unknown unknown
                        shop/redis-sentinel redis: hold hold
                        sso/keycloak members: unknown unknown
                        sso/postgres-bitnami-postgresql primary: fail hold
                        vault/vault servers: hold hold
                        """);
    }

    @Test
    void onRookVolumesSurviveANodeBecauseTheirPoolDoes() throws IOException {
        assertThat(survives(Clusters.rook()))
                .isEqualTo(
                        """
                        apps/gitea members: unknown hold
                        apps/nextcloud members: unknown hold
                        kube-system/etcd-kubernetes etcd: unknown hold
                        loki/loki ingesters: unknown hold
                        monitoring/alertmanager-kps peers: unknown fail
                        monitoring/grafana members: unknown hold
                        monitoring/prometheus-kps shards: unknown hold
                        rook-ceph/ceph-rook mons: unknown hold
                        rook-ceph/ceph-rook osds: unknown hold
                        shop/postgres-pg postgres: unknown hold
                        shop/rabbitmq servers: unknown unknown
                        shop/redis-bitnami copies: unknown hold
                        shop/redis-bitnami master: unknown hold
                        vault/vault servers: unknown hold
                        """);
    }

    @Test
    void onLonghornWhatRunsOnceRestartsBesideAnotherCopy() throws IOException {
        assertThat(survives(Clusters.longhorn()))
                .isEqualTo(
                        """
                        apps/jellyfin members: unknown fail
                        apps/vaultwarden members: unknown hold
                        loki/loki ingesters: unknown hold
                        monitoring/alertmanager-kps peers: unknown hold
                        monitoring/grafana members: unknown hold
                        monitoring/prometheus-kps shards: unknown hold
                        shop/postgres-pg postgres: unknown hold
                        shop/rabbitmq servers: unknown hold
                        shop/redis-bitnami master: unknown hold
                        vault/vault servers: unknown hold
                        """);
    }

    /** The nodes by the answer of {@code drain-check}. */
    private Map<String, String> drains(Cluster cluster) throws IOException {
        String state = "--state=" + cluster.write(folder.resolve("cluster.yaml"));
        Map<String, String> nodes = new TreeMap<>();
        for (String node : cluster.nodes()) {
            Run run = Run.of("drain-check", node, state);
            assertThat(run.exitCode()).as(run.err()).isLessThan(BY_EXIT_CODE.size());
            nodes.merge(BY_EXIT_CODE.get(run.exitCode()), node, (some, next) -> some + " " + next);
        }
        return nodes;
    }

    /** A line for each role, with its results for the loss of a zone and of a node. */
    private String survives(Cluster cluster) throws IOException {
        Run run =
                Run.of(
                        "survive",
                        "-o",
                        "json",
                        cluster.write(folder.resolve("cluster.yaml")).toString());
        return JsonMapper.shared()
                .readTree(run.out())
                .path("roles")
                .valueStream()
                .map(WholeClustersTest::line)
                .sorted()
                .collect(joining());
    }

    private static String line(JsonNode role) {
        return "%s %s: %s\n"
                .formatted(
                        role.path("policy").asString(),
                        role.path("name").asString(),
                        role.path("goals")
                                .valueStream()
                                .map(goal -> goal.path("result").asString())
                                .collect(joining(" ")));
    }
}

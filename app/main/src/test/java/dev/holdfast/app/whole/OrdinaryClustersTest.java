package dev.holdfast.app.whole;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What most clusters have besides databases. The right answers are model-labelled. */
final class OrdinaryClustersTest extends Asked {

    /** Each node is full of one pod. */
    private static Cluster packed() {
        return plain().run(
                        Workload.deployment("shop/api", "api").labels("app: api"),
                        "a1 a2 b1 b2 c1 c2")
                .edit("app: api", "name: main,", "name: main, resources: {requests: {cpu: '6'}},");
    }

    @Test
    void aFullNodeGoesOnlyWithAnAutoscalerOrAnAcceptedPause() throws IOException {
        assertThat(ask(packed(), "waves a1"))
                .startsWith("1 ")
                .contains("no other node has free capacity", "--accept-pause");
        assertThat(ask(packed(), "drain --dry-run a1 --accept-pause")).startsWith("0 ");
        for (Cluster scaled :
                List.of(
                        packed().edit(
                                        "kind: Node,",
                                        "labels: {",
                                        "labels: {karpenter.sh/nodepool: default, "),
                        packed().run(
                                        Workload.deployment(
                                                        "kube-system/cluster-autoscaler",
                                                        "cluster-autoscaler")
                                                .labels("app: ca"),
                                        "c2"),
                        packed().file(
                                        "kube-system",
                                        "cluster-autoscaler-status",
                                        "status",
                                        "Running"))) {
            assertThat(ask(scaled, "waves a1 b1"))
                    .startsWith("0 2 nodes may be drained in 2 waves")
                    .contains("until an autoscaler adds a node");
        }
    }

    @Test
    void aDumpKeepsTheSignOfAnAutoscaler() throws IOException {
        Path all =
                packed().file("kube-system", "cluster-autoscaler-status", "status", "Running")
                        .write(folder.resolve("all.yaml"));
        Path dump =
                Files.writeString(
                        folder.resolve("dump.yaml"), Run.of("dump", all.toString()).out());

        assertThat(Run.of("waves", "a1", "--state=" + dump).exitCode()).isZero();
    }

    private static Cluster deployments(String labels, String... names) {
        Cluster cluster = plain();
        for (int i = 0; i < names.length; i++) {
            cluster.run(
                    Workload.deployment("kv/" + names[i], "store")
                            .labels(labels.replace("NAME", names[i]))
                            .claim(),
                    "abc".charAt(i) + "1");
        }
        return cluster;
    }

    @Test
    void deploymentsAreOneDatabaseByALabelOrByTheirNumbers() throws IOException {
        for (Cluster one :
                List.of(
                        deployments("cluster-name: kv, node: NAME", "red", "green", "blue"),
                        deployments("app: NAME", "zk1", "zk2", "zk3"),
                        deployments("component: es, node: NAME", "es-xk", "es-qr", "es-mw"))) {
            assertThat(ask(one, "drain-check a1 b1 c1")).startsWith("1 ");
        }
        assertThat(
                        ask(
                                deployments("app: shop", "orders", "users", "stock"),
                                "drain-check a1 b1 c1"))
                .startsWith("0 ");
    }

    @Test
    void theAnnotationSaysWhatNumberedDeploymentsAre() throws IOException {
        Cluster majority =
                deployments("cluster: prod, app: NAME", "zk1", "zk2", "zk3")
                        .edit(
                                "kind: Pod,",
                                "annotations: {}",
                                "annotations: {holdfast.dev/data: majority}");
        assertThat(ask(majority, "drain-check a1")).startsWith("0 ");
        assertThat(ask(majority, "drain-check a1 b1")).startsWith("1 ");

        assertThat(ask(majority.edit("kind: Pod,", "majority", "one-copy"), "drain-check a1 b1 c1"))
                .startsWith("0 ")
                .contains("zk1 is down");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"efs.csi.aws.com", "file.csi.azure.com", "filestore.csi.storage.gke.io"})
    void aFileServiceOutlivesEveryNodeButPerhapsNotItsZone(String driver) throws IOException {
        Cluster cluster =
                withDns(new Cluster(Cluster.Storage.ROOK).workers("a1 b1 b2"))
                        .run(
                                Workload.deployment("apps/wiki", "wiki")
                                        .labels("app: wiki")
                                        .claim(),
                                "a1")
                        .edit("PersistentVolume,", Cluster.Storage.ROOK.driver, driver)
                        .edit(
                                "hostname: a1",
                                "hostname: a1",
                                "hostname: a1, topology.kubernetes.io/zone: a")
                        .edit(
                                "hostname: b",
                                "labels: {",
                                "labels: {topology.kubernetes.io/zone: b, ");

        assertThat(ask(cluster, "drain-check a1")).startsWith("0 ");
        assertThat(ask(cluster, "drain-check b1 --replace")).startsWith("0 ");
        assertThat(ask(cluster, "survive"))
                .containsPattern("any 1 zone, after failover unknown")
                .containsPattern("any 1 node, after failover yes");
        assertThat(
                        ask(
                                cluster.edit(
                                        "kind: Node, metadata: {name: b2,", "'True'", "Unknown"),
                                "drain-check a1"))
                .startsWith("0 ");
    }
}

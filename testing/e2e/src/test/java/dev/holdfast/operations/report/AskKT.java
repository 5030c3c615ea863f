package dev.holdfast.operations.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.reporters.databases.mysql.GaleraServers;
import dev.holdfast.reporters.databases.zookeeper.ZooKeeperServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code --ask} from the pods' preset to a real server, through the API server's forwarded ports.
 *
 * <p>It must find a ZooKeeper server and a Galera node that hang while their pods are Ready.
 */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL, nodeMonitorGracePeriodSeconds = 3600)
final class AskKT {
    private static final String STATEFULSET =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: store, namespace: %s}
            spec:
              replicas: 3
              updateStrategy: {type: OnDelete}
              selector: {matchLabels: {app.kubernetes.io/instance: store}}
              template:
                metadata: {labels: {app.kubernetes.io/name: %s, app.kubernetes.io/instance: store}}
                spec: {containers: [{name: %<s, image: %<s}]}
            """;

    @TempDir private Path folder;

    private final Cluster cluster;
    private final String namespace;

    AskKT(Cluster cluster) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
    }

    @Test
    void zooKeeperTellsOfAServerThatHangs() {
        try (var servers = new ZooKeeperServers("a1 b1 c1");
                var pods =
                        new ReadyPods(cluster, folder, i -> servers.layout().address("zk-" + i))) {
            servers.start("srvr");
            create(pods, "zookeeper", "env: [{name: ZOO_PORT_NUMBER, value: '2181'}]");

            // The node of zk-0 is the one to drain, and without a leader the answer is unknown.
            String follower = servers.placeAroundLeader().getLast();

            onlyAskingFinds(follower.replace("zk", "store"), () -> servers.freeze(follower));
        }
    }

    @Test
    void galeraTellsOfANodeThatHangs() throws IOException {
        try (var servers = new GaleraServers();
                var pods =
                        new ReadyPods(cluster, folder, i -> servers.layout().address("db-" + i))) {
            servers.start(1);
            pods.create(
                    "{apiVersion: v1, kind: Secret, metadata: {name: store, namespace: %s}, stringData: {password: %s}}"
                            .formatted(namespace, GaleraServers.PASSWORD));
            create(
                    pods,
                    "mariadb-galera",
                    "ports: [{name: mysql, containerPort: 3306}], env: [{name: MARIADB_ROOT_USER, value: holdfast}, {name: MARIADB_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: store, key: password}}}]");

            onlyAskingFinds("store-2", () -> servers.freeze("db-2"));
        }
    }

    /** The StatefulSet adopts the pods. */
    private void create(ReadyPods pods, String software, String container) {
        pods.create(namespace, software, container);
        pods.create(STATEFULSET.formatted(namespace, software));
    }

    private void onlyAskingFinds(String member, Runnable fault) {
        Run healthy = drainCheck("--ask", "--require=reported");
        assertThat(healthy.err()).isEmpty();
        assertThat(healthy.exitCode()).as(healthy.out()).isEqualTo(ExitCode.OK);

        fault.run();

        assertThat(drainCheck().exitCode()).isEqualTo(ExitCode.OK);
        Run asked = drainCheck("--ask");
        assertThat(asked.out()).contains(member, "does not answer");
        assertThat(asked.exitCode()).as(asked.out()).isEqualTo(ExitCode.NO);
    }

    private Run drainCheck(String... options) {
        return Run.of(
                Stream.concat(
                                Stream.of(
                                        "drain-check",
                                        namespace + "-0",
                                        "--kubeconfig=" + cluster.kubeconfig()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }
}

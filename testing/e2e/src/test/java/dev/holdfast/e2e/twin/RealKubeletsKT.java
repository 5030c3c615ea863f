package dev.holdfast.e2e.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Packaged;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.Nodes;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Preemption and rolling updates with the packaged image and chart, under real kubelets. These
 * enforce the memory limits for a small cluster.
 *
 * <p>A member preempts the other scheduler's pod, and rolling updates stay with their volume. The
 * test needs root.
 */
@Tag("full")
@ControlPlane(nodes = Nodes.REAL, nodeMonitorGracePeriodSeconds = 50)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RealKubeletsKT {
    private final Cluster cluster;
    private final String empty;

    RealKubeletsKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        Path chart = Packaged.chartFor(cluster, Terminal.ofDeveloper(folder));
        cluster.addNodes("a", 1);
        cluster.addNodes("c", 1);
        Helm.on(cluster, folder)
                .run(
                        "install",
                        "holdfast",
                        chart.toString(),
                        "-n=holdfast",
                        "--create-namespace",
                        "--values="
                                + Terminal.ROOT.resolve("manifests/examples/small-cluster.yaml"),
                        "--wait");
        this.empty = cluster.addNodes("b", 1).getFirst();
    }

    @AfterEach
    void noContainerOfHoldfastHasRestarted() {
        assertThat(cluster.in("holdfast").pods())
                .flatMap(pod -> pod.getStatus().getContainerStatuses())
                .hasSize(4)
                .allMatch(container -> container.getRestartCount() == 0);
    }

    private Namespaced withPolicy(String namespace) {
        Namespaced in = cluster.in(namespace);
        in.apply(Holdfast.policy("db", "roles: [{replication: {factor: 1}}]"));
        in.kubectl("wait", "--for=condition=AdmissionReady", "dpp/db", "--timeout=3m").orThrow();
        return in;
    }

    private static void start(Namespaced in, Workload deployment) {
        in.apply(deployment.manifest());
        awaitRollout(in, deployment.name);
    }

    private static void awaitRollout(Namespaced in, String deployment) {
        in.kubectl("rollout", "status", "deployment/" + deployment, "--timeout=3m").orThrow();
    }

    @Test
    void aMemberPreemptsADeploymentOfTheOtherScheduler() {
        Namespaced in = withPolicy(cluster.namespace());
        cluster.kubectl("create", "priorityclass", "p5", "--value=5").orThrow();
        int all =
                cluster.client()
                        .nodes()
                        .withName(empty)
                        .require()
                        .getStatus()
                        .getAllocatable()
                        .get("cpu")
                        .getNumericalAmount()
                        .intValue();
        start(in, Workload.deployment("web", 1).cores(all).in("b"));

        start(in, Workload.deployment("db", 1).cores(all).in("b").priority(5));

        assertThat(
                        in.kubectl("get", "events", "--field-selector=reason=Preempted", "-o=name")
                                .output())
                .hasLineCount(1);
        assertThat(in.pods())
                .extracting(
                        pod -> pod.getSpec().getSchedulerName() + " " + pod.getStatus().getPhase())
                .containsExactly("holdfast-scheduler Running", "default-scheduler Pending");
    }

    /** These nodes have no CSI driver. The volume is a folder that each of them can mount. */
    @Test
    void rollingUpdatesStayWhereTheVolumeIsMounted() {
        Namespaced in = withPolicy(cluster.namespace());
        in.apply(
                """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: data}
                spec:
                  accessModes: [ReadWriteOnce]
                  capacity: {storage: 1Gi}
                  local: {path: /var/tmp}
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], volumeName: data, resources: {requests: {storage: 1Gi}}}
                """);
        start(in, Workload.deployment("db", 1).mounting("data"));
        String node = in.pods().getFirst().getSpec().getNodeName();

        for (int update = 0; update < 4; update++) {
            in.kubectl("set", "env", "deployment/db", "UPDATE=" + update).orThrow();
            awaitRollout(in, "db");

            assertThat(in.pods()).extracting(pod -> pod.getSpec().getNodeName()).containsOnly(node);
        }
    }
}

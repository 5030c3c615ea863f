package dev.holdfast.controller.installation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.live.LiveOptions;
import dev.holdfast.cluster.live.LiveView;
import dev.holdfast.cluster.live.ViewListener;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Thorough;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * The installed Deployment with simulated pods, kept by a leader that has the installation's
 * permissions. The leader's clock runs fast, and Kubernetes notices no dead node within the test.
 */
@Thorough
@ControlPlane(nodeMonitorGracePeriodSeconds = 3600)
class InstancesKT {
    private final Cluster cluster;
    private final AtomicLong nanos = new AtomicLong();

    InstancesKT(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void instancesLeaveOneNodeThenOneZoneThenADeadNode() {
        String first = cluster.addNodes("a", 1).getFirst();
        cluster.kubectl("apply", "-k", "../../manifests/install").orThrow();
        var kubeconfig = cluster.kubeconfigFor("system:serviceaccount:holdfast:holdfast");
        try (KubernetesClient client =
                        ClusterClient.of(Config.fromKubeconfig(kubeconfig.toFile()));
                LiveView view = LiveView.start(client, LiveOptions.defaults(), ViewListener.NONE)) {
            OwnDeployment deployment = new DeploymentObjects(client, "holdfast", "holdfast");
            InstanceSpread instances = new InstanceSpread(deployment, nanos::get);
            Runnable look =
                    () -> {
                        nanos.addAndGet(InstanceSpread.CALM.toNanos());
                        instances.lead(view.view());
                    };
            // kwok renews these Leases only after minutes.
            Runnable renewAndLook =
                    () -> {
                        nodes(deployment).forEach(this::renew);
                        look.run();
                    };
            awaitSettled(deployment, renewAndLook, first, first);

            String second = cluster.addNodes("a", 1).getFirst();
            awaitSettled(deployment, renewAndLook, first, second);

            String third = cluster.addNodes("b", 1).getFirst();
            cluster.await(
                    () -> {
                        renewAndLook.run();
                        return deployment.pods().settled() && nodes(deployment).contains(third);
                    },
                    "an instance in the other zone");

            String alive = nodes(deployment).getFirst();
            PodState dead =
                    deployment.pods().all().stream()
                            .filter(pod -> pod.node().orElseThrow().equals(third))
                            .findFirst()
                            .orElseThrow();
            cluster.kubectl("label", "node", third, "holdfast.dev/machine=dead").orThrow();
            // A node counts once a renewal was seen, and its pod may be newer than the last look.
            look.run();
            renew(third);
            cluster.await(
                    () -> {
                        renew(alive);
                        look.run();
                        nanos.addAndGet(20 * InstanceSpread.CALM.toNanos());
                        return deployment.pods().all().stream()
                                .noneMatch(pod -> pod.uid().equals(dead.uid()));
                    },
                    "the instance on the dead node is evicted");
            assertThat(cluster.kubectl("get", "node", third).output()).contains(" Ready ");
            assertThat(nodes(deployment)).contains(alive);
        }
    }

    private void awaitSettled(OwnDeployment deployment, Runnable look, String... nodes) {
        cluster.await(
                () -> {
                    look.run();
                    return deployment.pods().settled() && nodes(deployment).equals(List.of(nodes));
                },
                "ready instances on " + List.of(nodes));
    }

    private static List<String> nodes(OwnDeployment deployment) {
        return deployment.pods().all().stream()
                .flatMap(pod -> pod.node().stream())
                .sorted()
                .toList();
    }

    private void renew(String node) {
        cluster.client()
                .leases()
                .inNamespace("kube-node-lease")
                .withName(node)
                .edit(lease -> {
                    lease.getSpec().setRenewTime(lease.getSpec().getRenewTime().plusSeconds(1));
                    return lease;
                });
    }
}

package dev.holdfast.e2e.setup;

import static dev.holdfast.e2e.fixture.Holdfast.SCHEDULER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * kube-scheduler with what {@code scheduler-config} prints, its lease included, as the service
 * account of the holdfast.
 */
@Thorough
@ControlPlane(scheduler = Scheduler.MANUAL)
class PrintedSchedulerKT {
    private final Cluster cluster;
    private final Path folder;

    PrintedSchedulerKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
    }

    private void applyRoles() {
        cluster.kubectl("apply", "-k", Manifests.INSTALL).orThrow();
    }

    private void start(InProcess holdfast) {
        SchedulerOptions own =
                SchedulerOptions.standard()
                        .named(SCHEDULER)
                        .as(
                                Manifests.ACCOUNT,
                                "system:serviceaccounts",
                                "system:serviceaccounts:holdfast");
        String printed =
                InProcess.schedulerConfig(
                        "--url=" + holdfast.url(),
                        "--scheduler-kubeconfig=" + SchedulerOptions.KUBECONFIG);
        cluster.startScheduler(
                own.configuredBy(printed)
                        .withFlags("--feature-gates=SchedulerPopFromBackoffQ=false"));
    }

    private StatefulSet memberWithVolume(InProcess holdfast, String node) {
        String namespace =
                holdfast.namespaceWithSpec("roles: [{name: db, replication: {factor: 1}}]\n");
        cluster.addStorageClass("local");
        cluster.addVolume(LocalVolume.on(node, "disk", "local", "1Gi"));
        return cluster.createStatefulSet(
                holdfast.members(namespace, 1).claiming("data", "local", "1Gi"));
    }

    private @Nullable Lease lease() {
        return cluster.client().leases().inNamespace("holdfast").withName(SCHEDULER).get();
    }

    private List<String> forbidden() {
        return cluster.logs(SCHEDULER)
                .lines()
                .filter(line ->
                        line.contains("forbidden") || line.contains("authentication config"))
                .toList();
    }

    @Test
    void itSchedulesWithTheRolesInManifestsAndWaitsWithoutThatOfItsLease() throws IOException {
        List<String> nodes = cluster.addNodes("a", 2);
        applyRoles();
        cluster.kubectl("delete", "rolebinding", "holdfast", "-n", "holdfast").orThrow();
        try (InProcess holdfast = new InProcess(cluster)) {
            start(holdfast);
            StatefulSet set = memberWithVolume(holdfast, nodes.getLast());

            cluster.await(
                    () -> forbidden().stream().anyMatch(line -> line.contains("leases")),
                    "the lease refused");
            assertThat(cluster.placement(set)).isEmpty();

            applyRoles();
            assertThat(cluster.awaitPlacement(set).values()).containsExactly(nodes.getLast());
            assertThat(lease()).isNotNull();
            assertThat(forbidden()).allMatch(line -> line.contains("leases"));
            assertThat(holdfast.metric("holdfast_extender_requests_total")).isPositive();
            cluster.stopScheduler(SCHEDULER);
        }
    }
}

package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.e2e.fixture.ReplicatedMember;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A pod that waits for a copy is bound soon after the copy is current, though kube-scheduler does
 * not watch copies.
 */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitingForACopyKT {

    private final Cluster cluster;
    private final InProcess holdfast;
    private final List<String> nodes;

    WaitingForACopyKT(Cluster cluster) throws IOException {
        this.cluster = cluster;
        this.nodes = cluster.addNodes("a", 3);
        ReplicatedMember.define(cluster);
        this.holdfast = new InProcess(cluster);
        holdfast.startScheduler();
        cluster.await(() -> holdfast.metric("holdfast_leader") == 1, "the service leads");
    }

    @AfterAll
    void close() {
        holdfast.close();
    }

    @Test
    void replicaThatBecomesCurrentGetsItsWaitingPodScheduledThere() {
        String namespace =
                holdfast.namespaceWithRole(
                        "replication: {factor: 1}, dataLocality: {mode: Required}");
        cluster.apply(ReplicatedMember.volume(namespace, "db-0", nodes.getFirst(), false));
        holdfast.awaitVolume(namespace, "db-0");
        cluster.apply(ReplicatedMember.pod(namespace, "db-0"));
        cluster.in(namespace).awaitMessage("db-0", " HF1005: ");
        assertThat(cluster.in(namespace).pod("db-0").getSpec().getNodeName()).isNull();

        cluster.apply(ReplicatedMember.replica(namespace, "db-0", nodes.getFirst(), true));

        cluster.in(namespace)
                .awaitPod(
                        "db-0",
                        pod -> nodes.getFirst().equals(pod.getSpec().getNodeName()),
                        "is on the node of the copy");
    }
}

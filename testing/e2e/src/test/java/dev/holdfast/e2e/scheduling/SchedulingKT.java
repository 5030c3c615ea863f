package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A real kube-scheduler, configured as {@code scheduler-config} prints it, asks the service. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchedulingKT {
    private final Cluster cluster;
    private final InProcess holdfast;

    SchedulingKT(Cluster cluster) {
        this.cluster = cluster;
        cluster.addZones(3);
        this.holdfast = new InProcess(cluster);
    }

    @BeforeAll
    void startTheSchedulerThatWePrint() {
        holdfast.startScheduler();
    }

    @AfterAll
    void close() {
        holdfast.close();
    }

    private String namespaceWithPolicy(int factor) {
        return holdfast.namespaceWithSpec(
                """
                roles:
                - name: db
                  replication: {factor: %d}
                  survive: [{lose: {zone: 1}}]
                """
                        .formatted(factor));
    }

    @Test
    void threeMembersGetAZoneEach() {
        String namespace = namespaceWithPolicy(3);
        StatefulSet set = holdfast.grown(holdfast.members(namespace, 1), namespace, 3);

        assertThat(holdfast.membersByZone(set)).isEqualTo(Map.of("a", 1L, "b", 1L, "c", 1L));
    }

    @Test
    void fiveMembersNeverHaveAMajorityInOneZone() {
        String namespace = namespaceWithPolicy(5);
        StatefulSet set = holdfast.grown(holdfast.members(namespace, 1), namespace, 5);

        assertThat(holdfast.membersByZone(set).values()).hasSize(3).allMatch(count -> count <= 2);
    }

    @Test
    void aMemberThatWaitsForABetterZoneSaysSoInItsEvents() throws IOException {
        String namespace = namespaceWithPolicy(3);
        cordon("cordon");
        try {
            // The first two are a quorum, and do not wait.
            holdfast.grown(holdfast.members(namespace, 1), namespace, 3);
            cluster.in(namespace).awaitMessage("db-2", "0/9 nodes are available: 3 HF1007: ");
            assertThat(cluster.in(namespace).messages("db-2"))
                    .contains(" the data survives more failures with the member on another node");
            assertThat(
                            holdfast.running()
                                    .metric(
                                            "holdfast_extender_nodes_refused_total{code=\"HF1007\"}"))
                    .isGreaterThanOrEqualTo(3);
        } finally {
            cordon("uncordon");
        }
    }

    /** All zones but one. */
    private void cordon(String verb) {
        cluster.kubectl(verb, "-l", NodeSpec.ZONE + " in (b,c)").orThrow();
    }

    @Test
    void whileTheServiceIsAwayMembersWaitAndOthersGoOn() throws IOException {
        String namespace = namespaceWithPolicy(3);
        holdfast.stop();

        StatefulSet waiting = cluster.createStatefulSet(holdfast.members(namespace, 1));
        cluster.startScheduler(SchedulerOptions.standard());
        StatefulSet other = cluster.createStatefulSet(StatefulSetSpec.of(namespace, "web", 3));
        cluster.awaitPlacement(other);
        cluster.stopScheduler();
        cluster.in(namespace).awaitMessage("db-0", "connection refused");
        assertThat(cluster.placement(waiting)).isEmpty();

        holdfast.start();
        assertThat(cluster.awaitPlacement(waiting)).hasSize(1);
    }
}

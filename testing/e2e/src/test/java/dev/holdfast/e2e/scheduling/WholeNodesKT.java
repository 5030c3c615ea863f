package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real kube-scheduler that sends whole nodes, megabytes of them in each call. */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
class WholeNodesKT {
    private static final int NODES = 300;
    private static final int BYTES_EACH = 20_000;
    private static final int MEMBERS = 5;
    private static final String TOO_LARGE =
            "holdfast_bad_requests_total{kind=\"too_large\",service=\"extender\",verb=\"filter\"}";

    private final Cluster cluster;

    WholeNodesKT(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void theEventsOfAllMembersSayWhatToConfigureAndNothingElse() throws Exception {
        cluster.addNodes(NodeSpec.of(NODES).annotated("padding", "x".repeat(BYTES_EACH)));
        try (InProcess holdfast = new InProcess(cluster)) {
            holdfast.startScheduler(printed ->
                    printed.replace("nodeCacheCapable: true", "nodeCacheCapable: false"));
            String namespace =
                    holdfast.namespaceWithSpec("roles: [{name: db, replication: {factor: 5}}]\n");
            StatefulSet set =
                    cluster.createStatefulSet(holdfast.members(namespace, MEMBERS).parallel());

            cluster.await(
                    () -> holdfast.metric(TOO_LARGE) >= 3 * MEMBERS,
                    "three attempts of each member");
            for (int i = 0; i < MEMBERS; i++) {
                String member = "db-" + i;
                cluster.in(namespace).awaitMessage(member, "HF2004: ");
                assertThat(cluster.in(namespace).messages(member).lines())
                        .allMatch(line -> line.contains("set nodeCacheCapable: true"));
            }
            assertThat(cluster.placement(set)).isEmpty();
        }
    }
}

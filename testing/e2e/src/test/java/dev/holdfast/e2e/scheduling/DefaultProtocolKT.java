package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A real kube-scheduler without {@code nodeCacheCapable}, which sends whole Nodes and Pods. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
final class DefaultProtocolKT {
    @Test
    void membersGetAZoneEachAndOneOfThemPreemptsForIt(Cluster cluster) {
        cluster.addNodes("a", 3);
        cluster.addNodes("b", 1);
        String full =
                cluster.addNodes(NodeSpec.of(1).inZone("c").allocatable("pods", "1")).getFirst();
        try (InProcess holdfast = new InProcess(cluster)) {
            holdfast.startScheduler(printed ->
                    printed.replace("nodeCacheCapable: true", "nodeCacheCapable: false"));
            String namespace =
                    holdfast.namespaceWithSpec(
                            "roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]\n");
            cluster.apply(
                    """
                    apiVersion: scheduling.k8s.io/v1
                    kind: PriorityClass
                    metadata: {name: below-all}
                    value: -5
                    """);
            cluster.await(
                    () ->
                            cluster.kubectl(
                                                    "run",
                                                    "victim",
                                                    "-n",
                                                    namespace,
                                                    "--image=x",
                                                    "--overrides={\"spec\": {\"nodeName\": \"%s\", \"priorityClassName\": \"below-all\"}}"
                                                            .formatted(full))
                                            .exitCode()
                                    == 0,
                    "the victim is created");

            assertThat(
                            cluster.awaitPlacement(
                                            holdfast.grown(
                                                    holdfast.members(namespace, 1), namespace, 3))
                                    .values())
                    .extracting(node -> node.charAt(0))
                    .containsExactlyInAnyOrder('a', 'b', 'c');
            for (String verb : List.of("filter", "prioritize", "preempt")) {
                assertThat(
                                holdfast.metric(
                                        "holdfast_extender_requests_total{outcome=\"ok\",verb=\"%s\"}"
                                                .formatted(verb)))
                        .as(verb)
                        .isPositive();
            }
        }
    }
}

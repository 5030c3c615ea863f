package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.e2e.fixture.ReplicatedMember;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Nominations against a real API server and kube-scheduler. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
class NominationKT {

    private final Cluster cluster;

    NominationKT(Cluster cluster) {
        this.cluster = cluster;
        cluster.clear();
    }

    private InProcess nominating(Duration limit) {
        return new InProcess(
                cluster,
                InProcess.settings(cluster.kubeconfig())
                        .with("leader.nominate", true)
                        .with("leader.nominationLimit", limit.toMillis() + "ms"));
    }

    private static StatefulSetSpec members(String namespace, int count) {
        return StatefulSetSpec.of(namespace, "db", count)
                .marked()
                .parallel()
                .scheduledBy(Holdfast.SCHEDULER);
    }

    private Pod pod(String namespace, String name) {
        return cluster.client().pods().inNamespace(namespace).withName(name).get();
    }

    private Optional<String> nominated(String namespace, String name) {
        return Optional.ofNullable(pod(namespace, name))
                .map(pod -> pod.getStatus().getNominatedNodeName());
    }

    private Map<String, String> nominated(String namespace, int count) {
        Map<String, String> nodes = new HashMap<>();
        for (int i = 0; i < count; i++) {
            String name = "db-" + i;
            nominated(namespace, name).ifPresent(node -> nodes.put(name, node));
        }
        return nodes;
    }

    @Test
    void membersAreBoundWhereTheyWerePlannedInAZoneEach() {
        cluster.addZones(2);
        try (InProcess holdfast = nominating(Duration.ofMinutes(5))) {
            String namespace =
                    holdfast.namespaceWithRole(
                            "replication: {factor: 3}, survive: [{lose: {zone: 1}}]");
            StatefulSet set = cluster.createStatefulSet(members(namespace, 3));
            cluster.await(() -> nominated(namespace, 3).size() == 3, "three nominations");
            Map<String, String> planned = nominated(namespace, 3);
            assertThat(planned.values().stream().map(Holdfast::zone)).doesNotHaveDuplicates();

            holdfast.startScheduler();

            assertThat(cluster.awaitPlacement(set)).isEqualTo(planned);
            assertThat(holdfast.metric("holdfast_nominations_total{result=\"written\"}"))
                    .isEqualTo(3);
        }
    }

    @Test
    void planThatGoesStaleIsTakenBack() {
        List<String> nodes =
                cluster.addNodes(NodeSpec.of(2).inZone("d").labelled("example.org/pool", "d"));
        try (InProcess holdfast = nominating(Duration.ofMinutes(5))) {
            String namespace = holdfast.namespaceWithRole("replication: {factor: 1}");
            cluster.createStatefulSet(
                    members(namespace, 1).selectingNodes("example.org/pool", "d"));
            cluster.await(() -> nominated(namespace, "db-0").isPresent(), "a nomination");
            String first = nominated(namespace, "db-0").orElseThrow();
            String other =
                    nodes.stream().filter(node -> !node.equals(first)).findAny().orElseThrow();

            cluster.kubectl("cordon", first).orThrow();
            cluster.await(
                    () -> nominated(namespace, "db-0").equals(Optional.of(other)),
                    "the other node");
            cluster.kubectl("delete", "node", other).orThrow();
            cluster.await(() -> nominated(namespace, "db-0").isEmpty(), "none");
        }
    }

    @Test
    @Thorough
    void planThatGoesStaleByACopyOrByThePolicyIsReplacedByTheRightOne() {
        List<String> nodes =
                cluster.addNodes(NodeSpec.of(2).inZone("g").labelled("example.org/pool", "g"));
        ReplicatedMember.define(cluster);
        try (InProcess holdfast = nominating(Duration.ofMinutes(5))) {
            String namespace =
                    holdfast.namespaceWithRole(
                            "replication: {factor: 1}, dataLocality: {mode: Required}");
            cluster.apply(ReplicatedMember.volume(namespace, "db-0", nodes.getFirst(), true));
            cluster.apply(ReplicatedMember.replica(namespace, "db-0", nodes.getLast(), true));
            holdfast.awaitVolume(namespace, "db-0");
            cluster.apply(ReplicatedMember.pod(namespace, "db-0"));
            cluster.await(() -> nominated(namespace, "db-0").isPresent(), "a nomination");
            String first = nominated(namespace, "db-0").orElseThrow();
            assertThat(nodes).contains(first);
            String other = nodes.getFirst().equals(first) ? nodes.getLast() : nodes.getFirst();

            cluster.apply(ReplicatedMember.replica(namespace, "db-0", first, false));
            cluster.await(
                    () -> nominated(namespace, "db-0").equals(Optional.of(other)),
                    "the node whose copy is current");

            cluster.labelNode(first, "example.org/rack", "r");
            cluster.apply(onRacksOnly(namespace));
            cluster.await(
                    () -> nominated(namespace, "db-0").equals(Optional.of(first)),
                    "the node that the new policy allows");
            holdfast.startScheduler();
            cluster.await(
                    () -> first.equals(pod(namespace, "db-0").getSpec().getNodeName()),
                    "bound there");
        }
    }

    /** The policy changed to one that allows labelled nodes only, wherever the copies are. */
    private static String onRacksOnly(String namespace) {
        return """
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: db, namespace: %s}
        spec:
          enforcement: Enforce
          selector: {matchLabels: {app: db}}
          domains: [{name: rack, key: example.org/rack, onMissing: Deny}]
          roles: [{name: db, replication: {factor: 1}, dataLocality: {mode: "Off"}}]
        """
                .formatted(namespace);
    }

    /** A member that asks for the whole node of a pool, and for the port that is taken there. */
    private static String misled(String namespace, String pool) {
        return """
        apiVersion: v1
        kind: Pod
        metadata: {name: db-0, namespace: %s, labels: {app: db}}
        spec:
          schedulerName: %s
          nodeSelector: {example.org/pool: %s}
          containers:
          - name: db
            image: registry.example/db
            ports: [{containerPort: 80, hostPort: 80}]
            resources:
              requests: {cpu: 1, holdfast.dev/member: "0"}
              limits: {cpu: 1, holdfast.dev/member: "0"}
        """
                .formatted(namespace, Holdfast.SCHEDULER, pool);
    }

    /** One node. A pod of a namespace that Holdfast does not watch has its port 80. */
    private void addPoolOfOneCpu(String pool) {
        List<String> nodes =
                cluster.addNodes(
                        NodeSpec.of(1)
                                .inZone(pool)
                                .labelled("example.org/pool", pool)
                                .allocatable("cpu", "1"));
        cluster.in(cluster.namespace())
                .apply(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: proxy}
                        spec:
                          nodeName: %s
                          containers: [{name: proxy, image: registry.example/proxy, ports: [{containerPort: 80, hostPort: 80}]}]
                        """
                                .formatted(nodes.getFirst()));
    }

    @Test
    @Thorough
    void otherPodIsNotStarvedByAMemberThatCannotUseItsNomination() {
        addPoolOfOneCpu("e");
        try (InProcess holdfast = nominating(Duration.ofMinutes(5))) {
            String namespace = holdfast.namespaceWithRole("replication: {factor: 1}");
            cluster.apply(misled(namespace, "e"));
            cluster.await(() -> nominated(namespace, "db-0").isPresent(), "a nomination");
            StatefulSet other =
                    cluster.createStatefulSet(
                            StatefulSetSpec.of(namespace, "web", 1)
                                    .scheduledBy(Holdfast.SCHEDULER)
                                    .requesting("cpu", "1")
                                    .selectingNodes("example.org/pool", "e"));
            holdfast.startScheduler();

            assertThat(cluster.awaitPlacement(other)).hasSize(1);
            assertThat(nominated(namespace, "db-0")).isEmpty();
            assertThat(holdfast.metric("holdfast_nominations_total{result=\"written\"}"))
                    .isEqualTo(1);
        }
    }

    /**
     * kube-scheduler takes a nomination out only of a pod for which it tried preemption in vain; of
     * one that never preempts it lets it stand.
     */
    @Test
    @Thorough
    void podOfLowerPriorityIsNotStarvedByAMemberThatKeepsItsNomination() {
        addPoolOfOneCpu("h");
        try (InProcess holdfast = nominating(Duration.ofSeconds(10))) {
            cluster.apply(
                    """
                    apiVersion: scheduling.k8s.io/v1
                    kind: PriorityClass
                    metadata: {name: patient}
                    value: 1000
                    preemptionPolicy: Never
                    ---
                    apiVersion: scheduling.k8s.io/v1
                    kind: PriorityClass
                    metadata: {name: humble}
                    value: 1
                    """);
            String namespace = holdfast.namespaceWithRole("replication: {factor: 1}");
            holdfast.startScheduler();
            cluster.apply(
                    misled(namespace, "h").replace("spec:", "spec:\n  priorityClassName: patient"));
            cluster.await(() -> nominated(namespace, "db-0").isPresent(), "a nomination");
            cluster.apply(humble(namespace, "h"));
            cluster.in(namespace).awaitMessage("web", "Insufficient cpu");
            assertThat(nominated(namespace, "db-0")).isPresent();

            holdfast.awaitBound(namespace, "web");
            assertThat(nominated(namespace, "db-0")).isEmpty();
            assertThat(pod(namespace, "db-0").getMetadata().getAnnotations())
                    .containsEntry("holdfast.dev/nominated", "-");
        }
    }

    private static String humble(String namespace, String pool) {
        return """
        apiVersion: v1
        kind: Pod
        metadata: {name: web, namespace: %s}
        spec:
          schedulerName: %s
          priorityClassName: humble
          nodeSelector: {example.org/pool: %s}
          containers:
          - {name: web, image: registry.example/web, resources: {requests: {cpu: 1}}}
        """
                .formatted(namespace, Holdfast.SCHEDULER, pool);
    }

    @Test
    @Thorough
    void nominationThatIsNotUsedIsTakenBackAfterTheLimitForGood() {
        addPoolOfOneCpu("f");
        try (InProcess holdfast = nominating(Duration.ofSeconds(3))) {
            String namespace = holdfast.namespaceWithRole("replication: {factor: 1}");
            cluster.apply(misled(namespace, "f"));
            cluster.await(() -> nominated(namespace, "db-0").isPresent(), "a nomination");

            cluster.await(() -> nominated(namespace, "db-0").isEmpty(), "none");
            assertThat(pod(namespace, "db-0").getMetadata().getAnnotations())
                    .containsEntry("holdfast.dev/nominated", "-");
        }
    }
}

package dev.holdfast.e2e.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Controllers;
import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each scenario beside the real descheduler or Karpenter: without Holdfast, and with it. Evictions
 * end, pods start, and no node is bought in vain.
 */
@Tag("full")
@ControlPlane(nodeMonitorGracePeriodSeconds = 50)
final class ControllerTwinsKT {
    private static final String LOW = "thresholds: {cpu: 20}, targetThresholds: {cpu: 50}";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Karpenter looks every 10 s, and validates a consolidation for 15 s. */
    private static final Duration CONSOLIDATION = Duration.ofSeconds(45);

    private final Cluster cluster;
    private final Controllers controllers;
    private Optional<Runnable> stopKarpenter = Optional.empty();
    private String expireAfter = "Never";

    ControllerTwinsKT(Cluster cluster) {
        this.cluster = cluster;
        this.controllers = Controllers.forCluster(cluster);
    }

    private Tenant tenant(Mode mode) {
        return Tenant.of(cluster, Installed.Variant.AS_SHIPPED, mode);
    }

    /** Returns the evictions of four runs of the descheduler. All pods start after each. */
    private List<Long> evictions(
            Tenant tenant, int pods, String plugin, String arguments, String evictor) {
        List<Long> counts = new ArrayList<>();
        for (int run = 0; run < 4; run++) {
            counts.add(controllers.deschedule(plugin, arguments, evictor));
            tenant.in().awaitServing(pods);
        }
        return counts;
    }

    private Tenant withBusyCopyNodes(Tenant tenant) {
        List<String> busy = cluster.addZones(1);
        busy.forEach(node -> tenant.fill(node, 8));
        tenant.createApp("shop", 3, 2, busy, "");
        tenant.in().awaitServing(3);
        cluster.addZones(1);
        return tenant;
    }

    @ParameterizedTest
    @CsvSource({"Off, 3", "Locality, 0", "Required, 0"})
    void balancingEnds(Mode mode, long firstRun) {
        assertThat(evictions(withBusyCopyNodes(tenant(mode)), 3, "LowNodeUtilization", LOW, ""))
                .containsExactly(firstRun, 0L, 0L, 0L);
    }

    @Test
    void ifSwitchedOffPreferredRefusesNoEvictionAndTheLabelSelectorEndsThem() {
        Tenant tenant =
                withBusyCopyNodes(
                        Tenant.of(cluster, Installed.Variant.IGNORES_CONTROLLERS, Mode.Locality));
        String selector =
                "labelSelector: {matchExpressions: [{key: holdfast.dev/locality, operator: DoesNotExist}, {key: holdfast.dev/policy, operator: DoesNotExist}]}";

        assertThat(evictions(tenant, 3, "LowNodeUtilization", LOW, "")).doesNotContain(0L);
        assertThat(evictions(tenant, 3, "LowNodeUtilization", LOW, selector)).containsOnly(0L);
    }

    @ParameterizedTest
    @EnumSource(names = {"Off", "Locality", "Required"})
    void removingDuplicatesEnds(Mode mode) {
        Tenant tenant = tenant(mode);
        tenant.createApp("shop", 3, 1, cluster.addNodes("a", 2), "");
        tenant.in().awaitServing(3);
        cluster.addNodes("b", 1);

        assertThat(evictions(tenant, 3, "RemoveDuplicates", "", "")).endsWith(0L, 0L, 0L);
    }

    @ParameterizedTest
    @EnumSource(names = {"Off", "Warn", "Enforce"})
    void membersWithZonalDisksAreNotEvictedForANewZone(Mode mode) {
        Tenant tenant = tenant(mode);
        cluster.addNodes("a", 2);
        cluster.addNodes("b", 1);
        tenant.createDatabase(3, 1);
        tenant.in().awaitServing(3);
        cluster.addNodes("c", 1);

        assertThat(
                        evictions(
                                tenant,
                                3,
                                "RemovePodsViolatingTopologySpreadConstraint",
                                "constraints: [DoNotSchedule, ScheduleAnyway]",
                                ""))
                .containsOnly(0L);
    }

    private void startKarpenter() {
        stopKarpenter = Optional.of(controllers.startKarpenter());
        applyPool("first", "Never");
        cluster.kubectl("wait", "--for=condition=Ready", "nodepool/pool", "--timeout=2m").orThrow();
    }

    /** A new generation makes all nodes of the pool drift. */
    private void applyPool(String generation, String consolidateAfter) {
        cluster.apply(
                """
                apiVersion: karpenter.sh/v1
                kind: NodePool
                metadata: {name: pool}
                spec:
                  disruption: {consolidateAfter: %s, budgets: [{nodes: '100%%'}]}
                  template:
                    metadata: {labels: {generation: %s}}
                    spec:
                      nodeClassRef: {group: karpenter.kwok.sh, kind: KWOKNodeClass, name: default}
                      expireAfter: %s
                      requirements: []
                """
                        .formatted(consolidateAfter, generation, expireAfter));
    }

    /** Only Karpenter removes the finalizers of its nodes. */
    @AfterEach
    void removeKarpenter() {
        stopKarpenter.ifPresent(stop -> {
            stop.run();
            cluster.kubectl("get", "nodes,nodeclaims", "-o=name")
                    .output()
                    .lines()
                    .forEach(name ->
                            cluster.kubectl(
                                    "patch",
                                    name,
                                    "--type=merge",
                                    "-p={\"metadata\": {\"finalizers\": null}}"));
            cluster.kubectl("delete", "nodepools,nodeclaims", "--all").orThrow();
        });
    }

    private List<Node> boughtNodes() {
        return cluster.client().nodes().withLabel("karpenter.sh/nodepool").list().getItems();
    }

    private List<String> bought() {
        return boughtNodes().stream().map(node -> node.getMetadata().getName()).toList();
    }

    private static List<String> used(Tenant tenant) {
        return tenant.in().pods().stream().map(pod -> pod.getSpec().getNodeName()).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"Off", "Warn"})
    void noNodeIsBoughtWhileFirstPodsWaitForTheirPolicy(Mode mode) {
        Tenant tenant = tenant(mode);
        cluster.addNodes("a", 1);
        startKarpenter();

        tenant.createDatabase(3, 1);
        tenant.in().awaitServing(3);

        assertThat(bought()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Off, 0", "Enforce, 1"})
    void aNodeIsBoughtInTheFullZoneThatAFirstPodWaitsFor(Mode mode, int nodes) {
        Tenant tenant = tenant(mode);
        cluster.addNodes("a", 2);
        cluster.addNodes("b", 2);
        tenant.fill(cluster.addNodes("c", 1).getFirst(), 16);
        startKarpenter();

        tenant.createDatabase(3, 2);
        tenant.in().awaitServing(3);

        assertThat(bought()).hasSize(nodes).isSubsetOf(used(tenant));
    }

    @ParameterizedTest
    @CsvSource({"Off, 1", "Enforce, 3"})
    void aNewDatabaseGetsNodesInAnEmptyCluster(Mode mode, int leastZones) {
        Tenant tenant = tenant(mode);
        startKarpenter();

        tenant.createDatabase(3, 5);
        tenant.in().awaitServing(3);

        assertThat(bought()).isSubsetOf(used(tenant));
        assertThat(
                        boughtNodes().stream()
                                .map(node -> node.getMetadata().getLabels().get(Tenant.ZONE))
                                .distinct())
                .hasSizeGreaterThanOrEqualTo(leastZones);
    }

    @ParameterizedTest
    @EnumSource(names = {"Off", "Enforce"})
    void theDriftedNodeOfASingleDatabaseIsReplaced(Mode mode) {
        Tenant tenant = tenant(mode);
        startKarpenter();
        tenant.createDatabase(1, 1);
        tenant.in().awaitServing(1);
        tenant.awaitHints("db-0", mode == Mode.Off ? "" : "cluster-autoscaler");
        String old = tenant.nodeOf("db-0");

        applyPool("second", "Never");
        cluster.await(() -> !bought().contains(old), PATIENCE, "the old node is gone");
        tenant.in().awaitServing(1);

        assertThat(bought()).isEqualTo(used(tenant));
    }

    @ParameterizedTest
    @CsvSource({"Off, AS_SHIPPED", "Required, AS_SHIPPED", "Enforce, IGNORES_CONTROLLERS"})
    void consolidationWaitsForRoomBesideTheOtherCopy(Mode mode, Installed.Variant variant) {
        Tenant tenant = Tenant.of(cluster, variant, mode);
        String full = cluster.addNodes("a", 1).getFirst();
        Runnable free = tenant.fill(full, 16);
        startKarpenter();
        tenant.createStatefulSet("buyer", 1, "app: buyer", "web", 1, "");
        tenant.in().awaitServing(1);
        String underused = tenant.nodeOf("buyer-0");
        tenant.in().kubectl("delete", "statefulset/buyer", "--cascade=foreground").orThrow();
        if (mode == Mode.Enforce) {
            tenant.requireCopy("shop");
        }
        tenant.createApp("shop", 1, 1, List.of(full, underused), "");
        tenant.in().awaitServing(1);
        cluster.addNodes("b", 1);

        applyPool("first", "0s");
        if (mode != Mode.Off) {
            cluster.staysSo(
                    () -> underused.equals(tenant.nodeOf("shop-0")),
                    CONSOLIDATION,
                    "the pod keeps running");
            if (mode == Mode.Enforce) {
                tenant.in().awaitMessage("shop-0", "HF4010");
            }
            free.run();
        }

        cluster.await(() -> bought().isEmpty(), PATIENCE, "the node is consolidated");
        tenant.in().awaitServing(1);
    }

    /**
     * Returns a database in three zones, on Karpenter's nodes, whose members are older than
     * Holdfast's label.
     */
    private Tenant olderThanItsLabel(Mode mode) {
        Tenant tenant = tenant(Mode.Off);
        cluster.addNetworkDisks("network", Duration.ZERO);
        startKarpenter();
        for (String zone : List.of("a", "b", "c")) {
            tenant.in()
                    .apply(
                            "---%n{apiVersion: v1, kind: Pod, metadata: {name: buyer-%1$s, labels: {app: buyer}}, spec: {nodeSelector: {%2$s: %1$s}, containers: [{name: main, image: web, resources: {requests: {cpu: '4'}}}]}}"
                                    .formatted(zone, Tenant.ZONE));
        }
        tenant.in().awaitServing(3);
        tenant.in().kubectl("delete", "pods", "-l", "app=buyer").orThrow();
        tenant.createDatabase(3, 1, "network", /* prefersApart= */ false);
        tenant.in().awaitServing(3);
        assertThat(zones(tenant)).isEqualTo(3);
        cluster.kubectl(
                        "label",
                        "--overwrite",
                        "namespace",
                        tenant.namespace(),
                        "holdfast.dev/protect=" + mode)
                .orThrow();
        if (mode == Mode.Enforce) {
            List.of("db-0", "db-1", "db-2").forEach(pod -> tenant.awaitHints(pod, "both"));
        }
        return tenant;
    }

    private long zones(Tenant tenant) {
        List<String> used = used(tenant);
        return boughtNodes().stream()
                .filter(node -> used.contains(node.getMetadata().getName()))
                .map(node -> node.getMetadata().getLabels().get(Tenant.ZONE))
                .distinct()
                .count();
    }

    private void awaitNewNodes(Tenant tenant, List<String> old) {
        cluster.await(
                () -> Collections.disjoint(bought(), old) && zones(tenant) == 3,
                PATIENCE.multipliedBy(2),
                "the members run on new nodes in three zones");
        tenant.in().awaitServing(3);
    }

    @Test
    void withoutHoldfastConsolidationPacksADatabase() {
        Tenant tenant = olderThanItsLabel(Mode.Off);

        applyPool("first", "0s");

        cluster.await(() -> bought().size() == 1, PATIENCE, "one node is left");
        tenant.in().awaitServing(3);
        assertThat(zones(tenant)).isOne();
    }

    @Test
    void membersWithoutConstraintsStaySpreadAndTheirDriftedNodesAreReplaced() {
        Tenant tenant = olderThanItsLabel(Mode.Enforce);
        List<String> old = used(tenant);
        assertThat(tenant.in().kubectl("get", "dpp", "-o=yaml").output())
                .contains("SpreadConstraintsMissing");

        applyPool("first", "0s");
        cluster.staysSo(() -> used(tenant).equals(old), CONSOLIDATION, "no member moves");
        applyPool("second", "0s");

        awaitNewNodes(tenant, old);
        List.of("db-0", "db-1", "db-2")
                .forEach(pod -> tenant.awaitHints(pod, "cluster-autoscaler"));
        cluster.staysSo(() -> zones(tenant) == 3, CONSOLIDATION, "the constraints keep the spread");
    }

    @Test
    void theNodesOfMembersWithTheHintStillExpire() {
        expireAfter = "90s";
        Tenant tenant = olderThanItsLabel(Mode.Enforce);

        awaitNewNodes(tenant, used(tenant));
    }
}

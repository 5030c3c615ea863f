package dev.holdfast.benchmarks.life;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.harness.longhorn.SimulatedLonghorn;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Takes a cluster through a zone outage, a round of drains and a new node pool, and counts the pods
 * beside their data. Not a test: no build runs it but {@code testing/benchmarks/life}.
 */
@ControlPlane(nodeMonitorGracePeriodSeconds = 50)
@Timeout(value = 3, unit = TimeUnit.HOURS)
class ClusterLife {
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final int NODES_EACH = 3;
    private static final Duration LIMIT = Duration.ofMinutes(40);
    private static final String FENCE = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

    /** Half an hour passes in a second. */
    private static final List<String> HOLDFAST =
            List.of("env", "JAVA_TOOL_OPTIONS=-Dholdfast.test.haste=1800", "../../holdfast");

    private final Cluster cluster;
    private final List<String> nodes;
    private final SimulatedLonghorn longhorn;
    private final Census census;

    ClusterLife(Cluster cluster) {
        this.cluster = cluster;
        this.nodes = addPool();
        cluster.kubectl("apply", "-k", "../../manifests/install").orThrow();
        cluster.kubectl("scale", "-n=holdfast", "deployment/holdfast", "--replicas=1").orThrow();
        // Longhorn's definitions must be there before Holdfast starts.
        this.longhorn = cluster.addLonghorn("unused", 3);
        cluster.runDeployment("holdfast", "holdfast", HOLDFAST);
        // The simulated pod of Holdfast would hold up the drains.
        cluster.kubectl("scale", "-n=holdfast", "deployment/holdfast", "--replicas=0").orThrow();
        this.census = new Census(cluster);
    }

    private List<String> addPool() {
        return ZONES.stream().flatMap(zone -> cluster.addNodes(zone, NODES_EACH).stream()).toList();
    }

    @Test
    void live() {
        try (census) {
            Stream.of(Arm.values()).forEach(arm -> arm.create(cluster));
            Census.print(
                    "after",
                    "arm",
                    "members",
                    "could be",
                    "singles",
                    "three zones",
                    "restarts",
                    "rebuilt");
            awaitRest();
            census.forgetAdded();
            census.printRows("start");
            loseZone();
            count("outage");
            nodes.forEach(this::reboot);
            count("drains");
            replacePool();
            count("new pool");
        }
    }

    private void loseZone() {
        String zone = "--selector=topology.kubernetes.io/zone=c";
        Predicate<String> left = node -> !node.startsWith("c");
        cluster.failZone("c");
        cluster.kubectl("taint", "nodes", zone, FENCE).orThrow();
        cluster.await(
                () -> census.allServe(left) && census.allRebuilt(left),
                LIMIT,
                "all has left the zone");
        cluster.kubectl("taint", "nodes", zone, FENCE + "-").orThrow();
        cluster.healZone("c");
    }

    /**
     * The node is back before Longhorn would replace its replicas, which it does after ten minutes.
     */
    private void reboot(String node) {
        longhorn.rebuilds(false);
        drain(node);
        cluster.kubectl("uncordon", node).orThrow();
        cluster.in(LonghornObjects.NAMESPACE)
                .awaitPods(
                        managers ->
                                managers.size() == nodes.size()
                                        && managers.stream().allMatch(Namespaced::serves),
                        "Longhorn runs on " + node);
        longhorn.rebuilds(true);
        cluster.await(() -> census.allRebuilt(_ -> true), LIMIT, "all replicas are current");
    }

    /** Longhorn moves the replicas of each old node away, and then the node is drained. */
    private void replacePool() {
        addPool();
        nodes.forEach(node -> cluster.kubectl("cordon", node).orThrow());
        for (String node : nodes) {
            longhorn.change(model -> model.requestEviction(node, true));
            cluster.await(
                    () -> census.allRebuilt(other -> !other.equals(node)),
                    LIMIT,
                    node + " has no replica");
            drain(node);
            cluster.kubectl("delete", "node", node).orThrow();
        }
    }

    private void drain(String node) {
        cluster.await(
                () ->
                        cluster.kubectl(
                                                "drain",
                                                node,
                                                "--force",
                                                "--ignore-daemonsets",
                                                "--timeout=50s")
                                        .exitCode()
                                == 0,
                LIMIT,
                node + " is drained");
        cluster.await(
                () -> census.allServe(other -> !other.equals(node)),
                LIMIT,
                "all pods have left " + node);
    }

    private void count(String event) {
        awaitRest();
        census.printRows(event);
    }

    /**
     * Waits until no pod and no copy has been on its way for longer than Holdfast's retries take.
     */
    private void awaitRest() {
        Instant[] busy = {Instant.now()};
        cluster.await(
                () -> {
                    if (!census.allServe(_ -> true)
                            || !census.allRebuilt(_ -> true)
                            || hasMoves()) {
                        busy[0] = Instant.now();
                    }
                    LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
                    return Instant.now().isAfter(busy[0].plusSeconds(30));
                },
                LIMIT,
                "the cluster is at rest");
    }

    private boolean hasMoves() {
        return cluster.kubectl(
                        "get",
                        "dpp",
                        "-A",
                        "-o=jsonpath={..conditions[?(@.type==\"MovingBack\")].status}")
                .orThrow()
                .output()
                .contains("True");
    }
}

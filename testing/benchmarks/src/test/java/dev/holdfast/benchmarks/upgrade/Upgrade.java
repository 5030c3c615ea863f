package dev.holdfast.benchmarks.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * All nodes restart: by kubectl under budgets, and by an installed Holdfast with these budgets and
 * without. Not a test: no build runs it but {@code testing/benchmarks/upgrade}.
 */
@ControlPlane(nodeMonitorGracePeriodSeconds = 50)
@Timeout(value = 3, unit = TimeUnit.HOURS)
class Upgrade {
    private static final int NODES_IN_A_ZONE = Integer.getInteger("holdfast.benchmark.nodes", 20);
    private static final Duration REBOOT =
            Duration.ofSeconds(Integer.getInteger("holdfast.benchmark.reboot", 5));
    private static final Duration READY_AFTER =
            Duration.ofSeconds(Integer.getInteger("holdfast.benchmark.ready", 2));
    private static final int RUNS = Integer.getInteger("holdfast.benchmark.runs", 3);
    private static final Duration STEP = Databases.STOP.plus(REBOOT).plus(READY_AFTER);
    private static final Duration LIMIT = STEP.plusSeconds(30);
    private static final String HOLDFAST =
            System.getProperty("holdfast.benchmark.command", "../../target/image/bin/holdfast");

    private final Cluster cluster;
    private final SortedMap<String, List<String>> nodes = new TreeMap<>();

    private interface Arm {
        void run() throws Exception;
    }

    Upgrade(Cluster cluster) {
        this.cluster = cluster;
        for (String zone : List.of("a", "b", "c")) {
            nodes.put(zone, cluster.addNodes(zone, NODES_IN_A_ZONE));
        }
        cluster.addStorageClass("local");
        cluster.addStorageClass("zonal");
    }

    @Test
    void timeUntilAllNodesHaveRestarted() throws Exception {
        print(
                "%d nodes; a node is back after %d s, a member stops in %d s and starts in %d s"
                        .formatted(
                                3 * NODES_IN_A_ZONE,
                                REBOOT.toSeconds(),
                                Databases.STOP.toSeconds(),
                                READY_AFTER.toSeconds()));
        print("arm             seconds  members  most nodes down  most members down  faults");
        double kubectl = median(this::underBudgets);
        cluster.kubectl("apply", "-k", "../../manifests/install").orThrow();
        // The JVM sizes its heap by the container's limit, which a process here does not have.
        cluster.runDeployment(
                "holdfast",
                "holdfast",
                List.of("env", "JDK_JAVA_OPTIONS=-XX:MaxRAM=512m", HOLDFAST));
        double withBudgets = median(() -> underHoldfast(true));
        double without = median(() -> underHoldfast(false));
        int cassandra = 3 * (NODES_IN_A_ZONE / 2);
        print(
                "no upgrade under these budgets is faster than %d s: %d members of Cassandra, one after the other"
                        .formatted(cassandra * STEP.toSeconds(), cassandra));
        print(
                "medians of %d: holdfast drain is %.1f times as fast with the budgets, and %.1f times without"
                        .formatted(RUNS, kubectl / withBudgets, kubectl / without));
        print(
                "without budgets it takes %.1f times what the nodes and members of three waves need"
                        .formatted(without / (3 * STEP.toSeconds())));
    }

    private static double median(Callable<Double> arm) throws Exception {
        double[] seconds = new double[RUNS];
        for (int run = 0; run < RUNS; run++) {
            seconds[run] = arm.call();
        }
        Arrays.sort(seconds);
        return seconds[RUNS / 2];
    }

    private double underBudgets() throws Exception {
        try (var databases = new Databases(cluster, nodes, READY_AFTER)) {
            databases.createBudgets();
            databases.start();
            databases.awaitAll("pdb", "--for=jsonpath={.status.disruptionsAllowed}=1");
            List<String> all = nodes.values().stream().flatMap(List::stream).toList();
            try (var history = new History(cluster.client(), databases.namespace(), LIMIT);
                    var drains = new BudgetDrains(cluster, databases, history, REBOOT)) {
                return measure(
                        "kubectl drain", databases.members(), history, () -> drains.run(all));
            }
        }
    }

    private double underHoldfast(boolean budgets) throws Exception {
        try (var databases = new Databases(cluster, nodes, READY_AFTER)) {
            databases.createPolicies();
            if (budgets) {
                databases.createBudgets();
            }
            databases.start();
            databases.awaitAll("dpp", "--for=condition=Safe");
            try (var history = new History(cluster.client(), databases.namespace(), LIMIT);
                    var drain = new HoldfastDrain(cluster, REBOOT)) {
                return measure(
                        budgets ? "holdfast+pdb" : "holdfast drain",
                        databases.members(),
                        history,
                        () -> drain.run(HOLDFAST));
            }
        } finally {
            cluster.kubectl("delete", "dpp", "--all", "-A").orThrow();
        }
    }

    private static double measure(String name, List<Member> members, History history, Arm arm)
            throws Exception {
        assertThat(members).allMatch(member -> history.now().isOn(member, member.node()));
        long began = System.nanoTime();
        arm.run();
        history.await(
                now ->
                        members.stream().allMatch(now::isUp)
                                && now.nodes().stream()
                                        .allMatch(node -> node.ready() && !node.cordoned()),
                "all nodes and members are back");
        double seconds = (System.nanoTime() - began) / 1e9;
        Audit audit = Audit.of(members, history.events());
        print(
                "%-14s %8.1f %8d %16d %18d %7d"
                        .formatted(
                                name,
                                seconds,
                                members.size(),
                                audit.mostNodesDown(),
                                audit.mostMembersDown(),
                                audit.faults().size()));
        assertThat(audit.faults()).isEmpty();
        return seconds;
    }

    /** The script takes these lines from the log. */
    private static void print(String line) {
        System.out.println("result " + line);
    }
}

package dev.holdfast.benchmarks.burst;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Many members are created at once under an installed Holdfast. Not a test: no build runs it but
 * {@code testing/benchmarks/burst}.
 */
@ControlPlane(nodeMonitorGracePeriodSeconds = 120)
@Timeout(value = 3, unit = TimeUnit.HOURS)
class Burst {
    private static final int MEMBERS = Integer.getInteger("holdfast.benchmark.members", 450);
    private static final int LARGE = Integer.getInteger("holdfast.benchmark.large", 3000);
    private static final int ROUNDS = Integer.getInteger("holdfast.benchmark.rounds", 3);
    private static final String ARMS = System.getProperty("holdfast.benchmark.arms", "");
    private static final int NODES_IN_A_ZONE = 10;
    private static final int RESIDENTS = 50;
    private static final Duration LIMIT = Duration.ofMinutes(15);

    /** The JVM sizes its heap by the container's limit, which a process here does not have. */
    private static final List<String> IMAGE =
            List.of("env", "JDK_JAVA_OPTIONS=-XX:MaxRAM=512m", "../../target/image/bin/holdfast");

    private final Cluster cluster;
    private final List<LocalPod> holdfast;

    Burst(Cluster cluster) {
        this.cluster = cluster;
        NodeSpec nodes = NodeSpec.of(NODES_IN_A_ZONE).allocatable("pods", "10000");
        List.of("a", "b", "c").forEach(zone -> cluster.addNodes(nodes.inZone(zone)));
        cluster.kubectl("apply", "-k", "../../manifests/install").orThrow();
        this.holdfast = cluster.runDeployment("holdfast", "holdfast", IMAGE);
        addResidents();
    }

    /** A list of a node's pods costs as much as on a real node only if such pods run there. */
    private void addResidents() {
        String namespace = cluster.namespace();
        List<String> nodes =
                cluster.client().nodes().list().getItems().stream()
                        .map(node -> node.getMetadata().getName())
                        .toList();
        String variables =
                IntStream.range(0, 40)
                        .mapToObj(i -> "{name: SETTING_%d, value: %s}".formatted(i, "v".repeat(50)))
                        .collect(Collectors.joining(", "));
        nodes.parallelStream()
                .forEach(node ->
                        IntStream.range(0, RESIDENTS)
                                .forEach(i ->
                                        cluster.client()
                                                .resource(
                                                        "apiVersion: v1\nkind: Pod\nmetadata: {name: %1$s-%2$d}\nspec: {nodeName: %1$s, containers: [{name: app, image: app, env: [%3$s]}]}"
                                                                .formatted(node, i, variables))
                                                .inNamespace(namespace)
                                                .create()));
    }

    @Test
    void timeUntilAllAreBound(@TempDir Path folder) throws IOException {
        try (EchoInstallation echo = new EchoInstallation(cluster)) {
            echo.start(folder);
            compare();
        }
    }

    private void compare() throws IOException {
        List<Arm> arms =
                ARMS.isEmpty()
                        ? List.of(Arm.values())
                        : Stream.of(ARMS.split(",", -1)).map(Arm::valueOf).toList();
        System.out.println("round   " + Measured.HEADING);
        List<Measured> counted = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++) {
            for (Arm arm : arms) {
                if (!arm.large || round == ROUNDS) {
                    Measured measured = measure(round, arm);
                    // In round 0 the JVMs compile themselves.
                    if (round > 0 || ROUNDS == 0) {
                        counted.add(measured);
                    }
                }
            }
        }
        for (Arm arm : arms) {
            for (Arm baseline : arm.baselines().stream().filter(arms::contains).toList()) {
                System.out.printf(
                        "median %s takes %.2f times as long as %s%n",
                        arm, median(counted, arm) / median(counted, baseline), baseline);
            }
        }
    }

    private Measured measure(int round, Arm arm) throws IOException {
        Arm.Policies ofNeighbour = arm.policies.exist() ? Arm.Policies.EACH : arm.policies;
        try (var neighbour = new Databases(cluster, 1, ofNeighbour);
                var crowd =
                        new Databases(cluster, (arm.large ? LARGE : MEMBERS) / 3, arm.policies)) {
            Costs before = Costs.of(cluster);
            var creating = CompletableFuture.runAsync(crowd::create, Thread::startVirtualThread);
            crowd.awaitBound(crowd.members() / 3, LIMIT);
            neighbour.create();
            creating.join();
            Measured measured =
                    Measured.of(
                            arm,
                            crowd.secondsUntilBound(LIMIT),
                            neighbour.secondsUntilBound(LIMIT),
                            peakMebibytes());
            System.out.printf(
                    "round %d %s%n%s%n",
                    round, measured.row(), Costs.of(cluster).eachSince(before, crowd.members()));
            return measured;
        }
    }

    private long peakMebibytes() throws IOException {
        long peak = 0;
        for (LocalPod pod : holdfast) {
            ProcessHandle instance =
                    pod.process("holdfast")
                            .orElseThrow(() -> new IOException(pod.name() + " has ended"));
            for (String line : Files.readAllLines(Path.of("/proc/" + instance.pid() + "/status"))) {
                if (line.startsWith("VmHWM:")) {
                    peak = Math.max(peak, Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024);
                }
            }
        }
        return peak;
    }

    private static double median(List<Measured> all, Arm arm) {
        double[] seconds =
                all.stream()
                        .filter(each -> each.arm() == arm)
                        .mapToDouble(Measured::seconds)
                        .sorted()
                        .toArray();
        return (seconds[(seconds.length - 1) / 2] + seconds[seconds.length / 2]) / 2;
    }
}

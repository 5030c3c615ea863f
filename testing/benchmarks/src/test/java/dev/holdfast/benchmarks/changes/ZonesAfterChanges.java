package dev.holdfast.benchmarks.changes;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Counts the workloads that end in three zones, with and without a policy. Not a test: no build
 * runs it but {@code testing/benchmarks/changes}.
 */
@ControlPlane(nodeMonitorGracePeriodSeconds = 120)
@Timeout(value = 2, unit = TimeUnit.HOURS)
class ZonesAfterChanges {
    private static final String COURSES = System.getProperty("holdfast.benchmark.courses", "");
    private static final String NO_POLICY = "none";
    private static final List<String> ARMS = List.of(NO_POLICY, "Warn", "Enforce");

    /** Requests 70 % of a simulated node. */
    private static final String FILLER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: filler-%1$s, namespace: default}
            spec:
              nodeName: %1$s
              containers: [{name: main, image: filler, resources: {requests: {cpu: 11200m, memory: 45Gi}}}]
            """;

    private final Cluster cluster;

    ZonesAfterChanges(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void onEmptyNodesAndWithOneZoneFuller() {
        cluster.addNodes("a", 3);
        cluster.addNodes("b", 3);
        List<String> lastZone = cluster.addNodes("c", 3);
        cluster.addZonalDisks(Course.STORAGE_CLASS, Duration.ZERO);
        cluster.kubectl("apply", "-k", "../../manifests/install").orThrow();
        cluster.runDeployment("holdfast", "holdfast", List.of("../../target/image/bin/holdfast"));
        // The simulated pods of Holdfast would make two nodes fuller.
        cluster.kubectl("scale", "-n=holdfast", "deployment/holdfast", "--replicas=0").orThrow();

        printRow("nodes", "change", ARMS);
        compare("even");
        lastZone.forEach(node -> cluster.apply(FILLER.formatted(node)));
        compare("uneven");
    }

    private void compare(String nodes) {
        List<Course> courses =
                COURSES.isEmpty()
                        ? List.of(Course.values())
                        : Stream.of(COURSES.split(",", -1)).map(Course::valueOf).toList();
        Map<String, Long> sums = new HashMap<>();
        for (Course course : courses) {
            List<Long> counts = new ArrayList<>();
            for (String arm : ARMS) {
                counts.add(countInThreeZones(course, arm));
                sums.merge(arm, counts.getLast(), Long::sum);
            }
            printRow(nodes, course.name(), counts);
        }
        printRow(
                nodes,
                "of " + courses.size() * Workloads.NAMES.size(),
                ARMS.stream().map(sums::get).toList());
    }

    private long countInThreeZones(Course course, String arm) {
        try (Workloads workloads = new Workloads(cluster)) {
            if (!arm.equals(NO_POLICY)) {
                workloads.addPolicies(arm, course.selector());
            }
            course.run(workloads);
            return workloads.countInThreeZones();
        }
    }

    private static void printRow(String nodes, String change, List<?> cells) {
        String counts = cells.stream().map("%8s"::formatted).collect(Collectors.joining());
        // printf writes in pieces, and lines of the log would come between them.
        System.out.println("row " + "%-7s %-26s".formatted(nodes, change) + counts);
    }
}

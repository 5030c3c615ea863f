package dev.holdfast.benchmarks.scheduler;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.MockLinstor;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.StatefulSetSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * How many pods start beside a copy where siblings wait, or the copies have just changed, for
 * {@code testing/benchmarks/locality}. Not a test. A mock of LINSTOR lists the copies, and sends no
 * event.
 */
@ControlPlane(scheduler = Scheduler.MANUAL, nodeMonitorGracePeriodSeconds = 300)
@Timeout(value = 1, unit = TimeUnit.HOURS)
final class HardCases {
    private static final int SINGLE_PODS = 50;

    private final Cluster cluster;
    private final String namespace;
    private final List<List<String>> zones;
    private final MockLinstor linstor;
    private final Random random = new Random(1);

    /** The nodes with a current copy, by the name of a pod, which is also that of its volume. */
    private final Map<String, List<String>> copies = new HashMap<>();

    HardCases(Cluster cluster) throws IOException {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
        this.zones = Stream.of("a", "b", "c").map(zone -> cluster.addNodes(zone, 10)).toList();
        this.linstor = new MockLinstor(zones.stream().flatMap(List::stream).toList());
    }

    @Test
    void shares(@TempDir Path folder) throws IOException, InterruptedException {
        cluster.applyCrd(
                Files.readString(
                        Path.of("../../manifests/crd/dataplacementpolicies.holdfast.dev.yaml")));
        cluster.kubectl("label", "namespace", namespace, "holdfast.dev/locality=Preferred")
                .orThrow();
        try (linstor;
                Asked holdfast =
                        Asked.start(
                                Arm.Asked.HOLDFAST,
                                cluster.kubeconfig(),
                                folder,
                                "{profile: linstor, url: '%s'}".formatted(linstor.url()))) {
            cluster.startScheduler(
                    SchedulerOptions.standard()
                            .named(Crowd.SCHEDULER)
                            .configuredBy(holdfast.configuration()));
            sets("Parallel StatefulSets of three", "three", 30, 3, 0);
            sets("Parallel StatefulSets of twelve", "twelve", 4, 12, 0);
            sets("Beside a sibling that can never start", "stuck", 4, 6, 1);
            newVolumes();
            changedCopies();
        }
    }

    /** Two copies on random nodes of two zones. */
    private void place(String pod) {
        List<List<String>> shuffled = new ArrayList<>(zones);
        Collections.shuffle(shuffled, random);
        List<String> nodes =
                shuffled.stream()
                        .limit(2)
                        .map(zone -> zone.get(random.nextInt(zone.size())))
                        .toList();
        copies.put(pod, nodes);
        linstor.put(
                pod,
                Map.of(
                        nodes.getFirst(),
                        MockLinstor.CURRENT,
                        nodes.getLast(),
                        MockLinstor.CURRENT));
    }

    private void create(String pod) {
        place(pod);
        MockLinstor.objects(pod, namespace, "data-" + pod)
                .forEach(object -> cluster.client().resource("---\n" + object).create());
    }

    private StatefulSetSpec set(String name, int replicas) {
        return StatefulSetSpec.of(namespace, name, replicas)
                .claiming("data", "linstor", "1Gi")
                .parallel()
                .marked()
                .scheduledBy(Crowd.SCHEDULER);
    }

    private String awaitNode(String pod) {
        return cluster.in(namespace)
                .awaitPod(pod, it -> it.getSpec().getNodeName() != null, "has a node")
                .getSpec()
                .getNodeName();
    }

    private int beside(String pod) {
        return copies.getOrDefault(pod, List.of()).contains(awaitNode(pod)) ? 1 : 0;
    }

    private void sets(String title, String prefix, int count, int size, int stuck) {
        int beside = 0;
        int possible = 0;
        int crowded = 0;
        for (int i = 0; i < count; i++) {
            String name = prefix + i;
            List<String> pods =
                    IntStream.range(0, size).mapToObj(ordinal -> name + "-" + ordinal).toList();
            pods.forEach(this::create);
            cluster.createStatefulSet(set(name, size + stuck));
            beside += pods.stream().mapToInt(this::beside).sum();
            possible += mostBeside(pods, List.of(), size);
            crowded += areApart(pods.stream().map(this::awaitNode).toList(), size) ? 0 : 1;
        }
        System.out.println(
                "Case %s: %d of %d beside a copy, %d possible, %d sets not apart"
                        .formatted(title, beside, count * size, possible, crowded));
    }

    private boolean areApart(List<String> nodes, int size) {
        return Set.copyOf(nodes).size() == nodes.size()
                && zones.stream()
                        .allMatch(zone ->
                                nodes.stream().filter(zone::contains).count()
                                        <= size / zones.size());
    }

    /** By enumeration. */
    private int mostBeside(List<String> pods, List<String> taken, int size) {
        if (pods.isEmpty()) {
            return taken.size();
        }
        List<String> rest = pods.subList(1, pods.size());
        int most = 0;
        for (String node : copies.getOrDefault(pods.getFirst(), List.of())) {
            List<String> more = Stream.concat(taken.stream(), Stream.of(node)).toList();
            most = Math.max(most, areApart(more, size) ? mostBeside(rest, more, size) : 0);
        }
        return most >= taken.size() + rest.size()
                ? most
                : Math.max(most, mostBeside(rest, taken, size));
    }

    private void newVolumes() {
        int beside = 0;
        for (int i = 0; i < SINGLE_PODS; i++) {
            create("single" + i + "-0");
            cluster.createStatefulSet(set("single" + i, 1));
            beside += beside("single" + i + "-0");
        }
        System.out.println(
                "Case The volume was just made: %d of %d beside a copy"
                        .formatted(beside, SINGLE_PODS));
    }

    private void changedCopies() throws InterruptedException {
        int beside = 0;
        for (int i = 0; i < SINGLE_PODS; i++) {
            String pod = "single" + i + "-0";
            List<String> old = copies.getOrDefault(pod, List.of());
            if (i % 2 == 0) {
                place(pod);
            } else {
                copies.put(pod, List.of(old.getLast()));
                linstor.put(
                        pod,
                        Map.of(old.getFirst(), "Outdated", old.getLast(), MockLinstor.CURRENT));
            }
            Thread.sleep(Duration.ofSeconds(1));
            cluster.client()
                    .pods()
                    .inNamespace(namespace)
                    .withName(pod)
                    .withGracePeriod(0)
                    .delete();
            beside += beside(pod);
        }
        System.out.println(
                "Case A copy moved or turned stale a second ago: %d of %d beside a copy"
                        .formatted(beside, SINGLE_PODS));
    }
}

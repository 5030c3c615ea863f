package dev.holdfast.benchmarks.scheduler;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.harness.longhorn.LonghornObjects;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * How many single pods start beside a copy of their volume, and how fast, for {@code
 * testing/benchmarks/locality}. Not a test. Round 0 is for JVMs to compile themselves, and counts
 * for no median.
 */
@ControlPlane(scheduler = Scheduler.MANUAL, nodeMonitorGracePeriodSeconds = 300)
@Timeout(value = 1, unit = TimeUnit.HOURS)
final class BesideData {

    private static final int PODS = Integer.getInteger("holdfast.benchmark.pods", 600);
    private static final int ALL = PODS + Math.max(1, PODS / 3);
    private static final int ROUNDS = Integer.getInteger("holdfast.benchmark.rounds", 3);

    private static final String CLAIM =
            """
            metadata: {name: %s}
            apiVersion: v1
            kind: PersistentVolumeClaim
            spec: {volumeName: %<s, storageClassName: longhorn, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    private final Cluster cluster;
    private final Crowd crowd;
    private final Random random = new Random(1);

    /** By the name of a pod, which is also that of its claim and its volume. */
    private final Map<String, List<String>> copies = new HashMap<>();

    private record Round(
            Arm.Asked arm,
            int round,
            double percentBeside,
            double podsPerSecond,
            double extenderMillis) {}

    BesideData(Cluster cluster) {
        this.cluster = cluster;
        this.crowd =
                new Crowd(cluster, cluster.namespace(), SchedulerThroughput.nodesByZone(cluster));
    }

    @Test
    void shareAndRate(@TempDir Path folder) throws IOException {
        cluster.applyCrd(
                Files.readString(
                        Path.of("../../manifests/crd/dataplacementpolicies.holdfast.dev.yaml")));
        cluster.kubectl("label", "namespace", crowd.namespace(), "holdfast.dev/locality=Preferred")
                .orThrow();
        createVolumes();
        List<Arm.Asked> order =
                new ArrayList<>(List.of(Arm.Asked.NOBODY, Arm.Asked.ECHO, Arm.Asked.HOLDFAST));
        Map<Arm.Asked, Asked> extenders = new EnumMap<>(Arm.Asked.class);
        List<Round> rounds = new ArrayList<>();
        try {
            for (Arm.Asked arm : order) {
                extenders.put(arm, Asked.start(arm, cluster.kubeconfig(), folder));
                extenders.get(arm).pause();
            }
            for (int round = 0; round <= ROUNDS; round++) {
                Collections.shuffle(order, random);
                for (Arm.Asked arm : order) {
                    rounds.add(measure(arm, round, Objects.requireNonNull(extenders.get(arm))));
                    System.out.println(rounds.getLast());
                }
            }
        } finally {
            extenders.values().forEach(Asked::close);
        }
        for (Arm.Asked arm : extenders.keySet()) {
            List<Round> counted =
                    rounds.stream().filter(each -> each.arm == arm && each.round > 0).toList();
            System.out.printf(
                    Locale.ROOT,
                    "Median %s: %.1f %% beside a copy, %.1f pods/s, %.2f ms of the extender for each%n",
                    arm,
                    median(counted, Round::percentBeside),
                    median(counted, Round::podsPerSecond),
                    median(counted, Round::extenderMillis));
        }
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Each has two copies, on random nodes of two zones. */
    private void createVolumes() {
        LonghornObjects.definitions().forEach(cluster::applyCrd);
        LonghornModel model = new LonghornModel(InstantSource.system());
        crowd.nodesByZone()
                .forEach((zone, nodes) ->
                        nodes.forEach(node -> model.node(node, zone, true, false)));
        List<List<String>> zones = new ArrayList<>(crowd.nodesByZone().values());
        List<List<Map<String, Object>>> objects = new ArrayList<>();
        for (int index = 0; index < ALL; index++) {
            String name = "db-" + index;
            Collections.shuffle(zones, random);
            copies.put(
                    name,
                    zones.stream()
                            .limit(2)
                            .map(nodes -> nodes.get(random.nextInt(nodes.size())))
                            .toList());
            model.create(name, copies.get(name));
            model.attach(name, copies.get(name).getFirst());
            model.detach(name);
            objects.add(new ArrayList<>(LonghornObjects.ofVolume(model, name, crowd.namespace())));
            objects.getLast()
                    .add(
                            LonghornObjects.persistentVolume(
                                    name, "longhorn", "1Gi", crowd.namespace(), name));
        }
        KubernetesClient client = cluster.client();
        Crowd.each(
                ALL,
                index -> {
                    objects.get(index)
                            .forEach(object ->
                                    client.resource(
                                                    client.getKubernetesSerialization()
                                                            .asJson(object))
                                            .create());
                    client.resource(CLAIM.formatted("db-" + index))
                            .inNamespace(crowd.namespace())
                            .create();
                });
        cluster.await(
                () ->
                        client
                                .persistentVolumeClaims()
                                .inNamespace(crowd.namespace())
                                .list()
                                .getItems()
                                .stream()
                                .allMatch(claim -> "Bound".equals(claim.getStatus().getPhase())),
                Duration.ofMinutes(10),
                "all claims are bound");
    }

    private Round measure(Arm.Asked arm, int round, Asked extender) {
        extender.resume();
        Crowd.each(ALL, index -> cluster.client().resource(pod(index)).create());
        try (Bindings bindings =
                new Bindings(
                        cluster.client(),
                        crowd.namespace(),
                        ALL - PODS,
                        PODS,
                        extender::processorNanos)) {
            cluster.startScheduler(
                    SchedulerOptions.standard()
                            .named(Crowd.SCHEDULER)
                            .configuredBy(extender.configuration()));
            Bindings.Window window = bindings.await(Duration.ofMinutes(10));
            long beside =
                    cluster.in(crowd.namespace()).pods().stream()
                            .filter(pod ->
                                    copies.getOrDefault(pod.getMetadata().getName(), List.of())
                                            .contains(pod.getSpec().getNodeName()))
                            .count();
            return new Round(
                    arm,
                    round,
                    100.0 * beside / ALL,
                    window.podsPerSecond(),
                    window.workMillisPerPod());
        } finally {
            cluster.stopScheduler(Crowd.SCHEDULER);
            extender.pause();
            crowd.delete(ALL);
        }
    }

    private Pod pod(int index) {
        return crowd.pod(index, Arm.MEMBERS.pods())
                .edit()
                .editSpec()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim("db-" + index, false)
                .endVolume()
                .endSpec()
                .build();
    }
}

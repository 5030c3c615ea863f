package dev.holdfast.benchmarks;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.MockLinstor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * What an installed instance costs while nothing happens, for {@code testing/benchmarks/idle}. Not
 * a test.
 */
@ControlPlane(
        nodeMonitorGracePeriodSeconds = 300,
        apiServerFlags = {"--audit-policy-file=" + Idle.POLICY, "--audit-log-path=-"})
@Timeout(value = 2, unit = TimeUnit.HOURS)
final class Idle {
    static final String POLICY = "src/test/resources/audit.yaml";
    private static final List<String> IMAGES =
            List.of(
                    System.getProperty("holdfast.benchmark.images", "../../target/image")
                            .split(",", -1));
    private static final int ROUNDS = Integer.getInteger("holdfast.benchmark.rounds", 1);
    private static final int VOLUMES = Integer.getInteger("holdfast.benchmark.volumes", 12_500);
    private static final Duration SETTLE = Duration.ofSeconds(30);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final List<String> nodes;
    private final MockLinstor linstor;
    private final Path image;
    private final LocalPod pod;

    Idle(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        this.nodes = cluster.addZones(10);
        this.linstor = new MockLinstor(nodes);
        this.image = folder.resolve("image");
        cluster.kubectl("apply", "-k", "../../manifests/install").orThrow();
        cluster.kubectl("scale", "-n", "holdfast", "deployment/holdfast", "--replicas=1").orThrow();
        cluster.kubectl("label", "namespace", "default", "holdfast.dev/locality=Preferred")
                .orThrow();
        // The harness would replace 127.0.0.1 by the pod's address.
        cluster.client()
                .configMaps()
                .inNamespace("holdfast")
                .withName("holdfast")
                .edit(map -> {
                    map.getData()
                            .merge(
                                    "serve.yaml",
                                    "\nsource: {storage: [{profile: linstor, url: 'http://localhost:%d'}]}\n"
                                            .formatted(linstor.url().getPort()),
                                    String::concat);
                    return map;
                });
        choose(IMAGES.getFirst());
        // The first start makes the certificates, and is not measured.
        this.pod =
                cluster.runDeployment(
                                "holdfast",
                                "holdfast",
                                List.of(
                                        "env",
                                        "JDK_JAVA_OPTIONS=-XX:MaxRAM=512m",
                                        "sh",
                                        "-c",
                                        "exec \"$(cat \"$0\")/bin/holdfast\" \"$@\"",
                                        image.toString()))
                        .getFirst();
        pod.stop();
    }

    private void choose(String content) throws IOException {
        Files.writeString(image, Path.of(content).toRealPath().toString());
    }

    @Test
    void costs() throws IOException, InterruptedException {
        try (linstor) {
            for (int volumes : new TreeSet<>(List.of(0, VOLUMES))) {
                addVolumes(volumes);
                for (int turn = 0; turn < ROUNDS * IMAGES.size(); turn++) {
                    measure(turn % IMAGES.size(), volumes);
                }
            }
        }
    }

    private static String volume(int number) {
        return "pvc-" + new UUID(0, number);
    }

    /** Each has two copies and a tie-breaker. */
    private void addVolumes(int count) {
        if (count > 0) {
            cluster.stop(Component.CONTROLLER_MANAGER);
        }
        try (ExecutorService writers = Executors.newFixedThreadPool(8)) {
            IntStream.range(0, count)
                    .mapToObj(i ->
                            CompletableFuture.runAsync(
                                    () -> {
                                        linstor.put(
                                                volume(i),
                                                Map.of(
                                                        nodes.get(i % 10),
                                                        MockLinstor.CURRENT,
                                                        nodes.get(10 + i % 10),
                                                        MockLinstor.CURRENT,
                                                        nodes.get(20 + i % 10),
                                                        "TieBreaker"));
                                        cluster.client()
                                                .resource(
                                                        MockLinstor.objects(
                                                                        volume(i),
                                                                        "default",
                                                                        "data-" + i)
                                                                .getFirst())
                                                .create();
                                    },
                                    writers))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private void measure(int arm, int volumes) throws IOException, InterruptedException {
        choose(IMAGES.get(arm));
        int rounds = linstor.asked().size();
        pod.start();
        cluster.await(pod::isReady, "the instance is ready");
        ProcessHandle process = pod.process("holdfast").orElseThrow();
        double start = seconds(process);
        cluster.await(() -> linstor.asked().size() > rounds, "LINSTOR is asked");
        Thread.sleep(SETTLE);
        int before = requests().size();
        double settled = seconds(process);
        long most = 0;
        for (int second = 0; second < MINUTE.toSeconds() && process.isAlive(); second++) {
            most = Math.max(most, residentMebibytes(process));
            Thread.sleep(1000);
        }
        List<String> requests = requests().stream().skip(before).toList();
        System.out.println(
                "Image %d, %d volumes: %.1f s of processor time until ready, then %.1f s and %d requests a minute, at most %d MiB; %s"
                        .formatted(
                                arm + 1,
                                volumes,
                                start,
                                seconds(process) - settled,
                                requests.size(),
                                most,
                                process.isAlive()
                                        ? "an event reads " + readForAnEvent()
                                        : "it has ended"));
        System.out.println(
                "Requests: "
                        + requests.stream()
                                .collect(
                                        Collectors.groupingBy(
                                                each -> each,
                                                TreeMap::new,
                                                Collectors.counting())));
        pod.stop();
    }

    private String readForAnEvent() throws InterruptedException {
        int before = linstor.asked().size();
        linstor.promote(volume(0));
        Thread.sleep(Duration.ofSeconds(3));
        return linstor.asked().stream().skip(before).anyMatch(List.of(volume(0))::equals)
                ? "one volume"
                : "all volumes";
    }

    private static double seconds(ProcessHandle process) {
        return process.info()
                .totalCpuDuration()
                .map(time -> time.toMillis() / 1e3)
                .orElse(Double.NaN);
    }

    private static long residentMebibytes(ProcessHandle process) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), "status"))
                .stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024)
                .sum();
    }

    /** Those of Holdfast so far, without its Leases and its kube-scheduler. */
    private List<String> requests() {
        return cluster.logs("kube-apiserver")
                .lines()
                .filter(line ->
                        line.startsWith("{\"kind\":\"Event\"")
                                && line.endsWith("}")
                                && !line.contains("kube-scheduler/"))
                .map(JsonMapper.shared()::readTree)
                .map(event ->
                        event.path("verb").asString()
                                + " "
                                + event.path("requestURI").asString().replaceFirst("\\?.*", ""))
                .toList();
    }
}

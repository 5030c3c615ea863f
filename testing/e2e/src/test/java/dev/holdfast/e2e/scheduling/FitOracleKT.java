package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.app.Run;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real kube-scheduler sends its extender exactly the nodes that fit. {@code why} and {@code plan}
 * must name the same, and {@code drain-check} the pods that it preempts.
 */
@ControlPlane(scheduler = Scheduler.MANUAL, nodeMonitorGracePeriodSeconds = 300)
final class FitOracleKT {
    private static final int PODS = 100;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Cluster cluster;
    private final Path folder;
    private final HttpServer extender =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, Set<String>> offered = new ConcurrentHashMap<>();
    private final List<String> differences = new ArrayList<>();
    private final Set<String> obstacles = new TreeSet<>();

    FitOracleKT(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        extender.createContext("/filter", this::refuseAll);
        extender.start();
    }

    @AfterEach
    void stop() {
        extender.stop(0);
    }

    /** No pod is bound, so all are asked about the same cluster. */
    private void refuseAll(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode call = JSON.readTree(exchange.getRequestBody());
            offered.put(
                    call.at("/Pod/metadata/name").asString(),
                    names(call.path("NodeNames").valueStream()));
            byte[] answer = JSON.writeValueAsBytes(Map.of("NodeNames", List.of()));
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private static Set<String> names(Stream<JsonNode> texts) {
        return texts.map(JsonNode::asString).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void whyAndPlanNameTheNodesThatKubeSchedulerOffers() throws IOException {
        compare(0, 1);
    }

    @Test
    @Tag("full")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void theyDoSoForTwoThousandPods() throws IOException {
        compare(1, 22);
    }

    @Test
    void drainCheckSaysWhetherAPodStartsWaitsOrWhomItPreempts() {
        compareDrains(0, 2);
    }

    @Test
    @Tag("full")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void itDoesSoForTwoHundredDrains() {
        compareDrains(2, 22);
    }

    private void compareDrains(int firstSeed, int endSeed) {
        Set<String> kinds = new TreeSet<>();
        for (int seed = firstSeed; seed < endSeed; seed++) {
            cluster.clear();
            cluster.startScheduler();
            DrainTrials drains = new DrainTrials(cluster, seed);
            for (int i = 0; i < 10; i++) {
                DrainTrials.Trial trial = drains.next(() -> dump("drain.json"));
                assertThat(trial.predicted())
                        .as("seed %d, pod %d: %s", seed, i, trial.answer())
                        .isEqualTo(trial.seen());
                kinds.add(trial.seen().split(" ", 2)[0]);
            }
        }
        assertThat(kinds).containsExactly("preempts", "starts", "waits");
    }

    private void compare(int firstSeed, int endSeed) throws IOException {
        for (int seed = firstSeed; seed < endSeed; seed++) {
            round(seed);
        }
        differences.forEach(System.out::println);
        assertThat(differences).isEmpty();
        assertThat(obstacles)
                .contains(
                        "Cordoned",
                        "Full",
                        "HostPort",
                        "NodeAffinity",
                        "PodAffinity",
                        "PodAntiAffinity",
                        "StorageFull",
                        "TopologySpread",
                        "Volume",
                        "VolumeInUse",
                        "VolumeLimit");
    }

    private void round(int seed) throws IOException {
        cluster.kubectl("delete", "csinodes,csistoragecapacities", "--all", "-A", "--wait=false")
                .orThrow();
        cluster.clear();
        SeededPods seeded = new SeededPods(cluster, seed);
        Map<String, String> pods = new TreeMap<>();
        IntStream.range(0, PODS)
                .mapToObj(i -> "pod-%d-%d".formatted(seed, i))
                .forEach(name -> pods.put(name, seeded.pod(name)));
        String before = dump("before.json");
        cluster.kubectlOn(String.join("---\n", pods.values()), "create").orThrow();
        // Before kube-scheduler has written its verdicts on the pods.
        String after = dump("after.json");
        cluster.startScheduler(
                SchedulerOptions.standard()
                        .adding(
                                "extenders: [{urlPrefix: 'http://127.0.0.1:%d', filterVerb: filter, nodeCacheCapable: true}]\n"
                                        .formatted(extender.getAddress().getPort())));
        cluster.await(
                () ->
                        cluster
                                .client()
                                .pods()
                                .inNamespace(seeded.namespace())
                                .list()
                                .getItems()
                                .stream()
                                .noneMatch(pod -> pod.getStatus().getConditions().isEmpty()),
                "each pod was tried");
        cluster.stopScheduler();
        for (Map.Entry<String, String> pod : pods.entrySet()) {
            JsonNode why =
                    answer(
                            "why",
                            seeded.namespace() + "/" + pod.getKey(),
                            "--state",
                            after,
                            "-ojson");
            why.path("nodes").forEach(node -> obstacles.add(node.path("obstacle").asString("")));
            check(
                    pod,
                    "why",
                    names(
                            why.path("nodes")
                                    .valueStream()
                                    .filter(node -> node.path("allowed").asBoolean())
                                    .map(node -> node.path("name"))),
                    why.path("notModelled"));
            JsonNode plan =
                    answer(
                                    "plan",
                                    "-f",
                                    Files.writeString(folder.resolve("pod.yaml"), pod.getValue())
                                            .toString(),
                                    "--state",
                                    before,
                                    "-ojson")
                            .path("status");
            Set<String> left = new TreeSet<>(seeded.nodes);
            plan.at("/members/0/refused")
                    .forEach(refusal -> left.removeAll(names(refusal.path("nodes").valueStream())));
            check(pod, "plan", left, plan.path("notModelled"));
        }
    }

    private void check(
            Map.Entry<String, String> pod, String question, Set<String> named, JsonNode unchecked) {
        Set<String> fitting = offered.getOrDefault(pod.getKey(), Set.of());
        if (!named.equals(fitting)) {
            differences.add(
                    "%s names %s, kube-scheduler %s; not checked: %s%n%s"
                            .formatted(question, named, fitting, unchecked, pod.getValue()));
        }
    }

    private static JsonNode answer(String... command) {
        Run run = Run.of(command);
        assertThat(run.exitCode()).as(run.err()).isLessThan(3);
        return JSON.readTree(run.out());
    }

    private String dump(String name) {
        try {
            return Files.writeString(
                            folder.resolve(name),
                            answer(
                                            "dump",
                                            "--kubeconfig",
                                            cluster.kubeconfig().toString(),
                                            "-ojson")
                                    .toString())
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

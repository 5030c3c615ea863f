package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plans a manifest and applies it. The pods start if and only if the plan said so, and {@code
 * survive} agrees about each goal. It also plans edits of workloads that run; see {@link
 * UpdateTrial}.
 *
 * <p>{@code -Dholdfast.mixes=N}, {@code -Dholdfast.edits=N} and {@code -Dholdfast.seed=N} choose
 * other manifests and edits.
 */
@Thorough
@ControlPlane(nodeMonitorGracePeriodSeconds = 300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PlanThenApplyKT {
    private final Cluster cluster;

    PlanThenApplyKT(Cluster cluster) {
        this.cluster = cluster;
        cluster.addZones(1);
        cluster.addLonghorn("replicated", 2);
        cluster.addZonalDisks("zonal", Duration.ofMillis(100));
        cluster.addNetworkDisks("network", Duration.ofMillis(100));
        cluster.addStorageClass("local");
        cluster.kubectl("create", "priorityclass", "high", "--value=10").orThrow();
    }

    static Stream<PlanCase> table() {
        return PlanCase.table();
    }

    static Stream<PlanCase> mixes() {
        return LongStream.iterate(Long.getLong("holdfast.seed", 1), seed -> seed + 1)
                .limit(Long.getLong("holdfast.mixes", 40))
                .mapToObj(PlanCase::mix);
    }

    @ParameterizedTest
    @MethodSource("table")
    void theClusterDoesWhatThePlanSaid(PlanCase scenario, @TempDir Path folder) throws IOException {
        String namespace = cluster.namespace();
        try {
            scenario.present().forEach(cluster.in(namespace)::apply);
            cluster.await(
                    () ->
                            allStarted(namespace, "deployments,statefulsets,daemonsets")
                                    && quotasAreInForce(namespace),
                    "the namespace is prepared");
            String file =
                    "--filename="
                            + Files.writeString(
                                    folder.resolve("manifest.yaml"),
                                    String.join("---\n", scenario.manifest()));
            JsonNode plan =
                    ask("plan", namespace, "-f", folder.resolve("manifest.yaml").toString())
                            .path("status");

            List<Pod> before = pods(namespace);

            CommandResult applied = cluster.in(namespace).kubectl("apply", file);

            // Newer API servers call a change of a StatefulSet immutable, and older ones forbidden.
            if (applied.errors().contains("orbidden")
                    || applied.errors().contains("field is immutable")) {
                assertThat(plan.path("summary").asString())
                        .as(applied.errors())
                        .startsWith("No: the API server would refuse");
                return;
            }
            var _ = applied.orThrow();

            switch (plan.path("pods").asString()) {
                case "yes" -> {
                    cluster.await(
                            () -> allStarted(namespace, file),
                            Duration.ofSeconds(60),
                            "all pods start, as planned: " + plan.path("summary"));
                    compareGoals(plan, namespace);
                }
                case "no" -> {
                    cluster.await(
                            () -> hasFailure(namespace) || allStarted(namespace, file),
                            "Kubernetes has tried");
                    cluster.staysSo(
                            () -> !allStarted(namespace, file),
                            Duration.ofSeconds(scenario.byChance() ? 6 : 2),
                            "a pod does not start, as planned: " + plan.path("summary"));
                }
                default -> {
                    assertThat(scenario.byChance()).as(plan.path("summary").asString()).isTrue();
                    assertThat(plan.path("notModelled")).isEmpty();
                    cluster.await(
                            () -> pods(namespace).size() == wantedPods(namespace),
                            "all pods are created");
                    assertThat(new SchedulingOutcomes(before, pods(namespace)).allStart())
                            .containsOnly(true, false);
                }
            }
        } finally {
            empty(cluster, namespace);
        }
    }

    @ParameterizedTest
    @MethodSource("mixes")
    void soItDoesForRandomManifests(PlanCase scenario, @TempDir Path folder) throws IOException {
        theClusterDoesWhatThePlanSaid(scenario, folder);
    }

    @Test
    void aNewImageGetsNoYesWhileAMemberIsDown() {
        UpdateTrial.Outcome outcome =
                new UpdateTrial(cluster, RunningWorkload.etcd("Parallel", "db-0"))
                        .replacing("v3.6.0", "v3.6.1");

        assertThat(outcome.fault()).isPresent();
        assertThat(outcome.summary()).startsWith("No:").contains("db-0");
    }

    @Test
    void aTemplateThatNoLongerMountsThePvcGetsNoYes() {
        UpdateTrial.Outcome outcome =
                new UpdateTrial(cluster, RunningWorkload.etcd("Parallel"))
                        .replacing(RunningWorkload.MOUNT, "");

        assertThat(outcome.fault()).contains("the data is left behind");
        assertThat(outcome.summary()).startsWith("Unknown:").contains("PVC data-db-");
    }

    @Test
    void aNewVariableHangsARollingUpdate() {
        UpdateTrial.Outcome outcome =
                new UpdateTrial(cluster, RunningWorkload.web(1, true, "{type: RollingUpdate}"))
                        .replacing("value: info", "value: debug");

        assertThat(outcome.fault()).contains("the update does not end");
        assertThat(outcome.summary()).startsWith("No: the rolling update");
    }

    @Test
    void soDoesAValueThatAServerSideApplyRemoves() {
        UpdateTrial.Outcome outcome =
                new UpdateTrial(cluster, RunningWorkload.web(1, true, "{type: RollingUpdate}"))
                        .serverSide()
                        .replacing(", value: info", "");

        assertThat(outcome.fault()).contains("the update does not end");
        assertThat(outcome.summary()).startsWith("No: the rolling update");
    }

    @ParameterizedTest
    @CsvSource({"v3.6.0, v3.6.0", "v3.6.0, v3.6.1"})
    void anUnchangedManifestAndANewImageGetAYes(String old, String next) {
        UpdateTrial.Outcome outcome =
                new UpdateTrial(cluster, RunningWorkload.etcd("OrderedReady")).replacing(old, next);

        assertThat(outcome.fault()).isEmpty();
        assertThat(outcome.summary()).startsWith("Yes:");
    }

    @Test
    void noRandomEditGetsAFalseYes() {
        UpdateTrial.ofSeeds(cluster, LongStream.rangeClosed(1, 5), RunningWorkload::any);
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void norDoesAnyOfManyEdits() {
        long first = Long.getLong("holdfast.seed", 1);
        UpdateTrial.ofSeeds(
                cluster,
                LongStream.range(first, first + Long.getLong("holdfast.edits", 200)),
                RunningWorkload::any);
    }

    private int wantedPods(String namespace) {
        return JsonMapper.shared()
                .readTree(
                        cluster.in(namespace)
                                .kubectl("get", "deployments,statefulsets,daemonsets", "-o=json")
                                .output())
                .path("items")
                .valueStream()
                .mapToInt(each -> each.at("/spec/replicas").asInt(3))
                .sum();
    }

    private List<Pod> pods(String namespace) {
        return cluster.client().pods().inNamespace(namespace).list().getItems();
    }

    private void compareGoals(JsonNode plan, String namespace) {
        Map<String, List<String>> planned = new TreeMap<>();
        plan.path("goals")
                .forEach(goal ->
                        planned.computeIfAbsent(
                                        goal.path("policy").asString(), _ -> new ArrayList<>())
                                .add(goal.at("/after/result").asString()));
        cluster.await(
                () -> survived(namespace).entrySet().containsAll(planned.entrySet()),
                Duration.ofSeconds(20),
                "survive says " + planned);
    }

    private Map<String, List<String>> survived(String namespace) {
        return ask("survive", namespace)
                .path("roles")
                .valueStream()
                .collect(
                        Collectors.toMap(
                                role -> role.path("policy").asString(),
                                role ->
                                        role.path("goals")
                                                .valueStream()
                                                .map(goal -> goal.path("result").asString())
                                                .toList()));
    }

    private JsonNode ask(String command, String namespace, String... more) {
        return JsonMapper.shared()
                .readTree(
                        Run.of(
                                        Stream.concat(
                                                        Stream.of(
                                                                command,
                                                                "-n",
                                                                namespace,
                                                                "-o",
                                                                "json",
                                                                "--kubeconfig="
                                                                        + cluster.kubeconfig()),
                                                        Stream.of(more))
                                                .toArray(String[]::new))
                                .out());
    }

    private boolean allStarted(String namespace, String objects) {
        JsonNode found =
                JsonMapper.shared()
                        .readTree(
                                cluster.in(namespace).kubectl("get", objects, "-o=json").output());
        return (found.has("items") ? found.path("items").valueStream() : Stream.of(found))
                .allMatch(PlanThenApplyKT::isRolledOut);
    }

    private static boolean isRolledOut(JsonNode object) {
        JsonNode status = object.path("status");
        int wanted = object.at("/spec/replicas").asInt(3);
        List<String> counts =
                switch (object.path("kind").asString()) {
                    case "DaemonSet" -> List.of("numberReady", "updatedNumberScheduled");
                    case "Deployment", "StatefulSet" ->
                            List.of("replicas", "readyReplicas", "updatedReplicas");
                    default -> List.of();
                };
        return counts.stream()
                .allMatch(count ->
                        status.path(count).asInt(0) == wanted
                                && status.path("observedGeneration")
                                        .equals(object.at("/metadata/generation")));
    }

    private boolean quotasAreInForce(String namespace) {
        return cluster.client().resourceQuotas().inNamespace(namespace).list().getItems().stream()
                .noneMatch(quota -> quota.getStatus().getUsed().isEmpty());
    }

    private boolean hasFailure(String namespace) {
        return cluster.client().v1().events().inNamespace(namespace).list().getItems().stream()
                .anyMatch(event -> event.getReason().startsWith("Failed"));
    }

    static void empty(Cluster cluster, String namespace) {
        cluster.client().namespaces().withName(namespace).delete();
        var pods = cluster.client().pods().inNamespace(namespace);
        cluster.await(
                () -> {
                    pods.withGracePeriod(0).delete();
                    return pods.list().getItems().isEmpty();
                },
                "the nodes are empty");
    }
}

package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Starts a workload, plans an edit of its manifest, and applies that edit to the real controller. A
 * yes is wrong if the update does not end, if a quorum is lost on the way, if a pod no longer
 * mounts its PVC, or if a goal fails at the end. Use an instance once.
 */
final class UpdateTrial {
    private static final YAMLMapper YAML = new YAMLMapper();

    /** An operator shows no generation that it has seen, so a healthy state must last this long. */
    private static final Duration OPERATOR_REACTS = Duration.ofSeconds(4);

    private final Cluster cluster;
    private final RunningWorkload workload;
    private final String namespace;
    private final ObjectNode manifest;

    /** Whether the members that are to be down may be up for now. */
    private boolean recovers;

    private String[] apply = {"apply"};

    /**
     * What the plan said, and what then went wrong.
     *
     * @param fault empty if nothing did. A no is not tried
     */
    record Outcome(String verdict, String summary, JsonNode manifest, Optional<String> fault) {
        boolean isFalseYes() {
            return verdict.equals("yes") && fault.isPresent();
        }

        boolean isNeedlessUnknown() {
            return verdict.equals("unknown") && fault.isEmpty();
        }
    }

    UpdateTrial(Cluster cluster, RunningWorkload workload) {
        this.cluster = cluster;
        this.workload = workload;
        this.namespace = cluster.namespace();
        this.manifest = (ObjectNode) YAML.readTree(workload.manifest());
    }

    /**
     * Runs one seeded edit for each seed. None may get a false yes, and at most a tenth a needless
     * unknown.
     */
    static void ofSeeds(
            Cluster cluster,
            LongStream seeds,
            Function<RandomGenerator, RunningWorkload> workloads) {
        Map<Long, Outcome> outcomes = new TreeMap<>();
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            UpdateTrial trial = new UpdateTrial(cluster, workloads.apply(random));
            Outcome outcome =
                    trial.run(
                            () ->
                                    new ManifestEdits(random)
                                            .of(trial.manifest, trial.stored(), trial::refusal),
                            false);
            System.out.println("seed " + seed + ": " + outcome);
            outcomes.put(seed, outcome);
        });
        Function<Predicate<Outcome>, List<Map.Entry<Long, Outcome>>> those =
                test ->
                        outcomes.entrySet().stream()
                                .filter(each -> test.test(each.getValue()))
                                .toList();
        System.out.printf(
                "%s, of which %d needless%n",
                outcomes.values().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Outcome::verdict, TreeMap::new, Collectors.counting())),
                those.apply(Outcome::isNeedlessUnknown).size());
        assertThat(those.apply(Outcome::isFalseYes)).isEmpty();
        assertThat(those.apply(Outcome::isNeedlessUnknown))
                .hasSizeLessThanOrEqualTo(Math.ceilDiv(outcomes.size(), 10));
        assertThat(outcomes.values()).anyMatch(outcome -> outcome.verdict.equals("yes"));
    }

    /** Plans and applies the manifest with one text replaced, whatever the plan says. */
    Outcome replacing(String old, String next) {
        return run(() -> YAML.readTree(workload.manifest().replace(old, next)), true);
    }

    /** Applies as Flux does, which leaves no annotation with the last manifest. */
    UpdateTrial serverSide() {
        apply = new String[] {"apply", "--server-side", "--field-manager=flux"};
        return this;
    }

    private Outcome run(Supplier<JsonNode> edit, boolean triesNo) {
        try {
            kubectl(manifest, apply).orThrow();
            cluster.await(() -> hasEnded(stored()), Duration.ofMinutes(2), "the workload runs");
            cluster.await(() -> keepDown(), "the members are down");
            JsonNode edited = edit.get();
            JsonNode plan = plan(edited);
            String verdict = plan.path("verdict").asString();
            return new Outcome(
                    verdict,
                    plan.path("summary").asString(),
                    edited,
                    verdict.equals("no") && !triesNo
                            ? Optional.empty()
                            : fault(edited, verdict.equals("yes")));
        } finally {
            kubectl(manifest, "delete", "--wait=false").orThrow();
            PlanThenApplyKT.empty(cluster, namespace);
        }
    }

    private JsonNode plan(JsonNode edited) {
        try {
            Path file =
                    Files.writeString(Files.createTempFile("edited", ".json"), edited.toString());
            Run run = ask("plan", "-f", file.toString(), "-o", "json");
            Files.delete(file);
            assertThat(run.out()).as("%s of %s", run, edited).isNotEmpty();
            return JsonMapper.shared().readTree(run.out()).path("status");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Run ask(String... words) {
        return Run.of(
                Stream.concat(
                                Stream.of(words),
                                Stream.of("-n", namespace, "--kubeconfig=" + cluster.kubeconfig()))
                        .toArray(String[]::new));
    }

    private CommandResult kubectl(JsonNode object, String... arguments) {
        return cluster.kubectlOn(
                object.toString(),
                Stream.concat(Stream.of(arguments), Stream.of("--namespace=" + namespace))
                        .toArray(String[]::new));
    }

    private JsonNode stored() {
        return JsonMapper.shared().readTree(kubectl(manifest, "get", "-o=json").orThrow().output());
    }

    private String refusal(JsonNode edited) {
        CommandResult tried = kubectl(edited, "apply", "--dry-run=server");
        return tried.exitCode() == 0 ? "" : tried.errors();
    }

    /**
     * Applies the edit, and returns what goes wrong. A yes gets more time, so that a busy machine
     * fails no test.
     */
    private Optional<String> fault(JsonNode edited, boolean patient) {
        int before = count(manifest);
        int after = count(edited);
        int needed =
                !workload.quorum() || Math.min(before, after) < 3
                        ? 0
                        : isOperated() ? 1 : Math.min(before, after) / 2 + 1;
        Map<String, Set<String>> claims = mountedClaims();
        Set<String> serving = ConcurrentHashMap.newKeySet();
        AtomicBoolean lostQuorum = new AtomicBoolean();
        BiConsumer<Pod, Boolean> see =
                (pod, exists) -> {
                    String name = pod.getMetadata().getName();
                    if (exists && Namespaced.serves(pod) && !workload.down().contains(name)) {
                        serving.add(name);
                    } else if (serving.remove(name) && serving.size() < needed) {
                        lostQuorum.set(true);
                    }
                };
        try (SharedIndexInformer<Pod> _ =
                cluster.client().pods().inNamespace(namespace).inform(new PodEvents(see))) {
            CommandResult applied = kubectl(edited, apply);
            if (applied.exitCode() != 0) {
                return Optional.of("it is refused: " + applied.errors());
            }
            Duration limit = Duration.ofSeconds((patient ? 60 : 6) * (isOperated() ? 4L : 1L));
            boolean ended =
                    isOperated() && !workload.down().isEmpty() ? nothingWaits(limit) : ends(limit);
            if (lostQuorum.get()) {
                return Optional.of("the quorum is lost");
            }
            if (!ended) {
                return Optional.of("the update does not end");
            }
        }
        Map<String, Set<String>> kept = mountedClaims();
        if (claims.keySet().stream()
                .anyMatch(pod ->
                        kept.containsKey(pod) && !kept.get(pod).containsAll(claims.get(pod)))) {
            return Optional.of("the data is left behind");
        }
        Run survive = ask("survive");
        return Optional.of("a goal fails: " + survive.out()).filter(_ -> survive.exitCode() == 1);
    }

    /** Returns the PVCs that the containers of each pod mount, by the pod's name. */
    private Map<String, Set<String>> mountedClaims() {
        Map<String, Set<String>> claims = new TreeMap<>();
        for (Pod pod : cluster.in(namespace).pods()) {
            Set<String> mounted =
                    pod.getSpec().getContainers().stream()
                            .flatMap(container -> container.getVolumeMounts().stream())
                            .map(VolumeMount::getName)
                            .collect(Collectors.toSet());
            claims.put(
                    pod.getMetadata().getName(),
                    pod.getSpec().getVolumes().stream()
                            .filter(volume ->
                                    volume.getPersistentVolumeClaim() != null
                                            && mounted.contains(volume.getName()))
                            .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
                            .collect(Collectors.toSet()));
        }
        return claims;
    }

    private record PodEvents(BiConsumer<Pod, Boolean> see) implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            see.accept(pod, true);
        }

        @Override
        public void onUpdate(Pod old, Pod pod) {
            see.accept(pod, true);
        }

        @Override
        public void onDelete(Pod pod, boolean unknown) {
            see.accept(pod, false);
        }
    }

    /**
     * An operator does not show that an update waits for a member. It begins once that member is
     * back.
     */
    private boolean nothingWaits(Duration limit) {
        LockSupport.parkNanos(OPERATOR_REACTS.toNanos());
        Set<String> before = podIds();
        recovers = true;
        workload.down().forEach(pod -> cluster.setPodReady(namespace, pod, true));
        boolean ended = ends(limit) && podIds().equals(before);
        recovers = false;
        cluster.await(() -> keepDown(), "the members are down again");
        return ended;
    }

    private Set<String> podIds() {
        return cluster.in(namespace).pods().stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    private boolean ends(Duration limit) {
        Instant deadline = Instant.now().plus(limit);
        Instant lastBusy = Instant.now();
        while (Instant.now().isBefore(deadline)) {
            if (!keepDown() || !hasEnded(stored())) {
                lastBusy = Instant.now();
            } else if (!isOperated() || lastBusy.plus(OPERATOR_REACTS).isBefore(Instant.now())) {
                return true;
            }
            LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
        }
        return false;
    }

    /** Makes the pods unready that are to be down, and returns whether they were so already. */
    private boolean keepDown() {
        List<String> up =
                cluster.in(namespace).pods().stream()
                        .filter(Namespaced::serves)
                        .map(pod -> pod.getMetadata().getName())
                        .filter(pod -> !recovers && workload.down().contains(pod))
                        .toList();
        up.forEach(pod -> cluster.setPodReady(namespace, pod, false));
        return up.isEmpty();
    }

    private boolean isOperated() {
        return manifest.path("kind").asString().equals("Cluster");
    }

    private static int count(JsonNode object) {
        return object.at("/spec/replicas").asInt(object.at("/spec/instances").asInt(3));
    }

    /**
     * Whether all pods are Ready, and have the template unless the workload's strategy leaves them
     * alone.
     */
    private boolean hasEnded(JsonNode object) {
        JsonNode status = object.path("status");
        int wanted = count(object);
        List<Pod> pods = cluster.in(namespace).pods();
        if (pods.size() != wanted || !pods.stream().allMatch(Namespaced::serves)) {
            return false;
        }
        if (isOperated()) {
            return status.path("phase").asString("").equals("Cluster in healthy state")
                    && status.path("readyInstances").asInt(0) == wanted;
        }
        int left =
                object.at("/spec/paused").asBoolean(false)
                                || object.at("/spec/updateStrategy/type")
                                        .asString("")
                                        .equals("OnDelete")
                        ? wanted
                        : object.at("/spec/updateStrategy/rollingUpdate/partition").asInt(0);
        return status.path("observedGeneration").equals(object.at("/metadata/generation"))
                && status.path("updatedReplicas")
                                .asInt(status.path("updatedNumberScheduled").asInt(0))
                        >= wanted - left;
    }
}

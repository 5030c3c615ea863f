package dev.holdfast.app.oneanswer;

import static dev.holdfast.testkit.Answers.NOW;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Databases and applications on nodes with little room. They have random priorities, spread
 * constraints, volumes and owners, and a database may have an operator that is down.
 */
final class CrowdedCluster {
    private static final long CPU = 1_000;
    static final Map<String, String> OPERATOR = Map.of("app.kubernetes.io/name", "cloudnative-pg");
    static final List<Preset> PRESETS =
            Presets.builtIn().stream().filter(preset -> preset.name().equals("postgres")).toList();

    private final Random random;
    private final SmallCluster cluster = new SmallCluster();
    private final Map<String, Long> free = new TreeMap<>();
    private final List<PodState> members = new ArrayList<>();

    CrowdedCluster(long seed) {
        // The first numbers of neighbouring seeds are alike.
        random = new Random(new Random(seed).nextLong());
        boolean autoscaled = random.nextInt(6) == 0;
        for (String zone : List.of("a", "b", "c")) {
            IntStream.rangeClosed(1, 1 + random.nextInt(2))
                    .forEach(i -> addNode(zone + i, autoscaled));
        }
        List<String> first = addDatabase("db");
        if (random.nextBoolean()) {
            var _ = addDatabase("keys");
        }
        if (random.nextInt(3) == 0) {
            addOperator(first);
        }
        int priority = oneOf(List.of(0, 0, 2_000));
        for (int i = random.nextInt(10); i > 0; i--) {
            String app = "web" + i % 2;
            var _ = add(app + "-" + i, app, "ReplicaSet", needs(app, i % 2 * priority));
        }
        if (random.nextInt(5) == 0) {
            cluster.change(oneOf(first), pod -> pod.ready = false);
        }
        if (random.nextInt(5) == 0) {
            cluster.change(NodeState::cordoned, oneOf(nodes()));
        }
    }

    private void addNode(String name, boolean autoscaled) {
        Map<String, String> labels = new HashMap<>(SmallCluster.labels(name));
        if (autoscaled) {
            labels.put("karpenter.sh/nodepool", "default");
        }
        long size = (2 + random.nextInt(3)) * CPU;
        free.put(name, size);
        cluster.put(
                new Change.NodePut(
                        new NodeState(
                                name,
                                labels,
                                true,
                                0,
                                true,
                                List.of(),
                                Map.of("cpu", size),
                                List.of())));
    }

    /** Returns the names of its members. */
    private List<String> addDatabase(String name) {
        PodNeeds needs = needs(name, oneOf(List.of(0, 1_000)));
        int storage = random.nextInt(4);
        int size = oneOf(List.of(3, 3, 5));
        List<String> pods = new ArrayList<>();
        for (int i = 0; i < size && add(name + "-" + i, name, "StatefulSet", needs); i++) {
            String pod = name + "-" + i;
            String node = cluster.pod(pod).node().orElseThrow();
            switch (storage) {
                case 0 -> cluster.local(pod, node);
                case 1 -> cluster.zonal(pod, SeededCluster.zone(node));
                default -> cluster.replicated(pod, Amount.Word.Any, nodes().toArray(String[]::new));
            }
            pods.add(pod);
            members.add(cluster.pod(pod));
        }
        // A guess only warns, and this one objects to each eviction.
        String guess =
                random.nextInt(4) == 0
                        ? ", {name: guess, enforcement: Warn, replication: {factor: %d}, quorum: {read: All, write: All}}"
                                .formatted(size)
                        : "";
        cluster.policy(
                name,
                "{enforcement: %s, selector: {matchLabels: {app: %s}}, roles: [{name: db, replication: {factor: %d}, survive: [{lose: {zone: 1}}]}%s]}"
                        .formatted(
                                oneOf(List.of("Enforce", "Enforce", "Warn")), name, size, guess));
        return pods;
    }

    private void addOperator(List<String> pods) {
        for (String pod : pods) {
            cluster.change(
                    pod,
                    its -> {
                        its.owner = Optional.of(new PodState.Owner("Cluster", "db"));
                        its.labels =
                                Map.of(
                                        "app",
                                        "db",
                                        "cnpg.io/cluster",
                                        "db",
                                        "cnpg.io/podRole",
                                        "instance");
                    });
        }
        cluster.pod("operator", oneOf(nodes()), OPERATOR)
                .change(
                        "operator",
                        pod -> {
                            pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "operator"));
                            pod.ready = random.nextBoolean();
                        });
    }

    private PodNeeds needs(String app, int priority) {
        List<PodNeeds.Spread> spread =
                random.nextInt(3) > 0
                        ? List.of()
                        : List.of(
                                new PodNeeds.Spread(
                                        new LabelSelector(Map.of("app", app), List.of()),
                                        Domain.ZONE.key(),
                                        1,
                                        1,
                                        true,
                                        false));
        return new PodNeeds(Map.of("cpu", CPU), List.of(), List.of(), false)
                .with(new PodNeeds.Priority(priority, true), priority > 0)
                .with(spread, List.of(), Set.of());
    }

    /** Adds a pod in a zone with the fewest of its kind, and returns whether a node had room. */
    private boolean add(String name, String app, String ownerKind, PodNeeds needs) {
        List<String> open = new ArrayList<>(nodes());
        open.removeIf(node -> free.get(node) < CPU);
        Collections.shuffle(open, random);
        Optional<String> node =
                open.stream()
                        .min(
                                Comparator.comparingLong(
                                        each -> countIn(SeededCluster.zone(each), app)));
        node.ifPresent(chosen -> {
            free.merge(chosen, -CPU, Long::sum);
            cluster.pod(name, chosen, Map.of("app", app))
                    .change(
                            name,
                            pod -> {
                                pod.owner = Optional.of(new PodState.Owner(ownerKind, app));
                                pod.needs = needs;
                            });
        });
        return node.isPresent();
    }

    private long countIn(String zone, String app) {
        return view().pods("ns").stream()
                .filter(pod ->
                        app.equals(pod.labels().get("app"))
                                && pod.node().orElseThrow().startsWith(zone))
                .count();
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    List<String> nodes() {
        return List.copyOf(free.keySet());
    }

    List<PodState> members() {
        return members.stream().map(pod -> cluster.pod(pod.name())).toList();
    }

    ClusterView view() {
        return cluster.view();
    }

    Questions questions() {
        return new Questions(
                new Situation(view(), PRESETS, PresetResources.NONE, NOW, true, List.of()));
    }
}

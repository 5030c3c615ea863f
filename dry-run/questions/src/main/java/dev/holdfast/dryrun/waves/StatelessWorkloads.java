package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the replicated workloads that are not databases, such as a web server's Deployment, and
 * that a drain could leave without any Ready pod. {@code holdfast drain} keeps one pod of each
 * Ready, even without a PodDisruptionBudget. Creating an instance looks at every pod.
 */
public final class StatelessWorkloads {
    private static final Set<String> KINDS =
            Set.of("ReplicaSet", "StatefulSet", "ReplicationController");

    private final ClusterView view;
    private final PodShapes shapes;
    private final LackOfRoom lacks;

    /** The Ready pods of each workload, by its {@code namespace/name}. */
    private final Map<String, List<PodState>> ready = new TreeMap<>();

    /** The workloads, by the node of their first Ready pod. */
    private final Map<String, List<String>> byNode;

    public StatelessWorkloads(Situation situation, Databases databases) {
        this(new LackOfRoom(situation, new PodShapes(databases.view())));
    }

    StatelessWorkloads(LackOfRoom lacks) {
        this.shapes = lacks.shapes();
        this.view = shapes.view();
        this.lacks = lacks;
        // One pod that is being replaced makes two, but of two ReplicaSets.
        Set<List<Object>> owners = new HashSet<>();
        Set<String> several = new HashSet<>();
        view.forEachPod(pod ->
                key(pod).filter(_ ->
                                !pod.terminating()
                                        && !pod.finished()
                                        && view.policiesOf(pod).isEmpty())
                        .ifPresent(key -> {
                            if (!owners.add(List.of(pod.namespace(), pod.owner()))) {
                                several.add(key);
                            }
                            if (pod.ready() && pod.node().isPresent()) {
                                ready.computeIfAbsent(key, _ -> new ArrayList<>()).add(pod);
                            }
                        }));
        ready.keySet().retainAll(several);
        byNode =
                ready.entrySet().stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.getValue().getFirst().node().orElseThrow(),
                                        Collectors.mapping(
                                                Map.Entry::getKey, Collectors.toList())));
    }

    /** The {@code namespace/name} of a pod's workload; empty unless its owner replaces pods. */
    public static Optional<String> key(PodState pod) {
        return pod.owner()
                .filter(owner -> KINDS.contains(owner.kind()))
                .map(owner -> pod.namespace() + "/" + pod.deployment().orElse(owner.name()));
    }

    /** Whether a drain waits for a second Ready pod. It does not where none can ever come. */
    public boolean keepsOne(String key) {
        return ready.containsKey(key) && !stops(ready.get(key));
    }

    private boolean stops(List<PodState> pods) {
        return PodState.nodesOf(pods).size() == 1 && cannotMove(pods);
    }

    private boolean cannotMove(List<PodState> pods) {
        return pods.stream()
                .allMatch(pod -> lacks.waits(pod) && (shapes.isTied(pod) || lacks.isAccepted(pod)));
    }

    /**
     * Returns a clause for each workload that would stop with one of these nodes, or would delay
     * its drain.
     */
    public List<String> risks(Set<String> going) {
        List<String> risks = new ArrayList<>();
        onlyOn(going)
                .forEach((key, pods) -> {
                    String where = Wording.names(PodState.nodesOf(pods));
                    if (stops(pods)) {
                        risks.add(
                                "%s has no Ready pod until %s is back, because no other node can take its pods"
                                        .formatted(key, where));
                    } else if (pods.size() == 1) {
                        risks.add(
                                "only one pod of %s is Ready, so holdfast drain empties %s only once another is"
                                        .formatted(key, where));
                    }
                });
        return risks;
    }

    /** Returns a clause for each workload that has no Ready pod outside the nodes of a wave. */
    List<String> warnings(Set<String> wave) {
        List<String> warnings = new ArrayList<>(risks(wave));
        Map<Boolean, List<String>> spread =
                onlyOn(wave).entrySet().stream()
                        .filter(each -> PodState.nodesOf(each.getValue()).size() > 1)
                        .collect(
                                Collectors.groupingBy(
                                        each -> cannotMove(each.getValue()),
                                        TreeMap::new,
                                        Collectors.mapping(
                                                Map.Entry::getKey, Collectors.toList())));
        spread.forEach((tied, names) ->
                warnings.add(
                        "all pods of %s are in this wave%s; holdfast drain evicts the last once another is Ready, but kubectl drain needs a PodDisruptionBudget for that"
                                .formatted(
                                        Wording.names(names),
                                        tied ? ", and no other node can take them" : "")));
        return warnings;
    }

    /** The part of {@link #ready} that has no pod on other nodes. */
    private Map<String, List<PodState>> onlyOn(Set<String> nodes) {
        Map<String, List<PodState>> found = new TreeMap<>();
        nodes.stream()
                .flatMap(node -> byNode.getOrDefault(node, List.of()).stream())
                .forEach(key -> found.put(key, ready.getOrDefault(key, List.of())));
        found.values().removeIf(pods -> !nodes.containsAll(PodState.nodesOf(pods)));
        return found;
    }
}

package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;

import dev.holdfast.fit.Occupant;
import dev.holdfast.guard.ControllerEvictions;
import dev.holdfast.guard.Verdict;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A small model of cluster-autoscaler's scale-down, for which every node is underused. It taints
 * nodes whose pods fit elsewhere, evicts those pods, and deletes each node that is then empty.
 */
record Autoscaler(World world, List<String> log) {
    private static final String TAINT = "ToBeDeletedByClusterAutoscaler";

    /** It retries a refused eviction for a while. */
    private static final int ATTEMPTS = 3;

    /** A step's number picks one node, or two that are drained at the same time. */
    void removeNodes(int number) throws IOException {
        List<NodeState> all = world.nodes();
        List<NodeState> chosen =
                IntStream.of(number, number / 10)
                        .limit(number % 4 == 0 ? 2 : 1)
                        .mapToObj(index -> all.get(index % all.size()))
                        .distinct()
                        .toList();
        chosen.forEach(node -> world.taint(node, TAINT));
        boolean fit =
                world.nodes().size() - chosen.size() >= world.troubles.neededNodes()
                        && podsOn(chosen).stream()
                                .noneMatch(pod -> world.scheduler.usable(pod).isEmpty());
        for (int attempt = 0; fit && attempt < ATTEMPTS; attempt++) {
            for (PodState pod : podsOn(chosen)) {
                evict(pod);
            }
            world.settle();
        }
        for (NodeState node : chosen) {
            if (fit && world.podsOn(node).isEmpty()) {
                log.add("  " + node.name() + " is deleted");
                world.put(new Change.NodeGone(node.name()));
            } else {
                world.heal(node.name());
            }
        }
    }

    private List<PodState> podsOn(List<NodeState> nodes) {
        return nodes.stream().flatMap(node -> world.podsOn(node).stream()).toList();
    }

    /** Asks in the order of the eviction webhook. */
    private void evict(PodState pod) throws IOException {
        var controllers =
                new ControllerEvictions(
                        this::occupants,
                        () -> Schedulers.of(WellKnown.SCHEDULER),
                        false,
                        world::now);
        boolean refused =
                controllers.againstAutoscaler(world.view(), pod).isPresent()
                        || World.decided(
                                        world.guard.evict(
                                                world.view(), NAMESPACE, pod.name(), "", false))
                                instanceof Verdict.Refused;
        if (!refused) {
            log.add("  " + pod.name() + " is evicted from " + pod.node().orElseThrow());
            world.delete(pod);
        }
    }

    private List<Occupant> occupants(String node) {
        return world.view().podsOn(node).stream()
                .map(pod -> new Occupant(pod, false, 0, 0, Occupant.Attempt.NONE))
                .toList();
    }
}

package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.waves.PodShapes.Shape;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the nodes which stay have room for the pods that one wave evicts. It packs the pods
 * first-fit, the hardest first, and undoes its changes if one does not fit. That is only a
 * proposal, fast enough for the search: {@link WaveOutcomes} has the simulation confirm it.
 *
 * <p>Some pods may stay Pending until their node is back: a pod that no other node could ever take,
 * such as one with a local volume, and a member that its database can do without, unless only the
 * size of the wave leaves it no room.
 *
 * <p>The latter are a member whose possible nodes are all in the wave, unless a PodDisruptionBudget
 * makes the pods of its node leave one after the other; a member that would fit nowhere even if
 * only its node were drained; and a member that waits for its own zone while that whole zone is
 * drained.
 */
final class WavePacking {

    /**
     * Pods with a podAntiAffinity have the fewest nodes, so they choose first. Then large pods, as
     * for any packing.
     */
    private static final Comparator<Mover> ORDER =
            Comparator.comparing((Mover mover) -> !mover.pod.needs().antiAffinity().isEmpty())
                    .thenComparingLong(mover -> mover.shape.requests.getOrDefault("cpu", 0L))
                    .thenComparingLong(mover -> mover.shape.requests.getOrDefault("memory", 0L))
                    .reversed()
                    .thenComparingInt(mover -> mover.shape.nodes.length);

    /**
     * An evicted pod that looks for a node.
     *
     * @param from the id of the node that it leaves
     * @param mayWait whether its database works without it
     */
    private record Mover(PodState pod, Shape shape, int from, boolean mayWait) {}

    private final PodShapes shapes;
    private final LackOfRoom lacks;
    private final BitSet down = new BitSet();
    private final Map<Integer, List<Mover>> placedOn = new HashMap<>();
    private final NodeFit fit;

    /** The nodes of the pods that were placed, by the pods' keys. */
    private final Map<String, Integer> hosts = new HashMap<>();

    /** For each shape, how many of its nodes are known to be down or full. */
    private final Map<Shape, Integer> skippedNodes = new HashMap<>();

    private final List<PodState> waiting = new ArrayList<>();

    private final Deque<Runnable> undo = new ArrayDeque<>();

    WavePacking(PodShapes shapes, LackOfRoom lacks) {
        this.shapes = shapes;
        this.lacks = lacks;
        this.fit = new NodeFit(shapes.view());
    }

    /** The pods that stay down until their nodes are back. */
    List<PodState> waiting() {
        return waiting;
    }

    /**
     * Adds nodes to the wave and places their pods, including those that were placed on them
     * before.
     *
     * @param stopping members whose databases stop until they run again
     * @return the pod that finds no room; then nothing has changed
     */
    Optional<PodState> take(List<CandidateNode> nodes, List<PodState> stopping) {
        undo.clear();
        Set<String> needed = new HashSet<>();
        stopping.forEach(pod -> needed.add(pod.key()));
        List<Mover> movers = new ArrayList<>();
        for (CandidateNode node : nodes) {
            down.set(node.id());
            undo.push(() -> down.clear(node.id()));
            movers.addAll(placedOn.getOrDefault(node.id(), List.of()));
            Set<String> mayWait =
                    node.members().stream()
                            .filter(pod -> !DrainedPods.migrates(shapes.view(), pod))
                            .map(PodState::key)
                            .filter(key -> !needed.contains(key) && !node.inTurn().contains(key))
                            .collect(Collectors.toSet());
            for (PodState pod : node.evicted()) {
                if (Recreation.of(shapes.view(), pod).needsNode()) {
                    movers.add(
                            new Mover(pod, shapes.of(pod), node.id(), mayWait.contains(pod.key())));
                }
            }
        }
        movers.sort(ORDER);
        // A pod that leaves is in nobody's way.
        for (Mover mover : movers) {
            fit.remove(mover.pod);
        }
        Map<String, Integer> before = new HashMap<>();
        movers.forEach(mover ->
                before.put(mover.pod.key(), hosts.getOrDefault(mover.pod.key(), mover.from)));
        undo.push(() ->
                movers.forEach(
                        mover -> put(mover.pod, before.getOrDefault(mover.pod.key(), mover.from))));
        Set<Shape> shapesWithoutNodes = new HashSet<>();
        for (Mover mover : movers) {
            if (!place(mover) && !preempt(mover)) {
                if (!waits(mover, shapesWithoutNodes)) {
                    undo.forEach(Runnable::run);
                    return Optional.of(mover.pod);
                }
                // It comes back to where it was.
                put(mover.pod, mover.from);
                waiting.add(mover.pod);
                undo.push(waiting::removeLast);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether a pod that found no room may stay Pending until its node is back.
     *
     * @param shapesWithoutNodes the shapes whose nodes are known to be all down
     */
    private boolean waits(Mover mover, Set<Shape> shapesWithoutNodes) {
        Shape shape = mover.shape;
        if (shapes.isTied(mover.pod)) {
            return true;
        }
        if (!mover.mayWait) {
            return lacks.isHarmless(mover.pod, down.cardinality());
        }
        if (shapesWithoutNodes.contains(shape) || Arrays.stream(shape.nodes).allMatch(down::get)) {
            shapesWithoutNodes.add(shape);
            return true;
        }
        // A node that goes alone leaves its members as much room as they can ever get.
        return down.cardinality() == 1 || !shapes.fitsElsewhere(mover.pod);
    }

    /**
     * Puts a pod on the first node with room that its anti-affinity allows, and returns false if
     * there is none.
     */
    private boolean place(Mover mover) {
        Shape shape = mover.shape;
        int before = skippedNodes.getOrDefault(shape, 0);
        int next = before;
        // From the end, because waves take nodes from the beginning.
        int last = shape.nodes.length - 1;
        while (next <= last && !hasRoom(mover.pod, shape.nodes[last - next])) {
            next++;
        }
        if (next > before) {
            skippedNodes.put(shape, next);
            undo.push(() -> skippedNodes.put(shape, before));
        }
        while (next <= last
                && !(hasRoom(mover.pod, shape.nodes[last - next])
                        && fit.isApart(mover.pod, shapes.node(shape.nodes[last - next])))) {
            next++;
        }
        if (next > last) {
            return false;
        }
        host(mover, shape.nodes[last - next]);
        return true;
    }

    /**
     * Places a pod by preempting others. Only the first node of a wave may count on that, since a
     * larger wave is not worth other pods' room.
     */
    private boolean preempt(Mover mover) {
        Optional<PodOutcome.Preempts> preemption =
                down.cardinality() > 1 || mover.mayWait
                        ? Optional.empty()
                        : lacks.preemption(mover.pod);
        preemption.ifPresent(its -> {
            int id = shapes.view().nodeId(its.node().name());
            its.victims().forEach(fit::remove);
            undo.push(() -> its.victims().forEach(victim -> put(victim, id)));
            host(mover, id);
        });
        return preemption.isPresent();
    }

    private void host(Mover mover, int host) {
        List<Mover> placed = placedOn.computeIfAbsent(host, _ -> new ArrayList<>());
        placed.add(mover);
        undo.push(placed::removeLast);
        put(mover.pod, host);
    }

    private void put(PodState pod, int node) {
        hosts.put(pod.key(), node);
        fit.take(pod, shapes.node(node));
    }

    private boolean hasRoom(PodState pod, int node) {
        return !down.get(node) && fit.hasRoom(pod, shapes.node(node));
    }
}

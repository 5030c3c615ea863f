package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.waves.Shapes.Shape;
import dev.holdfast.view.PodState;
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
 * Packs the pods that leave the nodes of one wave onto the other nodes, each on the first that has
 * room. A pod that only its own node takes waits for that node. So does a member that its database
 * can do without, unless it is the wave that leaves it no room.
 */
final class Room {

    /** Large pods first, as for any packing. */
    private static final Comparator<Mover> ORDER =
            Comparator.comparingLong((Mover mover) -> mover.shape.requests.getOrDefault("cpu", 0L))
                    .thenComparingLong(mover -> mover.shape.requests.getOrDefault("memory", 0L))
                    .reversed()
                    .thenComparingInt(mover -> mover.shape.nodes.length);

    /**
     * @param mayWait whether its database works without it
     */
    private record Mover(PodState pod, Shape shape, int from, boolean mayWait) {}

    private final Shapes shapes;
    private final LackOfRoom lacks;
    private final BitSet down = new BitSet();
    private final Map<Integer, List<Mover>> guests = new HashMap<>();
    private final Map<Integer, Map<String, Long>> taken = new HashMap<>();

    /** For each shape, how many of its nodes are known to be down or full. */
    private final Map<Shape, Integer> passed = new HashMap<>();

    private final List<PodState> waiting = new ArrayList<>();
    private final Deque<Runnable> undo = new ArrayDeque<>();

    Room(Shapes shapes, LackOfRoom lacks) {
        this.shapes = shapes;
        this.lacks = lacks;
    }

    /** The pods that stay down until their nodes are back. */
    List<PodState> waiting() {
        return waiting;
    }

    /**
     * Takes more nodes away, or nothing.
     *
     * @param stopping members whose databases stop until they run again
     * @return the pod that finds no room; then nothing has changed
     */
    Optional<PodState> take(List<Candidate> nodes, List<PodState> stopping) {
        undo.clear();
        Set<String> needed = new HashSet<>();
        stopping.forEach(pod -> needed.add(pod.key()));
        List<Mover> movers = new ArrayList<>();
        for (Candidate node : nodes) {
            down.set(node.id());
            undo.push(() -> down.clear(node.id()));
            movers.addAll(guests.getOrDefault(node.id(), List.of()));
            Set<String> mayWait =
                    node.members().stream()
                            .map(PodState::key)
                            .filter(key -> !needed.contains(key) && !node.inTurn().contains(key))
                            .collect(Collectors.toSet());
            for (PodState pod : node.evicted()) {
                if (isMadeElsewhere(pod)) {
                    movers.add(
                            new Mover(pod, shapes.of(pod), node.id(), mayWait.contains(pod.key())));
                }
            }
        }
        movers.sort(ORDER);
        Set<Shape> homeless = new HashSet<>();
        for (Mover mover : movers) {
            if (!place(mover)) {
                if (!waits(mover, homeless)) {
                    undo.forEach(Runnable::run);
                    return Optional.of(mover.pod);
                }
                waiting.add(mover.pod);
                undo.push(waiting::removeLast);
            }
        }
        return Optional.empty();
    }

    /**
     * Nobody makes a pod without an owner anew. Longhorn makes one instance manager for each node.
     */
    static boolean isMadeElsewhere(PodState pod) {
        return pod.owner().filter(owner -> !owner.kind().equals("InstanceManager")).isPresent();
    }

    /**
     * @param homeless the shapes whose nodes are known to be all down
     */
    private boolean waits(Mover mover, Set<Shape> homeless) {
        Shape shape = mover.shape;
        if (shape.isTiedTo(mover.from)) {
            return true;
        }
        if (!mover.mayWait) {
            return lacks.isHarmless(mover.pod, down.cardinality());
        }
        if (homeless.contains(shape) || Arrays.stream(shape.nodes).allMatch(down::get)) {
            homeless.add(shape);
            return true;
        }
        // A node that goes alone leaves its members as much room as they can ever get.
        return down.cardinality() == 1 || !shapes.hasRoomBesides(shape, mover.from);
    }

    private boolean place(Mover mover) {
        Shape shape = mover.shape;
        int before = passed.getOrDefault(shape, 0);
        int next = before;
        // From the end, because waves take nodes from the beginning.
        int last = shape.nodes.length - 1;
        while (next <= last && !takes(shape, shape.nodes[last - next])) {
            next++;
        }
        if (next > before) {
            passed.put(shape, next);
            undo.push(() -> passed.put(shape, before));
        }
        if (next > last) {
            return false;
        }
        int host = shape.nodes[last - next];
        List<Mover> there = guests.computeIfAbsent(host, _ -> new ArrayList<>());
        Map<String, Long> sum = taken.computeIfAbsent(host, _ -> new HashMap<>());
        there.add(mover);
        Shapes.add(sum, shape.requests, 1);
        undo.push(() -> {
            there.removeLast();
            Shapes.add(sum, shape.requests, -1);
        });
        return true;
    }

    private boolean takes(Shape shape, int node) {
        return !down.get(node) && shapes.fits(shape, node, taken.getOrDefault(node, Map.of()));
    }
}

package dev.holdfast.guard.room;

import static dev.holdfast.guard.room.NodeSnapshot.union;

import dev.holdfast.fit.Occupant;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the bindings to nodes that two schedulers want at once. What cannot be read refuses
 * nothing. Safe for concurrent use.
 */
public final class SharedNodes {
    /** The pause between two looks at the watch while a binding waits. */
    private static final Duration POLL = Duration.ofMillis(25);

    private static final int MAX_REFUSALS = 10_000;

    /** By then a binding that was let through is stored, or has failed. */
    static final Duration IN_FLIGHT = Duration.ofSeconds(2);

    private final UnboundPods unbound;
    private final ClearedRoom cleared;
    private final Pods current;
    private final InstantSource time;
    private final Consumer<Duration> sleep;

    /** Bindings that were let through, and that a list may not show yet; by the pod's uid. */
    private final Map<String, Passed> passed = new HashMap<>();

    /** By the uid of a refused pod, a hash of the pods that had taken its room. */
    private final SequencedMap<String, Integer> refusals = new LinkedHashMap<>();

    private record Passed(Occupant pod, String node, Instant until) {}

    /** The pods as the API server has them now. */
    public interface Pods {
        /** Empty if there is none of this name. */
        Optional<Occupant> named(String namespace, String name) throws IOException;

        /**
         * Lists the pods of a node that have not ended.
         *
         * @param cached whether the API server may answer from its watch cache, which costs less
         *     and may be a moment behind
         */
        List<Occupant> on(String node, boolean cached) throws IOException;
    }

    /**
     * A scheduler's request.
     *
     * @param uid empty when it does not say
     * @param ours whether it is to be judged as one of our scheduler
     */
    public record Binding(String namespace, String name, String uid, NodeState node, boolean ours) {
        String key() {
            return namespace + "/" + name;
        }
    }

    /**
     * @param sleep blocks the calling thread
     */
    public SharedNodes(
            UnboundPods unbound,
            ClearedRoom cleared,
            Pods current,
            InstantSource time,
            Consumer<Duration> sleep) {
        this.unbound = unbound;
        this.cleared = cleared;
        this.current = current;
        this.time = time;
        this.sleep = sleep;
    }

    /** Whether {@link #refusal} may have anything to say. This reads nothing. */
    public boolean concerns(Binding binding) {
        return binding.ours || !holdsOn(binding.node, true).isEmpty();
    }

    /** Returns why the pod must not be bound now. It may block for 2.5 s, and for some reads. */
    public Optional<ReasonCode> refusal(Binding binding) {
        try {
            Optional<Occupant> pod =
                    unbound.find(binding.key(), binding.uid).map(UnboundPods.Pending::pod);
            if (pod.isEmpty()) {
                pod = current.named(binding.namespace, binding.name);
            }
            if (pod.isEmpty() || unbound.isOurs(pod.get()) != binding.ours) {
                return Optional.empty();
            }
            return binding.ours
                    ? decideOurs(pod.get(), awaitTurn(pod.get(), binding.node))
                    : admit(pod.get(), snapshot(pod.get(), binding.node, false));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** A node with plenty of room costs one list from the API server's cache, and no wait. */
    private Competition awaitTurn(Occupant pod, NodeState node) throws IOException {
        Instant start = time.instant();
        Competition competition = new Competition(unbound, pod, snapshot(pod, node, true), start);
        while (competition.needsAnotherSnapshot()) {
            do {
                sleep.accept(POLL);
            } while (competition.mustWait(time.instant()));
            competition = new Competition(unbound, pod, snapshot(pod, node, false), start);
        }
        return competition;
    }

    private NodeSnapshot snapshot(Occupant pod, NodeState node, boolean cached) throws IOException {
        return new NodeSnapshot(
                node,
                time.instant(),
                unbound.all(),
                Stream.concat(holdsOn(node, true).stream(), holdsOn(node, false).stream()).toList(),
                withPassed(pod, node, current.on(node.name(), cached)));
    }

    /** Decides one binding at a time, because pods that each fit alone may not fit together. */
    private synchronized Optional<ReasonCode> decideOurs(Occupant pod, Competition competition) {
        NodeSnapshot snapshot = competition.snapshot();
        boolean lacksRoom =
                !pod.fits(snapshot.node(), withPassed(pod, snapshot.node(), snapshot.pods()));
        boolean mayLackRoom = competition.isUndecided() && pod.attempt() != Occupant.Attempt.FAILED;
        return (lacksRoom || mayLackRoom) && recordRefusal(pod, competition.newlyBoundPods())
                ? Optional.of(ReasonCode.ROOM_TAKEN)
                : admit(pod, snapshot);
    }

    /**
     * Returns false if the scheduler knows these pods, as it does after a refusal because of them.
     * Its count of the room then wins, so that a pod is never refused without end.
     */
    private boolean recordRefusal(Occupant pod, List<String> newlyBoundPods) {
        if (newlyBoundPods.isEmpty()) {
            return false;
        }
        if (refusals.size() >= MAX_REFUSALS) {
            refusals.pollFirstEntry();
        }
        Integer cause = newlyBoundPods.hashCode();
        return !cause.equals(refusals.putLast(pod.uid(), cause));
    }

    /** Allows a binding unless the room is reserved for a pod of another scheduler. */
    private synchronized Optional<ReasonCode> admit(Occupant pod, NodeSnapshot snapshot) {
        NodeState node = snapshot.node();
        List<ClearedRoom.Hold> holds =
                snapshot.holds().stream()
                        .filter(hold -> unbound.isOurs(hold.pod()) != unbound.isOurs(pod))
                        .toList();
        if (takesClearedRoom(pod, node, holds, withPassed(pod, node, snapshot.pods()))) {
            return Optional.of(ReasonCode.ROOM_CLEARED);
        }
        passed.put(pod.uid(), new Passed(pod, node.name(), time.instant().plus(IN_FLIGHT)));
        return Optional.empty();
    }

    private synchronized List<Occupant> withPassed(
            Occupant pod, NodeState node, List<Occupant> listed) {
        passed.remove(pod.uid());
        passed.values().removeIf(each -> time.instant().isAfter(each.until));
        return union(
                listed,
                passed.values().stream()
                        .filter(each -> each.node.equals(node.name()))
                        .map(Passed::pod));
    }

    /**
     * The nodes on which a pod of ours would take the room of another scheduler's nominated pod.
     * This goes by the last read of each node, and does not block.
     *
     * @param asked is called only while others hold room
     * @param victims the UIDs of the pods that it would preempt
     */
    public Set<String> closedTo(
            ClusterView view, Supplier<Optional<Occupant>> asked, Set<String> victims) {
        Map<String, List<ClearedRoom.Hold>> byNode =
                cleared.holds(false).stream()
                        .filter(ClearedRoom.Hold::waits)
                        .collect(Collectors.groupingBy(ClearedRoom.Hold::node));
        Optional<Occupant> pod =
                byNode.isEmpty() ? Optional.empty() : asked.get().filter(unbound::isOurs);
        Set<String> closed = new HashSet<>();
        byNode.forEach((name, holds) -> {
            @Nullable NodeState node = view.node(name);
            if (pod.isPresent()
                    && node != null
                    && takesClearedRoom(
                            pod.get(),
                            node,
                            holds,
                            holds.getFirst().there().stream()
                                    .filter(each -> !victims.contains(each.uid()))
                                    .toList())) {
                closed.add(name);
            }
        });
        return closed;
    }

    /** At equal priority our pod gives way, as it would in one kube-scheduler. */
    private boolean takesClearedRoom(
            Occupant pod, NodeState node, List<ClearedRoom.Hold> holds, List<Occupant> there) {
        List<Occupant> before =
                holds.stream()
                        .filter(hold ->
                                hold.waits()
                                        || there.stream()
                                                .anyMatch(each ->
                                                        each.uid().equals(hold.pod().uid())))
                        .map(ClearedRoom.Hold::pod)
                        .filter(other ->
                                other.priority() > pod.priority()
                                        || (other.priority() == pod.priority()
                                                && unbound.isOurs(pod)))
                        .toList();
        // A pod that only waits for its volume may be bound before the terminating pods are gone.
        boolean awaitsVictims = holds.stream().anyMatch(ClearedRoom.Hold::preempted);
        List<Occupant> then =
                union(before, there.stream().filter(each -> !(awaitsVictims && each.leaves())));
        return before.stream()
                .anyMatch(other ->
                        pod.keepsOut(
                                other,
                                node,
                                then.stream()
                                        .filter(each -> !each.uid().equals(other.uid()))
                                        .toList()));
    }

    private List<ClearedRoom.Hold> holdsOn(NodeState node, boolean ours) {
        return cleared.holds(ours).stream()
                .filter(hold -> hold.node().equals(node.name()))
                .toList();
    }
}

package dev.holdfast.guard.room;

import static dev.holdfast.guard.room.NodeSnapshot.union;

import dev.holdfast.fit.AssumedPods;
import dev.holdfast.fit.Occupant;
import dev.holdfast.fit.SingleNodeFit;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks each binding for room, because Holdfast's kube-scheduler ("ours") and the cluster's own
 * scheduler do not see each other's choices. If both took a node's last room, the kubelet would
 * fail a pod.
 *
 * <p>A binding of ours first waits for {@linkplain Competition competing pods}, and is refused if
 * it no longer fits. A binding of any scheduler is refused if it takes room that is reserved for
 * the other side. A read that fails refuses no binding. Safe for concurrent use.
 */
public final class SharedNodes {
    /** The pause between two looks at the watch while a binding waits. */
    private static final Duration POLL = Duration.ofMillis(25);

    private static final int MAX_REFUSALS = 10_000;

    /** Callers choose the names in a request, so only valid names reach the API server. */
    private static final Pattern POD_KEY =
            Pattern.compile("[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9.]*");

    private final UnboundPods unbound;
    private final ReservedRoom reservedRoom;
    private final AssumedPods assumed;
    private final Pods current;
    private final InstantSource time;
    private final Consumer<Duration> sleep;
    private final RememberedLists lists = new RememberedLists();

    /** By the uid of a refused pod, a hash of the pods that had taken its room. */
    private final SequencedMap<String, Integer> refusals = new LinkedHashMap<>();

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
    public record Binding(
            String namespace, String name, String uid, NodeState node, boolean ours) {}

    /**
     * @param sleep blocks the calling thread
     */
    public SharedNodes(
            UnboundPods unbound,
            ReservedRoom reservedRoom,
            AssumedPods assumed,
            Pods current,
            InstantSource time,
            Consumer<Duration> sleep) {
        this.unbound = unbound;
        this.reservedRoom = reservedRoom;
        this.assumed = assumed;
        this.current = current;
        this.time = time;
        this.sleep = sleep;
    }

    /** Whether {@link #refusal} may have anything to say. This reads nothing. */
    public boolean concerns(Binding binding) {
        return binding.ours || !reservationsOn(binding.node, true).isEmpty();
    }

    /**
     * Forgets what is too old. Call it a few times a second.
     *
     * @param watching whether the watch of unbound pods is established
     */
    public void tick(boolean watching) {
        Instant now = time.instant();
        lists.expire(now);
        unbound.departures().expire(now);
        if (!watching) {
            unbound.departures().missed(now);
        }
    }

    /**
     * Returns why the pod must not be bound now. It may block for 2.5 s, and for some reads.
     *
     * @param view tells which nodes the pods of the watched namespaces have got
     */
    public Optional<ReasonCode> refusal(Binding binding, ClusterView view) {
        try {
            Optional<Occupant> pod = findPod(binding.namespace, binding.name, binding.uid);
            if (pod.isEmpty() || unbound.isOurs(pod.get()) != binding.ours) {
                return Optional.empty();
            }
            assumed.forgetBinding(pod.get().pod());
            if (binding.ours && admitsWithoutList(pod.get(), binding.node, view)) {
                return Optional.empty();
            }
            return binding.ours
                    ? decideInTurn(pod.get(), binding.node)
                    : admit(pod.get(), withAssumedPods(listed(binding.node, false)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The watch may not have delivered the pod yet, or may have dropped it from a long backlog. */
    private Optional<Occupant> findPod(String namespace, String name, String uid)
            throws IOException {
        String key = namespace + "/" + name;
        Optional<Occupant> watched = unbound.find(key, uid).map(UnboundPods.Pending::pod);
        return watched.isPresent() || !POD_KEY.matcher(key).matches()
                ? watched
                : current.named(namespace, name);
    }

    /**
     * Allows a binding if the node has plenty of room, even with every pod that may have come since
     * its last list. A single unseen pod could hold a host port or repel this pod.
     */
    private synchronized boolean admitsWithoutList(Occupant pod, NodeState node, ClusterView view) {
        Instant now = time.instant();
        boolean admits =
                pod.pod().needs().hostPorts().isEmpty()
                        && pod.pod().needs().antiAffinity().isEmpty()
                        && remembered(node, view, now)
                                .filter(snapshot -> snapshot.reservations().isEmpty())
                                .map(this::withAssumedPods)
                                .filter(snapshot ->
                                        new Competition(unbound, pod, snapshot, now).leavesPlenty())
                                .isPresent();
        if (admits) {
            assumed.assume(pod.pod(), node.name(), AssumedPods.Stage.ADMITTED, now);
        }
        return admits;
    }

    private Optional<NodeSnapshot> remembered(NodeState node, ClusterView view, Instant now) {
        return lists.of(node.name(), now)
                .flatMap(listed -> {
                    // Read first, so that a pod that is bound meanwhile is in one of the two.
                    List<UnboundPods.Pending> pending = unbound.all();
                    return unbound.departures()
                            .since(listed.at())
                            .map(left -> left.stream().filter(other -> mayBeOn(node, other, view)))
                            .map(left -> union(listed.pods(), left))
                            .map(pods ->
                                    new NodeSnapshot(
                                            node, now, pending, reservationsOn(node), pods));
                });
    }

    private static boolean mayBeOn(NodeState node, Occupant left, ClusterView view) {
        return Optional.ofNullable(view.pod(left.pod().namespace(), left.pod().name()))
                .filter(watched -> watched.uid().equals(left.uid()))
                .flatMap(PodState::node)
                .map(node.name()::equals)
                .orElseGet(() -> left.mayUse(node));
    }

    /** Unless room is tight, this costs one list from the API server's cache. */
    private Optional<ReasonCode> decideInTurn(Occupant pod, NodeState node) throws IOException {
        Instant start = time.instant();
        NodeSnapshot first = listed(node, true);
        Competition competition;
        // Bindings that arrive together must count one another.
        synchronized (this) {
            competition = new Competition(unbound, pod, withAssumedPods(first), start);
            if (!competition.isTight()) {
                return decideOurs(pod, competition);
            }
        }
        do {
            do {
                sleep.accept(POLL);
            } while (competition.mustWait(time.instant()));
            competition =
                    new Competition(unbound, pod, withAssumedPods(listed(node, false)), start);
        } while (competition.needsAnotherSnapshot());
        return decideOurs(pod, competition);
    }

    /** Returns a snapshot without the pods whose bindings this instance has just allowed. */
    private NodeSnapshot listed(NodeState node, boolean cached) throws IOException {
        NodeSnapshot snapshot =
                new NodeSnapshot(
                        node,
                        time.instant(),
                        unbound.all(),
                        reservationsOn(node),
                        current.on(node.name(), cached));
        lists.put(node.name(), new RememberedLists.Listed(snapshot.takenAt(), snapshot.pods()));
        return snapshot;
    }

    private NodeSnapshot withAssumedPods(NodeSnapshot listed) {
        return new NodeSnapshot(
                listed.node(),
                listed.takenAt(),
                listed.pending(),
                listed.reservations(),
                withAssumedPods(listed.node(), listed.pods()));
    }

    /** Decides one binding at a time, because pods that each fit alone may not fit together. */
    private synchronized Optional<ReasonCode> decideOurs(Occupant pod, Competition competition) {
        NodeSnapshot snapshot = competition.snapshot();
        boolean lacksRoom =
                !new SingleNodeFit(
                                snapshot.node(), withAssumedPods(snapshot.node(), snapshot.pods()))
                        .fits(pod.pod());
        boolean mayLackRoom = competition.isUndecided() && pod.attempt() != Occupant.Attempt.FAILED;
        return (lacksRoom || mayLackRoom) && recordRefusal(pod, competition.newlyBoundPods())
                ? Optional.of(ReasonCode.ROOM_TAKEN)
                : admit(pod, snapshot);
    }

    /**
     * Records that a pod is refused because of newly bound pods. Returns false if it was already
     * refused for the same pods: its scheduler has counted them since, and a pod must never be
     * refused without end.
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
        List<ReservedRoom.Reservation> reservations =
                snapshot.reservations().stream()
                        .filter(reservation ->
                                unbound.isOurs(reservation.pod()) != unbound.isOurs(pod))
                        .toList();
        if (takesReservedRoom(pod, node, reservations, withAssumedPods(node, snapshot.pods()))) {
            return Optional.of(ReasonCode.ROOM_CLEARED);
        }
        assumed.assume(pod.pod(), node.name(), AssumedPods.Stage.ADMITTED, time.instant());
        return Optional.empty();
    }

    private List<Occupant> withAssumedPods(NodeState node, List<Occupant> listed) {
        return union(
                listed,
                assumed.admittedTo(node.name(), time.instant()).stream()
                        .map(pod -> new Occupant(pod, false, 0, 0, Occupant.Attempt.NONE)));
    }

    /**
     * Returns the nodes on which a pod of Holdfast's scheduler would take the room of another
     * scheduler's nominated pod. This goes by the last list of each node's pods.
     *
     * @param victims the UIDs of the pods that the pod would preempt
     */
    public Set<String> reservedAgainst(PodState pod, ClusterView view, Set<String> victims) {
        Map<String, List<ReservedRoom.Reservation>> byNode =
                reservedRoom.reservations(false).stream()
                        .filter(ReservedRoom.Reservation::waits)
                        .collect(Collectors.groupingBy(ReservedRoom.Reservation::node));
        Occupant asked = new Occupant(pod, false, 0, 0, Occupant.Attempt.NONE);
        if (!unbound.isOurs(asked)) {
            return Set.of();
        }
        byNode.values()
                .removeIf(reservations -> {
                    @Nullable NodeState node = view.node(reservations.getFirst().node());
                    List<Occupant> staying =
                            reservations.getFirst().podsOnNode().stream()
                                    .filter(other -> !victims.contains(other.uid()))
                                    .toList();
                    return node == null || !takesReservedRoom(asked, node, reservations, staying);
                });
        return byNode.keySet();
    }

    private boolean takesReservedRoom(
            Occupant pod,
            NodeState node,
            List<ReservedRoom.Reservation> reservations,
            List<Occupant> podsOnNode) {
        if (reservations.isEmpty()) {
            return false;
        }
        Set<String> boundUids = podsOnNode.stream().map(Occupant::uid).collect(Collectors.toSet());
        List<Occupant> nominated =
                reservations.stream()
                        .filter(reservation ->
                                reservation.waits() || boundUids.contains(reservation.pod().uid()))
                        .map(ReservedRoom.Reservation::pod)
                        .filter(other -> yieldsTo(pod, other))
                        .toList();
        // A pod that only waits for its volume may be bound before the terminating pods are gone.
        boolean awaitsVictims = reservations.stream().anyMatch(ReservedRoom.Reservation::preempted);
        SingleNodeFit afterVictims =
                new SingleNodeFit(
                        node,
                        union(
                                nominated,
                                podsOnNode.stream()
                                        .filter(other -> !(awaitsVictims && other.leaves()))));
        return nominated.stream().anyMatch(other -> afterVictims.keepsOut(pod, other.pod()));
    }

    /** At equal priority Holdfast's pod gives way, as it would within one kube-scheduler. */
    private boolean yieldsTo(Occupant pod, Occupant nominated) {
        return nominated.priority() > pod.priority()
                || (nominated.priority() == pod.priority() && unbound.isOurs(pod));
    }

    private List<ReservedRoom.Reservation> reservationsOn(NodeState node, boolean ours) {
        return reservedRoom.reservations(ours).stream()
                .filter(reservation -> reservation.node().equals(node.name()))
                .toList();
    }

    private List<ReservedRoom.Reservation> reservationsOn(NodeState node) {
        return Stream.concat(
                        reservationsOn(node, true).stream(), reservationsOn(node, false).stream())
                .toList();
    }
}

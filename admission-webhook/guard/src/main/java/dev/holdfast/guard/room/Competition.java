package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import dev.holdfast.fit.SingleNodeFit;
import dev.holdfast.guard.room.UnboundPods.Pending;
import dev.holdfast.view.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides how long one binding of Holdfast's scheduler ("ours") must wait, from one snapshot of its
 * node. Holdfast does not see which node another scheduler has chosen until that pod is bound, so
 * where the pods might not fit together, our binding goes last. It waits in two cases:
 *
 * <ul>
 *   <li>Pending pods could take the room that it needs. It waits until they are bound.
 *   <li>It would leave too little room for a few more pods. It waits until no new pod has been
 *       created for {@link #QUIET}, since a drain creates its replacements one after the other.
 * </ul>
 *
 * <p>Whether the binding waits for a pending pod depends on that pod's last scheduling attempt:
 *
 * <ul>
 *   <li>Not tried, or ended with an error: during its first minute in that state, unless it is
 *       nominated for another node.
 *   <li>Unschedulable for lack of capacity: during its first minute in that state. Later only if it
 *       would not fit beside our pod, the node has just started, or our pod was unschedulable too.
 *   <li>Unschedulable for another reason: only if our pod was unschedulable too, because one change
 *       may have unblocked both. If it lacks an object such as a PVC, only during its first minute
 *       in that state.
 * </ul>
 */
final class Competition {
    /** The longest wait for the pods of other schedulers. */
    static final Duration MAX_YIELD = Duration.ofMillis(1500);

    /** The longest wait in all. Older pods of Holdfast's scheduler may have to yield first. */
    static final Duration MAX_WAIT = MAX_YIELD.plusSeconds(1);

    /** Controllers create the replacements of a drain with shorter pauses than this. */
    static final Duration QUIET = Duration.ofMillis(300);

    /** After this time without news, a pod's scheduler is assumed not to work on it. */
    static final Duration ACTIVE = Duration.ofMinutes(1);

    /** How many pods another scheduler may bind while one binding of ours is stored. */
    private static final int LATER_PODS = 4;

    /** The share of a node that is left to pods which bypass the schedulers. */
    private static final double SPARE = 0.25;

    /** Covers timestamps in whole seconds, and the clocks of several API servers. */
    private static final long CLOCK_TOLERANCE_SECONDS = 2;

    private static final Comparator<Occupant> BY_AGE =
            Comparator.<Occupant>comparingLong(each -> each.pod().created())
                    .thenComparing(Occupant::uid);

    private final UnboundPods unbound;
    private final Occupant pod;
    private final NodeState node;
    private final NodeSnapshot snapshot;
    private final SingleNodeFit fit;
    private final SingleNodeFit withOurPod;
    private final SingleNodeFit worstCase;
    private final Instant start;
    private final boolean yields;
    private final List<Occupant> awaitedPods;
    private final boolean awaitsQuiet;

    /**
     * @param start when the binding arrived
     */
    Competition(UnboundPods unbound, Occupant pod, NodeSnapshot snapshot, Instant start) {
        this.unbound = unbound;
        this.pod = pod;
        this.node = snapshot.node();
        this.snapshot = snapshot;
        this.fit = new SingleNodeFit(node, snapshot.pods());
        this.withOurPod =
                new SingleNodeFit(node, NodeSnapshot.union(snapshot.pods(), Stream.of(pod)));
        this.start = start;
        this.yields = snapshot.takenAt().isBefore(start.plus(MAX_YIELD));

        List<Occupant> competing = competingPods();
        // The list of the node's pods takes time, and more pods may have been created meanwhile.
        Stream<Occupant> latecomers =
                unbound.arrivedAfter(snapshot.takenAt()).stream()
                        .filter(other -> yields && isFeasible(other));
        List<Occupant> mayCome = NodeSnapshot.union(competing, latecomers);
        this.worstCase =
                mayCome.isEmpty()
                        ? fit
                        : new SingleNodeFit(
                                node, NodeSnapshot.union(snapshot.pods(), mayCome.stream()));
        boolean fitsNow = fit.fits(pod.pod());
        boolean fitsAtWorst = worstCase.fits(pod.pod());
        this.awaitedPods = fitsNow && !fitsAtWorst ? competing : List.of();
        this.awaitsQuiet = fitsNow && yields && (!fitsAtWorst || takesRoomOfLaterPods());
    }

    NodeSnapshot snapshot() {
        return snapshot;
    }

    /**
     * Returns the UIDs of the pods that other schedulers have bound to the node since this pod was
     * created. Holdfast's scheduler has counted all other pods of the node itself.
     */
    List<String> newlyBoundPods() {
        long since = pod.pod().created() - CLOCK_TOLERANCE_SECONDS;
        return snapshot.pods().stream()
                .filter(other -> !unbound.isOurs(other) && other.boundAt() >= since)
                .map(Occupant::uid)
                .sorted()
                .toList();
    }

    /** Whether pods without a node may still take the room that this pod needs. */
    boolean isUndecided() {
        return !awaitedPods.isEmpty();
    }

    /** Whether room is so scarce that a list from the API server's cache must not decide. */
    boolean isTight() {
        return isUndecided() || awaitsQuiet;
    }

    /** Whether a quarter of the node stays free, even if all competing pods come to it. */
    boolean leavesPlenty() {
        return !isTight() && worstCase.fitsWithSpare(pod.pod(), SPARE);
    }

    /** Whether the binding must wait, and then be judged by a new snapshot. */
    boolean needsAnotherSnapshot() {
        Instant then = snapshot.takenAt();
        return then.isBefore(deadline()) && (isUndecided() || expectsMorePods(then));
    }

    /** Whether it is too early for that snapshot. This reads only the watch. */
    boolean mustWait(Instant now) {
        return now.isBefore(deadline())
                && (expectsMorePods(now) || awaitedPods.stream().anyMatch(this::isStillPending));
    }

    private Instant deadline() {
        return start.plus(yields ? MAX_YIELD : MAX_WAIT);
    }

    private boolean expectsMorePods(Instant now) {
        Instant quietSince = now.minus(QUIET);
        return awaitsQuiet
                && (start.isAfter(quietSince)
                        || unbound.arrivedAfter(quietSince).stream().anyMatch(this::isFeasible));
    }

    private boolean isStillPending(Occupant other) {
        return unbound.find(other.pod().key(), other.uid())
                .filter(this::mayBeBoundSoon)
                .isPresent();
    }

    /**
     * Once another scheduler has taken room, Holdfast's own pods compete for the rest. Their
     * bindings may be at different instances, so all instances let the older pod go first.
     */
    private List<Occupant> competingPods() {
        boolean roomWasTaken = !newlyBoundPods().isEmpty();
        return snapshot.pending().stream()
                .filter(other ->
                        unbound.isOurs(other.pod())
                                ? roomWasTaken && BY_AGE.compare(other.pod(), pod) < 0
                                : yields)
                .filter(this::mayBeBoundSoon)
                .map(Pending::pod)
                .filter(this::isFeasible)
                .toList();
    }

    private boolean mayBeBoundSoon(Pending pending) {
        Occupant other = pending.pod();
        if (unbound.isOurs(other)
                && other.attempt() != Occupant.Attempt.NONE
                && pending.since().isAfter(start)) {
            // Its attempt is over, and the next one counts this pod.
            return false;
        }
        boolean active = pending.since().plus(ACTIVE).isAfter(start);
        // The change that has ended this pod's wait may end the other pod's, too.
        boolean clusterHasChanged = pod.attempt().isUnschedulable();
        return switch (other.attempt()) {
            case NONE, FAILED ->
                    other.pod().reservedNode().map(node.name()::equals).orElse(true) && active;
            case NO_ROOM -> active || clusterHasChanged || !hadRoomBefore(other);
            case NO_NODE -> clusterHasChanged;
            case REJECTED -> clusterHasChanged && active;
            case GATED -> false;
        };
    }

    /**
     * Whether a pod would fit beside ours on a node that is not new. It then had room while the
     * predecessor of our pod ran here, so something else keeps it from this node, such as its
     * volumes or its zone rules.
     */
    private boolean hadRoomBefore(Occupant other) {
        return !node.isStarting(start.getEpochSecond()) && withOurPod.fits(other.pod());
    }

    private boolean isFeasible(Occupant other) {
        return !(snapshot.isReservedFor(pod) && other.priority() < pod.priority())
                && other.mayUse(node)
                && fit.fits(other.pod());
    }

    /**
     * Whether this pod takes room that the next few pods would need. They do not exist yet, so this
     * pod, the node's pods and the latest new pods serve as examples.
     */
    private boolean takesRoomOfLaterPods() {
        Set<Map<String, Long>> tried = new HashSet<>();
        return Stream.of(
                        List.of(pod), snapshot.pods(), unbound.arrivedAfter(start.minus(MAX_YIELD)))
                .flatMap(List::stream)
                .filter(example ->
                        example.mayUse(node) && tried.add(example.pod().needs().requests()))
                .anyMatch(example ->
                        IntStream.rangeClosed(1, LATER_PODS)
                                .anyMatch(count ->
                                        worstCase.takesRoomOf(pod.pod(), count, example.pod())));
    }
}

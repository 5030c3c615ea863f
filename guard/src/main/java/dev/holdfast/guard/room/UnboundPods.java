package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import dev.holdfast.view.Schedulers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The pods of all schedulers that wait for a node, as a watch tells them. Safe for concurrent use.
 */
public final class UnboundPods {
    /** A binding looks at no more of the others' pods. */
    private static final int MOST_RIVALS = 1000;

    private final Schedulers schedulers;
    private final ClearedRoom cleared;
    private final Map<String, Own> ours = new HashMap<>();
    private final SequencedMap<String, Occupant> others = new LinkedHashMap<>();

    /**
     * How many pods of other schedulers have stopped waiting. The watch does not tell their nodes.
     */
    private long departures;

    /** How many of {@link #others} have found no node. They all move when room comes free. */
    private int queued;

    /** {@link #departures} when the last of those left. */
    private long lastReleased;

    /**
     * @param departures the count when it began to wait
     * @param refused whether its last binding was refused for a lack of room
     */
    private record Own(Occupant pod, long departures, boolean refused) {}

    /**
     * @param cleared is told of each change
     */
    public UnboundPods(Schedulers schedulers, ClearedRoom cleared) {
        this.schedulers = schedulers;
        this.cleared = cleared;
    }

    /** Takes note of a pod without a node that is new or has changed. */
    public synchronized void put(Occupant now) {
        String key = now.pod().key();
        boolean waits = now.pod().isPending() && now.attempt() != Occupant.Attempt.GATED;
        Optional<Occupant> before = find(key, now.uid());
        if (before.isEmpty() || !waits) {
            remove(key);
        }
        if (!waits) {
            return;
        }
        if (isOurs(now)) {
            ours.compute(
                    key,
                    (_, old) ->
                            old == null
                                    ? new Own(now, departures, false)
                                    : new Own(
                                            now,
                                            old.departures,
                                            old.refused && !isUnschedulableAgain(old.pod, now)));
        } else {
            if (isQueued(others.put(key, now))) {
                queued--;
            }
            if (isQueued(now)) {
                queued++;
            }
        }
        cleared.changed(before, now, isOurs(now));
    }

    private static boolean isQueued(@Nullable Occupant pod) {
        return pod != null && pod.attempt() == Occupant.Attempt.UNSCHEDULABLE;
    }

    private static boolean isUnschedulableAgain(Occupant before, Occupant now) {
        return now.attempt() == Occupant.Attempt.UNSCHEDULABLE && before.attempt() != now.attempt();
    }

    /** Takes note that the pod {@code namespace/name} is bound or gone. */
    public synchronized void remove(String key) {
        find(key, "").ifPresent(cleared::left);
        ours.remove(key);
        @Nullable Occupant other = others.remove(key);
        if (other != null) {
            departures++;
        }
        if (isQueued(other)) {
            queued--;
            lastReleased = departures;
        }
    }

    boolean isOurs(Occupant pod) {
        return schedulers.isOwn(pod.pod().scheduler());
    }

    /** An empty uid stands for any. */
    synchronized Optional<Occupant> find(String key, String uid) {
        return Optional.ofNullable(ours.get(key))
                .map(Own::pod)
                .or(() -> Optional.ofNullable(others.get(key)))
                .filter(pod -> uid.isEmpty() || pod.uid().equals(uid));
    }

    /**
     * Whether a pod of ours and one of others were unbound at the same time, and one of the two has
     * waited. New pods on both sides are too common to cost a list each. A pod is not refused twice
     * in a row: by then its kube-scheduler knows the node, and may count better.
     */
    synchronized boolean isContested(String key) {
        @Nullable Own own = ours.get(key);
        if (own == null || own.refused) {
            return false;
        }
        boolean waited =
                own.pod.attempt() != Occupant.Attempt.NONE
                        || own.pod.pod().reservedNode().isPresent();
        return waited
                ? !others.isEmpty() || departures > own.departures
                : queued > 0 || lastReleased > own.departures;
    }

    synchronized void refused(String key) {
        ours.computeIfPresent(key, (_, own) -> new Own(own.pod, own.departures, true));
    }

    /** The newest pods of other schedulers. */
    synchronized List<Occupant> rivals() {
        return others.sequencedValues().reversed().stream().limit(MOST_RIVALS).toList();
    }
}

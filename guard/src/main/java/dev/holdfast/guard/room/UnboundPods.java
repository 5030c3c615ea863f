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
            others.put(key, now);
        }
        cleared.changed(before, now, isOurs(now));
    }

    private static boolean isUnschedulableAgain(Occupant before, Occupant now) {
        return now.attempt() == Occupant.Attempt.UNSCHEDULABLE && before.attempt() != now.attempt();
    }

    /** Takes note that the pod {@code namespace/name} is bound or gone. */
    public synchronized void remove(String key) {
        find(key, "").ifPresent(cleared::left);
        ours.remove(key);
        if (others.remove(key) != null) {
            departures++;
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
     * Whether a pod of ours has waited, for room or for its volume, while pods of others did. It is
     * not refused twice in a row: by then its kube-scheduler knows the node, and may count better.
     */
    synchronized boolean isContested(String key) {
        @Nullable Own own = ours.get(key);
        return own != null
                && !own.refused
                && (own.pod.attempt() != Occupant.Attempt.NONE
                        || own.pod.pod().reservedNode().isPresent())
                && (!others.isEmpty() || own.departures != departures);
    }

    synchronized void refused(String key) {
        ours.computeIfPresent(key, (_, own) -> new Own(own.pod, own.departures, true));
    }

    /** The newest pods of other schedulers. */
    synchronized List<Occupant> rivals() {
        return others.sequencedValues().reversed().stream().limit(MOST_RIVALS).toList();
    }
}

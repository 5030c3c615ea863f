package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import dev.holdfast.view.Schedulers;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The pods of all schedulers that wait for a node, as a watch reports them. Their memory is
 * bounded: beyond the limit, the namespace with the largest backlog loses its oldest pods. Safe for
 * concurrent use.
 */
public final class UnboundPods {
    /** Limits the sum of all sizes, which is enough for about 2,000 usual pods. */
    static final int MAX_TOTAL_SIZE = 3_000_000;

    /** A larger pod is not kept. */
    static final int MAX_POD_SIZE = 30_000;

    private static final int MAX_ARRIVALS = 64;

    private final Schedulers schedulers;
    private final ReservedRoom reservedRoom;
    private final InstantSource time;
    private final SequencedMap<String, Pending> byKey = new LinkedHashMap<>();
    private final Map<String, Integer> sizeByNamespace = new HashMap<>();
    private final Deque<Pending> arrivals = new ArrayDeque<>();
    private final Departures departures = new Departures();
    private int totalSize;

    /**
     * A pod that waits for a node.
     *
     * @param since when the pod appeared, or when its scheduler last reported another result
     * @param size the characters of all its fields. Tenants choose how long labels and affinities
     *     are, so a count of pods would bound nothing
     */
    record Pending(Occupant pod, Instant since, int size) {
        String namespace() {
            return pod.pod().namespace();
        }
    }

    /**
     * @param reservedRoom is told of each change
     */
    public UnboundPods(Schedulers schedulers, ReservedRoom reservedRoom, InstantSource time) {
        this.schedulers = schedulers;
        this.reservedRoom = reservedRoom;
        this.time = time;
    }

    /** Takes note of a pod without a node that is new or has changed. */
    public synchronized void put(Occupant pod) {
        String key = pod.pod().key();
        int size = pod.toString().length();
        if (!pod.pod().isPending()
                || pod.attempt() == Occupant.Attempt.GATED
                || size > MAX_POD_SIZE) {
            forget(key);
            return;
        }
        Optional<Pending> before = find(key, pod.uid());
        Instant since =
                before.filter(old -> hasSameResult(old.pod, pod))
                        .map(Pending::since)
                        .orElseGet(time::instant);
        Pending pending = new Pending(pod, since, size);
        if (before.isEmpty()) {
            forget(key);
            noteArrival(pending);
        }
        byKey.putLast(key, pending);
        addSize(pending.namespace(), size - before.map(Pending::size).orElse(0));
        reservedRoom.changed(before.map(Pending::pod), pod, isOurs(pod));
        while (totalSize > MAX_TOTAL_SIZE) {
            forget(oldestOfLargestBacklog());
        }
    }

    private static boolean hasSameResult(Occupant before, Occupant now) {
        return before.attempt() == now.attempt()
                && before.pod()
                        .scheduled()
                        .unschedulable()
                        .equals(now.pod().scheduled().unschedulable());
    }

    private void noteArrival(Pending pending) {
        if (!isOurs(pending.pod) && pending.pod.attempt() == Occupant.Attempt.NONE) {
            arrivals.addLast(pending);
            if (arrivals.size() > MAX_ARRIVALS) {
                arrivals.removeFirst();
            }
        }
    }

    private void addSize(String namespace, int size) {
        totalSize += size;
        sizeByNamespace.merge(namespace, size, Integer::sum);
        sizeByNamespace.remove(namespace, 0);
    }

    private String oldestOfLargestBacklog() {
        String namespace =
                Collections.max(sizeByNamespace.entrySet(), Map.Entry.comparingByValue()).getKey();
        return byKey.entrySet().stream()
                .filter(entry -> entry.getValue().namespace().equals(namespace))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** Takes note that the pod {@code namespace/name} is bound or gone. */
    public synchronized void remove(String key) {
        if (!byKey.containsKey(key)) {
            departures.missed(time.instant());
        }
        forget(key);
    }

    private void forget(String key) {
        @Nullable Pending removed = byKey.remove(key);
        if (removed != null) {
            addSize(removed.namespace(), -removed.size);
            reservedRoom.left(removed.pod);
            departures.add(removed, time.instant());
        }
    }

    Departures departures() {
        return departures;
    }

    boolean isOurs(Occupant pod) {
        return schedulers.isOwn(pod.pod().scheduler());
    }

    /** An empty uid stands for any. */
    synchronized Optional<Pending> find(String key, String uid) {
        return Optional.ofNullable(byKey.get(key))
                .filter(pending -> uid.isEmpty() || pending.pod.uid().equals(uid));
    }

    synchronized List<Pending> all() {
        return List.copyOf(byKey.values());
    }

    /**
     * Returns the newest pods of other schedulers that appeared after a time, bound since or not.
     */
    synchronized List<Occupant> arrivedAfter(Instant start) {
        return arrivals.stream()
                .filter(each -> each.since.isAfter(start))
                .map(Pending::pod)
                .toList();
    }
}

package dev.holdfast.controller.member;

import dev.holdfast.view.PodState;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Keeps the leader from deleting pods without end, when their replacements are no better. For one
 * thread.
 */
final class DeletionLimit {
    /**
     * An instance that is behind may write the same into the next pod again. What returns more
     * often is not Holdfast's.
     */
    static final int MAX_PODS = 3;

    private static final int MAX_KEYS = 10_000;

    /** The UIDs of the pods that were deleted for one cause. */
    private record Deleted(Object cause, Set<String> uids) {}

    private final SequencedMap<String, Deleted> byKey = new LinkedHashMap<>();

    /**
     * Counts the deletion of a pod; false if its predecessors were deleted in vain.
     *
     * @param key what it has in common with its predecessors
     * @param cause the count begins anew when this changes
     */
    boolean mayDelete(String key, Object cause, PodState pod) {
        if (byKey.size() > MAX_KEYS) {
            byKey.pollFirstEntry();
        }
        Set<String> uids =
                byKey.merge(
                                key,
                                new Deleted(cause, new HashSet<>()),
                                (old, anew) -> old.cause.equals(cause) ? old : anew)
                        .uids;
        if (uids.size() < MAX_PODS) {
            uids.add(pod.uid());
        }
        return uids.contains(pod.uid());
    }

    void forget(String key) {
        byKey.remove(key);
    }
}

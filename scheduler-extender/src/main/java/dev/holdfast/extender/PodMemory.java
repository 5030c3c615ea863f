package dev.holdfast.extender;

import dev.holdfast.view.PodState;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches the last pod that was parsed, with its bytes. kube-scheduler sends the same pod to filter
 * and then to prioritize, so the second call only compares bytes. Safe for concurrent use.
 */
final class PodMemory {
    /** Longer texts, in bytes, are not kept. */
    private static final int MAX_BYTES = 1 << 16;

    private volatile @Nullable Read last;

    /**
     * A pod and its text.
     *
     * @param text the whole JSON object
     */
    record Read(byte[] text, PodState pod) {}

    /** Returns the cached pod if the body has exactly its bytes at an offset, or else null. */
    @Nullable Read at(byte[] body, int offset) {
        Read read = last;
        if (read == null) {
            return null;
        }
        int end = offset + read.text.length;
        boolean same =
                end <= body.length
                        && Arrays.equals(body, offset, end, read.text, 0, read.text.length);
        return same ? read : null;
    }

    /** Keeps what was read from these offsets of a body. */
    void keep(byte[] body, int from, int to, PodState pod) {
        if (to - from <= MAX_BYTES) {
            last = new Read(Arrays.copyOfRange(body, from, to), pod);
        }
    }
}

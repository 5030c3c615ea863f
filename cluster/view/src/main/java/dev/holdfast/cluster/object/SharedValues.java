package dev.holdfast.cluster.object;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * One instance for equal values that many objects of a cluster hold: the name of a node, a label,
 * an affinity. The cache has a fixed size, and keeps no value alive: the view drops the settings of
 * most pods. What it forgot is merely held twice.
 */
public final class SharedValues {
    /** Room for the names of 50,000 volumes until their claims come, which name them. */
    private static final int BITS = 18;

    /**
     * Written without synchronisation: values are immutable, and a lost entry costs memory only.
     */
    private static final @Nullable WeakReference<?>[] CACHE = new WeakReference<?>[1 << BITS];

    private SharedValues() {}

    /**
     * A value that equals this one.
     *
     * @param value immutable, with {@code hashCode} and {@code equals}
     */
    @SuppressWarnings("unchecked")
    public static <T> T of(T value) {
        // An Optional hashes as its content does: by the class they do not displace one another.
        int hash = 31 * value.hashCode() + value.getClass().getName().hashCode();
        int slot = (hash * 0x9E3779B9) >>> (32 - BITS);
        @Nullable WeakReference<?> entry = CACHE[slot];
        @Nullable Object cached = entry == null ? null : entry.get();
        if (cached != null && value.equals(cached)) {
            return (T) cached;
        }
        CACHE[slot] = new WeakReference<>(value);
        return value;
    }
}

package dev.holdfast.harness;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value that all callers share for half a second. In a burst the API server opens hundreds of
 * connections to a webhook. If each cost a request, they would time out, and the retries would keep
 * them so.
 */
final class Recent<T> {

    private static final long LASTS = Duration.ofMillis(500).toNanos();

    private record Seen<T>(T value, long at) {}

    private volatile @Nullable Seen<T> last;

    /** Only one caller at a time reads a new value. */
    synchronized T get(Supplier<T> read) {
        Seen<T> seen = last;
        if (seen != null && System.nanoTime() - seen.at < LASTS) {
            return seen.value;
        }
        T value = read.get();
        put(value);
        return value;
    }

    void put(T value) {
        last = new Seen<>(value, System.nanoTime());
    }
}

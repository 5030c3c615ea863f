package dev.holdfast.serving;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the garbage in the old generation, so that the process stays small. The serial collector
 * collects it only when the heap is full, and by default the heap may be a quarter of the machine.
 * This class sets a lower limit, and runs a full collection when the JVM reports that the limit is
 * passed. With another collector it does nothing.
 */
public final class OldGeneration implements AutoCloseable {
    private static final String SERIAL_OLD = "Tenured Gen";

    /** Less garbage than this is not worth a pause, in bytes. */
    private static final long LEAST_GARBAGE = 48L << 20;

    private final Optional<MemoryPoolMXBean> pool =
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(each -> each.getName().equals(SERIAL_OLD))
                    .findFirst();
    private final NotificationListener listener = this::onNotification;

    private OldGeneration() {}

    /** Watches the old generation until it is closed. */
    public static OldGeneration watch() {
        OldGeneration watch = new OldGeneration();
        if (watch.pool.isPresent()) {
            memory().addNotificationListener(watch.listener, null, null);
            watch.setLimit();
        }
        return watch;
    }

    /** {@link java.lang.management.MemoryMXBean} documents that this cast holds. */
    private static NotificationEmitter memory() {
        return (NotificationEmitter) ManagementFactory.getMemoryMXBean();
    }

    private void onNotification(Notification notification, @Nullable Object handback) {
        if (notification.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED)) {
            // The JVM reports again only after a collection has ended below the limit.
            // So the limit is lifted during this collection.
            pool.filter(old -> old.getUsage().getMax() > 0)
                    .ifPresent(old -> old.setUsageThreshold(old.getUsage().getMax()));
            collect();
            setLimit();
        }
    }

    /** Sets the limit from the live bytes that the last full collection found. */
    private void setLimit() {
        pool.ifPresent(old -> {
            long live = old.getCollectionUsage().getUsed();
            old.setUsageThreshold(limit(live, old.getUsage().getMax()));
        });
    }

    /**
     * The usage at which to collect. A pause grows with the live bytes, so the allowed garbage
     * grows with them too: to half of them.
     *
     * @param live bytes that the last full collection left
     * @param max the greatest size of the old generation, negative if it is unknown; the JVM
     *     refuses a limit above it
     */
    static long limit(long live, long max) {
        long limit = live + Math.max(LEAST_GARBAGE, live / 2);
        return max < 0 ? limit : Math.min(limit, max);
    }

    /** Runs a full collection, unless {@code -XX:+DisableExplicitGC} is set. */
    static void collect() {
        System.gc();
    }

    @Override
    public void close() {
        try {
            memory().removeNotificationListener(listener);
        } catch (ListenerNotFoundException _) {
            // Another collector: there was nothing to listen to.
        }
    }
}

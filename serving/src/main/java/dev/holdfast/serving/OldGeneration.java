package dev.holdfast.serving;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;
import java.util.Set;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the garbage in the old generation, so that the process stays small. The serial collector
 * collects it only when the heap is full, and by default the heap may be a quarter of the machine.
 * This class sets a lower limit, and runs a full collection when the JVM reports that the limit is
 * passed. G1 needs no such help. With either collector, it warns when memory is low.
 *
 * <p>One full collection runs before the service is ready. Near the heap's limit, less garbage than
 * usual starts a collection.
 */
public final class OldGeneration implements AutoCloseable {
    private static final String SERIAL_OLD = "Tenured Gen";
    private static final String G1_OLD = "G1 Old Gen";

    /** Less garbage than this is not worth a pause, in bytes. */
    private static final long LEAST_GARBAGE = 48L << 20;

    /** The alert HoldfastLowMemory has the same limit. */
    private static final double LOW_MEMORY = 0.85;

    /** With so many live bytes, the serial collector pauses for about a second. */
    private static final long LONG_PAUSES = 128L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(OldGeneration.class);

    private static final Optional<MemoryPoolMXBean> POOL =
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(each -> Set.of(SERIAL_OLD, G1_OLD).contains(each.getName()))
                    .findFirst();
    private final Optional<MemoryPoolMXBean> serial =
            POOL.filter(old -> old.getName().equals(SERIAL_OLD));
    private final NotificationListener listener = this::onNotification;

    private volatile boolean warned;
    private volatile boolean warnedOfPauses;

    private OldGeneration() {}

    /** Watches the old generation until it is closed. */
    public static OldGeneration watch(MeterRegistry registry) {
        OldGeneration watch = new OldGeneration();
        Gauge.builder("holdfast.memory.live.ratio", OldGeneration::liveShare)
                .description(
                        "The share of the heap's limit that the last collection of old objects left in use")
                .register(registry);
        memory().addNotificationListener(watch.listener, null, null);
        // The JVM then reports each collection of the old generation.
        POOL.ifPresent(old -> old.setCollectionUsageThreshold(1));
        watch.setLimit();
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
            serial.filter(old -> old.getUsage().getMax() > 0)
                    .ifPresent(old -> old.setUsageThreshold(old.getUsage().getMax()));
            collect();
            setLimit();
        }
        warnIfLow();
        warnOfLongPauses();
    }

    /** Sets the limit from the live bytes that the last full collection found. */
    private void setLimit() {
        serial.ifPresent(old -> {
            long live = old.getCollectionUsage().getUsed();
            old.setUsageThreshold(limit(live, old.getUsage().getMax()));
        });
    }

    /**
     * Whether live data nearly fills the heap. Work that can be refused should end then, before all
     * calls stall.
     */
    public static boolean isNearlyFull() {
        // The last collection may be long ago, and what filled the heap then may be gone.
        return liveShare() >= LOW_MEMORY
                && POOL.map(MemoryPoolMXBean::getUsage)
                        .filter(usage -> usage.getUsed() >= LOW_MEMORY * usage.getMax())
                        .isPresent();
    }

    private void warnIfLow() {
        boolean isLow = liveShare() >= LOW_MEMORY;
        if (isLow && !warned) {
            LOG.atWarn()
                    .log(
                            "memory is low: live data fills {} % of the heap. When it is full, Holdfast stalls and then ends. Raise its memory limit, with Helm in resources.limits.memory",
                            Math.round(100 * liveShare()));
        }
        warned = isLow;
    }

    private void warnOfLongPauses() {
        long live = serial.map(old -> old.getCollectionUsage().getUsed()).orElse(0L);
        if (live >= LONG_PAUSES && !warnedOfPauses) {
            warnedOfPauses = true;
            LOG.atWarn()
                    .log(
                            "with {} MiB of live data, the serial collector stops all answers for seconds at a time. Give Holdfast 1 GiB and the collector G1. With Helm, resources.limits.memory does both",
                            live >> 20);
        }
    }

    /** The share of the old generation's limit that its last collection left in use. */
    private static double liveShare() {
        return POOL.filter(old -> old.getUsage().getMax() > 0)
                .map(old -> (double) old.getCollectionUsage().getUsed() / old.getUsage().getMax())
                .orElse(Double.NaN);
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
        long garbage = Math.max(LEAST_GARBAGE, live / 2);
        // Only a collection tells how much lives, and the warning must come before the heap is
        // full.
        return max < 0
                ? live + garbage
                : Math.min(max, live + Math.min(garbage, Math.max(max / 16, (max - live) / 2)));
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
            // It was closed before.
        }
    }
}

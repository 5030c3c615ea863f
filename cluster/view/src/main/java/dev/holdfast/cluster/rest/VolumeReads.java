package dev.holdfast.cluster.rest;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues the reads of single volumes from one storage system's REST server. A pod that is being
 * scheduled needs fresher facts than the last full poll (round) has, but many pods or events at
 * once must not flood the server. So only one request runs at a time, and the volumes that are
 * wanted meanwhile share the next request, as far as they fit.
 */
final class VolumeReads implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeReads.class);

    /** If more volumes than this wait, one round is cheaper than their reads, and replaces them. */
    private static final int MOST_WANTED = 500;

    /**
     * How long a read that no pod waits for is delayed, because one change causes several events.
     */
    private static final Duration GATHER = Duration.ofMillis(100);

    private final Reader reader;
    private final int atOnce;
    private final Runnable round;
    private final SequencedMap<String, CompletableFuture<?>> wanted = new LinkedHashMap<>();
    private final Semaphore any = new Semaphore(0);
    private final Semaphore urgent = new Semaphore(0);
    private volatile OptionalLong askedAt = OptionalLong.empty();
    private volatile boolean wasSlow;

    /** Asks the server, and runs {@code done} once the view has the answer. */
    interface Reader {
        void read(Set<String> volumes, Runnable done) throws IOException, InterruptedException;
    }

    /**
     * @param atOnce how many volumes one request may name
     * @param round asks for a round soon
     */
    VolumeReads(Reader reader, int atOnce, Runnable round) {
        this.reader = reader;
        this.atOnce = atOnce;
        this.round = round;
    }

    /**
     * Reads a volume without delay, because a pod waits for it. The result completes when a read
     * that starts after this call is over, however it ended.
     */
    synchronized CompletableFuture<?> now(String volume) {
        soon(volume);
        urgent.release();
        // The volume is missing if the queue overflowed, and a round replaces the reads.
        return wanted.getOrDefault(volume, CompletableFuture.completedFuture(null));
    }

    /** Queues a read of a volume. */
    synchronized void soon(String volume) {
        wanted.computeIfAbsent(volume, _ -> new CompletableFuture<>());
        any.release();
        if (wanted.size() > MOST_WANTED) {
            complete(wanted);
            wanted.clear();
            round.run();
        }
    }

    /** Whether the last read was too slow to wait for or failed, or the one under way is late. */
    boolean isSlow() {
        return wasSlow || isLate();
    }

    private boolean isLate() {
        return askedAt.stream()
                .anyMatch(at -> System.nanoTime() - at > RestSource.PATIENCE.toNanos());
    }

    @Override
    public void run() {
        try {
            while (true) {
                any.acquire();
                // Waits for more volumes to gather, unless a pod needs one now.
                var _ = urgent.tryAcquire(GATHER.toMillis(), TimeUnit.MILLISECONDS);
                for (var next = next(); !next.isEmpty(); next = next()) {
                    read(next);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Map<String, CompletableFuture<?>> next() {
        any.drainPermits();
        urgent.drainPermits();
        Map<String, CompletableFuture<?>> next = new LinkedHashMap<>();
        while (next.size() < atOnce && !wanted.isEmpty()) {
            var first = wanted.pollFirstEntry();
            next.put(first.getKey(), first.getValue());
        }
        return next;
    }

    private void read(Map<String, CompletableFuture<?>> volumes) throws InterruptedException {
        askedAt = OptionalLong.of(System.nanoTime());
        try {
            reader.read(volumes.keySet(), () -> complete(volumes));
            wasSlow = isLate();
        } catch (IOException | RuntimeException e) {
            // The round tells whether the server is away, and logs that.
            LOG.atDebug().setCause(e).log("volumes were not read");
            wasSlow = true;
            complete(volumes);
            round.run();
        } finally {
            askedAt = OptionalLong.empty();
        }
    }

    private static void complete(Map<String, CompletableFuture<?>> reads) {
        reads.values().forEach(read -> read.complete(null));
    }
}

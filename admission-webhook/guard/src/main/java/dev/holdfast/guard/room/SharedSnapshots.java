package dev.holdfast.guard.room;

import dev.holdfast.view.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the bindings that wait for one node share a snapshot, and so one list of the node's pods. A
 * binding only gets a snapshot that was started after it had arrived, so sharing hides nothing.
 *
 * <p>In a burst, a node is listed at most once in each {@link #INTERVAL}. kube-scheduler binds in
 * the background, so that wait does not hold up its next pod. Safe for concurrent use.
 */
final class SharedSnapshots {
    /** Shorter than {@link Competition#MAX_YIELD}, so that no binding waits longer in all. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The number of bindings within {@link #BURST_TIME} from which they count as a burst. */
    static final int BURST = 10;

    private static final Duration BURST_TIME = Duration.ofSeconds(2);

    /** Takes a snapshot of a node. */
    interface Source {
        NodeSnapshot of(NodeState node) throws IOException;
    }

    private final Source source;
    private final InstantSource time;
    private final Consumer<Duration> sleep;

    /** By node, the snapshot that has not been started, and that further bindings may join. */
    private final Map<String, CompletableFuture<NodeSnapshot>> next = new HashMap<>();

    /**
     * By node, when its last snapshot was started, if within {@link #INTERVAL}; the oldest first.
     */
    private final SequencedMap<String, Instant> recent = new LinkedHashMap<>();

    private final Deque<Instant> arrivals = new ArrayDeque<>();

    SharedSnapshots(Source source, InstantSource time, Consumer<Duration> sleep) {
        this.source = source;
        this.time = time;
        this.sleep = sleep;
    }

    /** Returns a snapshot that is started after this call. It blocks for that. */
    NodeSnapshot of(NodeState node) throws IOException {
        CompletableFuture<NodeSnapshot> shared;
        boolean isFirst;
        Duration wait;
        synchronized (this) {
            wait = arrive(node.name(), time.instant());
            isFirst = !next.containsKey(node.name());
            shared = next.computeIfAbsent(node.name(), _ -> new CompletableFuture<>());
        }
        if (isFirst) {
            take(node, wait, shared);
        }
        try {
            return shared.join();
        } catch (CompletionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Counts a binding, and returns how long the next list of its node must wait. */
    private Duration arrive(String node, Instant now) {
        arrivals.addLast(now);
        if (arrivals.size() > BURST) {
            arrivals.removeFirst();
        }
        while (!recent.isEmpty() && !recent.firstEntry().getValue().plus(INTERVAL).isAfter(now)) {
            recent.pollFirstEntry();
        }
        @Nullable Instant last = recent.get(node);
        boolean isBurst =
                arrivals.size() == BURST && arrivals.getFirst().plus(BURST_TIME).isAfter(now);
        // The clock may have been set back.
        return last == null || !isBurst || last.isAfter(now)
                ? Duration.ZERO
                : Duration.between(now, last.plus(INTERVAL));
    }

    private void take(NodeState node, Duration wait, CompletableFuture<NodeSnapshot> snapshot) {
        try {
            if (wait.isPositive()) {
                sleep.accept(wait);
            }
            synchronized (this) {
                var _ = next.remove(node.name());
                recent.putLast(node.name(), time.instant());
            }
            snapshot.complete(source.of(node));
        } catch (IOException | RuntimeException e) {
            snapshot.completeExceptionally(e);
        }
    }
}

package dev.holdfast.controller.autoscaler;

import dev.holdfast.fit.Occupant;
import dev.holdfast.guard.PodsByNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the pods of nodes for a while, so that many pods with copies on one node cost one
 * request. For one thread.
 */
final class RecentLists implements PodsByNode {
    /** How long a list is used. No watch tells when the pods of other namespaces fill a node. */
    static final Duration MAX_AGE = Duration.ofSeconds(10);

    /** Limits the memory for lists. */
    private static final int MAX_NODES = 200;

    private final PodsByNode source;
    private final LongSupplier nanos;
    private final Map<String, List<Occupant>> lists = new HashMap<>();
    private long clearedAt;

    RecentLists(PodsByNode source, LongSupplier nanos) {
        this.source = source;
        this.nanos = nanos;
        this.clearedAt = nanos.getAsLong();
    }

    @Override
    public List<Occupant> on(String node) throws IOException {
        if (nanos.getAsLong() - clearedAt >= MAX_AGE.toNanos() || lists.size() > MAX_NODES) {
            lists.clear();
            clearedAt = nanos.getAsLong();
        }
        @Nullable List<Occupant> pods = lists.get(node);
        if (pods == null) {
            pods = source.on(node);
            lists.put(node, pods);
        }
        return pods;
    }
}

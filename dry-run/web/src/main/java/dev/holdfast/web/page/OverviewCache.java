package dev.holdfast.web.page;

import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.web.snapshot.Snapshot;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What the page shows. A cluster is read and judged once for all who look at the same time. */
final class OverviewCache {
    private final Snapshot.Source source;
    private final Duration fresh;
    private final LongSupplier clock;
    private @Nullable Known last;
    private long readAt;

    /**
     * @param fresh how long an answer is shown before the cluster is read again
     * @param clock nanoseconds from any origin, as {@link System#nanoTime}
     */
    OverviewCache(Snapshot.Source source, Duration fresh, LongSupplier clock) {
        this.source = source;
        this.fresh = fresh;
        this.clock = clock;
    }

    /**
     * A snapshot, with its overview. Advice and drain checks are made when a page first shows them.
     */
    static final class Known {
        private final Snapshot.Source source;
        private final Snapshot snapshot;
        private final Overview overview;
        private final Map<String, Survive> details = new ConcurrentHashMap<>();
        private @Nullable Map<String, DrainCheck> drains;

        private Known(Snapshot.Source source, Snapshot snapshot) {
            this.source = source;
            this.snapshot = snapshot;
            this.overview = snapshot.questions().overview();
        }

        Snapshot snapshot() {
            return snapshot;
        }

        Overview overview() {
            return overview;
        }

        /** Whether each node may be drained. Only the page of the nodes asks. */
        synchronized Map<String, DrainCheck> drains() throws Snapshot.NotKnown {
            if (drains == null) {
                drains = source.withBudgets(snapshot).questions().drainOfEachNode();
            }
            return drains;
        }

        /** What one database survives, and what to do about the rest. */
        Survive survive(String policy) {
            return details.computeIfAbsent(policy, snapshot.questions()::surviveBy);
        }
    }

    /**
     * The newest answer; whoever asks while it is made waits for it.
     *
     * @throws Snapshot.NotKnown when there is nothing to judge
     */
    @SuppressWarnings("ReferenceEquality") // The source gives the same one while nothing changed.
    synchronized Known known() throws Snapshot.NotKnown {
        long now = clock.getAsLong();
        @Nullable Known known = last;
        if (known == null || now - readAt > fresh.toNanos()) {
            Snapshot snapshot = source.read();
            if (known == null || known.snapshot() != snapshot) {
                known = new Known(source, snapshot);
            }
            last = known;
            readAt = clock.getAsLong();
        }
        return known;
    }
}

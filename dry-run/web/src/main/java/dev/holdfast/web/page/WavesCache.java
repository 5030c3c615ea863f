package dev.holdfast.web.page;

import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.web.snapshot.LongAnswers;
import dev.holdfast.web.snapshot.Snapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The waves of all nodes that the page shows. They are sought once for all who look at the same
 * time. The page does not wait long for them: meanwhile it shows the last ones, or none.
 */
final class WavesCache {
    private final Snapshot.Source source;
    private final LongAnswers longAnswers;
    private final boolean replace;
    private final Duration patience;

    private CompletableFuture<Optional<Found>> search =
            CompletableFuture.completedFuture(Optional.empty());
    private @Nullable Found last;

    /**
     * @param patience how long a page waits for new waves
     */
    WavesCache(
            Snapshot.Source source, LongAnswers longAnswers, boolean replace, Duration patience) {
        this.source = source;
        this.longAnswers = longAnswers;
        this.replace = replace;
        this.patience = patience;
    }

    /** Waves, and the cluster that they are for. */
    record Found(Snapshot snapshot, Waves waves) {
        /** Whether they are for this very state. */
        @SuppressWarnings(
                "ReferenceEquality") // The source gives the same one while nothing changed.
        boolean isOf(Snapshot other) {
            return snapshot == other;
        }
    }

    /** Those of a cluster with nodes, or older ones if that takes too long. */
    synchronized CompletableFuture<Optional<Found>> of(Snapshot snapshot) {
        if (search.isDone()) {
            if (!search.isCompletedExceptionally()) {
                search.resultNow().ifPresent(found -> last = found);
            }
            if (last != null && last.isOf(snapshot)) {
                return CompletableFuture.completedFuture(Optional.of(last));
            }
            search = longAnswers.later(() -> find(snapshot), Optional.empty());
        }
        Optional<Found> older = Optional.ofNullable(last);
        return search.thenApply(found -> found.or(() -> older))
                .completeOnTimeout(older, patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Optional<Found> find(Snapshot snapshot) {
        try {
            Snapshot whole = source.withBudgets(snapshot);
            WaveOptions options =
                    new WaveOptions(
                            NodeChoice.ALL.in(whole.questions().situation().view()),
                            WaveOptions.UNLIMITED,
                            replace);
            return Optional.of(new Found(snapshot, whole.questions().waves(options)));
        } catch (Snapshot.NotKnown _) {
            return Optional.empty();
        } catch (Unanswerable e) {
            throw new IllegalArgumentException("a cluster without nodes has no waves", e);
        }
    }
}

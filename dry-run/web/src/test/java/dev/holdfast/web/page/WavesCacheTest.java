package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.web.snapshot.LongAnswers;
import dev.holdfast.web.snapshot.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class WavesCacheTest {
    private final LongAnswers longAnswers = new LongAnswers();
    private final Semaphore mayEnd = new Semaphore(0);
    private final AtomicInteger searches = new AtomicInteger();
    private final Snapshot first = snapshot(0);

    private final Snapshot.Source slow =
            new Snapshot.Source() {
                @Override
                public Snapshot read() {
                    return first;
                }

                @Override
                public Snapshot withBudgets(Snapshot read) {
                    searches.incrementAndGet();
                    mayEnd.acquireUninterruptibly();
                    return read;
                }
            };

    private final WavesCache cache =
            new WavesCache(slow, longAnswers, /* replace= */ false, Duration.ZERO);

    private static Snapshot snapshot(int second) {
        ClusterView view =
                ClusterView.of(List.of(new Change.NodePut(NodeState.ready("a1", Map.of()))));
        return Snapshot.of(
                new Situation(
                        view,
                        List.of(),
                        PresetResources.NONE,
                        Instant.ofEpochSecond(second),
                        true,
                        List.of()),
                "");
    }

    private String shown(Snapshot snapshot) {
        Optional<WavesCache.Found> found = cache.of(snapshot).join();
        return new WavesView(found, snapshot, /* replace= */ false).content().markup();
    }

    private void endSearch() {
        mayEnd.release();
        assertThat(longAnswers.later(() -> "idle", "busy").join()).isEqualTo("idle");
    }

    @Test
    void aSlowSearchRunsOnceAndHoldsNoPageUp() {
        assertThat(List.of(shown(first), shown(first)))
                .allMatch(it -> it.contains("still looking"));
        endSearch();

        assertThat(shown(first)).contains("Wave 1:").doesNotContain("as of");
        assertThat(searches).hasValue(1);
    }

    @Test
    void olderWavesAreShownWithTheirTimeUntilTheNewOnesAreFound() {
        Snapshot later = snapshot(60);
        assertThat(shown(first)).contains("still looking");
        endSearch();

        assertThat(shown(later)).contains("as of 1 Jan 1970, 00:00:00 UTC", "Wave 1:");
        endSearch();
        assertThat(shown(later)).contains("Wave 1:").doesNotContain("as of");
    }
}

package dev.holdfast.guard.room;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.view.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * Bindings share lists of a node's pods in a burst, and never get one that is older than they are.
 */
final class SharedSnapshotsTest {
    private static final NodeState NODE = NodeState.ready("n1", Map.of());

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final AtomicInteger lists = new AtomicInteger();
    private final List<Duration> waits = new CopyOnWriteArrayList<>();
    private Runnable duringWait = () -> {};
    private boolean fails;

    private final SharedSnapshots snapshots =
            new SharedSnapshots(
                    node -> {
                        lists.incrementAndGet();
                        if (fails) {
                            throw new IOException("the API server is away");
                        }
                        return new NodeSnapshot(node, now.get(), List.of(), List.of(), List.of());
                    },
                    now::get,
                    wait -> {
                        waits.add(wait);
                        duringWait.run();
                        now.updateAndGet(time -> time.plus(wait));
                    });

    private void bindJustBelowABurst() throws IOException {
        for (int i = 1; i < SharedSnapshots.BURST; i++) {
            snapshots.of(NODE);
        }
    }

    @Test
    void aFewBindingsDoNotWait() throws IOException {
        bindJustBelowABurst();

        assertThat(waits).isEmpty();
        assertThat(lists).hasValue(SharedSnapshots.BURST - 1);
    }

    @Test
    void inABurstOnlyANodeThatWasJustListedWaits() throws IOException {
        bindJustBelowABurst();

        assertThat(snapshots.of(NodeState.ready("n2", Map.of())).takenAt())
                .isEqualTo(Instant.EPOCH);
        assertThat(snapshots.of(NODE).takenAt())
                .isEqualTo(Instant.EPOCH.plus(SharedSnapshots.INTERVAL));
    }

    @Test
    void bindingsThatArriveDuringTheWaitShareTheNextList() throws Exception {
        bindJustBelowABurst();
        lists.set(0);
        FutureTask<NodeSnapshot> later = new FutureTask<>(() -> snapshots.of(NODE));
        duringWait =
                () -> {
                    Thread thread = Thread.ofPlatform().start(later);
                    while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
                        Thread.onSpinWait();
                    }
                };

        assertThat(snapshots.of(NODE)).isSameAs(later.get());
        assertThat(lists).hasValue(1);
    }

    @Test
    void aFailedListDoesNotFailTheNext() throws IOException {
        fails = true;
        assertThatThrownBy(() -> snapshots.of(NODE))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("away");

        fails = false;
        assertThat(snapshots.of(NODE).node()).isEqualTo(NODE);
    }
}

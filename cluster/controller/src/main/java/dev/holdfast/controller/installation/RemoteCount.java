package dev.holdfast.controller.installation;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.status.PolicyStatuses;
import dev.holdfast.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Counts the remote pods, and lists the moves, for {@code holdfast status}. That looks at every
 * pod, so it is done only every few seconds. For one thread.
 */
public final class RemoteCount implements LeaderTask {
    private static final Duration PERIOD = Duration.ofSeconds(15);

    private final PolicyStatuses statuses;
    private Optional<InstallationFacts.Remote> last = Optional.empty();
    private Optional<InstallationFacts.Moves> moves = Optional.empty();

    private long next = System.nanoTime();

    public RemoteCount(PolicyStatuses statuses) {
        this.statuses = statuses;
    }

    /** Returns the last count. */
    public Optional<InstallationFacts.Remote> last() {
        return last;
    }

    /** Returns the last lists. */
    public Optional<InstallationFacts.Moves> moves() {
        return moves;
    }

    @Override
    public void lead(ClusterView view) {
        if (System.nanoTime() - next >= 0) {
            last = ViewFacts.remote(view);
            moves =
                    new MoveLists(view.at(Instant.now()), statuses.judged(), statuses.moves())
                            .all();

            next = System.nanoTime() + PERIOD.toNanos();
        }
    }
}

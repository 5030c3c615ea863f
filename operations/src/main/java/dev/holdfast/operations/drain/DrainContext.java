package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** What all steps of one drain work with. */
record DrainContext(
        DrainOptions options,
        DrainCluster cluster,
        DrainJournal journal,
        NodeCommands commands,
        NodeWrites marks,
        DrainProgress progress) {
    /** How often commands and time limits are looked at while the view does not change. */
    static final Duration TICK = Duration.ofMillis(50);

    /**
     * For so long something may stand still before the drain gives up a preference for its sake.
     */
    static final Duration GRACE = Duration.ofSeconds(30);

    private static final Duration SHORTEST_RETRY = Duration.ofMillis(200);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(3);

    /**
     * The cluster as it is now, without wiped copies, and with the risks that the options accept.
     */
    Questions look(Predicate<PodState> about) throws CommandFailed {
        return memory().corrected(cluster.look(about).accepting(options.consent()));
    }

    DrainMemory memory() {
        return new DrainMemory(cluster, journal);
    }

    /** How long ago that was. */
    Duration since(Instant time) {
        return Duration.between(time, cluster.now());
    }

    boolean isOver(Instant start, Duration limit) {
        return since(start).compareTo(limit) > 0;
    }

    /** {@link #GRACE}, but early enough to help within the timeout. */
    Duration grace() {
        return Collections.min(List.of(GRACE, options.timeout().dividedBy(2)));
    }

    /** The pause before the next request: short at first, and longer the longer a wait lasts. */
    Duration retry(Instant start) {
        return Duration.ofMillis(
                Math.clamp(
                        since(start).toMillis() / 10,
                        SHORTEST_RETRY.toMillis(),
                        LONGEST_RETRY.toMillis()));
    }

    /**
     * Waits until it is worth judging again. A large cluster changes all the time, and must not
     * keep a processor busy.
     *
     * @param asked when the last judgement began
     */
    void awaitNews(Instant start, Instant asked) throws CommandFailed {
        cluster.pause(Collections.max(List.of(since(asked), retry(start).dividedBy(4))));
        cluster.awaitChange(retry(start));
    }
}

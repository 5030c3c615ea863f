package dev.holdfast.reporters.databases.lag;

import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Tells a follower that is busy from one that is behind. Under load every follower trails its
 * leader, and members answer at different times. So a follower that trails is asked again, and is
 * measured against where its leader was at first.
 *
 * <p>The time that a follower needs for its backlog is estimated from its speed in the last two
 * seconds.
 *
 * @param pauses before each further question. Only a follower that does not move takes them all
 */
public record CatchUp(List<Duration> pauses) {
    /** A follower that does not move for two seconds has stalled. */
    public static final CatchUp USUAL =
            new CatchUp(
                    List.of(
                            Duration.ofMillis(100),
                            Duration.ofMillis(400),
                            Duration.ofMillis(1500)));

    /**
     * Positions in a log.
     *
     * @param moved whether the follower has advanced since it was first asked
     */
    public record Lag(long leader, long follower, boolean moved) {
        /** As first seen. */
        public Lag(long leader, long follower) {
            this(leader, follower, false);
        }

        /** What the follower lacks, in the unit of the positions. */
        public long distance() {
            return Math.max(0, leader - follower);
        }

        /** Whether it lacks something, and gets nothing. */
        public boolean isStalled() {
            return !moved && distance() > 0;
        }
    }

    /** The lags after the followers had time to move. One that stops answering does not move. */
    public Map<Pod, Lag> watch(
            DatabaseConnection database,
            Map<Pod, Lag> first,
            DatabaseConnection.Question<Long> position)
            throws IOException {
        return watch(database, first, position, _ -> 1);
    }

    /**
     * The same for what followers have applied. One that would need more than ten seconds for the
     * rest has not moved, because it answers with old data and delays a failover.
     */
    public Map<Pod, Lag> watchReplay(
            DatabaseConnection database,
            Map<Pod, Lag> first,
            DatabaseConnection.Question<Long> position)
            throws IOException {
        return watch(database, first, position, lag -> Math.ceilDiv(lag.distance(), 5));
    }

    private Map<Pod, Lag> watch(
            DatabaseConnection database,
            Map<Pod, Lag> first,
            DatabaseConnection.Question<Long> position,
            ToLongFunction<Lag> least)
            throws IOException {
        Map<Pod, Lag> lags = new HashMap<>(first);
        for (Duration pause : pauses) {
            Set<Pod> waiting =
                    lags.keySet().stream()
                            .filter(pod -> requireNonNull(lags.get(pod)).isStalled())
                            .collect(Collectors.toSet());
            if (waiting.isEmpty()) {
                break;
            }
            sleep(pause);
            database.each(pod -> waiting.contains(pod) ? position.ask(pod) : 0L)
                    .forEach((pod, now) ->
                            lags.computeIfPresent(
                                    pod,
                                    (_, lag) ->
                                            waiting.contains(pod)
                                                            && now - lag.follower
                                                                    >= least.applyAsLong(lag)
                                                    ? new Lag(lag.leader, now, true)
                                                    : lag));
        }
        return lags;
    }

    private static void sleep(Duration pause) throws InterruptedIOException {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}

package dev.holdfast.reporters.databases.postgres;

import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.databases.lag.CatchUp.Lag;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Positions in PostgreSQL's write-ahead log, in bytes. */
final class Wal {
    private static final Pattern LSN = Pattern.compile("([0-9A-F]{1,7})/([0-9A-F]{1,8})");

    static final String NO_PRIMARY = "has no primary to follow";

    static final String ASYNCHRONOUS =
            "Replication is asynchronous, so a failover can lose the last acknowledged writes.";

    private Wal() {}

    /** Reads a position such as {@code 0/502CF20}. */
    static long position(String lsn) throws Unanswered {
        Matcher parts = LSN.matcher(lsn);
        if (!parts.matches()) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE, "a member names no valid position in the WAL");
        }
        return (Long.parseLong(parts.group(1), 16) << 32) | Long.parseLong(parts.group(2), 16);
    }

    /** How far a member has the WAL on its disk, and in its tables. */
    record Progress(long received, long replayed) {}

    /**
     * Says which of the standbys that stream are current.
     *
     * @param primary its position, from before the standbys were asked again
     * @param limit the bytes that a standby may not have received
     */
    static void judge(
            DatabaseConnection database,
            Observation seen,
            CatchUp catchUp,
            long primary,
            Map<Pod, Progress> standbys,
            DatabaseConnection.Question<Progress> again,
            long limit)
            throws IOException {
        Map<Pod, Lag> receiving = new HashMap<>();
        standbys.forEach((pod, its) -> receiving.put(pod, new Lag(primary, its.received)));
        Map<Pod, Lag> replaying = new HashMap<>();
        catchUp.watch(database, receiving, pod -> again.ask(pod).received)
                .forEach((pod, lag) -> {
                    if (lag.distance() > limit) {
                        seen.member(pod).behind("is %s behind".formatted(size(lag.distance())));
                    } else if (lag.isStalled()) {
                        seen.member(pod).behind("has stalled: it receives no WAL");
                    } else {
                        replaying.put(
                                pod,
                                new Lag(
                                        Math.min(lag.follower(), primary),
                                        requireNonNull(standbys.get(pod)).replayed));
                    }
                });
        catchUp.watchReplay(database, replaying, pod -> again.ask(pod).replayed)
                .forEach((pod, lag) -> {
                    if (lag.isStalled()) {
                        seen.member(pod)
                                .behind(
                                        "has not replayed %s of WAL"
                                                .formatted(size(lag.distance())));
                    } else {
                        seen.member(pod).current();
                    }
                });
    }

    private static String size(long bytes) {
        return bytes < 1_000_000 ? Math.ceilDiv(bytes, 1000) + " kB" : bytes / 1_000_000 + " MB";
    }
}

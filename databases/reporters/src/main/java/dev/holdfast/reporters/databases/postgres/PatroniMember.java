package dev.holdfast.reporters.databases.postgres;

import static dev.holdfast.reporters.databases.postgres.PatroniConfig.isOn;

import dev.holdfast.reporters.ask.Unanswered;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * What one member says about itself in its reply to {@code /patroni}.
 *
 * @param status the reply
 */
record PatroniMember(JsonNode status) {
    PatroniMember {
        status.required("state");
    }

    boolean runs() {
        return status.path("state").asString("").equals("running");
    }

    /** Whether it takes writes, or leads a standby cluster. */
    boolean leads() {
        return runs()
                && Set.of("primary", "master", "standby_leader")
                        .contains(status.path("role").asString(""));
    }

    Wal.Progress progress() throws Unanswered {
        return new Wal.Progress(position(), status.at("/xlog/replayed_location").asLong(0));
    }

    /** How far it has the WAL. Patroni chooses a standby by that, replayed or not. */
    long position() throws Unanswered {
        JsonNode xlog = status.path("xlog");
        long position = 0;
        for (String field : Set.of("location", "received_location", "replayed_location")) {
            position = Math.max(position, xlog.path(field).asLong(0));
        }
        if (position == 0) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE, "a running member names no position in the WAL");
        }
        return position;
    }

    /** Why this running standby does not follow the leader, if it does not. */
    Optional<String> fault(PatroniMember leader, String name) {
        String system = "database_system_identifier";
        if (!status.path(system).equals(leader.status.path(system))) {
            return Optional.of("has the data of another cluster");
        }
        // Before Patroni 3.0.4 only the leader tells.
        if (!status.path("replication_state").asString("").equals("streaming")
                && !leader.sender(name).path("state").asString("").equals("streaming")) {
            return Optional.of("does not stream from the primary");
        }
        if (status.path("timeline").asLong(-1) != leader.status.path("timeline").asLong(0)) {
            return Optional.of("is not on the primary's timeline");
        }
        return isOn(status.at("/xlog/paused"))
                ? Optional.of("has paused its replay")
                : Optional.empty();
    }

    /** Why Patroni never promotes it, if it does not. */
    Optional<String> barred() {
        if (isOn(status.at("/tags/nofailover"))
                || status.at("/tags/failover_priority").asLong(1) <= 0) {
            return Optional.of("has the tag nofailover");
        }
        return isOn(status.path("watchdog_failed"))
                ? Optional.of("has a watchdog that does not work")
                : Optional.empty();
    }

    boolean isNeverSynchronous() {
        return isOn(status.at("/tags/nosync")) || status.at("/tags/sync_priority").asLong(1) <= 0;
    }

    /** The {@code sync_state} that this leader gives a standby; {@code async} if it has none. */
    String syncState(String standby) {
        return sender(standby).path("sync_state").asString("async");
    }

    private JsonNode sender(String standby) {
        JsonNode senders = status.path("replication");
        return senders.valueStream()
                .filter(row -> row.path("application_name").asString("").equals(standby))
                .findFirst()
                .orElseGet(() -> senders.path(-1));
    }
}

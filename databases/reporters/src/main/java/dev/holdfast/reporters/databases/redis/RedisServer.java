package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** What a server says about its replication, and the rules that do not depend on who promotes. */
record RedisServer(RedisFields info, RedisFields settings, Optional<ReplicationLogin> login) {
    static final int PORT = 6379;

    private static final long MAX_LAG_BYTES = 32 << 20;

    static RedisServer ask(RedisConnection connection) throws IOException {
        RedisFields info = connection.lines("INFO");
        if (!info.is("role", "master") && !info.is("role", "slave")) {
            throw RedisConnection.unreadable();
        }
        RedisFields settings =
                connection.settings(
                        "min-replicas-*",
                        "cluster-*",
                        "repl-ping-*",
                        "save",
                        "shutdown-on-sigterm",
                        "stop-writes-on-bgsave-error");
        return new RedisServer(
                info,
                settings,
                info.has("min_slaves_good_slaves")
                        ? ReplicationLogin.ask(connection)
                        : Optional.empty());
    }

    static long maxLag(DatabaseConnection database) throws Unanswered {
        return database.number("maxLagBytes", MAX_LAG_BYTES);
    }

    static void addUnseen(Observation seen) {
        seen.unseen(
                "Replication is asynchronous, so a failover can lose the last acknowledged writes.");
    }

    boolean isMaster() {
        return info.is("role", "master");
    }

    boolean isLoading() {
        return info.is("loading", "1");
    }

    /** Why it refuses writes as a master, now or after a failover. */
    Optional<String> whyNoWrites() throws Unanswered {
        long limit = info.number("maxmemory", 0);
        if (limit > 0
                && info.number("used_memory") - info.number("mem_not_counted_for_evict", 0) > limit
                && !canEvict()) {
            return Optional.of("has more data than its maxmemory");
        }
        boolean snapshotFails =
                info.is("rdb_last_bgsave_status", "err")
                        && !settings.is("stop-writes-on-bgsave-error", "no")
                        && !settings.is("save", "");
        return snapshotFails || info.is("aof_last_write_status", "err")
                ? Optional.of("cannot write to its disk")
                : Optional.empty();
    }

    private boolean canEvict() throws Unanswered {
        String policy = info.text("maxmemory_policy");
        return policy.startsWith("allkeys")
                || (policy.startsWith("volatile")
                        && info.all().entrySet().stream()
                                .anyMatch(it ->
                                        it.getKey().startsWith("db")
                                                && it.getValue().matches(".*,expires=[1-9].*")));
    }

    /** Whether it is known to start without its data. */
    boolean savesNothing() {
        return info.is("aof_enabled", "0") && settings.is("save", "") && !savesOnSigterm();
    }

    private boolean savesOnSigterm() {
        return List.of(settings.all().getOrDefault("shutdown-on-sigterm", "").split(" ", -1))
                .contains("save");
    }

    /**
     * Whether it has the history of a master. That holds whatever address it knows the master by.
     */
    boolean descendsFrom(RedisServer master) throws Unanswered {
        return info.is("master_replid", master.info.text("master_replid"));
    }

    /**
     * Why this replica is no stand-in.
     *
     * @param master absent if it does not answer
     */
    Optional<String> whyBehind(Optional<RedisServer> master, long maxLag) throws Unanswered {
        if (isMaster()) {
            return Optional.of("acts as a master, and should be a replica");
        }
        if (isLoading() || !info.text("master_sync_in_progress").equals("0")) {
            return Optional.of("is in a full sync");
        }
        if (!info.text("master_link_status").equals("up")) {
            return Optional.of("has lost the link to its master");
        }
        if (master.isEmpty()) {
            return Optional.empty();
        }
        if (!descendsFrom(master.get())) {
            return Optional.of("replicates another master");
        }
        long lag =
                master.get().info.number("master_repl_offset") - info.number("slave_repl_offset");
        return lag > maxLag
                ? Optional.of("is %d MB behind".formatted(Math.ceilDiv(lag, 1_000_000)))
                : Optional.empty();
    }

    /** The replicas that a write waits for, whichever of these servers is the master. */
    static int replicasToWrite(Collection<RedisServer> servers) throws Unanswered {
        int most = 0;
        for (RedisServer server : servers) {
            // INFO has this field just when the setting has an effect.
            if (server.info.has("min_slaves_good_slaves")) {
                if (!server.settings.has("min-replicas-to-write")) {
                    throw new Unanswered(
                            Unanswered.Kind.LOGIN,
                            "min-replicas-to-write is set, and the user may not read it with CONFIG GET");
                }
                most = Math.max(most, server.settings.count("min-replicas-to-write"));
            }
        }
        return most;
    }
}

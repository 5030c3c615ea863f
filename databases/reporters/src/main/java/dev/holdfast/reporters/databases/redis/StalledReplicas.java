package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.databases.lag.CatchUp.Lag;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that keep their link, but apply nothing. However little such a replica lacks, it
 * does not get that before a failover, which then discards those writes.
 */
record StalledReplicas(Set<Pod> pods) {

    /** Asks each replica that trails its master again, until it moves. */
    static StalledReplicas among(DatabaseConnection database, Map<Pod, RedisServer> servers)
            throws IOException {
        Map<String, Long> masters = new HashMap<>();
        for (RedisServer server : servers.values()) {
            if (server.isMaster() && server.info().has("master_replid")) {
                masters.put(
                        server.info().text("master_replid"),
                        server.info().number("master_repl_offset", 0));
            }
        }
        Map<Pod, Lag> first = new HashMap<>();
        for (Map.Entry<Pod, RedisServer> server : servers.entrySet()) {
            RedisFields info = server.getValue().info();
            @Nullable Long master = masters.get(info.all().getOrDefault("master_replid", ""));
            if (master != null && info.is("role", "slave") && info.is("master_link_status", "up")) {
                first.put(server.getKey(), new Lag(master, info.number("slave_repl_offset")));
            }
        }
        return new StalledReplicas(
                CatchUp.USUAL
                        .watch(database, first, pod -> applied(database, pod))
                        .entrySet()
                        .stream()
                        .filter(lag -> lag.getValue().isStalled())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    private static long applied(DatabaseConnection database, Pod pod) throws IOException {
        int port = database.port(pod, RedisServer.PORT);
        try (var connection = new RedisConnection(database.connect(pod, port, Optional.empty()))) {
            connection.signIn(database.login());
            return connection.lines("INFO").number("slave_repl_offset");
        }
    }

    /** Says why a replica is behind, if it is one of these. */
    Optional<String> whyBehind(Pod replica) {
        return Optional.of("has stalled: it applies no writes").filter(_ -> pods.contains(replica));
    }
}

package dev.holdfast.reporters.databases.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Stands in for the status endpoint of CloudNativePG's instance managers, before real servers. */
final class InstanceManagers implements AutoCloseable {
    private static final String STATUS =
            """
            select json_strip_nulls(json_build_object(
              'systemID', (pg_control_system()).system_identifier::text,
              'isPrimary', not pg_is_in_recovery(),
              'currentLsn', case when not pg_is_in_recovery() then pg_current_wal_lsn() end,
              'receivedLsn', pg_last_wal_receive_lsn(),
              'replayLsn', pg_last_wal_replay_lsn(),
                'isWalReceiverActive', exists(select from pg_stat_wal_receiver),
              'replicationInfo', (select json_agg(json_build_object(
                'applicationName', application_name, 'state', state, 'syncState', sync_state))
                from pg_stat_replication)))
            """;

    private final List<HttpServer> managers = new ArrayList<>();

    void start(PatroniCluster cluster) throws IOException {
        for (String pod : cluster.layout().pods()) {
            InetAddress address = InetAddress.ofLiteral(cluster.layout().address(pod));
            HttpServer manager = HttpServer.create(new InetSocketAddress(address, 8000), 0);
            manager.createContext(
                    "/pg/status",
                    exchange -> {
                        try (exchange) {
                            byte[] body = cluster.sql(pod, STATUS).getBytes(UTF_8);
                            exchange.sendResponseHeaders(200, body.length);
                            exchange.getResponseBody().write(body);
                        }
                    });
            manager.start();
            managers.add(manager);
        }
    }

    @Override
    public void close() {
        managers.forEach(manager -> manager.stop(0));
    }
}

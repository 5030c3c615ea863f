package dev.holdfast.reporters.databases.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real streaming replication behind a stand-in for the instance manager's status. No operator runs,
 * so only standbys are lost. Patroni merely sets the servers up.
 */
@Tag("full")
final class CloudNativePgServersIT {
    private static final Score SCORE = new Score("PostgreSQL 18.6, stand-in for CloudNativePG");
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

    private final PatroniCluster cluster = new PatroniCluster("127.21.1");
    private final List<HttpServer> managers = new ArrayList<>();

    @AfterEach
    void stop() {
        managers.forEach(manager -> manager.stop(0));
        cluster.close();
    }

    private void start(String names) throws IOException {
        cluster.start("", "");
        cluster.sql("pay-0", "alter system set synchronous_standby_names = '%s'".formatted(names));
        cluster.sql("pay-0", "select pg_reload_conf()");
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
        Wait.until("writes wait for a standby", () -> ask().report().groups().size() == 2);
    }

    /** The policy knows nothing of synchronous replication. */
    private Asked ask() {
        String role = "replication: {factor: 3}, quorum: {read: One, write: One}";
        return Asked.by("cloudnative-pg", cluster.layout().role(role));
    }

    private void lose(String state, String node, Truth expected) throws IOException {
        Answer answer = ask().without(node);
        cluster.kill(cluster.layout().in(node));
        SCORE.record(state, answer, cluster.truth(expected));
    }

    @Test
    void aStalledStandbyAcknowledgesNothing() throws IOException {
        start("ANY 1 (\"pay-1\", \"pay-2\")");
        cluster.stall("pay-2");
        cluster.sql("pay-0", "insert into keys values (0)");

        assertThat(ask().member("pay-2").because()).contains("has stalled: it receives no WAL");
        lose("ANY 1, a standby stalled", "b1", Truth.READS_ONLY);
    }

    @Test
    void aStandbyThatReplaysNothingIsBehind() throws IOException {
        start("ANY 1 (\"pay-1\", \"pay-2\")");
        cluster.holdUpReplay("pay-2");

        assertThat(ask().member("pay-2").because().orElse("")).startsWith("has not replayed");
        lose("ANY 1, a query holds up the replay", "c1", Truth.WORKS);
    }

    @Test
    void theNextStandbyOfTheListStepsIn() throws IOException {
        start("FIRST 1 (\"pay-1\", \"pay-2\")");
        lose("FIRST 1", "b1", Truth.WORKS);
        lose("FIRST 1, one down", "c1", Truth.READS_ONLY);
    }
}

package dev.holdfast.reporters.databases.mysql;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SideBySide;
import dev.holdfast.reporters.target.DatabaseAccess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The reporter and the engine against real groups of MySQL, and real Galera clusters. */
@Tag("full")
final class MySqlServersIT {

    private static final Score GROUP = new Score("MySQL 9.6, group replication");
    private static final Score GALERA = new Score("MariaDB of Debian, Galera");

    private final SideBySide all = new SideBySide(2);

    @TestFactory
    List<DynamicTest> groupReplication() {
        group(
                "the group shrinks",
                servers -> {
                    logins(servers);
                    servers.lose(GROUP, "spread", "a", WORKS, "");
                    servers.lose(GROUP, "one down", "c", STOPS, "does not answer");
                });
        group(
                "a member hangs",
                servers -> {
                    servers.freeze("db-2");
                    servers.lose(GROUP, "a member hangs", "b", STOPS, "does not answer");
                });
        group(
                "a member has left",
                servers -> {
                    servers.sql("db-2", "STOP GROUP_REPLICATION");
                    servers.lose(GROUP, "a member has left", "c", WORKS, "is not in the group");
                });
        group(
                "the next primary applies nothing",
                servers -> {
                    servers.hold("db-1", "LOCK TABLES shop.items READ");
                    servers.sql("db-0", "INSERT INTO shop.items VALUES ()");
                    servers.lose(
                            GROUP,
                            "the next primary applies nothing",
                            "a",
                            READS_ONLY,
                            "is elected only after db-1",
                            Score.Grade.FALSE_NO);
                });
        return all.tests();
    }

    private static void logins(GroupServers servers) throws IOException {
        DatabaseAccess.Tls tls = servers.tls.trusting();
        servers.sql("db-0", "SET GLOBAL log_output = 'TABLE', GLOBAL general_log = 1");
        assertThat(servers.ask(Optional.of(tls), MySqlServers.PASSWORD).report().failure())
                .isEmpty();
        assertThat(
                        servers.sql(
                                "db-0",
                                "SELECT command_type FROM mysql.general_log WHERE user_host LIKE '%holdfast%'"))
                .contains("Execute", "Quit")
                .doesNotContain("Query");
        assertThat(servers.ask(Optional.empty(), "wrong-one").report().failure().orElse(""))
                .contains("refuses the login");
        DatabaseAccess.Tls misnamed =
                new DatabaseAccess.Tls(
                        tls.authority(),
                        Optional.of("other.example"),
                        Optional.empty(),
                        Optional.empty());
        assertThat(
                        servers.ask(Optional.of(misnamed), MySqlServers.PASSWORD)
                                .report()
                                .failure()
                                .orElse(""))
                .contains("is not for the name other.example");
    }

    @TestFactory
    List<DynamicTest> galera() {
        galera(
                "the cluster shrinks",
                1,
                servers -> {
                    servers.lose(GALERA, "spread", "a", WORKS, "");
                    servers.lose(GALERA, "one down", "b", STOPS, "does not answer");
                });
        galera(
                "one node has most of the weight",
                3,
                servers -> {
                    servers.lose(GALERA, "weights 3, 1 and 1", "c", WORKS, "");
                    servers.lose(GALERA, "weights 3 and 1", "a", STOPS, "");
                });
        galera(
                "a node hangs",
                1,
                servers -> {
                    servers.freeze("db-2");
                    servers.lose(GALERA, "a node hangs", "a", STOPS, "does not answer");
                });
        galera(
                "a node is desynced",
                1,
                servers -> {
                    servers.sql("db-2", "SET GLOBAL wsrep_desync = 1");
                    servers.lose(GALERA, "a node is desynced", "a", WORKS, "is not synced");
                });
        return all.tests();
    }

    private void group(String name, ThrowingConsumer<GroupServers> test) {
        all.add(
                name,
                () -> {
                    try (var servers = new GroupServers()) {
                        servers.start();
                        test.accept(servers);
                    }
                });
    }

    private void galera(String name, int weight, ThrowingConsumer<GaleraServers> test) {
        all.add(
                name,
                () -> {
                    try (var servers = new GaleraServers()) {
                        servers.start(weight);
                        test.accept(servers);
                    }
                });
    }
}

package dev.holdfast.reporters.databases.mysql;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.DiskTrial;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SideBySide;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
    Stream<DynamicTest> noYesLosesAWriteOfAGroup() {
        return DiskTrial.inAllStates(GROUP, GroupMembers::new);
    }

    @TestFactory
    Stream<DynamicTest> noYesLosesAWriteOfGalera() {
        return DiskTrial.inAllStates(GALERA, GaleraMembers::new);
    }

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
                "a standby",
                servers -> {
                    servers.becomeStandby();
                    servers.lose(GROUP, "a standby", "a", WORKS, "standby cluster");
                });
        group(
                "a backup locks the next primary",
                servers -> {
                    servers.hold("db-1", "FLUSH TABLES WITH READ LOCK");
                    servers.lose(
                            GROUP,
                            "a backup locks the next primary",
                            "a",
                            READS_ONLY,
                            "global read lock",
                            Score.Grade.FALSE_NO);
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
                "a standby",
                1,
                servers -> {
                    // The test's user writes in spite of it, as replication does.
                    for (String pod : servers.layout().pods()) {
                        servers.sql(pod, "SET GLOBAL read_only = 1");
                    }
                    servers.lose(GALERA, "a standby", "a", WORKS, "standby cluster");
                });
        galera(
                "flow control lasts",
                1,
                servers -> {
                    servers.hold("db-2", "LOCK TABLES shop.items READ LOCAL");
                    Wait.until("writes hang", () -> !servers.writes());
                    servers.lose(
                            GALERA,
                            "flow control lasts",
                            "a",
                            READS_ONLY,
                            "flow control has stopped",
                            Score.Grade.FALSE_NO);
                });
        galera(
                "TLS is required",
                1,
                servers -> {
                    servers.sql("db-2", "SET GLOBAL wsrep_desync = 1");
                    servers.sql("db-1", "SET GLOBAL wsrep_desync = 1");
                    Asked last = servers.ask();
                    servers.sql("db-0", "ALTER USER holdfast REQUIRE SSL");
                    Wait.until(
                            "the failure names TLS",
                            () ->
                                    servers.ask()
                                            .report()
                                            .failure()
                                            .orElse("")
                                            .contains("expects TLS"));
                    Asked failed = servers.askAfter(last);
                    assertThat(failed.eviction("db-0").allowed()).isFalse();
                    assertThat(failed.eviction("db-0", "db-1", "db-2").allowed()).isTrue();
                });
        galera(
                "a voter runs elsewhere, and then all fall silent",
                1,
                servers -> {
                    servers.disown("db-2");
                    Asked last = servers.ask();
                    assertThat(
                                    last.eviction("db-0")
                                            .reasons()
                                            .getFirst()
                                            .remedies()
                                            .getFirst()
                                            .action())
                            .contains("replication.external");
                    servers.layout().pods().forEach(servers::freeze);
                    assertThat(servers.askAfter(last).report().failure().orElseThrow())
                            .contains("check the network");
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

package dev.holdfast.reporters.databases.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Group;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Conversation;
import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reports about real Cassandra clusters, against reads and writes at QUORUM after a loss. */
@Tag("full")
class CassandraServersIT {
    private static final Conversation.Framing FRAMES = new Conversation.Framing(9);
    private static final Optional<Login> NOBODY = Optional.empty();
    private static final int KEYS = 100;

    /** It is never killed. */
    private static final String COORDINATOR = "db-2";

    private static final Map<String, String> KEYSPACES =
            Map.of(
                    "rf1", "'NetworkTopologyStrategy', 'dc1': 1",
                    "rf2", "'NetworkTopologyStrategy', 'dc1': 2",
                    "rf3", "'NetworkTopologyStrategy', 'dc1': 3",
                    "rf4", "'NetworkTopologyStrategy', 'dc1': 4",
                    "simple3", "'SimpleStrategy', 'replication_factor': 3");

    private final Score score = new Score("Cassandra " + CassandraServers.VERSION);

    @Test
    void fourNodesInThreeRacks() throws IOException {
        Layout three = Layout.of("127.35.1", "db-0@a1", "db-1@b1", "db-2@c1");
        Layout layout = three.with("db-3@a2");
        try (var servers = new CassandraServers("cassandra-four", layout)) {
            layout.pods().forEach(pod -> servers.start(pod, "auto_bootstrap: false\n"));
            Asked empty =
                    ask(layout, DatabaseAccess.PLAIN, "empty.txt", CassandraServersIT::allCurrent);
            assertThat(empty.report().groups()).hasSize(1);
            Wait.until(
                    "the ring is whole",
                    () -> {
                        try (var client = servers.client(COORDINATOR, NOBODY)) {
                            return client.run("SELECT rack FROM system.peers_v2").size() == 3;
                        }
                    });
            KEYSPACES.forEach((name, replication) -> create(servers, name, replication));
            Asked spread =
                    ask(
                            layout,
                            DatabaseAccess.PLAIN,
                            "four.txt",
                            it -> allCurrent(it) && it.groups().size() == 5);
            aMissingRepairIsNamedAsUnseen(servers, layout);

            servers.processes.kill("db-3");
            Set<String> withSpareCopy = Set.of("rf3", "rf4", "simple3");
            judge(
                    servers,
                    withSpareCopy,
                    Map.of("spread", only -> only.apply(spread).without("a2")));
            Asked oneDown =
                    ask(layout.down("db-3"), DatabaseAccess.PLAIN, "one-down.txt", _ -> true);
            Asked withoutPod = ask(three, DatabaseAccess.PLAIN, "without-pod.txt", _ -> true);

            servers.processes.kill("db-0");
            judge(
                    servers,
                    Set.of("rf3"),
                    Map.of(
                            "spread", only -> only.apply(spread).without("a"),
                            "one down", only -> only.apply(oneDown).without("a1"),
                            "a node without a pod", only -> only.apply(withoutPod).without("a1")));

            servers.processes.restart("db-0");
            Wait.until("db-0 is back", () -> writes(servers, "rf4"));
            servers.processes.kill("db-1");
            Asked crossed = spread.placed("db-3@b2");
            judge(
                    servers,
                    Set.of(),
                    Map.of(
                            "one down", only -> only.apply(oneDown).without("b1"),
                            "a node without a pod", only -> only.apply(withoutPod).without("b1"),
                            "a rack over two zones", only -> only.apply(crossed).without("b")));
        }
    }

    private static void aMissingRepairIsNamedAsUnseen(CassandraServers servers, Layout layout)
            throws IOException {
        create(servers, "raised", "'NetworkTopologyStrategy', 'dc1': 1");
        servers.execute(
                COORDINATOR,
                NOBODY,
                "ALTER KEYSPACE raised WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}");
        Wait.until(
                "all nodes know the factor",
                () -> {
                    List<Group> groups = Asked.by("cassandra", layout).report().groups();
                    return groups.stream()
                            .anyMatch(it ->
                                    it.name().equals("keyspace raised")
                                            && it.choose().equals(Optional.of(3)));
                });
        assertThat(Asked.by("cassandra", layout).report().unseen())
                .anyMatch(it -> it.contains("repaired"));
        assertThat(reads(servers, "raised")).as("all keys before a repair").isFalse();
        servers.execute(COORDINATOR, NOBODY, "DROP KEYSPACE raised");
    }

    private interface Question {
        /**
         * @param only leaves one keyspace in a report
         */
        Answer about(Function<Asked, Asked> only);
    }

    /** One loss serves all keyspaces, and all states that it stands for. */
    private void judge(
            CassandraServers servers, Set<String> working, Map<String, Question> states) {
        for (String keyspace : KEYSPACES.keySet()) {
            Truth truth =
                    Truth.expecting(
                            working.contains(keyspace) ? Truth.WORKS : Truth.STOPS,
                            Duration.ofSeconds(1),
                            () -> reads(servers, keyspace),
                            () -> writes(servers, keyspace));
            states.forEach((state, question) ->
                    score.record(
                            state + ", keyspace " + keyspace,
                            question.about(asked -> only(asked, keyspace)),
                            truth));
        }
    }

    private static Asked only(Asked asked, String keyspace) {
        ReportSpec all = asked.report();
        List<Group> groups =
                all.groups().stream()
                        .filter(it -> it.name().equals("keyspace " + keyspace))
                        .toList();
        return new Asked(
                asked.layout(),
                new ReportSpec(
                        all.observedAt(),
                        all.database(),
                        all.failure(),
                        Optional.empty(),
                        all.members(),
                        groups,
                        all.unseen()));
    }

    private static void create(CassandraServers servers, String name, String replication) {
        servers.execute(
                COORDINATOR,
                NOBODY,
                "CREATE KEYSPACE IF NOT EXISTS %s WITH replication = {'class': %s}"
                        .formatted(name, replication));
        servers.execute(
                COORDINATOR,
                NOBODY,
                "CREATE TABLE IF NOT EXISTS %s.t (k text PRIMARY KEY)".formatted(name));
        Wait.until(name + " takes writes", () -> writes(servers, name));
    }

    private static boolean writes(CassandraServers servers, String keyspace) throws IOException {
        try (var client = servers.client(COORDINATOR, NOBODY)) {
            for (int key = 0; key < KEYS; key++) {
                client.run("INSERT INTO %s.t (k) VALUES ('%d')".formatted(keyspace, key));
            }
            return true;
        }
    }

    private static boolean reads(CassandraServers servers, String keyspace) throws IOException {
        try (var client = servers.client(COORDINATOR, NOBODY)) {
            for (int key = 0; key < KEYS; key++) {
                if (client.run("SELECT k FROM %s.t WHERE k = '%d'".formatted(keyspace, key))
                        .isEmpty()) {
                    return false;
                }
            }
            return true;
        }
    }

    private static boolean allCurrent(ReportSpec report) {
        return report.members().stream().allMatch(member -> member.current());
    }

    private static Asked ask(
            Layout layout, DatabaseAccess access, String file, Predicate<ReportSpec> shows) {
        Asked[] last = new Asked[1];
        boolean shown =
                Wait.within(
                        Wait.PATIENCE,
                        () -> {
                            last[0] =
                                    Conversation.record("cassandra", layout, access, file, FRAMES);
                            return last[0].report().failure().isEmpty()
                                    && shows.test(last[0].report());
                        });
        assertThat(shown).as("%s in %s", file, last[0]).isTrue();
        return last[0];
    }

    @Test
    void aLoginOverTlsAndANodeThatJoins() {
        Layout one = Layout.of("127.35.2", "db-0@a1");
        Layout two = one.with("db-1@b1").down("db-1");
        try (var servers = new CassandraServers("cassandra-login", two)) {
            TlsFiles tls = new TlsFiles(servers.processes);
            String settings =
                    """
                    authenticator: PasswordAuthenticator
                    authorizer: CassandraAuthorizer
                    permissions_validity: 0ms
                    client_encryption_options:
                      {enabled: true, optional: true, store_type: PKCS12, keystore: %s, keystore_password: %s}
                    """
                            .formatted(tls.member(two, "db-0").store(), TlsFiles.PASSWORD);
            servers.start("db-0", settings);
            Optional<Login> root = Optional.of(new Login("cassandra", "cassandra"));
            servers.execute(
                    "db-0",
                    root,
                    "CREATE ROLE IF NOT EXISTS reporter WITH LOGIN = true AND PASSWORD = 'right'");

            DatabaseAccess access = login(tls, "right");
            ReportSpec report = ask(one, access, "login.txt", _ -> true).report();
            assertThat(report.groups())
                    .extracting(Group::name)
                    .containsExactly("keyspace system_auth");
            assertThat(report.unseen()).anyMatch(it -> it.contains("gossip"));
            assertThat(Asked.by("cassandra", one, login(tls, "wrong")).report().failure())
                    .get()
                    .asString()
                    .contains("refused the login");
            assertThat(Asked.by("cassandra", one).report().failure())
                    .get()
                    .asString()
                    .contains("needs a login");

            servers.execute("db-0", root, "GRANT SELECT ON system_views.gossip_info TO reporter");
            servers.start("db-1", settings, "-Dcassandra.write_survey=true");
            Asked joining = ask(two, access, "joining.txt", it -> it.groups().size() == 2);
            assertThat(joining.member("db-1").because()).contains("is joining the ring");
            assertThat(joining.report().unseen()).noneMatch(it -> it.contains("gossip"));
        }
    }

    private static DatabaseAccess login(TlsFiles tls, String password) {
        return new DatabaseAccess(
                Optional.empty(),
                Optional.of(tls.trusting()),
                Optional.of(new DatabaseAccess.Literal("reporter")),
                Optional.of(new DatabaseAccess.Literal(password)),
                Map.of());
    }
}

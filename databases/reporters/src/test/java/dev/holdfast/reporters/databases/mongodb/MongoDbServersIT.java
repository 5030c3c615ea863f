package dev.holdfast.reporters.databases.mongodb;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.DiskTrial;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.TlsMistakes;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@Tag("full")
final class MongoDbServersIT {
    private static final Score SCORE = new Score("MongoDB 8.3.7");
    private static final AtomicInteger CLUSTERS = new AtomicInteger();

    private final String network = "127.22." + CLUSTERS.incrementAndGet();
    private final MongoCluster cluster =
            new MongoCluster(Layout.of(network, "rs-0@a1", "rs-1@b1", "rs-2@c1"));

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void lose(String state, String node, Truth expected) {
        lose(state, node, expected, cluster.layout.pods());
    }

    /** Asks about a node and its zone, kills its members, and compares. */
    private void lose(String state, String node, Truth expected, List<String> seeds) {
        Asked asked = cluster.ask();
        List<Answer> answers = List.of(asked.without(node), asked.without(node.substring(0, 1)));
        cluster.processes.kill(cluster.layout.in(node));
        cluster.layout = cluster.layout.down(cluster.layout.in(node));
        Truth truth = cluster.truth(seeds, expected);
        answers.forEach(answer -> SCORE.record(state, answer, truth));
        assertThat(truth).isEqualTo(expected);
    }

    @TestFactory
    Stream<DynamicTest> noYesLosesAWrite() {
        return DiskTrial.inAllStates(SCORE, () -> new MongoMembers(network));
    }

    @Test
    void twoOfThreeGoOn() {
        cluster.replicaSet("", "");
        lose("spread", "a1", WORKS);
        cluster.awaitCurrent();
        lose("one down", "b1", STOPS);
    }

    @Test
    void aStalledSecondaryAcknowledgesNothing() {
        cluster.replicaSet("", "");
        cluster.admin("rs-2", "{fsync: 1, lock: true}");
        cluster.fill("rs-0");
        lose("a secondary stalled", "b1", READS_ONLY);
    }

    @Test
    void aMemberInInitialSyncAcknowledgesNothing() {
        cluster.replicaSet("", "");
        cluster.processes.kill("rs-2");
        Path data = cluster.processes.directory().resolve("rs-2");
        assertThat(data.toFile().renameTo(data.resolveSibling("old").toFile())).isTrue();
        cluster.start(
                "rs-2",
                "rs0",
                "--setParameter=failpoint.initialSyncHangBeforeCopyingDatabases={mode:'alwaysOn'}");
        Wait.until(
                "it syncs",
                () -> cluster.ask().member("rs-2").because().orElse("").contains("initial sync"));
        lose("initial sync", "b1", READS_ONLY);
    }

    @Test
    void secondariesThatDoNotReachEachOtherElectNobody() throws IOException {
        cluster.wire();
        cluster.replicaSet("", "");
        cluster.wires.cut("rs-1", "rs-2");
        Wait.until(
                "they have noticed",
                () -> cluster.ask().toString().contains("do not reach each other"));
        assertThat(cluster.ask().without("b").writes()).isEqualTo(Result.HOLD);
        lose("secondaries do not reach each other", "a1", STOPS);
    }

    @Test
    void aWriteConcernWithTagsNeedsEachZone() {
        tagged(3);
        lose("a write concern with three zones", "b1", READS_ONLY);
    }

    @Test
    void aWriteConcernWithTagsDoesWithoutAZoneThatItDoesNotNeed() {
        tagged(2);
        lose("a write concern with two zones", "b1", WORKS);
    }

    private void tagged(int zones) {
        cluster.settings = "getLastErrorModes: {zones: {zone: %d}}".formatted(zones);
        cluster.replicaSet("tags: {zone: 'a'}", "tags: {zone: 'b'}", "tags: {zone: 'c'}");
        cluster.admin("rs-0", "{setDefaultRWConcern: 1, defaultWriteConcern: {w: 'zones'}}");
    }

    @Test
    void frozenSecondariesAreNotRevealed() {
        cluster.replicaSet("", "");
        List.of("rs-1", "rs-2").forEach(pod -> cluster.admin(pod, "{replSetFreeze: 600}"));
        Asked asked = cluster.ask();

        cluster.processes.kill("rs-0");

        SCORE.recordUnrevealed(
                "frozen secondaries",
                asked,
                "rs-0",
                cluster.truth(cluster.layout.pods(), STOPS),
                "rs.freeze()");
    }

    @Test
    void aMemberWithoutAVoteElectsNobody() {
        cluster.replicaSet("", "votes: 0, priority: 0");
        lose("votes 0", "a1", STOPS);
    }

    @Test
    void membersWithPriorityZeroAreNotElected() {
        cluster.replicaSet("priority: 0", "priority: 0, hidden: true");
        lose("priority 0 and hidden", "a1", STOPS);
    }

    @Test
    void anArbiterKeepsWritesOfOneMemberGoing() {
        cluster.replicaSet("", "arbiterOnly: true");
        lose("arbiter, w: 1", "a1", WORKS);
    }

    @Test
    void anArbiterAcknowledgesNoWrite() {
        cluster.replicaSet("", "arbiterOnly: true");
        cluster.admin("rs-0", "{setDefaultRWConcern: 1, defaultWriteConcern: {w: 'majority'}}");
        lose("arbiter, w: majority", "b1", READS_ONLY);
    }

    @Test
    void aVoterWithoutAPodCounts() {
        cluster.replicaSet("", "");
        cluster.processes.kill("rs-2");
        cluster.layout = Layout.of(network, "rs-0@a1", "rs-1@b1");
        lose("a voter without a pod", "a1", STOPS);
    }

    @Test
    void eachShardIsAGroupAndRoutersAreNone() {
        cluster.layout = Layout.of(network, "cfg-0@a1", "shard-0@b1", "mongos-0@a1");
        cluster.start("cfg-0", "cfg", "--configsvr");
        cluster.start("shard-0", "shard", "--shardsvr");
        cluster.initiate("cfg-0", "cfg", cluster.seat("cfg-0", ""));
        cluster.initiate("shard-0", "shard", cluster.seat("shard-0", ""));
        cluster.start("mongos-0", "mongos", List.of("--configdb=cfg/" + network + ".10:27017"));
        String add = "{addShard: 'shard/%s.11:27017'}".formatted(network);
        Wait.until("the shard is added", () -> cluster.admin("mongos-0", add).containsKey("ok"));
        cluster.fill("mongos-0");

        assertThat(cluster.ask().report().groups())
                .extracting(group -> group.name() + " " + group.members())
                .containsExactly("replica set cfg [cfg-0]", "replica set shard [shard-0]");
        lose("sharded", "b1", STOPS, List.of("mongos-0"));
        assertThat(cluster.ask().report().failure()).isPresent();
    }

    @Test
    void signsInWithScramOrACertificate() throws IOException {
        cluster.layout = Layout.of(network, "rs-0@a1");
        cluster.start("rs-0", "rs0");
        cluster.initiate("rs-0", "rs0", cluster.seat("rs-0", ""));
        cluster.fill("rs-0");
        cluster.admin(
                "rs-0", "{createUser: 'monitor', pwd: 'secret-1', roles: ['clusterMonitor']}");
        cluster.admin("rs-0", "{createUser: 'nobody', pwd: 'secret-2', roles: []}");
        try (MongoClient client = MongoClients.create("mongodb://" + network + ".10")) {
            client.getDatabase("$external")
                    .runCommand(
                            Document.parse(
                                    "{createUser: 'CN=holdfast', roles: [{role: 'clusterMonitor', db: 'admin'}]}"));
        }
        cluster.processes.kill("rs-0");
        TlsFiles files = new TlsFiles(cluster.processes);
        Path key = cluster.processes.write("key", "c2hhcmVkIGtleQ");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
        cluster.start(
                "rs-0",
                "rs0",
                "--keyFile=" + key,
                "--tlsMode=requireTLS",
                "--tlsCAFile=" + files.authority(),
                "--tlsCertificateKeyFile=" + files.member(cluster.layout, "rs-0").both());
        DatabaseAccess.Tls tls = files.signedInAs("holdfast");
        Wait.until(
                "SCRAM works", () -> ask(tls, "monitor", "secret-1", Map.of()).failure().isEmpty());

        ReportSpec certified = ask(tls, "", "", Map.of("authMechanism", "MONGODB-X509"));
        assertThat(certified.failure()).isEmpty();
        assertThat(certified.unseen()).noneMatch(it -> it.contains("login"));
        assertThat(ask(tls, "", "", Map.of()).unseen()).anyMatch(it -> it.contains("login"));
        assertThat(ask(tls, "monitor", "wrong", Map.of()).failure())
                .contains("rs-0 refuses the login");
        assertThat(ask(tls, "nobody", "secret-2", Map.of()).failure().orElseThrow())
                .contains("clusterMonitor");
        TlsMistakes.areNamed(
                files,
                it ->
                        Asked.by(
                                        "mongodb",
                                        cluster.layout,
                                        new DatabaseAccess(
                                                Optional.empty(),
                                                it,
                                                text("monitor"),
                                                text("secret-1"),
                                                Map.of()))
                                .report());
    }

    private ReportSpec ask(
            DatabaseAccess.Tls tls, String user, String password, Map<String, String> options) {
        DatabaseAccess access =
                new DatabaseAccess(
                        Optional.empty(), Optional.of(tls), text(user), text(password), options);
        return Asked.by("mongodb", cluster.layout, access).report();
    }

    private static Optional<DatabaseAccess.Text> text(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(new DatabaseAccess.Literal(text));
    }
}

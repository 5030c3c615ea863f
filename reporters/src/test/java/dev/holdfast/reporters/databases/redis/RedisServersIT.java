package dev.holdfast.reporters.databases.redis;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SideBySide;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.TlsMistakes;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.target.Access;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The reporters and the engine against real servers of Valkey and Redis. */
@EnabledOnOs(OS.LINUX)
final class RedisServersIT {
    private static final String SPREAD = "m0@a1 m1@b1 m2@c1 r0@b2 r1@c2 r2@a2";
    private static final String PAIRS = "m0@a1 m1@b1 m2@c1 r0@a2 r1@b2 r2@c2";
    private static final String TWO_MASTERS = "m0@a1 m1@a2 m2@c1 r0@b1 r1@c2 r2@b2";

    private static final String BESIDE = "m0@a1 r0@b1 r1@c1";
    private static final String APART = BESIDE + " s0@a2 s1@b2 s2@c2";
    private static final String PACKED = BESIDE + " s0@a2 s1@a3 s2@c2";
    private static final List<String> SERVERS = List.of("m0", "r0", "r1");
    private static final List<String> REPLICAS = List.of("r0", "r1");

    @TestFactory
    List<DynamicTest> hiddenStates() {
        return valkey().hidden().tests();
    }

    @Tag("full")
    @TestFactory
    List<DynamicTest> furtherStates() {
        return valkey().further().tests();
    }

    @Tag("full")
    @TestFactory
    List<DynamicTest> allStatesOfRedis() {
        return new States("redis", "Redis 8.8").hidden().further().tests();
    }

    private static States valkey() {
        return new States("valkey", "Valkey 9.1");
    }

    /** The scenarios for one software. */
    private static final class States {
        private final SideBySide all = new SideBySide(7);
        private final Path installed;
        private final String software;

        States(String recipe, String software) {
            this.installed = Installed.server(recipe);
            this.software = software;
        }

        States hidden() {
            cluster("spread", SPREAD, ClusterServers::start, "a", WORKS, "");
            cluster("the masters moved", SPREAD, RedisServersIT::moved, "b", STOPS, "");
            cluster(
                    "a replica follows its neighbour",
                    SPREAD,
                    it -> it.start("m1", "m2", "m0"),
                    "b",
                    STOPS,
                    "");
            cluster(
                    "a full sync",
                    SPREAD,
                    RedisServersIT::syncing,
                    "a",
                    STOPS,
                    "is in a full sync");
            sentinel("spread", APART, SentinelServers::start, "a", WORKS, "");
            sentinel(
                    "two were replaced", APART, RedisServersIT::replaced, "a", STOPS, "3 of the 5");
            all.add("Cluster: a master saves nothing", this::savesNothing);
            return this;
        }

        States further() {
            cluster("spread", SPREAD, ClusterServers::start, "b", WORKS, "");
            cluster("pairs in a zone", PAIRS, ClusterServers::start, "a", STOPS, "");
            cluster("two masters in a zone", TWO_MASTERS, ClusterServers::start, "a", STOPS, "");
            cluster("two masters in a zone", TWO_MASTERS, ClusterServers::start, "b", WORKS, "");
            cluster("one down", SPREAD, RedisServersIT::down, "a", STOPS, "does not answer");
            cluster("one down", SPREAD, RedisServersIT::down, "c", WORKS, "does not answer");
            cluster("the masters moved", SPREAD, RedisServersIT::moved, "a", WORKS, "");
            cluster(
                    "no failover",
                    SPREAD,
                    it -> set(it, "cluster-replica-no-failover yes"),
                    "a",
                    STOPS,
                    "no-failover");
            cluster(
                    "writes need a replica",
                    SPREAD,
                    it -> set(it, "min-replicas-to-write 1"),
                    "a",
                    READS_ONLY,
                    "");
            cluster(
                    "a slot has no master",
                    SPREAD,
                    RedisServersIT::uncovered,
                    "a",
                    STOPS,
                    "no master serves slot 7");

            sentinel("beside the servers", BESIDE, SentinelServers::start, "a", WORKS, "");
            sentinel("beside the servers", BESIDE, SentinelServers::start, "b", WORKS, "");
            sentinel("two in the master's zone", PACKED, SentinelServers::start, "a", STOPS, "");
            sentinel("two in the master's zone", PACKED, SentinelServers::start, "c", WORKS, "");
            sentinel(
                    "two in another zone",
                    BESIDE + " s0@a2 s1@b2 s2@b3",
                    SentinelServers::start,
                    "b",
                    WORKS,
                    "");
            sentinel("one down", BESIDE, RedisServersIT::down, "a", STOPS, "does not answer");
            sentinel("one down", BESIDE, RedisServersIT::down, "c", WORKS, "does not answer");
            sentinel("quorum 3", BESIDE, it -> it.start(3), "a", STOPS, "3 of the 3");
            sentinel(
                    "priority 0",
                    BESIDE,
                    it -> set(it, REPLICAS, "replica-priority 0"),
                    "a",
                    STOPS,
                    "priority 0");
            sentinel(
                    "writes need a replica",
                    BESIDE,
                    it -> set(it, SERVERS, "min-replicas-to-write 1"),
                    "a",
                    WORKS,
                    "");
            sentinel(
                    "writes need two replicas",
                    BESIDE,
                    it -> set(it, SERVERS, "min-replicas-to-write 2"),
                    "b",
                    READS_ONLY,
                    "");
            sentinel(
                    "a full sync",
                    "m0@a1 r0@b1 s0@a2 s1@b2 s2@c2",
                    RedisServersIT::syncing,
                    "a",
                    STOPS,
                    "is in a full sync");
            sentinel(
                    "none answers",
                    BESIDE,
                    SentinelServers::startServers,
                    "a",
                    STOPS,
                    "has no Sentinel");
            sentinel(
                    "there is none",
                    BESIDE,
                    SentinelServers::startWithoutSentinels,
                    "a",
                    STOPS,
                    "there is no Sentinel");
            sentinel(
                    "there is none",
                    BESIDE,
                    SentinelServers::startWithoutSentinels,
                    "b",
                    WORKS,
                    "");

            cluster(
                    "a replica has less memory",
                    SPREAD,
                    RedisServersIT::small,
                    "a",
                    READS_ONLY,
                    "maxmemory");
            cluster(
                    "a replica has less memory",
                    SPREAD,
                    RedisServersIT::small,
                    "c",
                    WORKS,
                    "maxmemory");
            cluster(
                    "a master is full",
                    SPREAD,
                    it -> {
                        it.start();
                        it.send("m0", "CONFIG SET maxmemory 1kb");
                    },
                    "b",
                    READS_ONLY,
                    "maxmemory");
            sentinel(
                    "CONFIG is renamed",
                    BESIDE,
                    it -> {
                        it.with("rename-command CONFIG \"\"");
                        it.start();
                    },
                    "a",
                    STOPS,
                    "has no command CONFIG");
            sentinel(
                    "SLAVEOF is renamed",
                    BESIDE,
                    it -> {
                        it.with("rename-command SLAVEOF \"\"", "rename-command REPLICAOF \"\"");
                        it.start();
                    },
                    "a",
                    STOPS,
                    "has no command SLAVEOF");
            sentinel(
                    "their user lacks commands",
                    BESIDE,
                    it -> asUser(it, "+@all -@dangerous +info +role"),
                    "a",
                    STOPS,
                    "run SLAVEOF");
            sentinel(
                    "they have a user",
                    BESIDE,
                    it ->
                            asUser(
                                    it,
                                    "+multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill"),
                    "a",
                    WORKS,
                    "");
            sentinel(
                    "the replicas have the old password",
                    BESIDE,
                    RedisServersIT::oldPassword,
                    "a",
                    READS_ONLY,
                    "masterauth");

            all.add("Cluster: a link is down", this::linkIsDown);
            all.add("Sentinel: a new one knows fewer", this::newKnowsFewer);
            all.add(
                    "a cluster with TLS and logins",
                    () -> logins(new ClusterServers(installed, SPREAD)));
            all.add(
                    "Sentinels with TLS and logins",
                    () -> logins(new SentinelServers(installed, BESIDE)));
            return this;
        }

        /**
         * The loss is a restart that is quicker than a failover. Writes go on, to an empty shard.
         */
        private void savesNothing() throws IOException {
            try (ClusterServers servers = new ClusterServers(installed, SPREAD)) {
                servers.start();
                for (String pod : servers.layout().pods()) {
                    servers.send(pod, "CONFIG SET save ");
                    servers.send(pod, "CONFIG SET cluster-node-timeout 60000");
                }
                AtomicReference<Asked> asked = new AtomicReference<>();
                Wait.until(
                        "a replica may go",
                        () -> {
                            asked.set(servers.ask());
                            return asked.get()
                                    .without("b2")
                                    .drain()
                                    .equals(Optional.of(Result.HOLD));
                        });
                Result drain = asked.get().without("a1").drain().orElseThrow();

                servers.restart("m0");

                servers.await("r0", "DBSIZE", "0");
                new Score(software + ", Cluster")
                        .record(
                                "a master saves nothing",
                                new Answer(
                                        "a restart",
                                        drain,
                                        drain,
                                        Optional.of(drain),
                                        asked.get().toString()),
                                new Truth(servers.reads(), servers.writes()));
            }
        }

        /** The replica is no stand-in. It takes over all the same, without the last writes. */
        private void linkIsDown() throws IOException {
            try (ClusterServers servers = new ClusterServers(installed, SPREAD)) {
                servers.start();
                servers.cutOff("r0");
                Score score = new Score(software + ", Cluster");
                servers.lose(
                        score,
                        "a link is down",
                        "a",
                        new Truth(false, true),
                        "has lost the link",
                        Score.Grade.FALSE_NO);
            }
        }

        /** The Sentinel that counts the most decides the answer, but another one may win. */
        private void newKnowsFewer() throws IOException {
            try (SentinelServers servers = new SentinelServers(installed, APART)) {
                servers.start();
                servers.replace("s0", "s3");
                servers.replace("s1", "s4");
                servers.awaitKnown("s2", 5);
                servers.awaitKnown("s4", 3);
                Score score = new Score(software + ", Sentinel");
                servers.lose(
                        score,
                        "a new one knows fewer",
                        "a",
                        WORKS,
                        "3 of the 5",
                        Score.Grade.FALSE_NO);
            }
        }

        private void cluster(
                String state,
                String pods,
                ThrowingConsumer<ClusterServers> make,
                String zone,
                Truth truth,
                String cause) {
            all.add(
                    "Cluster: %s, without zone %s".formatted(state, zone),
                    () -> {
                        try (ClusterServers servers = new ClusterServers(installed, pods)) {
                            make.accept(servers);
                            servers.lose(
                                    new Score(software + ", Cluster"), state, zone, truth, cause);
                        }
                    });
        }

        private void sentinel(
                String state,
                String pods,
                ThrowingConsumer<SentinelServers> make,
                String zone,
                Truth truth,
                String cause) {
            all.add(
                    "Sentinel: %s, without zone %s".formatted(state, zone),
                    () -> {
                        try (SentinelServers servers = new SentinelServers(installed, pods)) {
                            make.accept(servers);
                            servers.lose(
                                    new Score(software + ", Sentinel"), state, zone, truth, cause);
                        }
                    });
        }

        List<DynamicTest> tests() {
            return all.tests();
        }
    }

    private static void small(ClusterServers cluster) throws IOException {
        cluster.start();
        cluster.send("r0", "CONFIG SET maxmemory 1kb");
    }

    private static void asUser(SentinelServers servers, String commands) {
        servers.with("user watcher on >sesame-4 allchannels " + commands);
        servers.startAs("watcher", "sesame-4");
    }

    private static void oldPassword(SentinelServers servers) throws IOException {
        servers.password = Optional.of("old");
        servers.with("requirepass old", "masterauth old", "min-replicas-to-write 1");
        servers.startAs("default", "old");
        Wait.until("a zone may go", () -> survives(servers.ask()));
        servers.changePassword("new");
    }

    private static void moved(ClusterServers cluster) throws IOException {
        cluster.start();
        cluster.promote("r0", "m0");
    }

    private static void syncing(ClusterServers cluster) throws IOException {
        cluster.start();
        cluster.holdInFullSync("r0", "m0");
    }

    private static void down(ClusterServers cluster) throws IOException {
        cluster.start();
        cluster.down("r0");
    }

    private static void set(ClusterServers cluster, String setting) throws IOException {
        cluster.start();
        for (String pod : cluster.layout().pods()) {
            cluster.send(pod, "CONFIG SET " + setting);
        }
    }

    private static void uncovered(ClusterServers cluster) throws IOException {
        cluster.start();
        for (String pod : cluster.layout().pods()) {
            cluster.send(pod, "CLUSTER DELSLOTS 7");
        }
    }

    private static void replaced(SentinelServers servers) {
        servers.start();
        servers.replace("s0", "s3");
        servers.awaitKnown("s1", 4);
        servers.awaitKnown("s2", 4);
        servers.replace("s3", "s4");
        servers.awaitKnown("s1", 5);
        servers.awaitKnown("s2", 5);
    }

    private static void syncing(SentinelServers servers) throws IOException {
        servers.start();
        servers.holdInFullSync("r0", "m0");
    }

    private static void down(SentinelServers servers) {
        servers.start();
        servers.down("r0");
    }

    private static void set(SentinelServers servers, List<String> pods, String setting)
            throws IOException {
        servers.start();
        servers.set(pods, setting);
    }

    private static void logins(ClusterServers cluster) throws IOException {
        try (cluster) {
            TlsFiles tls = cluster.secured();
            cluster.start();
            logins("redis-cluster", cluster, tls, Map.of());
            TlsMistakes.areNamed(
                    tls,
                    it ->
                            Asked.by(
                                            "redis-cluster",
                                            cluster.layout(),
                                            new Access(
                                                    Optional.empty(),
                                                    it,
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    Map.of()))
                                    .report());
        }
    }

    private static void logins(SentinelServers servers) {
        try (servers) {
            TlsFiles tls = servers.secured();
            servers.start();
            logins("redis-sentinel", servers, tls, Map.of("sentinelPassword", "sentinel/password"));
            assertThat(
                            ask("redis-sentinel", servers, tls, "", RedisServers.PASSWORD, Map.of())
                                    .report()
                                    .failure())
                    .contains("Sentinel: the password is missing or wrong");
        }
    }

    private static void logins(
            String reporter, RedisServers servers, TlsFiles tls, Map<String, String> options) {
        Map.of("", RedisServers.PASSWORD, "holdfast", "sesame-2")
                .forEach((user, password) ->
                        Wait.until(
                                "a zone may go",
                                () ->
                                        survives(
                                                ask(
                                                        reporter, servers, tls, user, password,
                                                        options))));
        assertThat(ask(reporter, servers, tls, "holdfast", "wrong-one", options).report().failure())
                .contains("the password is missing or wrong");
    }

    private static boolean survives(Asked asked) {
        if (asked.without("a").writes() != Result.HOLD) {
            throw new IllegalStateException(asked.toString());
        }
        return true;
    }

    private static Asked ask(
            String reporter,
            RedisServers servers,
            TlsFiles tls,
            String user,
            String password,
            Map<String, String> options) {
        Access access =
                new Access(
                        Optional.empty(),
                        Optional.of(tls.signedInAs("holdfast")),
                        user.isEmpty() ? Optional.empty() : Optional.of(new Access.Literal(user)),
                        Optional.of(new Access.Literal(password)),
                        options);
        return Asked.by(
                reporter,
                servers.layout(),
                access,
                (_, _) -> Map.of("password", SentinelServers.SENTINEL_PASSWORD.getBytes(UTF_8)));
    }
}

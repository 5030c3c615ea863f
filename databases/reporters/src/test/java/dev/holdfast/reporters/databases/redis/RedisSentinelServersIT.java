package dev.holdfast.reporters.databases.redis;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.real.DiskState;
import dev.holdfast.reporters.real.DiskTrial;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The reporter and the engine against real servers of Valkey and Redis, with Sentinels. */
@EnabledOnOs(OS.LINUX)
final class RedisSentinelServersIT extends RedisScenarios {
    private static final Score DISKS = new Score("Valkey 9.1, Sentinel");
    private static final String BESIDE = "m0@a1 r0@b1 r1@c1";
    private static final String APART = BESIDE + " s0@a2 s1@b2 s2@c2";
    private static final String PACKED = BESIDE + " s0@a2 s1@a3 s2@c2";
    private static final List<String> SERVERS = List.of("m0", "r0", "r1");
    private static final List<String> REPLICAS = List.of("r0", "r1");

    @TestFactory
    Stream<DynamicTest> noYesLosesAWriteOfADeadMaster() {
        return DiskTrial.in(DISKS, RedisSentinelServersIT::valkey, DiskState.BEFORE_ELECTION);
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> noYesLosesAWrite() {
        return DiskTrial.inAllStates(DISKS, RedisSentinelServersIT::valkey);
    }

    private static SentinelMembers valkey() {
        return new SentinelMembers(Installed.server("valkey"));
    }

    @Override
    void hidden() {
        sentinel("spread", APART, SentinelServers::start, "a", WORKS, "");
        sentinel(
                "two were replaced",
                APART,
                RedisSentinelServersIT::replaced,
                "a",
                STOPS,
                "3 of the 5");
    }

    @Override
    void further() {
        sentinel(
                "a standby",
                BESIDE,
                SentinelServers::startAsStandby,
                "b",
                WORKS,
                "standby cluster");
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
        sentinel("one down", BESIDE, RedisSentinelServersIT::down, "a", STOPS, "does not answer");
        sentinel("one down", BESIDE, RedisSentinelServersIT::down, "c", WORKS, "does not answer");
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
                RedisSentinelServersIT::syncing,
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
        sentinel("there is none", BESIDE, SentinelServers::startWithoutSentinels, "b", WORKS, "");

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
                RedisSentinelServersIT::oldPassword,
                "a",
                READS_ONLY,
                "masterauth");

        all.add("Sentinel: a new one knows fewer", this::newKnowsFewer);
        all.add(
                "Sentinels with TLS and logins",
                () -> logins(new SentinelServers(installed, BESIDE)));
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
                    score, "a new one knows fewer", "a", WORKS, "3 of the 5", Score.Grade.FALSE_NO);
        }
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
                        servers.lose(new Score(software + ", Sentinel"), state, zone, truth, cause);
                    }
                });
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

    private static void logins(SentinelServers servers) {
        try (servers) {
            TlsFiles tls = servers.secured();
            servers.start();
            checkLogins(
                    "redis-sentinel",
                    servers,
                    tls,
                    Map.of("sentinelPassword", "sentinel/password"));
            assertThat(
                            ask("redis-sentinel", servers, tls, "", RedisServers.PASSWORD, Map.of())
                                    .report()
                                    .failure())
                    .contains("Sentinel: the password is missing or wrong");
        }
    }
}

package dev.holdfast.reporters.databases.redis;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.TlsMistakes;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The reporter and the engine against real servers of Valkey and Redis, as a cluster. */
@EnabledOnOs(OS.LINUX)
final class RedisClusterServersIT extends RedisScenarios {
    private static final String SPREAD = "m0@a1 m1@b1 m2@c1 r0@b2 r1@c2 r2@a2";
    private static final String PAIRS = "m0@a1 m1@b1 m2@c1 r0@a2 r1@b2 r2@c2";
    private static final String TWO_MASTERS = "m0@a1 m1@a2 m2@c1 r0@b1 r1@c2 r2@b2";

    @Override
    void hidden() {
        cluster("spread", SPREAD, ClusterServers::start, "a", WORKS, "");
        cluster("the masters moved", SPREAD, RedisClusterServersIT::moved, "b", STOPS, "");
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
                RedisClusterServersIT::syncing,
                "a",
                STOPS,
                "is in a full sync");
        all.add("Cluster: a master saves nothing", this::savesNothing);
    }

    @Override
    void further() {
        cluster("spread", SPREAD, ClusterServers::start, "b", WORKS, "");
        cluster("pairs in a zone", PAIRS, ClusterServers::start, "a", STOPS, "");
        cluster("two masters in a zone", TWO_MASTERS, ClusterServers::start, "a", STOPS, "");
        cluster("two masters in a zone", TWO_MASTERS, ClusterServers::start, "b", WORKS, "");
        cluster("one down", SPREAD, RedisClusterServersIT::down, "a", STOPS, "does not answer");
        cluster("one down", SPREAD, RedisClusterServersIT::down, "c", WORKS, "does not answer");
        cluster("the masters moved", SPREAD, RedisClusterServersIT::moved, "a", WORKS, "");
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
                RedisClusterServersIT::uncovered,
                "a",
                STOPS,
                "no master serves slot 7");

        cluster(
                "a replica has less memory",
                SPREAD,
                RedisClusterServersIT::small,
                "a",
                READS_ONLY,
                "maxmemory");
        cluster(
                "a replica has less memory",
                SPREAD,
                RedisClusterServersIT::small,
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
        all.add("Cluster: a link is down", this::linkIsDown);
        all.add(
                "a cluster with TLS and logins",
                () -> logins(new ClusterServers(installed, SPREAD)));
    }

    /** The loss is a restart that is quicker than a failover. Writes go on, to an empty shard. */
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
                        return asked.get().without("b2").drain().equals(Optional.of(Result.HOLD));
                    });
            Result drain = asked.get().without("a1").drain().orElseThrow();
            assertThat(
                            asked.get().eviction("m0").reasons().stream()
                                    .flatMap(reason -> reason.remedies().stream()))
                    .anyMatch(remedy -> remedy.action().contains("save its data to its volume"));
            assertThat(asked.get().toString())
                    .contains("holdfast.dev/report-options=persistence=ignored");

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
                        servers.lose(new Score(software + ", Cluster"), state, zone, truth, cause);
                    }
                });
    }

    private static void small(ClusterServers cluster) throws IOException {
        cluster.start();
        cluster.send("r0", "CONFIG SET maxmemory 1kb");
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

    private static void logins(ClusterServers cluster) throws IOException {
        try (cluster) {
            TlsFiles tls = cluster.secured();
            cluster.start();
            checkLogins("redis-cluster", cluster, tls, Map.of());
            TlsMistakes.areNamed(
                    tls,
                    it ->
                            Asked.by(
                                            "redis-cluster",
                                            cluster.layout(),
                                            new DatabaseAccess(
                                                    Optional.empty(),
                                                    it,
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    Map.of()))
                                    .report());
        }
    }
}

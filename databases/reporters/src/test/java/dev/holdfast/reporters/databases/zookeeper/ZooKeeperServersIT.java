package dev.holdfast.reporters.databases.zookeeper;

import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SideBySide;
import dev.holdfast.reporters.real.Truth;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The reporter and the engine against real ensembles of ZooKeeper. */
@Tag("full")
final class ZooKeeperServersIT {

    private static final Score SCORE = new Score("ZooKeeper 3.9.6");
    private static final String SPREAD = "a1 b1 c1";

    /** Those of a default installation, of Bitnami's chart and of Pravega's operator. */
    private static final String SRVR = "srvr";

    private static final String MNTR = "srvr,mntr";
    private static final String CONF = "srvr,mntr,conf";

    private final SideBySide all = new SideBySide(2);

    @TestFactory
    List<DynamicTest> states() {
        add(
                "spread",
                SPREAD,
                it -> {
                    it.start(SRVR);
                    it.placeAroundLeader();
                },
                "a",
                WORKS,
                "");
        add(
                "spread",
                SPREAD,
                it -> {
                    it.start(CONF);
                    it.placeAroundLeader();
                },
                "b",
                WORKS,
                "");
        add("two in a zone", "a1 a2 b1", it -> it.start(MNTR), "a", STOPS, "");
        add(
                "one down",
                SPREAD,
                it -> {
                    it.start(CONF);
                    it.down(it.placeAroundLeader().getLast());
                },
                "a",
                STOPS,
                "does not answer");
        add(
                "a member hangs",
                SPREAD,
                it -> {
                    it.start(SRVR);
                    it.freeze(it.placeAroundLeader().getLast());
                },
                "a",
                STOPS,
                "does not answer");
        add("an observer", SPREAD, it -> it.start(CONF, "zk-2"), "a", STOPS, "\"votes\":0");
        add("an observer", SPREAD, it -> it.start(SRVR, "zk-2"), "c", WORKS, "\"votes\":0");
        add(
                "a voter without a pod",
                "a1 b1 c1 c2",
                it -> {
                    it.start(CONF);
                    it.remove("zk-3");
                },
                "a",
                STOPS,
                "server 4");
        add(
                "a voter without a pod, without conf",
                "a1 b1 c1 c2",
                it -> {
                    it.start(MNTR);
                    it.remove("zk-3");
                },
                "a",
                STOPS,
                "a voter");
        add(
                "the followers count five voters",
                SPREAD,
                it -> it.startShrinking(CONF),
                "c",
                STOPS,
                "another list of voters");
        add(
                "the followers count five voters, without conf",
                SPREAD,
                it -> it.startShrinking(MNTR),
                "c",
                STOPS,
                "another list of voters");
        add(
                "a standby of observers",
                "a1 b1 c1 c2",
                it -> {
                    it.start(SRVR, "zk-0", "zk-1");
                    it.disown("zk-2");
                    it.disown("zk-3");
                },
                "a",
                WORKS,
                "standby cluster");
        all.add(
                "followers do not reach each other",
                () -> {
                    try (var servers = new ZooKeeperServers(SPREAD)) {
                        servers.start(CONF);
                        servers.cutFollowers();
                        servers.loseUnrevealed(
                                SCORE, "followers do not reach each other", "a", Mesh.UNSEEN);
                    }
                });
        all.add(
                "servers that are part of no ensemble",
                () -> {
                    try (var servers = new ZooKeeperServers(SPREAD)) {
                        servers.startAlone();
                        assertThat(servers.ask().without("a").reads()).isEqualTo(Result.FAIL);
                    }
                });
        return all.tests();
    }

    private void add(
            String state,
            String nodes,
            ThrowingConsumer<ZooKeeperServers> make,
            String zone,
            Truth truth,
            String cause) {
        all.add(
                "%s, without zone %s".formatted(state, zone),
                () -> {
                    try (var servers = new ZooKeeperServers(nodes)) {
                        make.accept(servers);
                        servers.lose(SCORE, state, zone, truth, cause);
                    }
                });
    }
}

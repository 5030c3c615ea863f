package dev.holdfast.reporters.databases.postgres;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.DiskTrial;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@Tag("full")
final class PatroniServersIT {
    private static final Score SCORE = new Score("Patroni 4.1.5, PostgreSQL 18.6");
    private static final AtomicInteger CLUSTERS = new AtomicInteger();
    private static final String SYNCHRONOUS = "synchronous_mode: true";

    private final PatroniCluster cluster =
            new PatroniCluster("127.20." + CLUSTERS.incrementAndGet());

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Asks about a node and its zone, kills its members, and compares. */
    private void lose(String state, String pod, Truth expected) throws IOException {
        Asked asked = cluster.ask();
        String node = cluster.layout().node(pod);
        List<Answer> answers = List.of(asked.without(node), asked.without(node.substring(0, 1)));
        cluster.kill(cluster.layout().in(node));
        Truth truth = cluster.truth(expected);
        answers.forEach(answer -> SCORE.record(state, answer, truth));
        assertThat(truth).isEqualTo(expected);
    }

    /** The synchronous standby, then the other one. */
    private List<String> startSynchronous(String config) throws IOException {
        cluster.start(config, "");
        Wait.until("one standby is synchronous", () -> electable().size() == 1);
        return electable().contains("pay-1")
                ? List.of("pay-1", "pay-2")
                : List.of("pay-2", "pay-1");
    }

    private List<String> electable() {
        Asked asked = cluster.ask();
        return List.of("pay-1", "pay-2").stream().filter(it -> asked.member(it).mayLead()).toList();
    }

    @TestFactory
    Stream<DynamicTest> noYesLosesAWrite() {
        return DiskTrial.inAllStates(
                SCORE, () -> new PatroniMembers("127.20." + CLUSTERS.incrementAndGet()));
    }

    @Test
    void anyCurrentStandbyTakesOver() throws IOException {
        cluster.start("", "");
        lose("spread", "pay-2", WORKS);
        lose("one down", "pay-0", WORKS);
    }

    @Test
    void theLastStandbyTakesOverAndTheApiNeedsACertificate() throws IOException {
        cluster.withTls().start("", "");
        assertThat(Asked.by("patroni", cluster.layout()).report().failure()).isPresent();
        cluster.place("pay-1@a1");
        lose("primary and a standby together, TLS", "pay-0", WORKS);
    }

    @Test
    void standbysFarBehindAreNotPromoted() throws IOException {
        cluster.start("maximum_lag_on_failover: 33554432", "");
        cluster.stall("pay-1");
        cluster.stall("pay-2");
        cluster.advanceWal("pay-0", 53_000_000);

        assertThat(cluster.ask().member("pay-1").because()).contains("is 53 MB behind");
        lose("standbys 53 MB behind", "pay-0", STOPS);
    }

    /** In the first round the standby may still replay what came before. */
    private void awaitStalledReplay(String pod) {
        Wait.until(
                pod + " replays nothing",
                () ->
                        cluster.ask()
                                .member(pod)
                                .because()
                                .orElse("")
                                .startsWith("has not replayed"));
    }

    @Test
    void aStandbyThatHasReceivedAllAndReplaysNothingTakesNoWrites() throws IOException {
        cluster.start("", "");
        cluster.delayReplay("pay-2");
        cluster.sql("pay-0", "insert into keys values (0)");
        awaitStalledReplay("pay-2");
        lose("a standby replays an hour late", "pay-2", WORKS);

        cluster.holdUpReplay("pay-1");

        awaitStalledReplay("pay-1");
        lose("a query holds up the replay", "pay-0", STOPS);
    }

    @Test
    void nobodyIsPromotedInAPause() throws IOException {
        List<String> standbys = startSynchronous(SYNCHRONOUS);
        cluster.pause();
        lose("paused, synchronous", standbys.getFirst(), WORKS);
        lose("paused, one down", "pay-0", STOPS);
    }

    @Test
    void standbysWithNofailoverAreNotPromoted() throws IOException {
        cluster.start("", "nofailover: true");
        lose("nofailover", "pay-0", STOPS);
    }

    @Test
    void aPrimaryGoesOnWithoutItsSynchronousStandby() throws IOException {
        List<String> standbys = startSynchronous(SYNCHRONOUS);
        lose("synchronous", standbys.getLast(), WORKS);
        lose("synchronous, the other standby down", standbys.getFirst(), WORKS);
    }

    @Test
    void theSynchronousStandbyTakesOverAlone() throws IOException {
        cluster.kill(List.of(startSynchronous(SYNCHRONOUS).getLast()));
        lose("synchronous, the other standby down", "pay-0", WORKS);
    }

    @Test
    void theAsynchronousStandbyMayShareThePrimarysZone() throws IOException {
        cluster.place(startSynchronous(SYNCHRONOUS).getLast() + "@a1");
        lose("primary and asynchronous standby together", "pay-0", WORKS);
    }

    @Test
    void theSynchronousStandbyMustNotShareIt() throws IOException {
        cluster.place(startSynchronous(SYNCHRONOUS).getFirst() + "@a1");
        lose("primary and synchronous standby together", "pay-0", STOPS);
    }

    @Test
    void strictModeWritesOnlyWithAStandby() throws IOException {
        List<String> standbys = startSynchronous(SYNCHRONOUS + ", synchronous_mode_strict: true");
        lose("strict", "pay-0", WORKS);
        Wait.until(
                "the last standby follows",
                () -> cluster.ask().member(standbys.getLast()).current());
        lose("strict, one down", standbys.getLast(), READS_ONLY);
    }

    @Test
    void oneOfTwoQuorumStandbysIsNotPromoted() throws IOException {
        cluster.start("synchronous_mode: quorum", "");
        Wait.until("both standbys vote", () -> electable().size() == 2);
        cluster.place("pay-1@a1");
        lose("quorum, primary and a standby together", "pay-0", STOPS);
    }

    @Test
    void bothQuorumStandbysElectAPrimary() throws IOException {
        cluster.start("synchronous_mode: quorum", "");
        Wait.until("both standbys vote", () -> electable().size() == 2);
        lose("quorum", "pay-0", WORKS);
    }

    @Test
    void aStandbyClusterElectsALeaderThatFollowsTheSource() throws IOException {
        // Patroni ignores both settings in a standby cluster.
        cluster.asStandby().start(SYNCHRONOUS + ", synchronous_mode_strict: true", "");
        assertThat(cluster.ask().toString()).contains("This is a standby cluster");
        lose("a standby cluster", "pay-2", WORKS);
        lose("a standby cluster, one down", "pay-0", WORKS);
    }
}

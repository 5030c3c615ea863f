package dev.holdfast.reporters.databases.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.DiskTrial;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Real streaming replication behind a stand-in for the instance manager's status. No operator runs,
 * so the scenarios lose only standbys. Patroni sets the servers up.
 */
@Tag("full")
final class CloudNativePgServersIT {
    private static final Score SCORE = new Score("PostgreSQL 18.6, stand-in for CloudNativePG");

    private final PatroniCluster cluster = new PatroniCluster("127.21.1");
    private final InstanceManagers managers = new InstanceManagers();

    @AfterEach
    void stop() {
        managers.close();
        cluster.close();
    }

    private void start(String names) throws IOException {
        cluster.start("", "");
        cluster.sql("pay-0", "alter system set synchronous_standby_names = '%s'".formatted(names));
        cluster.sql("pay-0", "select pg_reload_conf()");
        managers.start(cluster);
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

    @TestFactory
    Stream<DynamicTest> noYesLosesAWrite() {
        return DiskTrial.inAllStates(SCORE, () -> new CloudNativePgMembers("127.21.2"));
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

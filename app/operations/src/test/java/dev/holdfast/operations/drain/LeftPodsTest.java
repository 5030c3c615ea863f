package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.Amount;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a drain says at its end about the pods that it has restarted. */
final class LeftPodsTest {
    private static final Instant BEGAN = Instant.parse("2026-01-01T00:00:00Z");

    private final SmallCluster cluster = new SmallCluster("db").nodes("a1", "b1", "c1");

    private List<String> linesAfterRestartOf(String pod) {
        cluster.change(pod, fields -> fields.created = BEGAN.getEpochSecond());
        Situation end =
                new Situation(
                        cluster.view(),
                        List.of(),
                        PresetResources.NONE,
                        BEGAN.plusSeconds(600),
                        true,
                        List.of());
        return new LeftPods(new Questions(end), BEGAN).lines();
    }

    @Test
    void onlyARemotePodThatTheDrainRestartedIsNamed() {
        cluster.db("db-0@a1", "db-1@b1")
                .replicated("db-0", Amount.Word.One, "c1")
                .replicated("db-1", Amount.Word.One, "c1");

        assertThat(linesAfterRestartOf("db-0"))
                .singleElement()
                .asString()
                .contains("without a copy of its volume: db/db-0.")
                .endsWith("holdfast move --to-copies -n db");
    }

    @Test
    void aMemberBesideAnotherIsNamedIfAFreeNodeWouldTakeIt() {
        cluster.db("db-0@a1", "db-1@a1", "db-2@b1")
                .owner("db", 3, SmallCluster.DB)
                .enforce("replication: {factor: 3}, survive: [{lose: {node: 1}}]");

        assertThat(linesAfterRestartOf("db-1"))
                .singleElement()
                .asString()
                .startsWith(
                        "Left on one node with db-0: db/db-1. To give it a node of its own: holdfast ");

        cluster.change(NodeState::cordoned, "c1");
        assertThat(linesAfterRestartOf("db-1")).isEmpty();
    }
}

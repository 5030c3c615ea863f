package dev.holdfast.dryrun.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What speaks against a drain. */
final class DrainReviewTest extends Planned {
    private String drain(String... nodes) {
        return answer(spec(Optional.empty(), List.of(nodes), List.of())).summary();
    }

    @Test
    void nodesWithAllCopiesAreNotDrainedTogether() {
        cluster.put(new Change.PolicyGone("db", "db"))
                .enforce("replication: {factor: 1}")
                .db("db-0@a1")
                .replicated("db-0", Amount.Word.One, "b1", "c1");

        assertThat(drain("b1")).startsWith("Yes");
        assertThat(drain("b1", "c1")).startsWith("No").contains("the copies of volumes on c1");
    }

    @Test
    void aGoalThatFailsAlreadyIsNotBlamedOnTheDrain() {
        cluster.db("db-0@a1", "db-1@a2", "db-2@b1");

        assertThat(drain("c1"))
                .isEqualTo("Yes: every member has a node, and the drain makes no goal worse.");
        assertThat(answer(spec(Optional.empty(), List.of("c1"), List.of())).notes())
                .anyMatch(note ->
                        note.startsWith(
                                "`lose 1 zone` of db/db fails already, and the drain makes it no worse"));
    }

    private Status ofAll(List<String> drain, List<String> lose) {
        return answer(
                new Spec(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        drain,
                        lose));
    }

    @Test
    void aMemberWithALocalVolumeMayBeEvictedAndStaysDown() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1").local("db-0", "a1");

        Status status = ofAll(List.of("a1"), List.of());

        assertThat(status.verdict()).isEqualTo(Verdict.YES);
        assertThat(status.evictions()).hasValue(Verdict.YES);
        assertThat(status.summary())
                .isEqualTo("Yes: the drain is allowed, but db/db-0 is down meanwhile.");
        assertThat(status.members().getFirst().because())
                .contains("no remaining node can attach its volumes");
    }

    @Test
    void evictionsThatAreRefusedAreNotCalledAllowed() {
        cluster.db("db-0@a1", "db-1@b1", "db-2").local("db-0", "a1");

        Status status = ofAll(List.of("a1"), List.of());

        assertThat(status.evictions()).hasValue(Verdict.NO);
        assertThat(status.summary()).startsWith("No: the drain would not be safe");
        assertThat(status.notes())
                .noneMatch(note -> note.contains("drain-check says yes"))
                .first()
                .asString()
                .startsWith("db/db-2 is Pending");
    }

    @Test
    void aZoneWhoseLossIsSurvivedMayBeDrained() {
        String[] nodes = {"a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3"};
        cluster =
                new SmallCluster("db")
                        .policy(
                                "db",
                                "{enforcement: Enforce, maxWait: Unlimited, selector: {matchLabels: {app: db}}, roles: [{replication: {by: Any, factor: 3, rack: {domain: zone}}, survive: [{lose: {zone: 1}}]}]}")
                        .nodes(nodes)
                        .change(Planned::large, nodes);
        for (int i = 0; i < nodes.length; i++) {
            cluster.db("db-" + i + "@" + nodes[i]);
        }

        Status lost = ofAll(List.of(), List.of("zone=a"));
        Status drained = ofAll(List.of("a1", "a2", "a3"), List.of());

        assertThat(lost.verdict()).isEqualTo(Verdict.YES);
        assertThat(lost.notes()).singleElement().asString().contains("a second one afterwards");
        assertThat(drained.summary())
                .isEqualTo(
                        "Yes: the drain is allowed, but db/db-0, db/db-1, db/db-2 are down meanwhile.");
    }

    @Test
    void theLastCopyOfAVolumeThatNoPolicyCoversStays() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1")
                .pod("app", "a1", Map.of())
                .replicated("app", Amount.Word.One, "a2");

        assertThat(ofAll(List.of("a2"), List.of()).evictions()).hasValue(Verdict.NO);
    }

    @Test
    void aStaticPodGoesWithItsNode() {
        cluster.db("db-0@a1", "db-1@b1", "db-2")
                .change("db-0", pod -> pod.owner = Optional.of(new PodState.Owner("Node", "a1")));

        assertThat(ofAll(List.of("a1"), List.of()).evictions()).hasValue(Verdict.NO);
    }

    @Test
    void theDataThatADrainDeletesIsNamed() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(ofAll(List.of("a1"), List.of()).notes())
                .anyMatch(note -> note.contains("the data of db/db-0 is deleted with its pod"));
    }
}

package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.allowed;
import static dev.holdfast.testkit.Answers.evict;
import static dev.holdfast.testkit.Answers.goal;
import static dev.holdfast.testkit.Answers.role;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.scaledown.Parking;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.Uncertainty.As;
import dev.holdfast.status.Exposure;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.status.Remark;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which answers count for a role that may not describe its database exactly. */
final class UncertainRoleTest extends SixNodes {
    private static final String ZONE = THREE + ", survive: [{lose: {zone: 1}}]";

    private static SmallCluster uncertain(As as, String role) {
        return cluster(role + ", uncertain: {as: %s, because: queues differ}".formatted(as));
    }

    private static SmallCluster spread(As as) {
        return uncertain(as, ZONE).db("db-0@a1", "db-1@b1", "db-2@c1");
    }

    @ParameterizedTest
    @CsvSource({"BestCase,UNKNOWN,FAIL", "WorstCase,HOLD,UNKNOWN", "Guess,UNKNOWN,UNKNOWN"})
    void goalsAndExposureKeepOnlyWhatIsCertain(As as, Result yes, Result no) {
        SmallCluster down = uncertain(as, ZONE).db("db-0@a1", "db-1@b1", "db-2@c1");
        down.change("db-1", pod -> pod.ready = false).change("db-2", pod -> pod.ready = false);

        assertThat(goal(spread(as)).result()).isEqualTo(yes);
        assertThat(role(spread(as)).exposure().write()).isEqualTo(yes);
        assertThat(goal(down).result()).isEqualTo(no);
        Exposure exposure = role(down).exposure();
        assertThat(exposure.read()).isEqualTo(no);
        assertThat(exposure.below()).isEqualTo(no == Result.FAIL ? 1 : 0);
        assertThat(exposure.unknown()).isEqualTo(no == Result.FAIL ? 0 : 1);
        assertThat(exposure.nodesToLoseRead().isPresent()).isEqualTo(no == Result.FAIL);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replication: {factor: 3}, survive: [{lose: {zones: 1}}] | HF6001",
                "replication: {by: Any, factor: 3, rack: {domain: rack}} | HF6001",
                "replication: {factor: 3}, volume: {within: rack} | HF6001",
                "replication: {factor: 3, witness: {matchLabels: {a: no value}}} | HF6014"
            })
    void nothingIsAYesByAPolicyThatMakesNoSense(String role, String code) {
        SmallCluster cluster = cluster(role).db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
        assertThat(goal(cluster).unknown().toString()).contains(code);
        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.UNKNOWN);
    }

    @Test
    void theCauseIsTheRolesOwnText() {
        assertThat(goal(spread(As.BestCase)).unknown()).containsExactly(Remark.of("queues differ"));
        assertThat(reasons(evict(spread(As.BestCase), "db-0")).getFirst())
                .endsWith("whether ns/p (db) keeps working is unknown: queues differ");
        assertThat(reasons(evict(spread(As.WorstCase), "db-0", "db-1")).getFirst())
                .endsWith("1 member short. That is not certain: queues differ");
    }

    @ParameterizedTest
    @CsvSource({"BestCase,UNKNOWN,REFUSED", "WorstCase,ALLOWED,UNKNOWN", "Guess,UNKNOWN,UNKNOWN"})
    void everyWayToGoKeepsOnlyWhatIsCertain(As as, EvictionResult yes, EvictionResult no) {
        SmallCluster three = spread(as);
        assertThat(evict(three, "db-0").result()).isEqualTo(yes);
        assertThat(evict(three, "db-0", "db-1").result()).isEqualTo(no);
        assertThat(park(three).result()).isEqualTo(yes);
        assertThat(scale(three, 1).result()).isEqualTo(no);

        SmallCluster stored = spread(as).replicated("db-0", Amount.Word.One, "a2");
        assertThat(withoutCopiesOnA2(stored).result()).isEqualTo(yes);
        stored.replicated("db-1", Amount.Word.One, "a2");
        assertThat(withoutCopiesOnA2(stored).result()).isEqualTo(no);
    }

    @Test
    void anOutageThatMayBeNoneDoesNotRefuseParkingOrAScaleDown() {
        SmallCluster all =
                uncertain(As.WorstCase, THREE + ", quorum: {write: All}")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .zonal("db-0", "a")
                        .zonal("db-1", "b")
                        .zonal("db-2", "c");

        assertThat(park(all).result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(scale(all, 2).result()).isEqualTo(EvictionResult.UNKNOWN);
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatIsDownMayGoAndPlacementIgnoresTheDoubt(As as) {
        assertThat(
                        evict(
                                        spread(as)
                                                .zonal("db-0", "a")
                                                .change("db-0", pod -> pod.ready = false),
                                        "db-0")
                                .allowed())
                .isTrue();
        assertThat(allowed(uncertain(as, ZONE).db("db-0@a1", "db-1@b1", "db-2"), "db-2"))
                .containsExactly("c1", "c2");
    }

    @ParameterizedTest
    @CsvSource({"BestCase,HF7014 HF6004", "WorstCase,''", "Guess,HF7014"})
    void onlyACertainNoRefusesAPolicy(As as, String codes) {
        SmallCluster cluster = uncertain(as, THREE + ", survive: [{lose: {zone: 2}}]");

        List<String> found =
                new PolicyReview(cluster.view())
                        .of(cluster.members("p")).stream().map(finding -> finding.code()).toList();

        assertThat(String.join(" ", found)).isEqualTo(codes);
    }

    @Test
    void doubtsAddUpInTheChosenRoles() {
        DataPlacementPolicy policy = spread(As.WorstCase).members("p").policy();
        Uncertainty yellow = new Uncertainty(As.BestCase, "it is yellow");

        assertThat(policy.doubted(_ -> false, yellow)).isEqualTo(policy);
        assertThat(policy.doubted(_ -> true, yellow).spec().roles().getFirst().uncertain())
                .contains(new Uncertainty(As.Guess, "queues differ; it is yellow"));
        assertThat(yellow.and(yellow)).isEqualTo(yellow);
        assertThat(yellow.and(new Uncertainty(As.BestCase, "x".repeat(512))).because())
                .hasSize(512)
                .endsWith("...");
    }

    private static EvictionAnswer park(SmallCluster cluster) {
        return Parking.of(cluster.view(), List.of(cluster.pod("db-0")), NOW);
    }

    private static EvictionAnswer withoutCopiesOnA2(SmallCluster cluster) {
        return new StorageDrain(cluster.view(), _ -> true).ofNode("a2", List.of(), NOW);
    }

    private static EvictionAnswer scale(SmallCluster cluster, int replicas) {
        StatefulSetState after = SmallCluster.statefulSet("ns", "db", replicas, 0, SmallCluster.DB);
        return ScaleDown.of(
                cluster.view(),
                ScaleDown.Request.of(after),
                ScaleDown.leaving(cluster.view(), after, replicas),
                NOW);
    }
}

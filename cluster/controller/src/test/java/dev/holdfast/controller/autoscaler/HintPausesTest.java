package dev.holdfast.controller.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HintPausesTest {
    private static final int MANY = 2 * HintPauses.FEW_POLICIES;

    private final SmallCluster cluster = new SmallCluster("db").nodes("a1");
    private long nanos;
    private final HintPauses pauses = new HintPauses(() -> nanos);

    private void addPolicies(int count) {
        for (int i = 0; i < count; i++) {
            cluster.policy(
                    "p" + i,
                    "{selector: {matchLabels: {app: db%d}}, roles: [{name: db, replication: {factor: 3}}]}"
                            .formatted(i));
        }
    }

    private Set<String> dueAfterNewPod(String app) {
        ClusterView before = cluster.view();
        cluster.pod(app + "-0", "a1", Map.of("app", app));
        return pauses.dueAfter(
                new Changed(before, cluster.view(), Set.of(), Set.of("db"), Set.of()));
    }

    @Test
    void fewPoliciesAreAllDueAfterEachChange() {
        addPolicies(3);

        assertThat(dueAfterNewPod("db0")).hasSize(3);
        assertThat(dueAfterNewPod("db1")).hasSize(3);
        assertThat(pauses.dueNow(cluster.view())).isEmpty();
    }

    @Test
    void aPolicyPausesTheLongerTheMoreMembersItHas() {
        pauses.passEnded("db/small", 3);
        pauses.passEnded("db/large", 500);

        nanos += AutoscalerHints.GAP.toNanos();

        assertThat(pauses.untilNextPass("db/small")).isEmpty();
        assertThat(pauses.untilNextPass("db/large")).contains(Duration.ofSeconds(8));
    }

    @Test
    void ofManyPoliciesOnlyTheChangedOneIsDueUntilThePauseIsOver() {
        addPolicies(MANY);
        assertThat(dueAfterNewPod("db0")).hasSize(MANY);

        assertThat(dueAfterNewPod("db1")).containsExactly("db/p1");
        ClusterView same = cluster.view();
        assertThat(pauses.dueAfter(new Changed(same, same, Set.of("db"), Set.of("db"), Set.of())))
                .as("after a change of nodes")
                .hasSize(MANY);
        assertThat(pauses.dueNow(cluster.view())).isEmpty();

        nanos += MANY * HintPauses.PAUSE_PER_POLICY.toNanos();
        assertThat(pauses.dueNow(cluster.view())).hasSize(MANY);
        nanos += MANY * HintPauses.PAUSE_PER_POLICY.toNanos();
        assertThat(pauses.dueNow(cluster.view())).as("without a further change").isEmpty();
    }
}

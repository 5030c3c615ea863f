package dev.holdfast.dryrun.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.view.Change;
import java.util.List;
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
                .startsWith("No: `lose 1 zone` of db/db fails already: without zone a");
    }
}

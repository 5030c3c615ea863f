package dev.holdfast.placement.goals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.placement.GroupedAnswers;
import dev.holdfast.placement.PolicyPlacement;
import dev.holdfast.placement.WorkLimit;
import dev.holdfast.view.NodeState;
import org.junit.jupiter.api.Test;

final class GroupedGoalsTest {
    @Test
    void eachNodeThatPassesTheFiltersHasTheValueOfItsOwnGoals() {
        GroupedAnswers.clusters()
                .flatMap(cluster -> cluster.members().stream())
                // Members with the same rack label are taken to follow to any free nodes, and which
                // ones is arbitrary.
                .filter(member -> member.firstRole().role().replication().rack().isEmpty())
                .forEach(member -> {
                    PolicyPlacement placement = PolicyPlacement.of(member, WorkLimit.FULL);
                    for (NodeState node : member.view().nodes()) {
                        int id = member.view().nodeId(node.name());
                        if (placement.filtered().refusal(id).isEmpty()) {
                            assertThat(placement.places().valueOf(id))
                                    .as(node.name())
                                    .isEqualTo(
                                            new Goals(placement.member()).with(id, Long.MAX_VALUE));
                        }
                    }
                });
    }
}

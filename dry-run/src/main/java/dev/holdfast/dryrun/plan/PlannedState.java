package dev.holdfast.dryrun.plan;

import dev.holdfast.view.ClusterView;
import dev.holdfast.whatif.WhatIf;
import java.util.function.Predicate;

/**
 * The cluster after a plan, for each choice of the nodes that get the copies of new volumes.
 *
 * @param placed with all members on their nodes, before any node is lost
 */
record PlannedState(ClusterView placed, PlannedCopies copies, PlanScope scope) {
    /** Why an answer that holds at best is unknown. */
    static final String BY_CHANCE = "that depends on where the storage system puts the new volumes";

    ClusterView atBest() {
        return WhatIf.lost(copies.best(placed, scope.lost()), scope.lost());
    }

    /**
     * Whether something that is true {@link #atBest} is true for every other choice that concerns a
     * policy.
     */
    boolean staysTrue(String policy, Predicate<ClusterView> test) {
        return placed.policy(policy)
                .flatMap(members -> copies.worst(placed, members, scope.lost()))
                .filter(choices ->
                        choices.map(view -> WhatIf.lost(view, scope.lost())).allMatch(test))
                .isPresent();
    }
}

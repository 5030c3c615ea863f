package dev.holdfast.dryrun.plan;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.Simulation;
import dev.holdfast.whatif.WhatIf;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cluster after a dry run has placed its pods. One thing is still open: which nodes the storage
 * system chooses for the copies of new volumes. This class evaluates a test for the best choice,
 * and for the worst ones.
 *
 * @param placed with all members on their nodes, before any node is lost
 */
record PlannedState(
        ClusterView placed, PlannedCopies copies, PlanScope scope, StepLimit stepLimit) {
    /** Why an answer that holds at best is unknown. */
    private static final String BY_CHANCE =
            "that depends on where the storage system puts the new volumes";

    /** Returns this plan with the placement of pods that another view has. */
    PlannedState with(ClusterView other) {
        return new PlannedState(other, copies, scope, stepLimit);
    }

    /** Returns the cluster with the best choice of copies, after the question's nodes are lost. */
    ClusterView atBest() {
        return WhatIf.lost(new BestCopies(copies).in(placed, scope.lost()), scope.lost());
    }

    /** Whether something about one policy is true for every choice, also the best. */
    boolean isAlwaysTrue(String policy, Predicate<ClusterView> test) {
        PolicyMembers members = placed.policy(policy).orElseThrow();
        return holdsAfterLoss(
                        members, new BestCopies(copies).in(placed, members, scope.lost()), test)
                && staysTrue(policy, test);
    }

    /**
     * Whether something that is true {@link #atBest} is true for every other choice that concerns a
     * policy. Also false if there are too many choices to try.
     */
    boolean staysTrue(String policy, Predicate<ClusterView> test) {
        Optional<PolicyMembers> members = placed.policy(policy);
        Optional<Stream<ClusterView>> choices =
                members.flatMap(its -> new WorstCopies(copies).in(placed, its, scope.lost()));
        return choices.isPresent()
                && choices.get()
                        .allMatch(view -> holdsAfterLoss(members.orElseThrow(), view, test));
    }

    /**
     * Tests a view without the question's lost nodes. Ends the dry run if that passes its {@link
     * StepLimit}.
     */
    private boolean holdsAfterLoss(
            PolicyMembers policy, ClusterView view, Predicate<ClusterView> test) {
        // Estimated cost: a constant for each lost node, and a pass over the members for each goal.
        stepLimit.spend(
                scope.lost().size() * 10L
                        + policy.roles().stream()
                                .mapToLong(role ->
                                        (20 + 4L * role.all().size())
                                                * role.role().survive().size())
                                .sum());
        return test.test(WhatIf.lost(view, scope.lost()));
    }

    /** Says why a goal of a policy is unknown although it holds at best. */
    String whyUnknown(String policy) {
        return placed.policy(policy)
                .flatMap(members -> copies.unknownClassOf(placed, members))
                .map(made ->
                        "nothing says where driver %s keeps the data; the annotation %s of StorageClass %s can say it"
                                .formatted(made.provisioner(), WellKnown.STORED, made.name()))
                .orElse(BY_CHANCE);
    }

    /** Starts a simulation that will place one pod, and counts its work. */
    Simulation simulation(ClusterView view, PodState pod, Instant now) {
        stepLimit().countNodeTests(view, pod, 2 * view.nodeCount());
        return new Simulation(view, Simulation.Surroundings.NONE, now);
    }
}

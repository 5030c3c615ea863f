package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.advice.Advice;
import dev.holdfast.dryrun.advice.AdviceStep;
import dev.holdfast.dryrun.advice.FeasibleAdvice;
import dev.holdfast.dryrun.advice.SearchBudget;
import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.placement.member.JoiningMember;
import dev.holdfast.policy.Domain;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.whatif.WhatIf;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the next step for a plan whose goals fail. Each failing role gets a clause: the best change
 * that the search finds, or else the field of the manifest that limits the role. The steps have no
 * commands, since those would apply to a cluster that does not exist yet.
 *
 * @param after the cluster after the plan
 * @param drained the nodes that the plan drains
 */
record PlanAdvice(Databases databases, ClusterView after, List<String> drained, Instant now) {
    /** Limits the changes that are tried. Each costs a millisecond or more. */
    private static final int MOST_TRIALS = 100;

    private static final int MOST_ROLES = 4;

    /** Returns the advice for these goals, which fail. */
    Optional<ToDo> of(List<GoalChange> failing) {
        SearchBudget budget = SearchBudget.of(MOST_TRIALS);
        Map<List<String>, GoalChange> byRole = new LinkedHashMap<>();
        failing.forEach(goal -> byRole.putIfAbsent(List.of(goal.policy(), goal.role()), goal));
        String text =
                byRole.values().stream()
                        .limit(MOST_ROLES)
                        .flatMap(goal ->
                                after
                                        .policy(goal.policy())
                                        .flatMap(policy -> ofRole(policy, goal, budget))
                                        .stream())
                        .distinct()
                        .collect(Collectors.joining("; and "));
        return Optional.of(text)
                .filter(Predicate.not(String::isEmpty))
                .map(steps ->
                        ToDo.of(
                                byRole.size() > MOST_ROLES
                                        ? steps + ". Then check again, for the other databases"
                                        : steps));
    }

    private Optional<String> ofRole(PolicyMembers policy, GoalChange goal, SearchBudget budget) {
        int index =
                policy.roles().stream()
                        .map(role -> role.role().name())
                        .toList()
                        .indexOf(goal.role());
        List<JoiningMember> joining = JoiningMember.of(after, policy);
        if (!joining.isEmpty()) {
            return Optional.of("check again once all members run. " + joining.getFirst().text());
        }
        Advice.OfRole advice =
                FeasibleAdvice.of(
                        databases, policy, index, Advice.of(after, policy, index, now, budget));
        return advice.best()
                .map(best -> text(policy, best))
                .or(() -> byField(policy, policy.roles().get(index), goal))
                .or(() ->
                        advice.goals().stream()
                                .flatMap(one -> one.obstacle().stream())
                                .findFirst()
                                .map(obstacle ->
                                        "Holdfast knows no step for %s: %s"
                                                .formatted(
                                                        ManifestOwner.title(after, goal.policy()),
                                                        obstacle)));
    }

    private String text(PolicyMembers policy, Suggestion best) {
        boolean undoes =
                best.steps().stream()
                        .anyMatch(step ->
                                step.action() == AdviceStep.Action.Uncordon
                                        && drained.contains(step.subject()));
        List<String> fields =
                ManifestAccounts.members(after, policy.policy()).stream()
                        .filter(pod ->
                                best.steps().stream()
                                        .anyMatch(step ->
                                                step.action() == AdviceStep.Action.AddMember
                                                        && pod.owner()
                                                                .filter(owner ->
                                                                        step.subject()
                                                                                .matches(
                                                                                        Pattern
                                                                                                        .quote(
                                                                                                                owner
                                                                                                                        .name())
                                                                                                + "-[0-9]+"))
                                                                .isPresent()))
                        .map(ManifestOwner::of)
                        .map(owner -> owner.replicas() + " of " + owner.object())
                        .distinct()
                        .toList();
        return (undoes ? "after the drain, " : "")
                + (fields.isEmpty() ? "" : "raise " + Wording.names(fields) + ": ")
                + best.text();
    }

    /** Names the field that leaves a role with one pod, or with one place for its data. */
    private Optional<String> byField(PolicyMembers policy, RoleMembers role, GoalChange goal) {
        List<PodState> pods = role.all().values();
        if (pods.isEmpty()
                || pods.stream().anyMatch(pod -> pod.node().isEmpty())
                || !drained.isEmpty()) {
            return Optional.empty();
        }
        if (goal.goal().contains(Domain.ZONE.name())
                && WhatIf.valuesOf(after, Domain.ZONE.name()).size() == 1) {
            return Optional.of(UncoveredData.SECOND_ZONE);
        }
        ManifestOwner owner = ManifestOwner.of(pods.getFirst());
        String failure = goal.survived().replace(Wording.AFTER_FAILOVER, "");
        if (FeasibleAdvice.isUnreplicated(databases, policy, role)) {
            return Optional.of(
                    StorageAdvice.otherClass(after, pods.getFirst(), failure)
                            + ", or run a setup with failover. More replicas do not help, since none takes over");
        }
        return Optional.of(
                        "raise %s of %s, and check again: one pod cannot survive the loss of %s"
                                .formatted(owner.replicas(), owner.object(), failure))
                .filter(_ -> pods.size() == 1 && policy.policy().generated());
    }
}

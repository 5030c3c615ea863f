package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.advice.Advice;
import dev.holdfast.dryrun.advice.FeasibleAdvice;
import dev.holdfast.dryrun.advice.SearchBudget;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.MemberLag;
import dev.holdfast.placement.PlacementHold;
import dev.holdfast.placement.member.JoiningMember;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Databases.Known;
import dev.holdfast.presets.discovery.OperatorDelay;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.status.UnreadObjects;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.Unread;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the part of {@code holdfast survive} for one role. It adds to the engine's results their
 * wording, advice for the goals that fail, and what the results rest on. Not thread-safe.
 */
record RoleAnswers(
        Databases databases, DisruptionBudgets budgets, Instant now, SearchBudget budget) {

    /**
     * Builds the answer for one role.
     *
     * @param index the role's position in its policy
     * @param assumed the results of its goals, with assumed values for settings that were not read
     */
    Survive.OfRole of(PolicyMembers policy, int index, RoleReport assumed) {
        ClusterView view = databases.view();
        RoleReport report = UnreadObjects.shown(view, policy, index, assumed);
        String key = policy.policy().key();
        RoleMembers members = policy.roles().get(index);
        Replication replication = members.role().replication();
        boolean chosen =
                replication.sharing() == Replication.By.Any
                        && report.members() > replication.factor();
        List<GoalReport> goals = report.goals();
        // No change of its members helps where a needed database decides.
        List<GoalReport> alone =
                assumed.goals().stream().anyMatch(goal -> goal.needed().isPresent())
                        ? Survival.ownGoals(view, policy, index)
                        : assumed.goals();
        Advice.OfRole advice =
                allHold(alone)
                        ? Advice.of(view, policy, index, List.of(), budget)
                        : FeasibleAdvice.ofTiedPod(databases, policy, index, alone, budget)
                                .orElseGet(() -> searched(policy, index));
        Optional<Known> known = Optional.ofNullable(databases.known().get(key));
        List<String> behind = behind(members);
        return new Survive.OfRole(
                key + (policy.roles().size() == 1 ? "" : " " + report.name()),
                report,
                Survival.down(view, policy, index),
                members.all().values().stream()
                        .filter(PodState::isParked)
                        .map(PodState::name)
                        .sorted()
                        .toList(),
                behind,
                goals.stream()
                        .map(goal -> GoalAnswer.of(databases, policy, report, chosen, goal))
                        .toList(),
                (allHold(alone) && !allHold(goals))
                                || Unread.voids(Result.FAIL, Unread.about(view, key))
                        ? advice.none()
                        : advice,
                known.map(it -> new Survive.Assumed(it.database(), it.basis(report.name()))),
                databases.evidence(key, report.name()),
                databases.needs(key),
                Stream.of(
                                behind.stream().map(clause -> clause + "."),
                                JoiningMember.of(view, policy).stream()
                                        .map(joining -> joining.text() + "."),
                                PlacementHold.of(view, policy, members, now).stream()
                                        .map(hold -> hold.text() + "."),
                                databases.notes(key).stream(),
                                OperatorDelay.ofAnyLoss(view, key).stream())
                        .flatMap(notes -> notes)
                        .toList(),
                known.filter(it -> it.isUnknownWorkload() && !members.all().isEmpty())
                        .map(_ ->
                                UnknownWorkload.of(
                                        view,
                                        budgets,
                                        members.all().values(),
                                        report.members() + report.missing().size())),
                databases.reports(key, report.name()));
    }

    /** Names the members that are behind, because the goals may hold without them. */
    private List<String> behind(RoleMembers members) {
        return members.all().values().stream()
                .sorted(Comparator.comparing(PodState::name))
                .flatMap(pod ->
                        databases.view().reportsOf(pod).stream()
                                .flatMap(report -> MemberLag.behind(report, pod).stream())
                                .map(words -> pod.name() + " " + words))
                .toList();
    }

    private Advice.OfRole searched(PolicyMembers policy, int index) {
        return FeasibleAdvice.of(
                databases, policy, index, Advice.of(databases.view(), policy, index, now, budget));
    }

    private static boolean allHold(List<GoalReport> goals) {
        return goals.stream().allMatch(goal -> goal.result() == Result.HOLD);
    }
}

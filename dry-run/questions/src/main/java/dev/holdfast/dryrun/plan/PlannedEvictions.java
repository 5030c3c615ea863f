package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.drain.BudgetHold;
import dev.holdfast.dryrun.drain.DrainAssessor;
import dev.holdfast.dryrun.drain.LostCopy;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges the evictions of a plan's drain, and adds what speaks against them to the objections. */
record PlannedEvictions(Situation situation, JudgedPolicies judged, PlanObjections objections) {
    /**
     * Checks the evictions of a drain as {@code drain-check} does, and returns who has judged them.
     */
    DrainAssessor check(Databases databases, PlanScope scope, Set<String> policies) {
        ClusterView view = databases.view();
        List<String> nodes = scope.drained().stream().map(NodeState::name).toList();
        List<PodState> podsOnNodes = WhatIf.running(view, scope.drained());
        List<PodState> going = new ArrayList<>();
        boolean doubted = false;
        for (PodState pod : podsOnNodes) {
            if (PlannedMembers.isMember(view, policies, pod)) {
                going.add(pod);
            } else {
                judged.doubt(databases, scope, pod);
                doubted |= JudgedPolicies.isUnjudged(databases, pod);
            }
        }
        DrainAssessor assessor =
                new DrainAssessor(
                        situation,
                        databases,
                        false,
                        left ->
                                scope.isEverything()
                                        ? StorageDrain.ofEverything(left)
                                        : new StorageDrain(
                                                left,
                                                policy ->
                                                        policies.contains(policy.policy().key())));
        DrainAssessor.Assessment found = assessor.of(nodes, going, scope::has);
        List<BudgetHold> budgets = found.budgets();
        EvictionAnswer answer = found.verdict().answer();
        objections.downtimes(answer.outages());
        Stream.of(
                        answer.losses(),
                        scope.isEverything()
                                ? LostCopy.warnings(found.lostCopies())
                                : List.<String>of(),
                        budgets.stream()
                                .filter(hold -> !hold.isLifted() && !hold.isEndless())
                                .map(BudgetHold::text)
                                .toList())
                .flatMap(List::stream)
                .forEach(text -> objections.note("In the drain, " + text + "."));
        switch (found.verdict().kind()) {
            case DATA_AT_RISK -> objections.refuse("the drain", answer);
            case NODES_UNREAD, CLUSTER_UNREAD, POD_STAYS_PENDING ->
                    answer.reasons()
                            .forEach(reason ->
                                    objections.add(
                                            answer.result() == EvictionResult.REFUSED,
                                            reason.message(),
                                            reason.remedies().stream().findFirst().map(ToDo::of)));
            case ALLOWED -> {}
        }
        List<BudgetHold> endless = budgets.stream().filter(BudgetHold::isEndless).toList();
        endless.forEach(hold ->
                objections.add(
                        true,
                        "the drain would not end: " + hold.text(),
                        Optional.of(ToDo.of(hold.remedy()))));
        if (answer.result() == EvictionResult.REFUSED || !endless.isEmpty()) {
            objections.evictions(Verdict.NO);
        } else if (scope.isEverything()) {
            // With a subject, the other databases of the nodes were not asked.
            boolean known = !doubted && situation.everyPod() && situation.unreadLists().isEmpty();
            objections.evictions(answer.allowed() && known ? Verdict.YES : Verdict.UNKNOWN);
        }
        return assessor;
    }
}

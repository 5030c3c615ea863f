package dev.holdfast.dryrun.plan;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.UNKNOWN;

import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.survive.StorageNote;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Unread;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a dry run. Once {@link PlacementAnswer} has placed all pods, this class judges
 * the goals of the policies in that state, looks for advice if one fails, and returns the answer's
 * {@code status}.
 *
 * <p>If the question loses nodes, a database passes if it still works. Otherwise it passes only if
 * all its goals hold. Nobody knows where a storage system will put the copies of new volumes, so a
 * yes must hold for each choice; see {@link PlannedState}.
 *
 * @param before the databases without the plan
 * @param objections what the earlier steps found; the results of the goals are added
 * @param members where the pods went, by {@code namespace/name}
 */
record PlacementStatus(
        Situation situation,
        Spec spec,
        Databases before,
        PlanObjections objections,
        Map<String, Member> members,
        boolean hasManifest) {

    /**
     * Judges the planned state, and returns the answer.
     *
     * @param asked the {@code namespace/name} of the policies to judge
     */
    Conclusion.Answered of(
            Databases databases,
            PlannedState state,
            Set<String> asked,
            List<PlacementReview.AppliedObject> objects) {
        ClusterView after = state.atBest();
        UnaryOperator<String> title =
                policy -> hasManifest ? ManifestOwner.title(after, policy) : policy;
        PlanSummary summary = new PlanSummary(objections, hasManifest, title);
        PlanScope scope = state.scope();
        PlannedLosses losses = new PlannedLosses(situation, spec.lose(), objections, members);
        Set<String> untouched = untouched(databases, after, scope);
        // A drain is only about what it affects. So is any question for a workload that nothing
        // describes.
        Set<String> unrecognized = new TreeSet<>(untouched);
        unrecognized.removeIf(policy -> !isOnlyDrain(scope) && !isUnrecognized(databases, policy));
        unrecognized.forEach(summary::untouched);
        Set<String> policies = new TreeSet<>(asked);
        policies.removeAll(unrecognized);
        if (scope.takesNodes()) {
            policies.stream()
                    .filter(policy -> !untouched.contains(policy))
                    .map(policy -> listWaiting(after, policy))
                    .filter(_ -> isOnlyDrain(scope))
                    .forEach(summary::downAlready);
        }
        Set<String> compared = withFormerPolicies(policies, scope);
        compared.removeAll(unrecognized);
        List<GoalChange> goals =
                GoalChanges.compare(before, databases, state, compared, scope).stream()
                        .map(goal ->
                                new UndecidedGoals(situation, objections).of(goal, after, scope))
                        .toList();
        int leftOut =
                scope.takesNodes() && !scope.isEverything()
                        ? othersAffected(databases, scope, compared)
                        : 0;
        if (spec.lose().isEmpty()) {
            for (GoalChange goal : onceBack(goals, databases, state, compared)) {
                if (isOnlyDrain(scope) && isNoWorse(goal)) {
                    summary.noteEarlierRisk(goal, goal.before().orElseThrow());
                } else {
                    judgeGoal(goal, untouched.contains(goal.policy()), summary);
                    adviseIfUnknown(goal, after, state, databases);
                }
            }
            if (objections.isNo() && state.stepLimit().hasPlenty()) {
                List<GoalChange> broken =
                        goals.stream()
                                .filter(goal -> fails(goal) && !goal.before().equals(goal.after()))
                                .toList();
                new PlanAdvice(databases, after, spec.drain(), situation.now())
                        .of(
                                broken.isEmpty()
                                        ? goals.stream().filter(PlacementStatus::fails).toList()
                                        : broken)
                        .ifPresent(objections::help);
                if (!scope.drained().isEmpty()) {
                    losses.compareWithLoss(databases, scope, policies, goals);
                }
            }
        } else {
            losses.judge(databases, state, policies, untouched, summary);
            if (!objections.isNo() && goals.stream().anyMatch(PlacementStatus::fails)) {
                objections.note(
                        "The verdict is about this loss alone. The table of failures shows whether the database would also survive a second one afterwards.");
            }
        }
        if (!scope.drained().isEmpty()) {
            losses.doubtNeeded(databases, scope, policies);
        }

        if (scope.isEverything() && !situation.everyPod()) {
            objections.doubt(
                    "not all namespaces were read, and the others may have databases",
                    ToDo.of("ask about one StatefulSet, or give the pods of all namespaces"));
        }
        Stream.concat(
                        situation.causes().stream(),
                        policies.stream()
                                .flatMap(key ->
                                        Unread.causes(situation.unreadableAbout(key)).stream()))
                .distinct()
                .forEach(objections::doubtPodsLeftOut);
        if (goals.stream().anyMatch(goal -> holdsAfterFailover(goal, after))) {
            objections.assume(StorageNote.FREE_ROOM);
        }
        summary.restsOn(databases, policies);
        return new Conclusion.Answered(
                summary.status(
                                scope,
                                spec.lose(),
                                List.copyOf(members.values()),
                                goals,
                                assumptions(databases, policies, scope, title))
                        .with(objects),
                leftOut);
    }

    /** A manifest that names no workload with data leaves the question one about the drain. */
    private boolean isOnlyDrain(PlanScope scope) {
        return !spec.drain().isEmpty()
                && spec.lose().isEmpty()
                && spec.replicas().isEmpty()
                && (!hasManifest || scope.isEverything());
    }

    /**
     * Returns the goals as they are once the drained nodes are back, and the members that waited
     * run there again.
     */
    private List<GoalChange> onceBack(
            List<GoalChange> goals, Databases databases, PlannedState state, Set<String> policies) {

        List<PodState> waiting =
                WhatIf.leaving(databases.view(), state.scope().drained()).stream()
                        .filter(objections.drained()::comesBack)
                        .toList();
        if (waiting.isEmpty()) {
            return goals;
        }
        ClusterView back =
                state.placed()
                        .applyEach(state.scope().drained(), Change.NodePut::new)
                        .applyEach(waiting, Change.PodPut::new);
        return GoalChanges.compare(before, databases, state.with(back), policies, state.scope());
    }

    /** Whether a goal does not hold without the plan, and is no worse with it. */
    private static boolean isNoWorse(GoalChange goal) {
        return goal.before().isPresent()
                && goal.after()
                        .filter(then -> {
                            PlacementReview.GoalState now = goal.before().get();
                            return then.result() != Result.HOLD
                                    && (now.result() == FAIL
                                            ? then.result() == UNKNOWN
                                                    || then.works()
                                                    || !now.works()
                                            : now.result() == then.result());
                        })
                        .isPresent();
    }

    /** Says how to make an unknown goal known. */
    private void adviseIfUnknown(
            GoalChange goal, ClusterView after, PlannedState state, Databases databases) {
        if (goal.after().filter(then -> then.result() == UNKNOWN).isEmpty()) {
            return;
        }
        after.policy(goal.policy())
                .flatMap(policy ->
                        StorageAdvice.ofUnknownPlace(
                                        after,
                                        ManifestAccounts.members(after, policy.policy()),
                                        state.copies())
                                .or(() ->
                                        Optional.of(
                                                        ToDo.of(
                                                                "say how the database replicates in a DataPlacementPolicy, and give it with the question"))
                                                .filter(_ ->
                                                        !isUnrecognized(databases, goal.policy())
                                                                && policy.policy().generated()
                                                                && policy.roles().stream()
                                                                        .anyMatch(role ->
                                                                                role.role()
                                                                                        .uncertain()
                                                                                        .isPresent()))))
                .ifPresent(objections::helpIfUnknown);
    }

    /**
     * Adds the policies that covered the question's pods before the plan, which may have removed
     * them.
     */
    private Set<String> withFormerPolicies(Set<String> policies, PlanScope scope) {
        Set<String> all = new TreeSet<>(policies);
        ClusterView view = before.view();
        view.forEachPod(pod -> {
            if (scope.has(pod)) {
                view.policiesOf(pod).forEach(policy -> all.add(policy.policy().key()));
            }
        });
        return all;
    }

    /**
     * Counts a goal towards the answer, unless it is unknown and its database has nothing on the
     * drained nodes.
     */
    private static void judgeGoal(GoalChange goal, boolean untouched, PlanSummary summary) {
        if (untouched && goal.after().filter(outcome -> outcome.result() == UNKNOWN).isPresent()) {
            summary.untouched(goal.policy());
            return;
        }
        goal.after().ifPresent(outcome -> summary.judge(goal, outcome));
        if (untouched) {
            summary.aside(goal.policy());
        }
    }

    /** Returns the answer to a question that has used up its steps. */
    static PlacementReview.Status beyond(StepLimit stepLimit, Manifests applied) {
        PlanObjections limit = new PlanObjections();
        limit.podMayNotStart(
                String.format(
                        Locale.ROOT,
                        "the question needs more than %,d steps, which is the limit for a cluster of this size",
                        stepLimit.limit()),
                ToDo.of("ask about fewer workloads, replicas or nodes at once"));
        limit.doubtData();
        PlanScope scope =
                new PlanScope(
                        List.of(),
                        applied.rollouts(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        List.of(),
                        List.of());
        return new PlanSummary(limit, false, UnaryOperator.identity())
                .status(scope, List.of(), List.of(), List.of(), List.of())
                .with(applied.objects().stream().map(PlacementReview.AppliedObject::of).toList());
    }

    /**
     * Says what presets assume. The databases that a question names share a sentence where they
     * can.
     */
    private static List<String> assumptions(
            Databases databases,
            Set<String> policies,
            PlanScope scope,
            UnaryOperator<String> title) {
        Map<List<String>, List<String>> names = new LinkedHashMap<>();
        databases
                .known()
                .forEach((policy, known) -> {
                    if (policies.contains(policy) && !known.basis().sentences().isEmpty()) {
                        names.computeIfAbsent(
                                        List.of(
                                                known.database() + ": " + known.basis().sentences(),
                                                scope.isEverything() ? policy : ""),
                                        _ -> new ArrayList<>())
                                .add(title.apply(policy));
                    }
                });
        return names.entrySet().stream()
                .map(each ->
                        "No policy covers "
                                + String.join(", ", each.getValue())
                                + ". "
                                + each.getKey().getFirst())
                .toList();
    }

    /** Counts the databases on the drained and the lost nodes that the question does not name. */
    private static int othersAffected(Databases databases, PlanScope scope, Set<String> judged) {
        Set<String> others = new HashSet<>();
        AffectedDatabases reach = new AffectedDatabases(databases.view(), scope.drainedOrLost());
        databases
                .view()
                .forEachPolicy(policy -> {
                    if (reach.touches(policy)) {
                        others.add(policy.policy().key());
                    }
                });
        others.removeAll(judged);
        judged.forEach(
                policy -> databases.needs(policy).forEach(need -> others.remove(need.policy())));
        return others.size();
    }

    static boolean isUnrecognized(Databases databases, String policy) {
        Databases.@Nullable Known known = databases.known().get(policy);
        return known != null && known.origin() == Databases.Origin.GENERAL;
    }

    /**
     * Returns, for a question about all databases, the policies that have nothing on the lost and
     * the drained nodes, before or after.
     */
    private Set<String> untouched(Databases databases, ClusterView after, PlanScope scope) {
        Set<String> untouched = new TreeSet<>();
        if (scope.isEverything() && scope.takesNodes()) {
            AffectedDatabases reach =
                    new AffectedDatabases(databases.view(), scope.drainedOrLost());
            Set<String> touched = new TreeSet<>();
            for (ClusterView view : List.of(databases.view(), after)) {
                view.forEachPolicy(policy ->
                        (reach.touches(policy) ? touched : untouched).add(policy.policy().key()));
            }
            untouched.removeAll(touched);
        }
        return untouched;
    }

    /**
     * Lists the members that are Pending already. A drain or a loss does not place them. Returns
     * their keys.
     */
    private List<String> listWaiting(ClusterView after, String policy) {
        List<String> waiting =
                after.policy(policy).stream()
                        .flatMap(its -> ManifestAccounts.members(after, its.policy()).stream())
                        .filter(pod -> pod.isPending() && !members.containsKey(pod.key()))
                        .filter(pod ->
                                Optional.ofNullable(
                                                situation.view().pod(pod.namespace(), pod.name()))
                                        .filter(PodState::isPending)
                                        .isPresent())
                        .map(PodState::key)
                        .distinct()
                        .sorted()
                        .toList();
        for (String pod : waiting) {
            members.put(
                    pod,
                    new Member(
                            pod,
                            Move.NONE,
                            Optional.empty(),
                            Optional.empty(),
                            Map.of(),
                            Optional.of("it is Pending, and counts as down"),
                            List.of()));
        }
        if (!waiting.isEmpty()) {
            objections.note(
                    Wording.names(waiting)
                            + (waiting.size() == 1
                                    ? " is Pending, and counts"
                                    : " are Pending, and count")
                            + " as down. A plan without a drain or a loss places Pending members.");
        }
        return waiting;
    }

    private static boolean holdsAfterFailover(GoalChange goal, ClusterView after) {
        return goal.after()
                        .filter(outcome -> outcome.result() == PolicyStatus.Result.HOLD)
                        .isPresent()
                && after.policy(goal.policy()).stream()
                        .flatMap(policy -> policy.roles().stream())
                        .filter(role -> role.role().name().equals(goal.role()))
                        .flatMap(role -> role.role().survive().stream())
                        .anyMatch(each ->
                                each.afterFailover() && Wording.goal(each).equals(goal.goal()));
    }

    static boolean fails(GoalChange goal) {
        return goal.after().filter(outcome -> outcome.result() == FAIL).isPresent();
    }
}

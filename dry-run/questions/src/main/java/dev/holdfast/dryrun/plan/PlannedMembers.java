package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.drain.DrainAssessor;
import dev.holdfast.dryrun.drain.DrainOutcomes;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.fit.Successor;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.Simulation;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes for the members of a plan's databases: for new and evicted members, and for those of
 * lost nodes.
 *
 * @param members gets a row for each pod, by {@code namespace/name}
 */
record PlannedMembers(
        Situation situation,
        Manifests applied,
        JudgedPolicies judged,
        PlanObjections objections,
        Map<String, Member> members) {
    /**
     * Places the members of the judged databases one after the other, and returns the view with
     * them on their nodes.
     */
    ClusterView place(Planning plan, Databases databases, PlanScope scope, Set<String> policies) {
        ClusterView view = databases.view();
        List<PodState> evicted = WhatIf.leaving(view, scope.drained());
        List<PodState> toPlace = new ArrayList<>();
        view.forEachPod(pod -> {
            // Who is down already does not help in a failure.
            boolean stays = scope.takesNodes() && isWaiting(pod);
            if (scope.has(pod) && isPlaced(view, scope, policies, pod) && !stays) {
                toPlace.add(pod);
            }
        });
        List<PodState> others = new ArrayList<>();
        for (PodState pod : evicted) {
            if (isMember(view, policies, pod)) {
                if (!scope.has(pod)) {
                    toPlace.add(pod);
                }
            } else if (!isPlaced(view, scope, policies, pod)) {
                others.add(pod);
            }
        }
        Optional<DrainAssessor> drain =
                scope.drained().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new PlannedEvictions(situation, judged, objections)
                                        .check(databases, scope, policies));
        toPlace.sort(Simulation.ORDER);
        // A manifest's own pods have other templates, which may fit nowhere after the drain either.
        boolean mayWait =
                drain.isPresent() && (applied.objects().isEmpty() || scope.isEverything());
        PlannedPlacement placing =
                new PlannedPlacement(
                        plan,
                        view,
                        scope.drained(),
                        mayWait
                                ? PlannedPlacement.Leaving.DRAINED_FOR_A_WHILE
                                : PlannedPlacement.Leaving.DRAINED,
                        objections);
        placing.evict(evicted, others);
        toPlace.forEach(pod -> place(placing, scope, pod));
        if (mayWait) {
            reportDrain(plan, drain.get(), placing, scope, others);
        }
        tryAnyNode(
                databases,
                placing,
                new PlannedState(placing.view(), plan.copies(), scope, plan.stepLimit()));
        return placing.view();
    }

    /**
     * Reports the evicted pods as {@code drain-check} does, and lists those with volumes. A
     * question about one database names no other pods.
     */
    private void reportDrain(
            Planning plan,
            DrainAssessor drain,
            PlannedPlacement placing,
            PlanScope scope,
            List<PodState> others) {
        SortedMap<String, PodOutcome> outcomes = new TreeMap<>(placing.outcomes());
        MemberRows rows = new MemberRows(plan, placing.view(), objections);
        for (PodState pod : others) {
            @Nullable PodOutcome outcome = outcomes.get(pod.key());
            if (!scope.isEverything()) {
                outcomes.remove(pod.key());
            } else if (outcome != null && !pod.claims().isEmpty()) {
                members.put(
                        pod.key(),
                        outcome.host()
                                .map(node -> rows.started(pod, node.name(), List.of()))
                                .orElseGet(() ->
                                        rows.notStarted(
                                                pod,
                                                Optional.of(DrainOutcomes.cause(outcome)),
                                                List.of())));
            }
        }
        objections.drained(drain.outcomes(outcomes));
    }

    private void place(PlannedPlacement placing, PlanScope scope, PodState pod) {
        // A manifest without workloads is asked about all databases, also those that wait already.
        boolean asBefore = scope.isEverything() && !applied.objects().isEmpty() && isWaiting(pod);
        Member member = placing.member(pod.namespace(), pod.name(), asBefore);
        if (member.change() != Move.KEEP || !scope.isEverything()) {
            members.put(member.name(), member);
        }
        if (member.change() == Move.NEW && isWaiting(pod)) {
            objections.add(
                    new Objection(
                            false,
                            Objection.About.PODS,
                            asBefore,
                            "kube-scheduler has not placed " + pod.key() + " yet",
                            Optional.of(
                                    ToDo.of(
                                            "read in its events why it waits",
                                            Kubectl.of(
                                                    pod.namespace(),
                                                    "describe",
                                                    "pod",
                                                    pod.name())))));
        }
    }

    /**
     * Checks that the goals of policies that only warn hold on whichever nodes kube-scheduler
     * chooses.
     */
    private void tryAnyNode(Databases databases, PlannedPlacement placing, PlannedState state) {
        Map<String, List<PodState>> free = new TreeMap<>();
        ClusterView open = placing.view();
        for (PlannedPlacement.Free one : placing.free()) {
            open = open.apply(new Change.PodPut(Successor.of(open, one.pod())));

            for (PolicyMembers policy : placing.view().policiesOf(one.pod())) {
                free.computeIfAbsent(policy.policy().key(), _ -> new ArrayList<>()).add(one.pod());
            }
        }
        ClusterView anywhere = open;
        free.entrySet()
                .removeIf(each -> {
                    AnyNode search = new AnyNode(each.getKey(), state);
                    boolean safe = search.isSafe(anywhere, each.getValue());
                    if (!safe && search.gaveUp()) {
                        objections.note(
                                "Holdfast has not checked each choice of nodes for %s, because there are too many."
                                        .formatted(ManifestOwner.title(anywhere, each.getKey())));
                    }
                    return safe;
                });
        if (free.isEmpty()) {
            return;
        }
        for (PlannedPlacement.Free one : placing.free()) {
            if (!one.allowed()) {
                objections.doubt("the policy allows no node that " + one.pod().key() + " can use");
            }
        }
        boolean assumed = databases.known().keySet().containsAll(free.keySet());
        ClusterView placed = placing.view();
        objections.warnsOnly(
                free.keySet().stream()
                        .filter(_ -> assumed && applied.makePods())
                        .flatMap(key -> placed.policy(key).stream())
                        .flatMap(policy ->
                                SpreadingField.of(
                                        placed, ManifestAccounts.members(placed, policy.policy()))
                                        .stream())
                        .distinct()
                        .reduce((one, other) -> one + "; and " + other),
                assumed
                        ? "apply a policy with enforcement: Enforce; holdfast init prints one once the database has pods"
                        : PolicyRemedy.toEnforce(
                                free.keySet().stream()
                                        .flatMap(key -> databases.view().policy(key).stream())
                                        .map(PolicyMembers::policy),
                                "set enforcement: Enforce in the policy"));
    }

    /**
     * Finds the nodes where the members of lost nodes could restart. Only goals that count on a
     * failover depend on that.
     */
    void replace(
            Planning plan,
            Databases databases,
            ClusterView view,
            PlanScope scope,
            Set<String> policies) {
        // The volumes of a new pod would be new, and lost with the nodes.
        List<PodState> stopped =
                WhatIf.leaving(view, scope.lost()).stream()
                        .filter(pod -> situation.view().pod(pod.namespace(), pod.name()) != null)
                        .toList();
        List<PodState> toPlace = new ArrayList<>();
        List<PodState> others = new ArrayList<>();
        for (PodState pod : stopped) {
            boolean judgedPod = isPlaced(view, scope, policies, pod);
            (judgedPod || (scope.isEverything() && !pod.claims().isEmpty()) ? toPlace : others)
                    .add(pod);
            if (!judgedPod) {
                judged.doubt(databases, scope, pod);
            }
        }
        toPlace.sort(Simulation.ORDER);
        PlannedPlacement placing =
                new PlannedPlacement(
                        plan,
                        view,
                        scope.lost(),
                        PlannedPlacement.Leaving.LOST,
                        new PlanObjections());
        placing.evict(stopped, others);
        for (PodState pod : toPlace) {
            members.put(pod.key(), placing.member(pod.namespace(), pod.name(), false));
        }
    }

    /** Whether the pod is there already and waits for a node. */
    boolean isWaiting(PodState pod) {
        @Nullable PodState now = situation.view().pod(pod.namespace(), pod.name());
        return now != null && now.isPending();
    }

    /**
     * Returns whether the answer lists a pod. The pods of a named database are listed even if
     * nothing judges their data.
     */
    private static boolean isPlaced(
            ClusterView view, PlanScope scope, Set<String> policies, PodState pod) {
        return isMember(view, policies, pod)
                || (!scope.isEverything() && scope.has(pod) && !pod.finished());
    }

    static boolean isMember(ClusterView view, Set<String> policies, PodState pod) {
        return !pod.finished()
                && view.policiesOf(pod).stream()
                        .anyMatch(policy -> policies.contains(policy.policy().key()));
    }
}

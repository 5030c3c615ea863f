package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PlannedWorkload;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Deployments, Jobs and Pods of a plan. Those of a database join its scope. The others only get
 * nodes, after the members. For one thread.
 */
final class PlannedWorkloads {
    private final Situation situation;
    private final Manifests applied;
    private final PlanObjections objections;
    private final PlannedAdmission admission;

    /** The workloads of the manifest, with what admission adds to their pods. */
    private final List<PlannedWorkload> admitted = new ArrayList<>();

    private final List<PlannedWorkload> others = new ArrayList<>();

    PlannedWorkloads(Situation situation, Manifests applied, PlanObjections objections) {
        this.situation = situation;
        this.applied = applied;
        this.objections = objections;
        this.admission = new PlannedAdmission(situation.view());
    }

    /** The view in which their new pods wait. Those that pass come only when they are placed. */
    ClusterView added(ClusterView view) {
        ClusterView after = view;
        applied.workloads()
                .forEach(workload ->
                        admitted.add(
                                workload.withPods(pod ->
                                        admission.isNew(pod)
                                                ? PodAdmission.admitted(view, pod)
                                                : pod)));
        applied.workloads().forEach(workload -> doubtTolerations(view, workload));
        for (PodState daemon :
                admitted.stream().flatMap(workload -> workload.daemon().stream()).toList()) {
            after = new PlannedDaemons(admission, objections).placed(after, daemon);
        }
        for (PlannedWorkload workload : admitted) {
            for (ClaimState claim : workload.claims()) {
                after = WhatIf.applied(after, new Change.ClaimPut(claim));
            }
            if (workload.pods().stream().anyMatch(pod -> pod.node().isPresent())) {
                objections.assume(
                        "The running pods of %s stay: their images, requests and rules are the same."
                                .formatted(workload.key()));
            }
            Optional<String> tied =
                    workload.surges() ? startBesideOld(after, workload) : Optional.empty();
            for (PodState pod : workload.leaving()) {
                after = after.apply(new Change.PodGone(pod.namespace(), pod.name()));
            }
            for (PodState pod : workload.passing() ? List.<PodState>of() : workload.pods()) {
                after = after.apply(new Change.PodPut(tied.map(pod::pinnedTo).orElse(pod)));
            }
        }
        return after;
    }

    /**
     * A Deployment's stored template is not read. So a toleration that only its running pods have
     * may come from admission, or the manifest may remove it.
     */
    private void doubtTolerations(ClusterView view, PlannedWorkload workload) {
        for (PodState next : workload.pods().stream().filter(admission::isNew).limit(1).toList()) {
            workload.pods().stream()
                    .flatMap(pod ->
                            pod.node().map(view::node).stream()
                                    .flatMap(node -> node.taints().stream())
                                    .filter(taint -> pod.constraints().tolerates(List.of(taint))))
                    .filter(taint ->
                            taint.lasts()
                                    && !next.constraints().tolerates(List.of(taint))
                                    && !next.needs().requests().containsKey(taint.key()))
                    .findFirst()
                    .ifPresent(taint ->
                            objections.notModelled(
                                    "whether admission adds a toleration for %s, which the running pods of %s have and the manifest lacks"
                                            .formatted(taint.key(), workload.key())));
        }
    }

    /** Tries a rolling update, and returns the node where an old pod keeps its volume. */
    private Optional<String> startBesideOld(ClusterView view, PlannedWorkload workload) {
        PodState first = workload.pods().getFirst();
        ClusterView without = view;
        for (PodState pod : workload.leaving()) {
            without = without.apply(new Change.PodGone(pod.namespace(), pod.name()));
        }
        if (!rolls(view, workload, workload.leaving()) && rolls(without, workload, List.of())) {
            objections.addForPods(
                    !first.needs().mayPreempt(),
                    "the rolling update of %s would hang: a new pod %s while old ones run"
                            .formatted(
                                    workload.key(),
                                    admission.refusal(view, first).isPresent()
                                            ? "exceeds a ResourceQuota"
                                            : "has no node"),
                    Optional.of(ToDo.of("give it strategy: Recreate, or a maxUnavailable of 1")));
            return Optional.empty();
        }
        new PlannedVolumes(view, objections).doubtSharing(first, new NodeFit(view));
        return VolumeInUse.of(view, first).stream().findFirst().map(used -> used.node().name());
    }

    /** Whether each new pod gets a node while so many old ones stay that none is missing. */
    private boolean rolls(ClusterView view, PlannedWorkload workload, List<PodState> leaving) {
        ClusterView step = view;
        List<PodState> old = new ArrayList<>(leaving);
        int missing = workload.pods().size();
        for (PodState pod : workload.pods()) {
            while (old.size() > missing) {
                step = step.apply(new Change.PodGone(pod.namespace(), old.removeLast().name()));
            }
            Optional<NodeState> node = PodPlaces.of(step, pod, situation.now()).likely();
            if (node.isEmpty() || admission.refusal(step, pod).isPresent()) {
                return false;
            }
            step = step.apply(new Change.PodPut(pod.runningOn(node.get().name())));
            missing--;
        }
        return true;
    }

    /**
     * The scope with the workloads whose data is judged, and with the members of the applied
     * policies.
     */
    PlanScope widened(PlanScope scope, Databases databases, boolean hasSubject) {
        PlanScope wider = scope;
        for (PlannedWorkload workload : admitted) {
            List<PodState> pods =
                    Stream.concat(workload.pods().stream(), workload.leaving().stream()).toList();
            boolean judged =
                    !workload.passing()
                            && pods.stream()
                                    .anyMatch(pod ->
                                            isJudged(
                                                    databases,
                                                    marked(databases.view(), pod),
                                                    scope));
            if (judged) {
                wider = wider.and(workload.key(), pods);
            } else {
                others.add(workload);
            }
        }
        if (wider.isEverything() && (hasSubject || !(scope.isTrouble() || applied.concernAll()))) {
            for (PlannedWorkload workload : others) {
                wider = wider.and(workload.key(), List.of());
            }
        }
        for (Change change : applied.changes()) {
            if (change instanceof Change.PolicyPut(DataPlacementPolicy policy)
                    && ManifestAccounts.has(applied, policy)) {
                List<PodState> members = ManifestAccounts.members(databases.view(), policy);
                if (!members.isEmpty() && members.stream().noneMatch(wider::has)) {
                    wider = wider.and(policy.key(), members);
                }
            }
        }
        return wider;
    }

    /**
     * Nobody has asked a workload of the general rules to survive anything, but for the trouble in
     * the question.
     */
    private static boolean isJudged(Databases databases, PodState pod, PlanScope scope) {
        return databases.view().policiesOf(pod).stream()
                .anyMatch(policy ->
                        !policy.rolesOf(pod).isEmpty()
                                && (scope.isTrouble()
                                        || pod.annotations().containsKey(WellKnown.DATA)
                                        || !PlacementStatus.isGeneral(
                                                databases, policy.policy().key())));
    }

    /** Returns the pods of Jobs and hooks, which are not in the view. */
    List<PodState> passingPods() {
        return admitted.stream()
                .filter(PlannedWorkload::passing)
                .flatMap(workload -> workload.pods().stream())
                .toList();
    }

    /** The keys of the pods that {@link #place} places. */
    Set<String> pods() {
        return others.stream()
                .flatMap(workload -> workload.pods().stream())
                .map(PodState::key)
                .collect(Collectors.toSet());
    }

    /**
     * Gives the other workloads their nodes. One without a claim, beside a database, counts only if
     * it finds no node.
     *
     * @param open before anybody was placed
     * @param placed with the members on their nodes
     */
    List<Member> place(
            ClusterView open, ClusterView placed, PlanScope scope, SchedulingOrders orders) {
        List<Member> members = new ArrayList<>();
        ClusterView view = placed;
        others.sort(
                Comparator.comparing(PlannedWorkload::passing)
                        .thenComparing(workload ->
                                workload.pods().stream()
                                        .anyMatch(pod -> !pod.needs().affinity().isEmpty()))
                        .thenComparing(workload -> !workload.hasClaims()));
        for (PlannedWorkload workload : others) {
            PlanObjections own = new PlanObjections();
            ClusterView after = place(view, workload, scope, own, members);
            view = workload.passing() ? view : after;
            boolean failed = own.isNo();
            if (failed
                    && !workload.passing()
                    && members.stream().noneMatch(PlannedWorkloads::isNotCreated)
                    && orders.mayFit()) {
                PlanObjections alone = new PlanObjections();
                var _ = place(open, workload, scope, alone, new ArrayList<>());
                if (!alone.isNo()) {
                    own.weaken();
                }
            }
            objections.adopt(
                    own, workload.key(), failed || workload.hasClaims() || scope.isOnlyPlacement());
        }
        return members;
    }

    private static boolean isNotCreated(Member member) {
        return member.node().isEmpty() && member.refused().isEmpty();
    }

    /** An assumed policy steers nothing. */
    private ClusterView place(
            ClusterView view,
            PlannedWorkload workload,
            PlanScope scope,
            PlanObjections own,
            List<Member> members) {
        ClusterView with = view;
        for (PodState pod : workload.pods()) {
            if (pod.owner().isEmpty()
                    && scope.troubled().stream()
                            .anyMatch(node -> pod.node().equals(Optional.of(node.name())))) {
                own.addForPods(true, "no controller would recreate " + pod.key(), Optional.empty());
            }
            if (pod.node().isPresent()) {
                doubtStaying(pod, scope, own);
            }
            with = workload.passing() ? with.apply(new Change.PodPut(pod)) : with;
            for (PolicyMembers policy : with.policiesOf(marked(with, pod))) {
                if (policy.policy().generated()
                        && situation.view().policy(policy.policy().key()).isEmpty()) {
                    with =
                            with.apply(
                                    new Change.PolicyGone(pod.namespace(), policy.policy().name()));
                }
            }
        }
        PlannedPlacement placing =
                new PlannedPlacement(
                        situation, with, scope.troubled(), !scope.lost().isEmpty(), own);
        workload.pods().forEach(pod -> members.add(placing.member(pod.namespace(), pod.name())));
        return placing.view();
    }

    /** No goal tells that such a pod does not run. A failover takes dead nodes as fenced. */
    private void doubtStaying(PodState pod, PlanScope scope, PlanObjections own) {
        Optional<StartTrouble> trouble = StartTrouble.of(situation.view(), pod, situation.now());
        if (trouble.isPresent()) {
            own.addForPods(
                    trouble.get().obstacle().isPresent() && scope.lost().isEmpty(),
                    trouble.get().text(),
                    Optional.of(trouble.get().toDo()));
        } else if (WhatIf.isOnDownNode(situation.view(), pod)) {
            own.addForPods(
                    false,
                    "%s is on %s, which is not Ready"
                            .formatted(pod.key(), pod.node().orElseThrow()),
                    Optional.empty());
        }
    }

    /** With the labels by which an assumed policy selects it. */
    private static PodState marked(ClusterView view, PodState pod) {
        return Objects.requireNonNullElse(view.pod(pod.namespace(), pod.name()), pod);
    }
}

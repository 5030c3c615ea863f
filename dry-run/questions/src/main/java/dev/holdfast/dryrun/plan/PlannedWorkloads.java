package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.manifest.PlannedWorkload;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the Deployments, DaemonSets, Jobs and Pods of a manifest. It creates their pods. Workloads
 * that belong to a database join the plan's scope, and are placed and judged with its members. The
 * others only need nodes, and are placed after the members. Not thread-safe.
 */
final class PlannedWorkloads {
    private final Situation situation;
    private final Manifests applied;
    private final PlanObjections objections;
    private final PlannedAdmission admission;
    private final StepLimit stepLimit;

    /** The workloads of the manifest but its DaemonSets, with what admission adds to their pods. */
    private final List<PlannedWorkload> admitted = new ArrayList<>();

    private final List<PlannedWorkload> others = new ArrayList<>();
    private final List<String> daemonSets = new ArrayList<>();

    PlannedWorkloads(
            Situation situation,
            Manifests applied,
            PlanObjections objections,
            StepLimit stepLimit) {
        this.stepLimit = stepLimit;
        this.situation = situation;
        this.applied = applied;
        this.objections = objections;
        this.admission = new PlannedAdmission(situation.view(), stepLimit);
    }

    /**
     * Returns the view with the workloads' new pods as Pending, and the DaemonSets' pods on their
     * nodes. Pods of Jobs are added only while they are placed, since they finish.
     */
    ClusterView added(ClusterView view, PlannedTemplates templates) {
        ClusterView after = view;
        for (PlannedWorkload workload : applied.workloads()) {
            workload.pods().forEach(pod -> stepLimit.countNewPods(pod, 1));
            doubtTolerations(view, workload);
            if (workload.passing() && workload.pods().isEmpty()) {
                objections.note("%s is suspended, so it makes no pod.".formatted(workload.key()));
            }
            if (workload.daemon().isPresent()) {
                PodState pod = templates.admitted(view, workload, workload.daemon().get());
                after =
                        new PlannedDaemons(admission, objections, stepLimit)
                                .placed(after, workload, pod);
                daemonSets.add(workload.key());
            } else {
                admitted.add(
                        workload.withPods(pod ->
                                admission.isNew(pod)
                                        ? templates.admitted(view, workload, pod)
                                        : pod));
            }
        }
        for (PlannedWorkload workload : admitted) {
            for (ClaimState claim : workload.claims()) {
                after = WhatIf.applied(after, new Change.ClaimPut(claim));
            }
            Optional<String> tied =
                    workload.surges() ? besideOldPod(after, workload) : Optional.empty();
            after =
                    after.applyEach(
                            workload.leaving(),
                            pod -> new Change.PodGone(pod.namespace(), pod.name()));
            after =
                    after.applyEach(
                            workload.passing() ? List.<PodState>of() : workload.pods(),
                            pod -> new Change.PodPut(tied.map(pod::pinnedTo).orElse(pod)));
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

    /**
     * Returns the node where an old pod keeps the volume that the first new pod needs meanwhile.
     */
    private Optional<String> besideOldPod(ClusterView view, PlannedWorkload workload) {
        PodState first = workload.pods().getFirst();
        new PlannedVolumes(view, objections).doubtSharing(first, new NodeFit(view));
        return VolumeInUse.of(view, first).stream().findFirst().map(used -> used.node().name());
    }

    /**
     * The scope with the workloads whose data is judged, and with the members of the applied
     * policies.
     */
    PlanScope widened(PlanScope scope, Databases databases, boolean hasSubject) {
        Map<String, List<PodState>> named = new TreeMap<>();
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
                named.put(workload.key(), pods);
            } else {
                others.add(workload);
            }
        }
        if (scope.isEverything()
                && named.isEmpty()
                && (hasSubject || !(scope.takesNodes() || applied.concernAll()))) {
            others.forEach(workload -> named.put(workload.key(), List.of()));
            daemonSets.forEach(key -> named.put(key, List.of()));
        }
        PlanScope wider = scope.and(named);
        for (Change change : applied.changes()) {
            if (change instanceof Change.PolicyPut(DataPlacementPolicy policy)
                    && ManifestAccounts.has(applied, policy)) {
                List<PodState> members = ManifestAccounts.members(databases.view(), policy);
                if (!members.isEmpty() && members.stream().noneMatch(wider::has)) {
                    wider = wider.and(Map.of(policy.key(), members));
                }
            }
        }
        return wider;
    }

    /**
     * Returns whether a pod's data counts for the verdict. That of an unrecognized workload counts
     * only if it has an annotation, or if the question drains or loses nodes.
     */
    private static boolean isJudged(Databases databases, PodState pod, PlanScope scope) {
        return databases.view().policiesOf(pod).stream()
                .anyMatch(policy ->
                        !policy.rolesOf(pod).isEmpty()
                                && (scope.takesNodes()
                                        || pod.annotations().containsKey(WellKnown.DATA)
                                        || !PlacementStatus.isUnrecognized(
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
     * Places the workloads that are not databases.
     *
     * @param open the view before any pod was placed
     * @param placed the view with the members on their nodes
     */
    List<Member> place(
            Planning plan,
            ClusterView open,
            ClusterView placed,
            PlanScope scope,
            SchedulingOrders orders) {
        List<PodState> withVolumes = new ArrayList<>();
        placed.forEachPod(pod -> {
            if (pod.simulated() && !pod.claims().isEmpty()) {
                withVolumes.add(pod);
            }
        });
        List<Member> members = new ArrayList<>();
        boolean allCreated = true;
        ClusterView view = placed;
        others.sort(
                Comparator.comparing(PlannedWorkload::passing)
                        .thenComparing(workload ->
                                workload.pods().stream()
                                        .anyMatch(pod -> !pod.needs().affinity().isEmpty()))
                        .thenComparing(workload -> !workload.hasClaims()));
        for (PlannedWorkload workload : others) {
            PlanObjections own = objections.forPart();
            PlannedPlacement placing = placing(plan, view, workload, scope, own);
            if (workload.hasClaims()) {
                placing.follow(withVolumes);
            }
            List<Member> its = place(placing, workload);
            members.addAll(its);
            allCreated &= its.stream().noneMatch(PlannedWorkloads::isNotCreated);
            if (!workload.passing()) {
                view = placing.view();
                workload.pods().stream()
                        .map(pod -> marked(placing.view(), pod))
                        .filter(pod -> pod.simulated() && !pod.claims().isEmpty())
                        .forEach(withVolumes::add);
            }
            if (workload.leaving().isEmpty() && !scope.takesNodes()) {
                own.hasNoDataYet();
            }
            boolean failed = own.isNo();
            if (failed && !workload.passing() && allCreated && orders.mayFit()) {
                PlanObjections alone = objections.forPart();
                var _ = place(placing(plan, open, workload, scope, alone), workload);
                if (!alone.isNo()) {
                    own.weaken();
                }
            }
            objections.adopt(own);
        }
        return members;
    }

    private static boolean isNotCreated(Member member) {
        return member.node().isEmpty() && member.refused().isEmpty();
    }

    private static List<Member> place(PlannedPlacement placing, PlannedWorkload workload) {
        return workload.pods().stream()
                .map(pod -> placing.member(pod.namespace(), pod.name(), false))
                .toList();
    }

    /**
     * Prepares the placement of one workload. Policies that presets only assume are removed, since
     * they do not steer pods.
     */
    private PlannedPlacement placing(
            Planning plan,
            ClusterView view,
            PlannedWorkload workload,
            PlanScope scope,
            PlanObjections own) {
        ClusterView with = view;
        for (PodState pod : workload.pods()) {
            if (Recreation.of(view, pod) == Recreation.NO_CONTROLLER
                    && scope.drainedOrLost().stream().anyMatch(node -> pod.isOn(node.name()))) {
                own.podCannotStart(
                        "no controller would recreate " + pod.key(),
                        ToDo.of("run it in a Deployment or a StatefulSet"));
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
        return new PlannedPlacement(
                plan,
                with,
                scope.drainedOrLost(),
                scope.lost().isEmpty()
                        ? PlannedPlacement.Leaving.DRAINED
                        : PlannedPlacement.Leaving.LOST,
                own);
    }

    /** Objects if a pod that keeps its node does not run there. No goal would reveal that. */
    private void doubtStaying(PodState pod, PlanScope scope, PlanObjections own) {
        Optional<StartTrouble> trouble = StartTrouble.of(situation.view(), pod, situation.now());
        if (trouble.isPresent()) {
            own.addForPods(
                    trouble.get().obstacle().isPresent() && scope.lost().isEmpty(),
                    trouble.get().text(),
                    Optional.of(trouble.get().toDo()));
        } else if (WhatIf.isOnDownNode(situation.view(), pod)) {
            own.podMayNotStart(
                    "%s is on %s, which is not Ready"
                            .formatted(pod.key(), pod.node().orElseThrow()));
        }
    }

    /** Returns a pod as the view has it, with the labels by which an assumed policy selects it. */
    private static PodState marked(ClusterView view, PodState pod) {
        return Objects.requireNonNullElse(view.pod(pod.namespace(), pod.name()), pod);
    }
}

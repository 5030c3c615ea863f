package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.placement.member.ExpectedNodes;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.ReportedRoles;
import dev.holdfast.presets.generate.Generation;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.RemainingService;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.Rollout;
import dev.holdfast.whatif.Successors;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the new numbers of replicas of a dry run. It creates Pending pods for a scale-up and for
 * a changed pod template. For a scale-down it removes pods, and adds an objection if the database
 * cannot do without them. Not thread-safe.
 *
 * <p>A report describes the database before the plan. So a removed member that the report lists
 * counts as lost, and after a member is added, the policy's replica groups count again.
 */
final class PlannedResize {
    private static final String FEWER = "fewer replicas";

    /** So many members are taken away one by one; each step judges the cluster again. */
    private static final int MOST_STEPS = 8;

    private final Situation situation;
    private final PlanObjections objections;
    private final StepLimit stepLimit;
    private final List<PodState> gone = new ArrayList<>();

    /**
     * @param situation the cluster before, with the resources that presets read afterwards
     */
    PlannedResize(Situation situation, PlanObjections objections, StepLimit stepLimit) {
        this.stepLimit = stepLimit;
        this.situation = situation;
        this.objections = objections;
    }

    /** The pods that fewer replicas have removed. */
    List<PodState> gone() {
        return gone;
    }

    /**
     * Returns the view after all StatefulSets and operators of the scope have got their new pods.
     */
    ClusterView of(ClusterView view, PlanScope scope, ManifestUpdates updates) {
        ClusterView scaled = view;
        OmittedReplicas counts = new OmittedReplicas(situation, objections, stepLimit, view);
        for (StatefulSetState statefulSet : scope.statefulSets()) {
            stepLimit.countNewPods(statefulSet.template(), statefulSet.replicas());
            stepLimit.countNodeTests(scaled, statefulSet.template(), 0);
            counts.check(statefulSet);
            List<PodState> leaving = ScaleDown.leaving(scaled, statefulSet, statefulSet.replicas());
            if (!leaving.isEmpty()) {
                gone.addAll(leaving);
                judge(view, statefulSet, leaving);
            }
            scaled =
                    WhatIf.scaled(
                            scaled.applyEach(
                                    updates.replacedBy(statefulSet),
                                    old ->
                                            new Change.PodPut(
                                                    statefulSet.pod(
                                                            old.ordinal().orElse(0)
                                                                    - statefulSet.firstOrdinal()))),
                            statefulSet,
                            statefulSet.replicas());
        }

        for (Rollout rollout : scope.rollouts()) {
            scaled = rolledOut(scaled, rollout);
        }
        scaled = withRegeneratedPolicies(view, scaled);
        List<String> reported =
                gone.stream()
                        .filter(pod -> ReportedRoles.isInGroup(view, pod))
                        .map(PodState::name)
                        .toList();
        if (!reported.isEmpty()) {
            objections.note(
                    "A report still has %s in its groups, so they count as lost. Take them out of the database first, and check again."
                            .formatted(Wording.names(reported)));
        }
        return scaled;
    }

    /**
     * Generates policies again, as Holdfast's leader would, in the namespaces whose pods have
     * changed.
     */
    private ClusterView withRegeneratedPolicies(ClusterView before, ClusterView after) {
        Map<String, Enforcement> namespaces = new TreeMap<>();
        after.forEachPolicy(members -> {
            if (members.policy().generatedState().isPresent()) {
                namespaces.merge(
                        members.policy().namespace(),
                        members.policy().spec().enforcement(),
                        (one, other) -> one == Enforcement.Enforce ? one : other);
            }
        });
        Set<String> enforced =
                after.namespacesWithPendingPods().stream()
                        .filter(namespace -> isEnforced(after, namespace))
                        .collect(Collectors.toSet());
        enforced.forEach(namespace -> namespaces.put(namespace, Enforcement.Enforce));
        namespaces.keySet().removeIf(it -> before.pods(it).equals(after.pods(it)));
        ClusterView regenerated = after;
        for (Map.Entry<String, Enforcement> each : namespaces.entrySet()) {
            String namespace = each.getKey();
            ClusterView protectedView =
                    after.apply(
                            new Change.ProtectionPut(
                                    namespace,
                                    after.protection(namespace)
                                            .or(() -> Optional.of(each.getValue()))));
            for (Generation.Outcome outcome :
                    Generation.of(
                                    protectedView,
                                    namespace,
                                    situation.presets(),
                                    situation.resources(),
                                    zonesOfGeneratedPolicies(after))
                            .policies()) {
                if (outcome.now().isPresent()
                        && (outcome.stored().isPresent() || enforced.contains(namespace))) {
                    if (outcome.stored().isEmpty()) {
                        objections.assume(
                                "Holdfast runs, and generates the enforced policy %s/%s."
                                        .formatted(namespace, outcome.name()));
                    }
                    regenerated =
                            regenerated.apply(new Change.PolicyPut(outcome.now().get().policy()));
                }
            }
        }
        return regenerated;
    }

    /** A plan does not read Holdfast's configuration, but all generated policies list its zones. */
    private static List<String> zonesOfGeneratedPolicies(ClusterView view) {
        return view.allPolicies().stream()
                .filter(members -> members.policy().generatedState().isPresent())
                .map(ExpectedNodes::listed)
                .findFirst()
                .orElse(List.of());
    }

    private static boolean isEnforced(ClusterView view, String namespace) {
        return view.protection(namespace).equals(Optional.of(Enforcement.Enforce))
                || view.listed()
                        .about(ListedFact.NamespaceLabels.class, namespace)
                        .flatMap(its -> Stream.ofNullable(its.labels().get(WellKnown.PROTECT)))
                        .limit(1)
                        .anyMatch(Enforcement.Enforce.name()::equals);
    }

    /**
     * Applies what an operator would do. These operators take each member out of the database
     * before they remove its pod, so only the final state is judged, unless a user's policy guards
     * the scale-down.
     */
    private ClusterView rolledOut(ClusterView view, Rollout rollout) {
        rollout.unknown().forEach(objections::doubtPodsLeftOut);
        rollout.assumed().forEach(objections::assume);
        gone.addAll(rollout.leaving());
        ClusterView after = ScaleDown.without(view, rollout.leaving());
        for (Change change : rollout.changes()) {
            if (change instanceof Change.StatefulSetPut(StatefulSetState statefulSet)) {
                List<PodState> leaving =
                        ScaleDown.leaving(view, statefulSet, statefulSet.replicas());
                if (leaving.stream().anyMatch(pod -> !view.policiesOf(pod).isEmpty())) {
                    objections.refuse(FEWER, scaleDown(view, statefulSet, leaving));
                }
            }
            after = WhatIf.applied(after, change);
        }
        return after;
    }

    private void judge(ClusterView view, StatefulSetState statefulSet, List<PodState> leaving) {
        ClusterView now = databases(view).view();
        ClusterView judged = resized(view, statefulSet);
        EvictionAnswer answer = scaleDown(judged, statefulSet, leaving);
        boolean covered = leaving.stream().allMatch(pod -> hasRole(now, pod));
        if (statefulSet.replicas() == 0 && answer.allowed() && covered) {
            objections.stops(statefulSet.key());
        } else if (answer.allowed() || !goesOneByOne(view, statefulSet, leaving.size())) {
            objections.refuse(FEWER, answer);
        }
    }

    /**
     * Warns of pods that run on after a scale-down, but could not start again. kube-scheduler
     * checks a hard spread constraint only when it binds a pod.
     *
     * @param after the cluster without the pods that are {@link #gone}
     */
    void warnOfStrandedPods(ClusterView after) {
        List<PodState> staying =
                gone.stream()
                        .map(PodState::namespace)
                        .distinct()
                        .flatMap(namespace -> after.pods(namespace).stream())
                        .filter(pod -> !pod.simulated() && countsRemovedPods(pod))
                        .sorted(PlacementAnswer.IN_TURN)
                        .toList();
        if (staying.isEmpty()) {
            return;
        }
        Successors before = new Successors(situation.view(), _ -> false);
        Successors then = new Successors(after, _ -> false);
        List<String> stranded = new ArrayList<>();
        for (PodState pod : staying) {
            if (!stepLimit.hasPlenty()) {
                break;
            }
            stepLimit.countNodeTests(after, pod, after.nodeCount());
            if (then.staysPending(pod).isPresent() && before.staysPending(pod).isEmpty()) {
                stranded.add(pod.name());
            }
        }
        if (!stranded.isEmpty()) {
            objections.note(
                    "After the scale-down, %s would stay Pending after a restart: the topologySpreadConstraints then allow no node that the pod can use. Relax them first, or keep as many pods in each zone."
                            .formatted(Wording.names(stranded)));
        }
    }

    private boolean countsRemovedPods(PodState pod) {
        return pod.needs().spread().stream()
                .anyMatch(spread ->
                        gone.stream()
                                .anyMatch(removed -> spread.selector().matches(removed.labels())));
    }

    private Databases databases(ClusterView view) {
        stepLimit.countDiscovery(view);
        return situation.databases(view);
    }

    /**
     * Reports the roles whose new members alone are a quorum. They start with empty volumes, and
     * may elect a leader that has no data. An operator adds members one at a time.
     *
     * @param view with the new pods, and with the policies that presets add
     */
    void doubtEmptyQuorum(ClusterView view, PlanScope scope) {
        ClusterView before = situation.view();
        for (StatefulSetState set : scope.statefulSets()) {
            @Nullable StatefulSetState stored = before.owner(set.namespace(), set.name());
            if (stored == null
                    || stored.ownerKind().isPresent()
                    || stored.replicas() == 0
                    || stored.replicas() >= set.replicas()) {
                continue;
            }
            PodState made = set.pod(set.replicas() - 1);
            PodState last =
                    Objects.requireNonNullElse(view.pod(made.namespace(), made.name()), made);
            for (PolicyMembers policy : view.policiesOf(last)) {
                for (int index : policy.rolesOf(last)) {
                    RoleMembers role = policy.roles().get(index);
                    int size = role.all().size();
                    long empty =
                            role.all().values().stream()
                                    .filter(pod -> startsEmpty(before, pod))
                                    .count();
                    QuorumNeeds needs = QuorumNeeds.of(role.role(), size);
                    int quorum = Math.min(needs.read(), needs.write());
                    if (size <= role.role().replication().factor()
                            && 2 * quorum > size
                            && empty >= quorum
                            && empty < size) {
                        objections.doubt(
                                "the %d new members of %s start without data and are a quorum by themselves, so they may elect a leader that has none"
                                        .formatted(empty, policy.policy().key()),
                                ToDo.of(
                                        "add one member at a time, and wait until it has the data"));
                    }
                }
            }
        }
    }

    private static boolean startsEmpty(ClusterView before, PodState pod) {
        return before.pod(pod.namespace(), pod.name()) == null
                && pod.claims().stream()
                        .allMatch(mount -> before.claim(pod.namespace(), mount.claim()) == null);
    }

    private static boolean hasRole(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream().anyMatch(policy -> !policy.rolesOf(pod).isEmpty());
    }

    /**
     * Returns whether a scale-down is safe in steps of one pod. An operator shrinks a quorum like
     * that, and the quorum follows each step.
     */
    private boolean goesOneByOne(ClusterView view, StatefulSetState wanted, int steps) {
        if (wanted.ownerKind().isEmpty() || wanted.replicas() == 0 || steps > MOST_STEPS) {
            return false;
        }
        ClusterView smaller = view;
        for (int size = wanted.replicas() + steps - 1; size >= wanted.replicas(); size--) {
            StatefulSetState next = wanted.withReplicas(size);
            List<PodState> last = ScaleDown.leaving(smaller, next, size);
            ClusterView larger =
                    smaller.apply(new Change.StatefulSetPut(wanted.withReplicas(size + 1)));
            if (last.size() != 1
                    || policiesThatResize(larger, next).isEmpty()
                    || !scaleDown(resized(larger, next), next, last).allowed()) {
                return false;
            }
            smaller = ScaleDown.without(smaller, next, size, last);
        }
        objections.assume("The operator removes one member at a time.");
        return true;
    }

    private EvictionAnswer scaleDown(
            ClusterView view, StatefulSetState statefulSet, List<PodState> leaving) {
        return ScaleDown.of(
                view,
                ScaleDown.Request.of(statefulSet),
                leaving.stream().sorted(PlacementAnswer.IN_TURN).toList(),
                situation.now());
    }

    /**
     * Returns the view in which a scale-down is judged. A preset takes its replication factor from
     * the number of members. So the old factor only decides whether the database keeps working
     * while they go, and the goals are judged later, with the new factor.
     */
    private ClusterView resized(ClusterView view, StatefulSetState statefulSet) {
        ClusterView judged = databases(view).view();
        List<PodState> leaving = ScaleDown.leaving(view, statefulSet, statefulSet.replicas());
        for (PolicyMembers policy : policiesThatResize(view, statefulSet)) {
            judged =
                    judged.apply(
                            new Change.PolicyPut(
                                    policy.policy()
                                            .withGoals(_ -> List.of(RemainingService.WORKS_NOW))));
            if (leaving.stream().noneMatch(pod -> ReportedRoles.isInGroup(view, pod))) {
                objections.assume(
                        "The removed members are also taken out of "
                                + policy.policy().key()
                                + " itself, so that its quorum counts only those that stay.");
            }
        }
        return judged;
    }

    /** Returns the generated policies that change with the size of a StatefulSet. */
    private List<PolicyMembers> policiesThatResize(ClusterView view, StatefulSetState statefulSet) {
        Databases now = databases(view);
        Databases then = databases(WhatIf.scaled(view, statefulSet, statefulSet.replicas()));
        List<PolicyMembers> resizing = new ArrayList<>();
        for (PolicyMembers policy : now.view().policies(statefulSet.namespace())) {
            String key = policy.policy().key();
            Databases.@Nullable Known smaller = then.known().get(key);
            Databases.@Nullable Known larger = now.known().get(key);
            // Stripes keep the width that they were written with.
            boolean striped =
                    policy.roles().stream()
                            .anyMatch(role -> role.role().replication().erasure().isPresent());
            if (smaller != null
                    && larger != null
                    && !striped
                    && !smaller.document().equals(larger.document())) {
                resizing.add(policy);
            }
        }
        return resizing;
    }
}

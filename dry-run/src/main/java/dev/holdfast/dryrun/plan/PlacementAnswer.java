package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.drain.BudgetHold;
import dev.holdfast.dryrun.drain.DrainAssessor;
import dev.holdfast.dryrun.drain.LostCopy;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.ReportedRoles;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers one {@link PlacementReview}. First the replicas change and nodes are drained, then those
 * who wait are placed, then domains are lost. For one thread.
 */
final class PlacementAnswer {
    static final Comparator<PodState> IN_TURN =
            Comparator.comparing(PodState::namespace)
                    .thenComparing(pod -> pod.owner().map(PodState.Owner::name).orElse(""))
                    .thenComparing(pod -> pod.ordinal().orElse(0))
                    .thenComparing(PodState::name);

    private final Situation situation;
    private final Manifests applied;
    private final Spec spec;
    private final Databases before;
    private final PlannedWorkloads workloads;
    private final PlanObjections objections = new PlanObjections();
    private final Map<String, Member> members = new LinkedHashMap<>();

    PlacementAnswer(Situation situation, Manifests applied, Spec spec) {
        this.situation = applied.resources().map(situation::with).orElse(situation);
        this.applied = applied;
        this.spec = spec;
        this.workloads = new PlannedWorkloads(this.situation, applied, objections);
        this.before = situation.databases(situation.view());
    }

    Conclusion conclusion() {
        ClusterView changed = situation.view();
        for (Change change : applied.changes()) {
            changed = WhatIf.applied(changed, change);
        }
        for (Change change : applied.changes()) {
            if (change instanceof Change.ClaimPut(ClaimState claim)) {
                new PlannedVolumes(changed, objections).doubtBinding(claim, situation.view());
            }
        }
        List<Problem> problems = new ArrayList<>();
        PlanScope named =
                PlanScope.of(changed, before, situation.everyPod(), applied, spec, problems);
        if (!problems.isEmpty()) {
            return new Conclusion.Refused(problems);
        }
        PlannedResize resizing = new PlannedResize(situation, objections);
        ClusterView scaled = workloads.added(resizing.of(changed, named));
        Stream.concat(
                        resizing.gone().stream(),
                        applied.workloads().stream().flatMap(each -> each.leaving().stream()))
                .sorted(IN_TURN)
                .forEach(pod -> members.put(pod.key(), gone(pod)));
        Databases databases =
                scaled == situation.view() && applied.resources().isEmpty()
                        ? before
                        : situation.databases(scaled);
        PlanScope scope = workloads.widened(named, databases, spec.subject().isPresent());
        List<PlacementReview.AppliedObject> objects =
                ManifestAccounts.of(applied, databases.view(), scope, objections);
        Set<String> policies = scope.isOnlyPlacement() ? Set.of() : policies(databases, scope);
        ClusterView placed = place(databases, scope, policies);
        ClusterView after = WhatIf.lost(placed, scope.lost());
        if (!applied.workloads().isEmpty()) {
            workloads
                    .place(
                            WhatIf.drained(databases.view(), scope.troubled()),
                            WhatIf.drained(after, scope.lost()),
                            scope)
                    .forEach(member -> members.put(member.name(), member));
        }
        replace(databases, after, scope, policies);
        PlacementStatus status = new PlacementStatus(situation, spec, before, objections, members);
        return new Conclusion.Answered(status.of(databases, after, scope, policies).with(objects));
    }

    private static Member gone(PodState pod) {
        return new Member(
                pod.key(),
                Move.GONE,
                Optional.empty(),
                pod.node(),
                Map.of(),
                Optional.empty(),
                List.of());
    }

    /** The policies that speak for the pods that are asked about. */
    private Set<String> policies(Databases databases, PlanScope scope) {
        ClusterView view = databases.view();
        Set<String> policies = new TreeSet<>();
        Set<String> open = new TreeSet<>();
        List<PodState> pods = new ArrayList<>();
        view.forEachPod(pods::add);
        Set<String> onlyPlaced = workloads.pods();
        pods.removeIf(pod -> onlyPlaced.contains(pod.key()));
        for (StatefulSetState statefulSet : EmptyStatefulSets.of(view)) {
            pods.add(statefulSet.pod(0));
            if (!scope.lost().isEmpty()) {
                doubt(databases, scope, statefulSet.pod(0));
            }
        }
        AffectedDatabases loss = new AffectedDatabases(view, scope.lost());
        for (PodState pod : pods) {
            if (!scope.lost().isEmpty() && isUnjudged(databases, pod) && loss.touches(pod)) {
                doubt(databases, scope, pod);
            }
            if (scope.has(pod)) {
                // A policy without a role for the pod has no goal for its data.
                List<PolicyMembers> covering =
                        view.policiesOf(pod).stream()
                                .filter(policy -> !policy.rolesOf(pod).isEmpty())
                                .toList();
                covering.forEach(policy -> policies.add(policy.policy().key()));
                if (covering.isEmpty()
                        && !pod.finished()
                        && (!pod.claims().isEmpty() || view.policiesOf(pod).isEmpty())
                        && !scope.isEverything()) {
                    open.add(
                            pod.namespace()
                                    + "/"
                                    + pod.owner().map(PodState.Owner::name).orElse(pod.name()));
                }
            }
        }
        if (!scope.isEverything() && pods.stream().noneMatch(scope::has)) {
            if (!objections.isStop(scope)) {
                objections.add(
                        false,
                        scope.who() + " has no member to judge with 0 replicas",
                        Optional.of(ToDo.of("ask with 1 replica or more")));
            }
        } else if (policies.isEmpty() || !open.isEmpty()) {
            objections.add(
                    false,
                    "no policy and no preset says what the data of "
                            + (open.isEmpty() ? scope.who() : String.join(", ", open))
                            + " needs",
                    Optional.of(
                            ToDo.of(
                                    toCover(
                                            pods.stream().filter(scope::has).toList(),
                                            databases))));
        }
        return policies;
    }

    /** A selector can only be wrong where somebody wrote a policy. */
    private static String toCover(List<PodState> pods, Databases databases) {
        List<String> written =
                pods.stream()
                        .map(PodState::namespace)
                        .distinct()
                        .flatMap(namespace -> databases.view().policies(namespace).stream())
                        .map(policy -> policy.policy().key())
                        .filter(key -> !databases.known().containsKey(key))
                        .sorted()
                        .toList();
        return "write a DataPlacementPolicy for it, and give it with the question"
                + (written.isEmpty()
                        ? ""
                        : "; or check the selectors of " + Wording.names(written));
    }

    /** With a node for everybody who waits, one after the other. */
    private ClusterView place(Databases databases, PlanScope scope, Set<String> policies) {
        ClusterView view = databases.view();
        List<PodState> evicted = WhatIf.leaving(view, scope.drained());
        List<PodState> ours = new ArrayList<>();
        view.forEachPod(pod -> {
            // Who is down already does not help in a failure.
            boolean stays = scope.isTrouble() && isWaiting(pod);
            if (scope.has(pod) && isPlaced(view, scope, policies, pod) && !stays) {
                ours.add(pod);
            }
        });
        List<PodState> others = new ArrayList<>();
        for (PodState pod : evicted) {
            if (isMember(view, policies, pod)) {
                if (!scope.has(pod)) {
                    ours.add(pod);
                }
            } else if (!isPlaced(view, scope, policies, pod)) {
                others.add(pod);
            }
        }
        if (!scope.drained().isEmpty()) {
            evict(databases, scope, policies);
        }
        ours.sort(IN_TURN);
        ClusterView open = WhatIf.drained(view, scope.drained());
        PlannedPlacement placing =
                new PlannedPlacement(situation, open, scope.drained(), false, objections);
        placing.settle(others);
        for (PodState pod : ours) {
            Member member = placing.member(pod.namespace(), pod.name());
            if (member.change() != Move.KEEP || !scope.isEverything()) {
                members.put(member.name(), member);
            }
            if (member.change() == Move.NEW && isWaiting(pod)) {
                objections.add(
                        false,
                        "kube-scheduler has not placed " + pod.key() + " yet",
                        Optional.of(
                                ToDo.of(
                                        "read in its events why it waits",
                                        Kubectl.of(
                                                pod.namespace(), "describe", "pod", pod.name()))));
            }
        }
        tryAnyNode(databases, placing, scope);
        return placing.view();
    }

    /** Asks what {@code drain-check} asks. */
    private void evict(Databases databases, PlanScope scope, Set<String> policies) {
        ClusterView view = databases.view();
        List<String> nodes = scope.drained().stream().map(NodeState::name).toList();
        List<PodState> there = WhatIf.running(view, scope.drained());
        List<PodState> going = new ArrayList<>();
        boolean doubted = false;
        for (PodState pod : there) {
            if (isMember(view, policies, pod)) {
                going.add(pod);
            } else {
                doubt(databases, scope, pod);
                doubted |= isUnjudged(databases, pod);
            }
        }
        DrainAssessor.Assessment found =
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
                                                                policies.contains(
                                                                        policy.policy().key())))
                        .of(nodes, going, scope::has);
        EvictionAnswer answer = found.verdict().answer();
        Stream.of(
                        answer.losses(),
                        scope.isEverything()
                                ? LostCopy.warnings(found.lostCopies())
                                : List.<String>of(),
                        found.budgets().stream()
                                .filter(hold -> !hold.isLifted())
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
        if (answer.result() == EvictionResult.REFUSED) {
            objections.evictions(Verdict.NO);
        } else if (scope.isEverything()) {
            // With a subject, the other databases of the nodes were not asked.
            boolean known = !doubted && situation.everyPod() && situation.unreadAtLarge().isEmpty();
            objections.evictions(answer.allowed() && known ? Verdict.YES : Verdict.UNKNOWN);
        }
    }

    /** Where policies only warn, a yes must hold on whichever nodes the members run. */
    private void tryAnyNode(Databases databases, PlannedPlacement placing, PlanScope scope) {
        Map<String, List<PodState>> free = new TreeMap<>();
        ClusterView open = placing.view();
        for (PlannedPlacement.Free one : placing.free()) {
            open = open.apply(new Change.PodPut(WhatIf.waiting(one.pod())));
            for (PolicyMembers policy : placing.view().policiesOf(one.pod())) {
                free.computeIfAbsent(policy.policy().key(), _ -> new ArrayList<>()).add(one.pod());
            }
        }
        ClusterView anywhere = open;
        free.entrySet()
                .removeIf(each ->
                        new AnyNode(each.getKey(), scope).isSafe(anywhere, each.getValue()));
        if (free.isEmpty()) {
            return;
        }
        for (PlannedPlacement.Free one : placing.free()) {
            if (!one.allowed()) {
                objections.add(
                        false,
                        "the policy allows no node that " + one.pod().key() + " can use",
                        Optional.empty());
            }
        }
        objections.warnsOnly(
                databases.known().keySet().containsAll(free.keySet())
                        ? "apply a policy with enforcement: Enforce; holdfast init prints one once the database has pods"
                        : PolicyRemedy.toEnforce(
                                free.keySet().stream()
                                        .flatMap(key -> databases.view().policy(key).stream())
                                        .map(PolicyMembers::policy),
                                "set enforcement: Enforce in the policy"));
    }

    /** A database that nobody knows may suffer. */
    private void doubt(Databases databases, PlanScope scope, PodState pod) {
        if (scope.isEverything() && isUnjudged(databases, pod)) {
            objections.add(
                    false,
                    "no policy and no preset says what the data of " + pod.key() + " needs",
                    Optional.empty());
        }
    }

    /** Whether a pod may have data, and no role says of what. */
    private static boolean isUnjudged(Databases databases, PodState pod) {
        List<PolicyMembers> own = databases.view().policiesOf(pod);
        return own.isEmpty()
                ? databases.mayBeMember(pod)
                : (!pod.claims().isEmpty() || ReportedRoles.isInGroup(databases.view(), pod))
                        && own.stream().allMatch(policy -> policy.rolesOf(pod).isEmpty());
    }

    /** Whether the pod is there already and waits for a node. */
    private boolean isWaiting(PodState pod) {
        @Nullable PodState now = situation.view().pod(pod.namespace(), pod.name());
        return now != null && now.isPending();
    }

    /** The pods of a named database are shown, whether or not anything judges their data. */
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

    /** Says where the members of lost nodes could start. Only a failover depends on that. */
    private void replace(
            Databases databases, ClusterView view, PlanScope scope, Set<String> policies) {
        ClusterView open = view;
        List<PodState> ours = new ArrayList<>();
        List<PodState> others = new ArrayList<>();
        for (PodState pod : WhatIf.leaving(view, scope.lost())) {
            if (situation.view().pod(pod.namespace(), pod.name()) == null) {
                continue; // Its volumes would be new, and lost with the nodes.
            }
            open = open.apply(new Change.PodPut(WhatIf.waiting(pod)));
            if (isPlaced(view, scope, policies, pod)) {
                ours.add(pod);
            } else {
                others.add(pod);
                doubt(databases, scope, pod);
            }
        }
        ours.sort(IN_TURN);
        PlannedPlacement placing =
                new PlannedPlacement(situation, open, scope.lost(), true, new PlanObjections());
        placing.settle(others);
        for (PodState pod : ours) {
            members.put(pod.key(), placing.member(pod.namespace(), pod.name()));
        }
    }
}

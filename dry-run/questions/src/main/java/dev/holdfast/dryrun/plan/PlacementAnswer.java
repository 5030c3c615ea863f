package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.drain.BudgetHold;
import dev.holdfast.dryrun.drain.DrainAssessor;
import dev.holdfast.dryrun.drain.LostCopy;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.fit.ClassFault;
import dev.holdfast.fit.Successor;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.manifest.PlannedWorkload;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one dry run, a {@link PlacementReview}, on a copy of the cluster's view. {@link #conclusion}
 * has the steps:
 *
 * <ol>
 *   <li>Apply the manifest, and check that the API server would accept it.
 *   <li>Create and remove pods for the new numbers of replicas, and drain nodes.
 *   <li>Place the Pending pods one by one: the members of databases first, then other workloads.
 *   <li>Replay the way there: the updates that replace running pods.
 *   <li>Remove the lost nodes, and find new nodes for their pods.
 *   <li>Let {@link PlacementStatus} judge the goals.
 * </ol>
 *
 * <p>Each step adds to {@link PlanObjections} what speaks against a yes. Use an instance once, on
 * one thread.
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
    private final StepLimit stepLimit;
    private final PlannedTemplates templates;
    private final Databases before;
    private final PlannedWorkloads workloads;
    private final PlanObjections objections = new PlanObjections();
    private final JudgedPolicies judged;
    private final Map<String, Member> members = new LinkedHashMap<>();

    /**
     * @param before the databases without the plan
     * @param guesses see {@link PlannedTemplates}
     */
    PlacementAnswer(
            Situation situation,
            Databases before,
            Manifests applied,
            Spec spec,
            StepLimit stepLimit,
            boolean guesses) {
        stepLimit.spend(
                (long) StepLimit.OBJECT
                        * (applied.changes().size()
                                + applied.workloads().size()
                                + applied.rollouts().size()));
        applied.rollouts().forEach(rollout -> stepLimit.spend(rollout.changes().size() * 100L));
        this.stepLimit = stepLimit;
        this.templates = new PlannedTemplates(situation.view(), stepLimit, guesses);
        this.situation = applied.resources().map(situation::with).orElse(situation);
        this.applied = applied;
        this.spec = spec;
        this.judged = new JudgedPolicies(objections, !applied.objects().isEmpty());
        this.workloads = new PlannedWorkloads(this.situation, applied, objections, stepLimit);
        this.before = before;
    }

    /** Runs all steps, and returns the answer or the faults of the request. */
    Conclusion conclusion() {
        ClusterView changed = changed();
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
        checkStored(changed, named);
        MissingNamespaces.check(situation, applied, objections);
        PlannedResize resizing = new PlannedResize(situation, objections, stepLimit);
        ClusterView added =
                workloads.added(
                        admitted(resizing.of(changed, named, applied.updates())), templates);
        List<PodState> newPods =
                Stream.concat(newPods(added).stream(), workloads.passingPods().stream()).toList();
        NewClaimVolumes classes = new NewClaimVolumes(situation.view());
        ClusterView scaled = classes.boundEarly(added, newPods, objections);
        PlannedCopies copies =
                new PlannedCopies(
                        WhatIf.drained(scaled, named.drained()),
                        withWaitingPods(newPods, scaled, named),
                        classes,
                        stepLimit);
        Stream.concat(
                        resizing.gone().stream(),
                        applied.workloads().stream()
                                .filter(each -> each.daemon().isEmpty())
                                .flatMap(each -> each.leaving().stream()))
                .sorted(IN_TURN)
                .forEach(pod -> members.put(pod.key(), gone(pod)));
        Databases databases =
                scaled == situation.view() && applied.resources().isEmpty()
                        ? before
                        : situation.databases(scaled);
        PlanScope scope = workloads.widened(named, databases, spec.subject().isPresent());
        List<PlacementReview.AppliedObject> objects =
                ManifestAccounts.of(applied, databases.view(), scope, objections);
        Set<String> policies =
                scope.isOnlyPlacement() ? Set.of() : judged.of(databases, scope, workloads.pods());
        resizing.doubtEmptyQuorum(databases.view(), scope);
        Planning plan =
                new Planning(
                        situation, stepLimit, copies, faults(databases.view(), newPods, copies));
        PlannedState state =
                new PlannedState(place(plan, databases, scope, policies), copies, scope, stepLimit);
        resizing.warnOfStrandedPods(state.placed());
        placeOthers(plan, databases, state);
        new UpdateReplay(situation, before, applied.updates().pods(), state, members, objections)
                .run(
                        scaled,
                        databases.view(),
                        policies,
                        new StoredGuards(situation.view(), changed));
        doubtGuessedContainers();
        replace(plan, databases, state.atBest(), scope, policies);
        PlacementStatus status =
                new PlacementStatus(
                        situation, spec, before, objections, members, !applied.objects().isEmpty());
        return status.of(databases, state, policies, objects);
    }

    /**
     * Returns the cluster with the objects of the manifest, but without the pods that they make.
     */
    private ClusterView changed() {
        ClusterView view = situation.view();
        List<ListedFact> facts = new ArrayList<>();
        for (Change change : applied.changes()) {
            switch (change) {
                case Change.NodePut _ -> stepLimit.spend(view.nodeCount());
                case Change.PolicyPut put ->
                        stepLimit.spend(view.podCount(put.policy().namespace()));
                default -> {}
            }
            // Each of these copies all facts.
            if (change instanceof Change.ListedPut listed) {
                facts.addAll(listed.facts());
            } else {
                view = WhatIf.applied(view, change);
            }
            if (change instanceof Change.PolicyPut put) {
                view.policy(put.policy().key())
                        .ifPresent(policy -> stepLimit.countMembers(policy.members().size()));
            }
        }
        return facts.isEmpty() ? view : view.apply(new Change.ListedPut(facts.reversed()));
    }

    /** A caller of the API may be allowed to see only the namespaces of its workloads. */
    private void checkStored(ClusterView changed, PlanScope named) {
        Set<String> own =
                Stream.concat(
                                named.names().stream(),
                                applied.workloads().stream().map(PlannedWorkload::key))
                        .map(key -> key.substring(0, key.indexOf('/')))
                        .collect(Collectors.toSet());
        StoredObjects stored = new StoredObjects(situation.view(), changed, objections);
        stored.check(applied.updates().fields());
        stored.check(
                applied.changes(),
                namespace -> own.isEmpty() || own.contains(namespace),
                new PlannedAdmission(situation.view(), stepLimit));
        if (!applied.objects().isEmpty()) {
            objections.assume("The manifest is valid. kubectl apply --dry-run=server checks that.");
        }
    }

    /** Returns why new pods would get no volume, by the pods' {@code namespace/name}. */
    private Map<String, ClassFault> faults(
            ClusterView view, List<PodState> pods, PlannedCopies copies) {
        Map<String, ClassFault> faults = new VolumeFaults(copies).of(view, pods, objections);
        for (PodState pod : pods) {
            InClusterPools.fault(
                            view,
                            Objects.requireNonNullElse(view.pod(pod.namespace(), pod.name()), pod),
                            false)
                    .ifPresent(fault -> faults.putIfAbsent(pod.key(), fault));
        }
        return faults;
    }

    /** A no is unknown if it rests on a container that the manifest may be about to remove. */
    private void doubtGuessedContainers() {
        if (!templates.guessed().isEmpty() && objections.hasPodThatCannotStart()) {
            stepLimit.countDiscovery(situation.view());
            if (new PlacementAnswer(situation, before, applied, spec, stepLimit, false).conclusion()
                            instanceof Conclusion.Answered without
                    && !without.status().pods().equals(Optional.of(Verdict.NO))) {
                objections.weaken();
                objections.note(
                        "The running pods of %s have a container that the manifest lacks. The new pods fit only if no webhook adds it."
                                .formatted(Wording.names(List.copyOf(templates.guessed()))));
            }
        }
    }

    /** Returns the pods of a view that the plan creates, and that have no node yet. */
    private List<PodState> newPods(ClusterView view) {
        return view.namespacesWithPendingPods().stream()
                .flatMap(namespace -> view.pendingPods(namespace).stream())
                .filter(new PlannedAdmission(situation.view(), stepLimit)::isNew)
                .sorted(IN_TURN)
                .toList();
    }

    /** Adds the pods that are Pending already. Their unbound claims get new volumes, too. */
    private List<PodState> withWaitingPods(
            List<PodState> newPods, ClusterView view, PlanScope scope) {
        return Stream.concat(
                        newPods.stream(),
                        view.namespacesWithPendingPods().stream()
                                .flatMap(namespace -> view.pendingPods(namespace).stream())
                                .filter(pod ->
                                        !scope.takesNodes() && scope.has(pod) && isWaiting(pod))
                                .sorted(IN_TURN))
                .toList();
    }

    private ClusterView admitted(ClusterView view) {
        return view.applyEach(
                newPods(view), pod -> new Change.PodPut(templates.admitted(view, pod)));
    }

    /**
     * Places the workloads that are no databases, and checks that the order of all new pods does
     * not matter.
     */
    private void placeOthers(Planning plan, Databases databases, PlannedState state) {
        PlanScope scope = state.scope();
        if (applied.objects().isEmpty()) {
            return;
        }
        ClusterView open = WhatIf.drained(databases.view(), scope.drainedOrLost());
        SchedulingOrders orders = new SchedulingOrders(open, newPods(open), stepLimit);
        ClusterView after = WhatIf.drained(WhatIf.lost(state.placed(), scope.lost()), scope.lost());
        List<Member> others = workloads.place(plan, open, after, scope, orders);
        others.forEach(member -> members.put(member.name(), member));
        if (!scope.takesNodes()
                && members.values().stream().noneMatch(member -> member.change() == Move.NONE)) {
            orders.mayBeLeftOver()
                    .filter(pod -> !pod.needs().mayPreempt())
                    .ifPresent(pod ->
                            objections.podMayNotStart(
                                    pod.key()
                                            + " gets no node if kube-scheduler places the manifest's other pods first"));
            judgeUncovered(databases, state, others);
        }
    }

    /** Judges the data of the Deployments that no policy or preset describes. */
    private void judgeUncovered(Databases databases, PlannedState state, List<Member> others) {
        ClusterView view = state.placed();
        Set<String> policies = new TreeSet<>();
        for (Member member : others) {
            String[] key = member.name().split("/", 2);
            @Nullable PodState pod = view.pod(key[0], key[1]);
            if (pod != null) {
                view.policiesOf(pod).forEach(policy -> policies.add(policy.policy().key()));
                view = view.apply(new Change.PodPut(pod.runningOn(member.node().orElseThrow())));
            }
        }
        for (GoalChange goal :
                GoalChanges.compare(before, databases, state.with(view), policies, state.scope())) {
            objections.uncovered().add(goal, view, state.copies());
        }
        objections.uncovered().objectTo(objections);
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

    /**
     * Places the members of the judged databases one after the other, and returns the view with
     * them on their nodes.
     */
    private ClusterView place(
            Planning plan, Databases databases, PlanScope scope, Set<String> policies) {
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
        if (!scope.drained().isEmpty()) {
            evict(databases, scope, policies);
        }
        toPlace.sort(IN_TURN);
        ClusterView open = WhatIf.drained(view, scope.drained());
        PlannedPlacement placing =
                new PlannedPlacement(plan, open, scope.drained(), false, objections);
        placing.settle(others);
        for (PodState pod : toPlace) {
            // A manifest without workloads is asked about all databases, also those that wait
            // already.
            objections.asBefore(
                    scope.isEverything() && !applied.objects().isEmpty() && isWaiting(pod),
                    () -> place(placing, scope, pod));
        }
        tryAnyNode(
                databases,
                placing,
                new PlannedState(placing.view(), plan.copies(), scope, stepLimit));
        return placing.view();
    }

    private void place(PlannedPlacement placing, PlanScope scope, PodState pod) {
        Member member = placing.member(pod.namespace(), pod.name());
        if (member.change() != Move.KEEP || !scope.isEverything()) {
            members.put(member.name(), member);
        }
        if (member.change() == Move.NEW && isWaiting(pod)) {
            objections.podMayNotStart(
                    "kube-scheduler has not placed " + pod.key() + " yet",
                    ToDo.of(
                            "read in its events why it waits",
                            Kubectl.of(pod.namespace(), "describe", "pod", pod.name())));
        }
    }

    /** Checks the evictions of a drain as {@code drain-check} does. */
    private void evict(Databases databases, PlanScope scope, Set<String> policies) {
        ClusterView view = databases.view();
        List<String> nodes = scope.drained().stream().map(NodeState::name).toList();
        List<PodState> podsOnNodes = WhatIf.running(view, scope.drained());
        List<PodState> going = new ArrayList<>();
        boolean doubted = false;
        for (PodState pod : podsOnNodes) {
            if (isMember(view, policies, pod)) {
                going.add(pod);
            } else {
                judged.doubt(databases, scope, pod);
                doubted |= JudgedPolicies.isUnjudged(databases, pod);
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

    /** Whether the pod is there already and waits for a node. */
    private boolean isWaiting(PodState pod) {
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

    /**
     * Finds the nodes where the members of lost nodes could restart. Only goals that count on a
     * failover depend on that.
     */
    private void replace(
            Planning plan,
            Databases databases,
            ClusterView view,
            PlanScope scope,
            Set<String> policies) {
        ClusterView open = view;
        List<PodState> toPlace = new ArrayList<>();
        List<PodState> others = new ArrayList<>();
        for (PodState pod : WhatIf.leaving(view, scope.lost())) {
            if (situation.view().pod(pod.namespace(), pod.name()) == null) {
                continue; // Its volumes would be new, and lost with the nodes.
            }
            open = open.apply(new Change.PodPut(Successor.of(view, pod)));
            if (isPlaced(view, scope, policies, pod)) {
                toPlace.add(pod);
            } else {
                others.add(pod);
                judged.doubt(databases, scope, pod);
            }
        }
        toPlace.sort(IN_TURN);
        PlannedPlacement placing =
                new PlannedPlacement(plan, open, scope.lost(), true, new PlanObjections());
        placing.settle(others);
        for (PodState pod : toPlace) {
            members.put(pod.key(), placing.member(pod.namespace(), pod.name()));
        }
    }
}

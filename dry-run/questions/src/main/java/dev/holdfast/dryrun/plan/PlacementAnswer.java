package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.fit.ClassFault;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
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
    private final PlannedMembers planned;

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
        this.planned = new PlannedMembers(this.situation, applied, judged, objections, members);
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
                new PlannedState(
                        planned.place(plan, databases, scope, policies), copies, scope, stepLimit);
        resizing.warnOfStrandedPods(state.placed());
        placeOthers(plan, databases, state);
        new UpdateReplay(situation, before, applied.updates().pods(), state, members, objections)
                .run(
                        scaled,
                        databases.view(),
                        policies,
                        new StoredGuards(situation.view(), changed));
        doubtGuessedContainers();
        planned.replace(plan, databases, state.atBest(), scope, policies);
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
                                        !scope.takesNodes()
                                                && scope.has(pod)
                                                && planned.isWaiting(pod))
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
}

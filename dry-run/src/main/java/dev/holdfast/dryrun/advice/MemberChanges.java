package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.Step.Action;
import dev.holdfast.dryrun.advice.Trial.Option;
import dev.holdfast.dryrun.whatif.WhatIf;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Members that are down and could start, and members that could run elsewhere. */
final class MemberChanges {
    /** More members of one replica group are not tried at a time. */
    private static final int MOST = 12;

    private final Places places;

    MemberChanges(Places places) {
        this.places = places;
    }

    /**
     * Each member of the failing group that is down, up; then each member in the failure that
     * breaks the goal, on another node.
     */
    Stream<Option> of(Trial trial, int goal) {
        List<PodState> members = trial.failing(goal);
        return Stream.concat(
                Stream.concat(
                        members.stream().flatMap(pod -> start(trial, pod).stream()).limit(MOST),
                        Stream.of(members).flatMap(all -> startTogether(trial, all).stream())),
                members.stream()
                        .filter(pod -> pod.ready() && WhatIf.moves(pod) && isHit(trial, pod, goal))
                        .limit(MOST)
                        .flatMap(pod -> move(trial, pod).stream()));
    }

    /** Each member that runs, on a better node with its volumes. */
    Stream<Option> moves(Trial trial, Budget budget) {
        return trial.role().all().values().stream()
                .filter(pod -> pod.ready() && WhatIf.moves(pod))
                .sorted(Comparator.comparing(PodState::name))
                .limit(MOST)
                .takeWhile(_ -> !budget.isUsedUp())
                .flatMap(pod -> move(trial, pod).stream())
                .filter(option -> option.steps().getFirst().action() == Action.Move);
    }

    /** Members without a node may help only together, where their volumes tie them to zones. */
    private Optional<Option> startTogether(Trial trial, List<PodState> members) {
        List<PodState> waiting = members.stream().filter(PodState::isPending).limit(MOST).toList();
        if (waiting.size() < 2) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        Trial started = trial;
        for (PodState pod : waiting) {
            Optional<Option> one = start(started, pod);
            if (one.isPresent()) {
                steps.addAll(one.get().steps());
                changes.addAll(one.get().changes());
                started = started.with(one.get());
            }
        }
        return steps.size() < 2 ? Optional.empty() : Optional.of(new Option(steps, changes));
    }

    private Optional<Option> start(Trial trial, PodState pod) {
        ClusterView view = trial.view();
        int id = pod.node().map(view::nodeId).orElse(-1);
        @Nullable NodeState node = id < 0 ? null : view.node(id);
        if (node == null) {
            return places.best(view, pod).map(to -> run(trial, Action.Move, pod, "", to));
        }
        if (!node.ready()) {
            return Optional.of(restored(trial, node));
        }
        return pod.ready() && !pod.terminating()
                ? Optional.empty()
                : Optional.of(run(trial, Action.RestoreMember, pod, node.name(), node));
    }

    /** A node with all its members of the role. */
    private static Option restored(Trial trial, NodeState node) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.NodePut(ready(node)));
        trial.role()
                .all()
                .forEach((_, pod) -> {
                    if (pod.node().filter(node.name()::equals).isPresent()) {
                        changes.add(new Change.PodPut(running(pod, node)));
                    }
                });
        Step step = new Step(Action.RestoreNode, node.name(), "", node.name(), "");
        return new Option(List.of(step), changes);
    }

    private static Option run(
            Trial trial, Action action, PodState pod, String from, NodeState to, Change... more) {
        List<Change> changes = new ArrayList<>(List.of(more));
        changes.add(new Change.PodPut(running(pod, to)));
        String zone = Places.zone(trial.policy().policy().spec().domains(), to);
        return new Option(List.of(new Step(action, pod.name(), from, to.name(), zone)), changes);
    }

    private static PodState running(PodState pod, NodeState node) {
        return pod.runningOn(node.name()).with(fields -> fields.terminating = false);
    }

    private static NodeState ready(NodeState node) {
        return new NodeState(
                node.name(),
                node.labels(),
                true,
                0,
                node.schedulable(),
                node.taints(),
                node.allocatable(),
                node.storageDown());
    }

    /** Whether a member runs where the breaking failure strikes. */
    private static boolean isHit(Trial trial, PodState pod, int goal) {
        GoalReport report = trial.goals().get(goal);
        List<DomainValue> failure = report.breakingFailure().orElse(List.of());
        Topology topology = trial.view().topology(trial.policy().policy());
        int node = pod.node().map(trial.view()::nodeId).orElse(-1);
        if (node < 0) {
            return false;
        }
        for (int domain = 0; domain < topology.labelled(); domain++) {
            int value = topology.value(domain, node);
            String name = topology.domains().get(domain).name();
            if (value >= 0
                    && failure.contains(new DomainValue(name, topology.name(domain, value)))) {
                return true;
            }
        }
        return failure.contains(DomainValue.node(pod.node().orElse("")));
    }

    private Optional<Option> move(Trial trial, PodState pod) {
        String from = pod.node().orElse("");
        Optional<NodeState> to = places.best(trial.view(), pod);
        if (to.isPresent() && !to.get().name().equals(from)) {
            return Optional.of(run(trial, Action.Move, pod, from, to.get()));
        }
        return pod.claims().isEmpty() || !mayBeEmptied(trial, pod)
                ? Optional.empty()
                : rebuild(trial, pod);
    }

    /** Whether the others serve, and so can fill it. */
    private boolean mayBeEmptied(Trial trial, PodState pod) {
        EvictionAnswer answer = Eviction.of(trial.view(), pod, places.now());
        return answer.allowed() && answer.warnings().isEmpty();
    }

    private Optional<Option> rebuild(Trial trial, PodState pod) {
        List<Change> emptied = new ArrayList<>();
        ClusterView view = trial.view();
        for (PodState.Mount mount : pod.claims()) {
            @Nullable ClaimState claim = view.claim(pod.namespace(), mount.claim());
            if (claim != null) {
                Change unbound =
                        new Change.ClaimPut(
                                new ClaimState(
                                        claim.namespace(),
                                        claim.name(),
                                        claim.labels(),
                                        Optional.empty(),
                                        claim.storageClass(),
                                        false));
                emptied.add(unbound);
                view = view.apply(unbound);
            }
        }
        String from = pod.node().orElse("");
        return places.best(view, pod)
                .filter(to -> !to.name().equals(from))
                .map(to ->
                        run(trial, Action.Rebuild, pod, from, to, emptied.toArray(Change[]::new)));
    }
}

package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.GoalState;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects what the data of a manifest's Deployments survives where no policy or preset covers it.
 * Their goals are no rows of the answer, but count for its verdict.
 */
final class UncoveredData {
    static final String SECOND_ZONE =
            "add nodes in a second zone. All are in one, so no field of the manifest helps";

    /**
     * @param pinned whether the pods' node selector and affinity allow only one node
     * @param onlyZone whether the goal is to survive a zone, and all nodes are in one
     */
    private record Judged(
            String workload,
            String failure,
            GoalState state,
            boolean pinned,
            Optional<String> otherClass,
            Optional<ToDo> ifUnknown,
            boolean onlyZone) {
        String text() {
            return "the data of %s %s survive: %s"
                    .formatted(
                            workload,
                            state.result() == Result.FAIL ? "does not" : "may not",
                            state.because());
        }
    }

    private final List<Judged> goals = new ArrayList<>();

    /** Adds a goal, with the view in which it was judged. */
    void add(GoalChange goal, ClusterView view, PlannedCopies copies) {
        Optional<PodState> pod =
                view.policy(goal.policy())
                        .flatMap(policy ->
                                ManifestAccounts.members(view, policy.policy()).stream()
                                        .findFirst());
        boolean pinned =
                view.nodeCount() > 1
                        && pod.filter(it -> view.matching(it.constraints().affinity()).length == 1)
                                .isPresent();
        String failure = goal.survived().replace(Wording.AFTER_FAILOVER, "");
        boolean onlyZone =
                goal.goal().contains(Domain.ZONE.name())
                        && view.nodes().stream()
                                        .map(node -> Topology.valueOf(Domain.ZONE, node))
                                        .distinct()
                                        .count()
                                == 1;
        goal.after()
                .ifPresent(state ->
                        goals.add(
                                new Judged(
                                        goal.policy(),
                                        goal.survived(),
                                        state,
                                        pinned,
                                        pod.map(it -> StorageAdvice.otherClass(view, it, failure)),
                                        StorageAdvice.ofUnknownPlace(
                                                view, pod.stream().toList(), copies),
                                        onlyZone)));
    }

    /** Returns the workloads whose data was judged. */
    List<String> workloads() {
        return goals.stream().map(Judged::workload).distinct().toList();
    }

    boolean isEmpty() {
        return goals.isEmpty();
    }

    /** Adds an objection for each workload whose data may not survive. */
    void objectTo(PlanObjections objections) {
        Set<String> seen = new HashSet<>();
        goals.stream()
                .filter(goal -> goal.state.result() != Result.HOLD)
                .sorted(
                        Comparator.comparing((Judged each) -> each.state.result() != Result.FAIL)
                                .thenComparing(Judged::onlyZone))
                .filter(goal -> seen.add(goal.workload))
                .forEach(goal -> {
                    boolean fails = goal.state.result() == Result.FAIL;
                    objections.add(
                            fails, goal.text(), fails ? Optional.of(toDo(goal)) : goal.ifUnknown);
                });
    }

    /** Returns the failures that the data of every workload survives. */
    Set<String> survived() {
        Map<String, Set<String>> byWorkload = new HashMap<>();
        Set<String> common = new LinkedHashSet<>();
        for (Judged goal : goals) {
            Set<String> own = byWorkload.computeIfAbsent(goal.workload, _ -> new LinkedHashSet<>());
            if (goal.state.result() == Result.HOLD) {
                own.add(goal.failure);
                common.add(goal.failure);
            }
        }
        byWorkload.values().forEach(common::retainAll);
        return common;
    }

    /** Names the fields to change for a goal that fails. */
    private static ToDo toDo(Judged goal) {
        return goal.onlyZone
                ? ToDo.of(SECOND_ZONE)
                : ToDo.of(
                        (goal.pinned
                                        ? "let nodeSelector and affinity allow more than one node, and "
                                        : "")
                                + goal.otherClass.orElse("use another StorageClass")
                                + ". Data that exists must move to a new PVC. If this data does not matter, annotate the workload with "
                                + WellKnown.DATA
                                + "=none");
    }
}

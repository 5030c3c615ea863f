package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.GoalState;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects what the data of a manifest's Deployments survives where no policy or preset covers it.
 * That does not decide the verdict or the exit code, so the words of a yes must say it.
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
            boolean hasClaims,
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
    private final List<String> unjudged = new ArrayList<>();

    /** Adds a goal, with the view in which it was judged. */
    void add(GoalChange goal, ClusterView view) {
        Optional<PodState> pod =
                view.policy(goal.policy())
                        .flatMap(policy ->
                                ManifestAccounts.members(view, policy.policy()).stream()
                                        .findFirst());
        boolean pinned =
                view.nodeCount() > 1
                        && pod.filter(it -> view.matching(it.constraints().affinity()).length == 1)
                                .isPresent();
        boolean hasClaims = pod.filter(it -> it.claims().isEmpty()).isEmpty();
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
                                        hasClaims,
                                        onlyZone)));
    }

    /** Adds data that no goal can judge, as a clause. */
    void addUnjudged(String why) {
        unjudged.add(why);
    }

    /** Returns the workloads whose data was judged. */
    List<String> workloads() {
        return goals.stream().map(Judged::workload).distinct().toList();
    }

    boolean isEmpty() {
        return goals.isEmpty();
    }

    boolean fails() {
        return goals.stream().anyMatch(goal -> goal.state.result() == Result.FAIL);
    }

    /** Returns a clause about the first goal or data that is unknown. */
    Optional<String> doubt() {
        return goals.stream()
                .filter(goal -> goal.state.result() == Result.UNKNOWN)
                .findFirst()
                .map(Judged::text)
                .or(() -> unjudged.stream().findFirst());
    }

    /**
     * Returns a clause for each workload whose data may not survive. Those that fail come first.
     */
    List<String> risks() {
        Set<String> seen = new LinkedHashSet<>();
        List<String> risks = new ArrayList<>();
        for (Judged goal :
                goals.stream()
                        .sorted(
                                Comparator.comparing(
                                                (Judged each) -> each.state.result() != Result.FAIL)
                                        .thenComparing(Judged::onlyZone))
                        .toList()) {
            if (goal.state.result() != Result.HOLD && seen.add(goal.workload)) {
                risks.add(goal.text());
            }
        }
        return risks;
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

    /** Names the fields to change for the first goal that fails. */
    Optional<ToDo> toDo() {
        return goals.stream()
                .filter(goal -> goal.state.result() == Result.FAIL)
                .min(Comparator.comparing(Judged::onlyZone))
                .map(goal ->
                        goal.onlyZone
                                ? ToDo.of(SECOND_ZONE)
                                : ToDo.of(
                                        (goal.pinned
                                                        ? "let nodeSelector and affinity allow more than one node, and "
                                                        : "")
                                                + (goal.hasClaims
                                                        ? "set storageClassName to"
                                                        : "keep the data in a PVC of")
                                                + " a class whose volumes survive the loss of "
                                                + goal.failure.replace(Wording.AFTER_FAILOVER, "")
                                                + ". Data that exists must move to a new PVC"));
    }
}

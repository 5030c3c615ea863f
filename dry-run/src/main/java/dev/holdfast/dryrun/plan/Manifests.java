package dev.holdfast.dryrun.plan;

import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.ManifestObject;
import dev.holdfast.view.PlannedWorkload;
import dev.holdfast.view.Rollout;
import java.util.List;
import java.util.Optional;

/**
 * What the objects of a plan do to a cluster when they are applied.
 *
 * @param changes by the objects themselves
 * @param rollouts by the operators of the resources among them
 * @param resources what presets read afterwards; empty when that stays as it is
 * @param workloads those that are neither StatefulSets nor of operators
 * @param objects all of them, in their order
 */
public record Manifests(
        List<Change> changes,
        List<Rollout> rollouts,
        Optional<PresetResources> resources,
        List<PlannedWorkload> workloads,
        List<ManifestObject> objects) {
    public Manifests {
        changes = List.copyOf(changes);
        rollouts = List.copyOf(rollouts);
    }

    /** Objects that no operator and no preset reads. */
    public static Manifests of(List<Change> changes) {
        return new Manifests(changes, List.of(), Optional.empty(), List.of(), List.of());
    }

    /** Whether they make pods, so that a question without a subject is about those. */
    public boolean makePods() {
        return !rollouts.isEmpty()
                || !workloads.isEmpty()
                || changes.stream().anyMatch(Change.StatefulSetPut.class::isInstance);
    }

    /**
     * Whether they change what concerns the databases that are there: nodes, policies or reports.
     */
    public boolean concernAll() {
        return changes.stream()
                .anyMatch(change ->
                        change instanceof Change.NodePut
                                || change instanceof Change.PolicyPut
                                || change instanceof Change.ReportPut);
    }

    /** Whether a question without a subject may be about all databases. */
    public boolean mayBeAboutAll() {
        return rollouts.isEmpty()
                && changes.stream().noneMatch(Change.StatefulSetPut.class::isInstance)
                && (workloads.isEmpty() || concernAll());
    }
}

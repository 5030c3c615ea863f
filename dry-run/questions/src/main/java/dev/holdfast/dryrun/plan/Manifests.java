package dev.holdfast.dryrun.plan;

import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.manifest.ManifestObject;
import dev.holdfast.view.manifest.PlannedWorkload;
import dev.holdfast.view.manifest.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The objects that a user gives to {@code holdfast plan -f}, translated into what they would do to
 * the cluster if they were applied.
 *
 * @param changes the changes to the view that the objects make themselves
 * @param rollouts what operators would do because of the custom resources among them
 * @param resources what presets would read afterwards; empty if that does not change
 * @param workloads the Deployments, DaemonSets, Jobs and Pods
 * @param objects all objects, in their order
 * @param updates what becomes of the pods that run
 */
public record Manifests(
        List<Change> changes,
        List<Rollout> rollouts,
        Optional<PresetResources> resources,
        List<PlannedWorkload> workloads,
        List<ManifestObject> objects,
        ManifestUpdates updates) {
    public Manifests {
        changes = List.copyOf(changes);
        rollouts = List.copyOf(rollouts);
    }

    /** Returns manifests that only make these changes. */
    public static Manifests of(List<Change> changes) {
        return new Manifests(
                changes, List.of(), Optional.empty(), List.of(), List.of(), ManifestUpdates.NONE);
    }

    /**
     * Returns whether the objects create pods. A question that names no database is then about
     * those pods.
     */
    public boolean makePods() {
        return !workloads.isEmpty() || makeLastingPods();
    }

    /** Returns the kinds of the objects. */
    public Set<String> kinds() {
        return objects.stream().map(ManifestObject::kind).collect(Collectors.toSet());
    }

    /** Returns whether the objects create other pods than those of Jobs and hooks. */
    boolean makeLastingPods() {
        return !rollouts.isEmpty()
                || workloads.stream().anyMatch(workload -> !workload.passing())
                || changes.stream().anyMatch(Change.StatefulSetPut.class::isInstance);
    }

    /**
     * Returns whether the objects affect existing databases, because they include nodes, policies
     * or DataReports.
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

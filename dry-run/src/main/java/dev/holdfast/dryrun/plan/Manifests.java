package dev.holdfast.dryrun.plan;

import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.Rollout;
import java.util.List;
import java.util.Optional;

/**
 * What the objects of a plan do to a cluster when they are applied.
 *
 * @param changes by the objects themselves
 * @param rollouts by the operators of the resources among them
 * @param resources what presets read afterwards; empty when that stays as it is
 */
public record Manifests(
        List<Change> changes, List<Rollout> rollouts, Optional<PresetResources> resources) {
    public Manifests {
        changes = List.copyOf(changes);
        rollouts = List.copyOf(rollouts);
    }

    /** Objects that no operator and no preset reads. */
    public static Manifests of(List<Change> changes) {
        return new Manifests(changes, List.of(), Optional.empty());
    }
}

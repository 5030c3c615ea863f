package dev.holdfast.dryrun.plan;

import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.ChangedField;
import dev.holdfast.view.manifest.PodUpdate;
import java.util.List;
import java.util.Optional;

/**
 * How the objects of a manifest differ from the stored ones, and what their controllers would do
 * about it.
 *
 * <p>Defaults, and fields that only others have set, are no difference. Any difference in a pod
 * template replaces the pods.
 *
 * @param pods one update for each workload and each operator's database
 * @param fields the changes that cannot be replayed
 * @param undecided the workloads, as {@code namespace/name}, of which the cluster's state does not
 *     show whether their pods are replaced
 * @param ifReplaced if there are such workloads, the manifest for that outcome. Here their pods
 *     stay
 */
public record ManifestUpdates(
        List<PodUpdate> pods,
        List<ChangedField> fields,
        List<String> undecided,
        Optional<Manifests> ifReplaced) {
    public static final ManifestUpdates NONE =
            new ManifestUpdates(List.of(), List.of(), List.of(), Optional.empty());

    /** Returns the running pods that the update of a StatefulSet replaces. */
    List<PodState> replacedBy(StatefulSetState set) {
        return pods.stream()
                .filter(update ->
                        update.controller() == PodUpdate.Controller.STATEFUL_SET
                                && update.key().equals(set.key()))
                .flatMap(update -> update.replaced().stream())
                .toList();
    }
}

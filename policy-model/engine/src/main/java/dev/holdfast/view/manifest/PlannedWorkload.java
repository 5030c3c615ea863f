package dev.holdfast.view.manifest;

import dev.holdfast.view.ClaimState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A Deployment, DaemonSet, Job or Pod of a manifest in a dry run, with the pods that it would have
 * after {@code kubectl apply}.
 *
 * @param pods all its pods afterwards; the new ones have no node yet
 * @param claims the claims of their ephemeral volumes
 * @param leaving the running pods that are replaced or removed. Their claims stay
 * @param surges whether the first new pod must start while all of those still run; for a DaemonSet,
 *     each new pod
 * @param outdated for a DaemonSet, the running pods that are replaced
 * @param passing whether its pods run to completion, as a Job's do, so that they take no room for
 *     long
 * @param daemon for a DaemonSet, its pod for any node. {@code leaving} then has all its pods, also
 *     those that stay
 */
public record PlannedWorkload(
        String namespace,
        String name,
        List<PodState> pods,
        List<ClaimState> claims,
        List<PodState> leaving,
        boolean surges,
        List<PodState> outdated,
        boolean passing,
        Optional<PodState> daemon) {
    /** Returns this workload with each pod changed. */
    public PlannedWorkload withPods(UnaryOperator<PodState> change) {
        return new PlannedWorkload(
                namespace,
                name,
                pods.stream().map(change).toList(),
                claims,
                leaving,
                surges,
                outdated,
                passing,
                daemon);
    }

    /** Returns {@code namespace/name}. */
    public String key() {
        return namespace + "/" + name;
    }

    /** Whether a pod of it mounts a claim. */
    public boolean hasClaims() {
        return pods.stream().anyMatch(pod -> !pod.claims().isEmpty());
    }
}

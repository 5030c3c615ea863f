package dev.holdfast.view;

import java.util.List;

/**
 * The pods of a Deployment, a Job or a Pod once its manifest is applied.
 *
 * @param pods all of them afterwards; new ones wait for a node
 * @param claims those of their ephemeral volumes
 * @param leaving the pods that go. Their claims stay
 * @param surges whether the first new pod must start while all of those still run
 * @param passing whether its pods end by themselves, so that they keep no room
 */
public record PlannedWorkload(
        String namespace,
        String name,
        List<PodState> pods,
        List<ClaimState> claims,
        List<PodState> leaving,
        boolean surges,
        boolean passing) {
    /** {@code namespace/name}. */
    public String key() {
        return namespace + "/" + name;
    }

    /** Whether a pod of it mounts a claim. */
    public boolean hasClaims() {
        return pods.stream().anyMatch(pod -> !pod.claims().isEmpty());
    }
}

package dev.holdfast.controller.installation;

import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What is read and written about the instances. A failure is a KubernetesClientException. */
interface OwnDeployment {
    /**
     * The Deployment's pods, without those that are ending or have ended.
     *
     * @param settled no rollout is under way, and as many pods as are wanted are ready
     */
    record Pods(List<PodState> all, boolean settled) {}

    /** What a node's Lease says. {@code renewed} is by the kubelet's clock. */
    record NodeLease(Instant renewed, Duration duration) {}

    Pods pods();

    Optional<NodeLease> lease(String node);

    /** The pods of all namespaces that take room on a node. */
    List<PodState> podsOn(String node);

    /** False when the PodDisruptionBudget does not allow it now. */
    boolean evict(PodState pod);
}

package dev.holdfast.controller.move;

import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What moves ask of the API server, because the view does not tell it. Each call may throw a {@code
 * KubernetesClientException}.
 */
interface MoveApi {
    /** The pods of all namespaces on a node. */
    List<PodState> podsOn(String node);

    /** The pods of all namespaces that have these labels. */
    List<PodState> podsWith(Map<String, String> labels);

    /** Whether a StatefulSet has pods that are not as its spec says. */
    boolean rollsOut(String namespace, String statefulSet);

    /** Whether {@code holdfast drain} runs. */
    boolean drains(Instant now);

    /**
     * Evicts the pod with this uid, or tries that as a dry run. Returns the API server's message if
     * a webhook or a budget refuses.
     */
    Optional<String> evict(PodState pod, boolean dryRun);
}

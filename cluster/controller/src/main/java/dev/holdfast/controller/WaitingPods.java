package dev.holdfast.controller;

import dev.holdfast.kube.PodPatch;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Annotates pending pods so that kube-scheduler retries them. Each write reads the pod first and is
 * conditional on its resourceVersion, so a pod that was bound meanwhile is left alone.
 */
public final class WaitingPods {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingPods.class);

    private final KubernetesClient client;
    private final Clock clock;

    /** The caller closes the client. */
    public WaitingPods(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** How a write ended. */
    public enum Outcome {
        /** The API server has it. */
        WRITTEN,
        /**
         * The pod is bound, gated, ending, gone, or tried again anyway: there is nothing to write.
         */
        NOT_WAITING,
        /** It did not go through; it may be tried again. */
        FAILED
    }

    /**
     * Makes kube-scheduler try a pod again that an extender had refused it all nodes for: it takes
     * any change of a waiting pod as a reason to.
     */
    public Outcome wake(PodState pod) {
        try {
            @Nullable Pod read =
                    client.pods().inNamespace(pod.namespace()).withName(pod.name()).get();
            if (read == null || !waits(read, pod.uid())) {
                return Outcome.NOT_WAITING;
            }
            Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
            return switch (new PodPatch(PodRef.of(pod))
                    .ifVersion(read.getMetadata().getResourceVersion())
                    .annotation(WellKnown.COPIES_CHANGED_AT, Optional.of(now.toString()))
                    .apply(client)) {
                case WRITTEN -> Outcome.WRITTEN;
                case GONE -> Outcome.NOT_WAITING;
                case CHANGED -> Outcome.FAILED;
            };
        } catch (KubernetesClientException e) {
            LOG.atWarn()
                    .addKeyValue("pod", pod.key())
                    .log("could not wake a waiting pod: {}", e.getMessage());
            return Outcome.FAILED;
        }
    }

    private static boolean waits(Pod pod, String uid) {
        List<?> gates = pod.getSpec().getSchedulingGates();
        return pod.getMetadata().getUid().equals(uid)
                && pod.getSpec().getNodeName() == null
                && pod.getMetadata().getDeletionTimestamp() == null
                && (gates == null || gates.isEmpty())
                && !isRetried(pod);
    }

    /**
     * After an error, such as a refused binding, kube-scheduler tries again by itself. A write then
     * makes the next binding fail, which holds for one version of the pod.
     */
    private static boolean isRetried(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition ->
                                "PodScheduled".equals(condition.getType())
                                        && "SchedulerError".equals(condition.getReason()));
    }
}

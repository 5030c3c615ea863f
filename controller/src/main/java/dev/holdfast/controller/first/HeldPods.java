package dev.holdfast.controller.first;

import dev.holdfast.controller.WaitingPods.Outcome;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.PodPatch;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the end of a wait on the pod, which also makes kube-scheduler try it again. */
final class HeldPods implements FirstPods.Writes {
    private static final Logger LOG = LoggerFactory.getLogger(HeldPods.class);

    private final KubernetesClient client;

    /** The client stays the caller's. */
    HeldPods(KubernetesClient client) {
        this.client = ClusterClient.impatient(client);
    }

    @Override
    public Outcome letGo(PodState pod, Optional<String> policy) {
        String key = policy.isPresent() ? WellKnown.PLACED_BY : WellKnown.AWAITS_POLICY;
        try {
            return new PodPatch(PodRef.of(pod)).annotation(key, policy).apply(client)
                            == PodPatch.Outcome.WRITTEN
                    ? Outcome.WRITTEN
                    : Outcome.NOT_WAITING;
        } catch (KubernetesClientException e) {
            LOG.atWarn()
                    .addKeyValue("pod", pod.key())
                    .log("could not end the wait of a pod for its policy: {}", ApiErrors.of(e));
            return Outcome.FAILED;
        }
    }
}

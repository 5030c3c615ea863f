package dev.holdfast.controller.first;

import dev.holdfast.controller.WaitingPods.Outcome;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiFailure;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.PodPatch;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Patches a pod to end its wait for a policy. The patch also makes kube-scheduler retry the pod.
 */
final class HeldPods implements FirstPods.Writes {
    private static final Logger LOG = LoggerFactory.getLogger(HeldPods.class);

    private static final String NO_NODE = "holdfast-retry";
    private static final String RETRY = "holdfast.dev/retry";

    private final KubernetesClient client;

    /** The caller closes the client. */
    HeldPods(KubernetesClient client) {
        this.client = ClusterClient.impatient(client);
    }

    @Override
    public Outcome release(PodState pod, Optional<String> policy) {
        String key = policy.isPresent() ? WellKnown.PLACED_BY : WellKnown.AWAITS_POLICY;
        try {
            PodPatch patch = new PodPatch(PodRef.of(pod)).annotation(key, policy);
            return (mayWaitForRoom(pod) && nominate(pod)
                                            ? patch.nominatedNode("").label(RETRY, Optional.empty())
                                            : patch)
                                    .apply(client)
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

    /**
     * A pod that fits nowhere never came to filter, so no annotation makes kube-scheduler try it
     * again. Its last message may be outdated: a sibling can take the last room at this moment.
     */
    private static boolean mayWaitForRoom(PodState pod) {
        return pod.isPending()
                && pod.reservedNode().orElse(NO_NODE).equals(NO_NODE)
                && (pod.needs().mayPreempt()
                        || (!pod.scheduled().unschedulable().isEmpty()
                                && !pod.scheduled()
                                        .unschedulable()
                                        .contains(ReasonCode.AWAITS_POLICY.code())));
    }

    /**
     * kube-scheduler takes the end of a nomination for room that has come free, and a change of
     * labels for a new chance against an anti-affinity. False if the API server refuses it.
     */
    private boolean nominate(PodState pod) {
        try {
            return new PodPatch(PodRef.of(pod))
                            .nominatedNode(NO_NODE)
                            .label(RETRY, Optional.of("true"))
                            .apply(client)
                    == PodPatch.Outcome.WRITTEN;
        } catch (KubernetesClientException e) {
            if (ApiFailure.of(e) != ApiFailure.TEMPORARY) {
                LOG.atWarn()
                        .addKeyValue("pod", pod.key())
                        .log(
                                "kube-scheduler may take five minutes to retry this pod; Holdfast may not patch its status: {}",
                                ApiErrors.of(e));
                return false;
            }
            throw e;
        }
    }
}

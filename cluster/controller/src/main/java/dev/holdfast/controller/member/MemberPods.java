package dev.holdfast.controller.member;

import dev.holdfast.kube.ApiFailure;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.Evictions;
import dev.holdfast.kube.PodPatch;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes about members. Those that need the pod as the view has it read it first and are
 * conditional on what they read; a pod that differs is left alone, for the view will have it soon.
 */
final class MemberPods implements MemberReconciler.Writes {
    private static final Logger LOG = LoggerFactory.getLogger(MemberPods.class);

    private final KubernetesClient client;

    /** The caller closes the client. */
    MemberPods(KubernetesClient client) {
        // A refused eviction is tried again with the next reconcile, not within the call.
        this.client = ClusterClient.impatient(client);
    }

    @Override
    public void label(PodState pod, Optional<String> policy, Map<String, String> domains) {
        try {
            @Nullable Pod read = read(pod);
            if (read != null) {
                ObjectMeta has = read.getMetadata();
                PodPatch patch =
                        new PodPatch(PodRef.of(pod))
                                .ifVersion(has.getResourceVersion())
                                .label(WellKnown.POLICY, policy);
                domains.forEach((key, value) -> {
                    if (!has.getLabels().containsKey(key)) {
                        patch.label(key, Optional.of(value));
                    }
                    if (!has.getAnnotations().containsKey(key)) {
                        patch.annotation(key, Optional.of(value));
                    }
                });
                patch.apply(client);
            }
        } catch (KubernetesClientException e) {
            failed("label", pod, e);
        }
    }

    /** Changes a pod in a way that matters to nobody, so that its controller looks again. */
    void wake(PodState pod, Instant now) {
        try {
            new PodPatch(PodRef.of(pod))
                    .annotation(WellKnown.WOKEN_AT, Optional.of(now.toString()))
                    .apply(client);
        } catch (KubernetesClientException e) {
            failed("wake the StatefulSet of", pod, e);
        }
    }

    @Override
    public void forget(PodState pod) {
        try {
            new PodPatch(PodRef.of(pod)).label(WellKnown.POLICY, Optional.empty()).apply(client);
        } catch (KubernetesClientException e) {
            failed("take the label from", pod, e);
        }
    }

    @Override
    public void replace(PodState pod) {
        recreate(pod, "the nodes that it was pinned to are outdated");
    }

    /** Deletes a pod that has no node, so that its controller recreates it. */
    void recreate(PodState pod, String because) {
        try {
            @Nullable Pod read = read(pod);
            if (read == null || read.getSpec().getNodeName() != null) {
                return;
            }
            LOG.atInfo().addKeyValue("pod", pod.key()).log("{}; it is recreated", because);
            client.resource(read).lockResourceVersion().delete();
        } catch (KubernetesClientException e) {
            failed("replace", pod, e);
        }
    }

    @Override
    public void park(PodState pod) {
        try {
            boolean evicted =
                    Evictions.evict(client, PodRef.of(pod)) instanceof Evictions.Outcome.Evicted;
            LOG.atLevel(evicted ? Level.INFO : Level.DEBUG)
                    .addKeyValue("pod", pod.key())
                    .log(evicted ? "parked" : "may not be parked yet");
        } catch (KubernetesClientException e) {
            failed("park", pod, e);
        }
    }

    /** The next pod is pinned to where its data is then, and may wait for a good node. */
    @Override
    public void unpark(PodState pod) {
        try {
            @Nullable Pod read = read(pod);
            if (read != null && read.getSpec().getNodeName() == null) {
                client.resource(read).lockResourceVersion().delete();
            }
        } catch (KubernetesClientException e) {
            failed("unpark", pod, e);
        }
    }

    private @Nullable Pod read(PodState pod) {
        @Nullable Pod read = client.pods().inNamespace(pod.namespace()).withName(pod.name()).get();
        boolean same =
                read != null
                        && read.getMetadata().getUid().equals(pod.uid())
                        && read.getMetadata().getDeletionTimestamp() == null
                        && Objects.requireNonNullElse(read.getMetadata().getLabels(), Map.of())
                                .equals(pod.labels());
        return same ? read : null;
    }

    private static void failed(String what, PodState pod, KubernetesClientException e) {
        LOG.atLevel(ApiFailure.of(e).isOutdated() ? Level.DEBUG : Level.WARN)
                .addKeyValue("pod", pod.key())
                .log("could not {} a member: {}", what, e.getMessage());
    }
}

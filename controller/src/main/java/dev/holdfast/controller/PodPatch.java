package dev.holdfast.controller;

import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/**
 * Merge patches of one pod. A label or annotation whose value is null is removed. A uid or
 * resourceVersion in the metadata is a condition: the API server refuses the patch if the pod has
 * another. Each method throws what the client throws.
 */
public record PodPatch(KubernetesClient client, PodState pod) {
    /** Changes labels and annotations. */
    public void metadata(ObjectMeta metadata) {
        Pod patch = new Pod();
        patch.setMetadata(metadata);
        named().patch(PatchContext.of(PatchType.JSON_MERGE), json(patch));
    }

    /** Changes the status, and labels and annotations in the same write. */
    public void status(ObjectMeta metadata, PodStatus status) {
        Pod patch = new Pod();
        patch.setMetadata(metadata);
        patch.setStatus(status);
        named().subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), json(patch));
    }

    private PodResource named() {
        return client.pods().inNamespace(pod.namespace()).withName(pod.name());
    }

    private String json(Pod patch) {
        return client.getKubernetesSerialization().asJson(patch);
    }
}

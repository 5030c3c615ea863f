package dev.holdfast.kube;

import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.jspecify.annotations.Nullable;

/** One pod, and no later one of its name. */
public record PodRef(String namespace, String name, String uid) {
    public static PodRef of(PodState pod) {
        return new PodRef(pod.namespace(), pod.name(), pod.uid());
    }

    String path() {
        return "/api/v1/namespaces/%s/pods/%s".formatted(namespace, name);
    }

    /** Asks the API server. False if it does not say. */
    boolean isGone(KubernetesClient client) {
        try {
            @Nullable Pod found = client.pods().inNamespace(namespace).withName(name).get();
            return found == null || !uid.equals(found.getMetadata().getUid());
        } catch (KubernetesClientException _) {
            return false;
        }
    }
}

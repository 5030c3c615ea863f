package dev.holdfast.kube;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** One merge patch of one pod. It never reaches a later pod of the same name. */
public final class PodPatch {
    /** How a patch ended. */
    public enum Outcome {
        WRITTEN,
        /** The pod is not there, or another one has its name. */
        GONE,
        /** The pod has another version than {@link #ifVersion} asked for. */
        CHANGED
    }

    private final PodRef pod;
    private final Map<String, Object> metadata = new TreeMap<>();
    private final Map<String, @Nullable String> labels = new HashMap<>();
    private final Map<String, @Nullable String> annotations = new HashMap<>();
    private Optional<String> nominatedNode = Optional.empty();

    public PodPatch(PodRef pod) {
        this.pod = pod;
        metadata.put("uid", pod.uid());
    }

    /** Applies only to this resourceVersion of the pod. */
    public PodPatch ifVersion(String version) {
        metadata.put("resourceVersion", version);
        return this;
    }

    /** Sets a label. An empty value removes it. */
    public PodPatch label(String key, Optional<String> value) {
        labels.put(key, value.orElse(null));
        metadata.put("labels", labels);
        return this;
    }

    /** Sets an annotation. An empty value removes it. */
    public PodPatch annotation(String key, Optional<String> value) {
        annotations.put(key, value.orElse(null));
        metadata.put("annotations", annotations);
        return this;
    }

    /** Sets {@code status.nominatedNodeName} in the same write. An empty name clears it. */
    public PodPatch nominatedNode(String node) {
        nominatedNode = Optional.of(node);
        return this;
    }

    /**
     * Sends it.
     *
     * @throws KubernetesClientException if the API server fails or refuses it; the pod is then
     *     still there
     */
    public Outcome apply(KubernetesClient client) {
        var named = ApiPatch.target(client, ApiResource.POD, pod.namespace(), pod.name());
        Map<String, Object> patch = new TreeMap<>(Map.of("metadata", metadata));
        nominatedNode.ifPresent(node -> patch.put("status", Map.of("nominatedNodeName", node)));
        try {
            (nominatedNode.isPresent() ? named.subresource("status") : named)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            JsonMapper.shared().writeValueAsString(patch));
            return Outcome.WRITTEN;
        } catch (KubernetesClientException e) {
            ApiFailure failure = ApiFailure.of(e);
            if (failure == ApiFailure.CONFLICT && metadata.containsKey("resourceVersion")) {
                return Outcome.CHANGED;
            }
            if (failure == ApiFailure.GONE
                    || (failure == ApiFailure.CONFLICT && pod.isGone(client))) {
                return Outcome.GONE;
            }
            throw e;
        }
    }
}

package dev.holdfast.kube;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import org.jspecify.annotations.Nullable;

/** Patches in one request. */
public final class ApiPatch {
    private ApiPatch() {}

    /**
     * An object that is to be patched. If fabric8 gets only its name, it reads the object first.
     *
     * @param namespace null for a resource that has none
     */
    public static Resource<GenericKubernetesResource> target(
            KubernetesClient client,
            ApiResource resource,
            @Nullable String namespace,
            String name) {
        GenericKubernetesResource named = new GenericKubernetesResource();
        named.setMetadata(new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
        return client.genericKubernetesResources(resource.context()).resource(named);
    }
}

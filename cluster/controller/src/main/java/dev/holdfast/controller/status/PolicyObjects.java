package dev.holdfast.controller.status;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.kube.ApiPatch;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.policy.document.PolicyEncoder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The policies' status in the cluster. */
final class PolicyObjects implements PolicyStatuses.Store {
    private final KubernetesClient client;

    /** One step of a JSON patch (RFC 6902), for which fabric8 has no model. */
    record Operation(String op, String path, Object value) {}

    /** The caller closes the client. */
    PolicyObjects(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public Optional<PolicyStatus> read(String namespace, String name) {
        @Nullable GenericKubernetesResource object =
                client.genericKubernetesResources(Kinds.POLICY.context())
                        .inNamespace(namespace)
                        .withName(name)
                        .get();
        return object == null
                ? Optional.empty()
                : PolicyDecoder.status(object.getAdditionalProperties());
    }

    @Override
    public void write(
            String namespace, String name, PolicyStatus status, Optional<String> checkedAt) {
        List<Operation> patch = new ArrayList<>();
        // Another leader may have written meanwhile.
        checkedAt.ifPresent(time -> patch.add(new Operation("test", "/status/checkedAt", time)));
        patch.add(new Operation("add", "/status", PolicyEncoder.encode(status)));
        ApiPatch.target(client, Kinds.POLICY, namespace, name)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON),
                        client.getKubernetesSerialization().asJson(patch));
    }
}

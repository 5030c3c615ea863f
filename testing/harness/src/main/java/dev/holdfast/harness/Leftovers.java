package dev.holdfast.harness;

import dev.holdfast.harness.longhorn.LonghornObjects;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Set;

/** Deletes what tests have left in a control plane that further tests use. */
final class Leftovers {
    /** In an order in which no controller recreates what has gone. */
    private static final List<String> WORKLOADS =
            List.of(
                    "holdfast.dev/v1alpha1/dataplacementpolicies",
                    "holdfast.dev/v1alpha1/datareports",
                    "policy/v1/poddisruptionbudgets",
                    "apps/v1/statefulsets",
                    "apps/v1/deployments",
                    "/v1/pods",
                    "/v1/persistentvolumeclaims");

    private Leftovers() {}

    static void delete(KubernetesClient client) {
        for (Namespace namespace : client.namespaces().list().getItems()) {
            String name = namespace.getMetadata().getName();
            if (!namespace.isMarkedForDeletion() && !isKept(name)) {
                // From now on it takes no new pod. Kubernetes would empty it only after five
                // seconds.
                client.namespaces().withName(name).delete();
                WORKLOADS.forEach(resource -> deleteAll(client, resource, name));
            }
        }
        client.persistentVolumes().delete();
        client.storage().v1().storageClasses().delete();
        client.nodes().delete();
        Await.until(
                client.persistentVolumes(),
                List::isEmpty,
                Await.PATIENCE,
                left -> left.size() + " volumes are gone");
    }

    private static boolean isKept(String namespace) {
        return namespace.startsWith("kube-")
                || Set.of("default", "holdfast", LonghornObjects.NAMESPACE).contains(namespace);
    }

    private static void deleteAll(KubernetesClient client, String resource, String namespace) {
        String[] parts = resource.split("/", -1);
        var context =
                new ResourceDefinitionContext.Builder()
                        .withGroup(parts[0])
                        .withVersion(parts[1])
                        .withPlural(parts[2])
                        .withNamespaced(true)
                        .build();
        try {
            client.genericKubernetesResources(context)
                    .inNamespace(namespace)
                    .withGracePeriod(0)
                    .delete();
        } catch (KubernetesClientException e) {
            // No test has defined that kind.
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }
}

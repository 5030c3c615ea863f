package dev.holdfast.controller.routing;

import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.PodPatch;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;

/** The routing labels in the cluster. */
final class RoutedPods implements Routing.Pods {

    private final KubernetesClient client;

    /** The caller closes the client. */
    RoutedPods(KubernetesClient client) {
        // What fails is decided again with the next reconcile, by the reports of that time.
        this.client = ClusterClient.impatient(client);
    }

    @Override
    public Map<String, RoutingLabels> leaders(String namespace) throws IOException {
        try {
            return client
                    .pods()
                    .inNamespace(namespace)
                    .withLabel(WellKnown.ROLE, WellKnown.LEADER)
                    .list()
                    .getItems()
                    .stream()
                    .map(Pod::getMetadata)
                    .collect(
                            Collectors.toMap(
                                    pod -> pod.getUid(), pod -> RoutingLabels.of(pod.getLabels())));
        } catch (KubernetesClientException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public boolean label(PodState pod, RoutingLabels route) throws IOException {
        PodPatch patch = new PodPatch(PodRef.of(pod));
        route.labels().forEach(patch::label);
        try {
            return patch.apply(client) == PodPatch.Outcome.WRITTEN;
        } catch (KubernetesClientException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}

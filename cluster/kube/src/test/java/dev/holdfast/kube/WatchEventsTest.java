package dev.holdfast.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WatchEventsTest {
    private static Object objectOf(String event) {
        try (KubernetesClient client = ClusterClient.of(Config.empty())) {
            return client.getKubernetesSerialization()
                    .unmarshal(event.replace('\'', '"'), WatchEvent.class)
                    .getObject();
        }
    }

    @Test
    void anObjectIsAPlainTreeWithoutManagedFields() {
        assertThat(
                        objectOf(
                                "{'type': 'ADDED', 'object': {'metadata': {'name': 'db-0', 'managedFields': [{}]}, 'spec': {'priority': 1}, 'kind': 'Pod', 'apiVersion': 'v1'}}"))
                .isInstanceOfSatisfying(
                        GenericKubernetesResource.class,
                        pod -> {
                            assertThat(pod.getAdditionalProperties())
                                    .isEqualTo(Map.of("spec", Map.of("priority", 1)));
                            assertThat(pod.getMetadata().getManagedFields()).isEmpty();
                        });
    }

    @Test
    void theEndOfAWatchKeepsItsCodeAndDetails() {
        assertThat(
                        objectOf(
                                "{'type': 'ERROR', 'object': {'kind': 'Status', 'apiVersion': 'v1', 'metadata': {}, 'status': 'Failure', 'code': 410, 'details': {'retryAfterSeconds': 2}}}"))
                .isInstanceOfSatisfying(
                        Status.class,
                        status -> {
                            assertThat(status.getCode()).isEqualTo(410);
                            assertThat(status.getDetails().getRetryAfterSeconds()).isEqualTo(2);
                        });
    }
}

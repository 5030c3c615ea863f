package dev.holdfast.controller.installation;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The ConfigMap in which the leader keeps the {@link InstallationFacts}. Methods throw a {@code
 * KubernetesClientException} when the API server cannot be asked or refuses.
 */
public record StatusConfigMap(KubernetesClient client, String namespace) {
    /** The ConfigMap's name. */
    public static final String NAME = "holdfast-status";

    private static final String KEY = "status.json";
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .build();

    /** Returns the facts; empty if there are none, or this version cannot read them. */
    public Optional<InstallationFacts> read() {
        return Optional.ofNullable(client.configMaps().inNamespace(namespace).withName(NAME).get())
                .map(map -> map.getData().get(KEY))
                .flatMap(StatusConfigMap::decode);
    }

    static Optional<InstallationFacts> decode(String text) {
        try {
            return Optional.ofNullable(JSON.readValue(text, InstallationFacts.class));
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /**
     * Returns what the probes have shown of the cluster's own kube-scheduler, however old it is.
     */
    public Optional<SchedulerFacts> readProbed() {
        return read().map(InstallationFacts::scheduler).filter(scheduler -> !scheduler.own());
    }

    void write(InstallationFacts facts) {
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace)
                                .withName(NAME)
                                .endMetadata()
                                .withData(Map.of(KEY, JSON.writeValueAsString(facts)))
                                .build())
                .fieldManager("holdfast")
                .forceConflicts()
                .serverSideApply();
    }
}

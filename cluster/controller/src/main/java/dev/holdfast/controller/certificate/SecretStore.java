package dev.holdfast.controller.certificate;

import dev.holdfast.kube.ClusterClient;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The authority in a Secret. */
public final class SecretStore implements AuthorityStore {
    private final KubernetesClient client;
    private final String namespace;
    private final String name;

    /** The caller closes the client. */
    public SecretStore(KubernetesClient client, String namespace, String name) {
        // A listener waits for the answer, and asks again.
        this.client = ClusterClient.impatient(client);
        this.namespace = namespace;
        this.name = name;
    }

    private Resource<Secret> secret() {
        return client.secrets().inNamespace(namespace).withName(name);
    }

    @Override
    public Content read() {
        @Nullable Secret read = secret().get();
        return read == null
                ? new Content(Optional.empty(), Map.of())
                : new Content(Optional.of(read.getMetadata().getResourceVersion()), decoded(read));
    }

    /** The values as text. */
    private static Map<String, String> decoded(Secret secret) {
        Map<String, String> decoded = new TreeMap<>();
        @Nullable Map<String, String> data = secret.getData();
        if (data != null) {
            data.forEach((key, value) ->
                    decoded.put(
                            key,
                            new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        }
        return decoded;
    }

    /** Texts as values of a Secret. */
    static Map<String, String> encoded(Map<String, String> data) {
        Map<String, String> encoded = new TreeMap<>();
        data.forEach((key, value) ->
                encoded.put(
                        key,
                        Base64.getEncoder()
                                .encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return encoded;
    }

    @Override
    public boolean write(Optional<String> version, Map<String, String> data) {
        try {
            return version.isPresent() ? replace(version.get(), data) : create(data);
        } catch (KubernetesClientException e) {
            // Conflict says also: somebody was faster to create it.
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    private boolean create(Map<String, String> data) {
        client.resource(
                        new SecretBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace)
                                .withName(name)
                                .endMetadata()
                                .withType("Opaque")
                                .withData(encoded(data))
                                .build())
                .create();
        return true;
    }

    private boolean replace(String version, Map<String, String> data) {
        @Nullable Secret now = secret().get();
        if (now == null || !version.equals(now.getMetadata().getResourceVersion())) {
            return false;
        }
        client.resource(new SecretBuilder(now).withData(encoded(data)).build())
                .lockResourceVersion(version)
                .update();
        return true;
    }
}

package dev.holdfast.controller.certificate;

import dev.holdfast.cluster.live.WatchedRead;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link SecretStore} for an instance, which looks at the Secret every few seconds. It asks the
 * API server only after a change.
 */
public final class WatchedSecret implements AuthorityStore {
    private final SecretStore store;
    private final WatchedRead<Content> content;

    /** The caller closes the client. */
    public WatchedSecret(KubernetesClient client, String namespace, String name) {
        this.store = new SecretStore(client, namespace, name);
        this.content = new WatchedRead<>(client, "Secret", namespace, name, store::read);
    }

    @Override
    public Content read() {
        return content.get();
    }

    @Override
    public boolean write(Optional<String> version, Map<String, String> data) {
        try {
            return store.write(version, data);
        } finally {
            content.expire();
        }
    }

    @Override
    public void close() {
        content.close();
    }
}

package dev.holdfast.app.service;

import dev.holdfast.app.config.LeaderConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.UUID;

/** This process among several, where the cluster is to know who wrote something. */
final class InstanceName {
    /** As in kube-controller-manager's leases: where we run, and a part that no other has. */
    static final String NAME = host() + "_" + UUID.randomUUID();

    private InstanceName() {}

    /** The namespace for what all instances share: that of the Lease. */
    static String namespace(KubernetesClient client, LeaderConfig leader) {
        return leader.namespace()
                .or(() -> Optional.ofNullable(client.getNamespace()))
                .orElse("default");
    }

    private static String host() {
        String host = System.getenv("HOSTNAME");
        return host == null || host.isBlank() || host.length() > 63 ? "holdfast" : host;
    }
}

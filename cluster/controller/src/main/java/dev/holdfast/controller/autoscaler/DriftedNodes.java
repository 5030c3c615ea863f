package dev.holdfast.controller.autoscaler;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ListRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells which nodes Karpenter wants to replace because their NodePool or image has changed. Only
 * their NodeClaims say so. Those are read when a hint depends on them, and remembered for a while.
 * For one thread.
 */
final class DriftedNodes implements Predicate<String> {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);
    private static final ApiResource NODE_CLAIM =
            new ApiResource("karpenter.sh", "v1", "nodeclaims", "NodeClaim", false);
    private static final Logger LOG = LoggerFactory.getLogger(DriftedNodes.class);

    private final KubernetesClient client;
    private final LongSupplier nanos;
    private Set<String> drifted = Set.of();
    private long expiresAt;
    private boolean failing;

    /** The caller closes the client. */
    DriftedNodes(KubernetesClient client, LongSupplier nanos) {
        this.client = ClusterClient.impatient(client);
        this.nanos = nanos;
        this.expiresAt = nanos.getAsLong();
    }

    /** While the NodeClaims cannot be read, the last list counts. */
    @Override
    public boolean test(String node) {
        if (nanos.getAsLong() - expiresAt >= 0) {
            try {
                drifted = read();
                failing = false;
            } catch (KubernetesClientException e) {
                if (!failing) {
                    LOG.atWarn()
                            .log(
                                    "could not list Karpenter's NodeClaims, so a hint may keep a node that has drifted: {}",
                                    ApiErrors.message(e));
                }
                failing = true;
            }
            expiresAt = nanos.getAsLong() + MAX_AGE.toNanos();
        }
        return drifted.contains(node);
    }

    private Set<String> read() {
        Set<String> found = new HashSet<>();
        ListRequest.of(NODE_CLAIM, "")
                .fromCache(true)
                .all(
                        client,
                        claim -> {
                            Field status = Field.root(claim).at("status");
                            if (hasDrifted(status)) {
                                found.add(status.at("nodeName").text());
                            }
                        });
        return found;
    }

    private static boolean hasDrifted(Field status) {
        return status.at("conditions").items().stream()
                .anyMatch(condition ->
                        condition.at("type").text().equals("Drifted")
                                && condition.at("status").text().equals("True"));
    }
}

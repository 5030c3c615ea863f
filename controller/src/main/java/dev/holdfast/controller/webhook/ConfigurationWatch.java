package dev.holdfast.controller.webhook;

import dev.holdfast.cluster.live.TreeWatch;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ListRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells when the two configurations of the installation need no read. It watches them from the
 * first question on. For one thread.
 */
final class ConfigurationWatch {
    private final KubernetesClient client;
    private final AtomicBoolean changed = new AtomicBoolean();
    private List<TreeWatch> watches = List.of();
    private boolean forbidden;

    /** The client stays the caller's. */
    ConfigurationWatch(KubernetesClient client) {
        this.client = client;
    }

    /** Whether both are watched, and neither has changed since the last call. */
    boolean isQuiet() {
        if (watches.isEmpty() && !forbidden) {
            watches =
                    List.of(
                            watch("MutatingWebhookConfiguration", ConfigurationObjects.FIRST),
                            watch("ValidatingWebhookConfiguration", ValidatingEntries.NAME));
            return false;
        }
        watches.forEach(TreeWatch::look);
        // The role of an older release allows only reads.
        if (watches.stream().anyMatch(TreeWatch::isForbidden)) {
            stop();
            forbidden = true;
        }
        return !changed.getAndSet(false)
                && !forbidden
                && watches.stream().allMatch(TreeWatch::isWatching);
    }

    /** Whether it has given up for the lack of a permission. */
    boolean isForbidden() {
        return forbidden;
    }

    private TreeWatch watch(String kind, String name) {
        ApiResource resource =
                new ApiResource(
                        "admissionregistration.k8s.io",
                        "v1",
                        kind.toLowerCase(Locale.ROOT) + "s",
                        kind,
                        false);
        return new TreeWatch(
                client,
                ListRequest.of(resource, "").where("metadata.name=" + name),
                _ -> changed.set(true),
                _ -> changed.set(true));
    }

    /** Ends the watches, until the next question. */
    void stop() {
        watches.forEach(TreeWatch::close);
        watches = List.of();
        forbidden = false;
    }
}

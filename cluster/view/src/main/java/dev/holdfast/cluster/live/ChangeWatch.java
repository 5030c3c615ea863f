package dev.holdfast.cluster.live;

import dev.holdfast.kube.ListRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells when a few named objects need no read, because a watch has shown no change. It watches them
 * from the first question on. For one thread at a time.
 */
public final class ChangeWatch {
    private final KubernetesClient client;
    private final List<ListRequest> objects;
    private final AtomicBoolean changed = new AtomicBoolean();
    private List<TreeWatch> watches = List.of();
    private boolean forbidden;

    /** The client stays the caller's. */
    public ChangeWatch(KubernetesClient client, List<ListRequest> objects) {
        this.client = client;
        this.objects = List.copyOf(objects);
    }

    /** Whether all are watched, and none has changed since the last call. */
    public boolean isQuiet() {
        if (watches.isEmpty() && !forbidden) {
            watches =
                    objects.stream()
                            .map(object ->
                                    new TreeWatch(
                                            client,
                                            object,
                                            _ -> changed.set(true),
                                            _ -> changed.set(true)))
                            .toList();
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
    public boolean isForbidden() {
        return forbidden;
    }

    /** Ends the watches, until the next question. */
    public void stop() {
        watches.forEach(TreeWatch::close);
        watches = List.of();
        forbidden = false;
    }
}

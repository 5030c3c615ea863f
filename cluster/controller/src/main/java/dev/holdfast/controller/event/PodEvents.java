package dev.holdfast.controller.event;

import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes warnings about pods as Events, each at most once per pod, reason and {@link #AGAIN}. Owned
 * by one thread; a write that fails is logged and lost, as Events are.
 */
public final class PodEvents {
    /** Between two events of one reason about one pod. */
    public static final Duration AGAIN = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final EventWriter writer;

    /**
     * The caller closes the client.
     *
     * @param instance who we are, at most 128 characters
     */
    public PodEvents(KubernetesClient client, String instance, Clock clock) {
        this.client = client;
        this.writer = new EventWriter(client, instance, clock);
    }

    /**
     * What an event says.
     *
     * @param reason in CamelCase, for machines
     * @param action what was being done, in CamelCase
     * @param note for people, cut at 1 kB
     */
    public record Warning(String reason, String action, String note) {
        EventWriter.Text text() {
            return new EventWriter.Text("Warning", reason, action, note);
        }
    }

    /**
     * Writes a warning about a pod, unless that was done a short time ago; whether it was written.
     */
    public boolean warn(PodState pod, Warning warning) {
        return write(pod.uid(), () -> reference(pod.namespace(), pod.name(), pod.uid()), warning);
    }

    /** The same for a pod that is in no view. Its uid is read if the event is written. */
    void warn(String namespace, String name, Warning warning) {
        write(
                namespace + "/" + name,
                () -> {
                    @Nullable Pod pod = client.pods().inNamespace(namespace).withName(name).get();
                    return reference(
                            namespace, name, pod == null ? "" : pod.getMetadata().getUid());
                },
                warning);
    }

    private boolean write(String key, Supplier<ObjectReference> pod, Warning warning) {
        return writer.write(key, pod, warning.text(), AGAIN);
    }

    static ObjectReference reference(String namespace, String name, String uid) {
        return new ObjectReferenceBuilder()
                .withApiVersion("v1")
                .withKind("Pod")
                .withNamespace(namespace)
                .withName(name)
                .withUid(uid)
                .build();
    }
}

package dev.holdfast.controller.event;

import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;

/** Writes Events about the policies that the leader generates. Owned by one thread. */
public final class GenerationEvents {
    private static final String ACTION = "Generate";

    private final KubernetesClient client;

    /** Each has a limit of its own, so that many new policies hide no warning. */
    private final EventWriter normalEvents;

    private final EventWriter warnings;

    /**
     * The caller closes the client.
     *
     * @param instance who we are, at most 128 characters
     */
    public GenerationEvents(KubernetesClient client, String instance, Clock clock) {
        this.client = client;
        this.normalEvents = new EventWriter(client, instance, clock);
        this.warnings = new EventWriter(client, instance, clock);
    }

    /** Says what was done with a policy, unless there are too many events. */
    public void normal(String namespace, String policy, String reason, String note) {
        normalEvents.write(
                namespace + "/" + policy,
                () -> PolicyEvents.reference(client, namespace, policy),
                new EventWriter.Text("Normal", reason, ACTION, note),
                Duration.ZERO);
    }

    /** Warns about a policy; false if the event was not written. */
    public boolean warn(String namespace, String policy, String reason, String note) {
        return warnings.write(
                namespace + "/" + policy,
                () -> PolicyEvents.reference(client, namespace, policy),
                new EventWriter.Text("Warning", reason, ACTION, note),
                Duration.ZERO);
    }

    /** Warns about a pod's StatefulSet, or else the pod; false if the event was not written. */
    public boolean warn(PodState pod, String reason, String note) {
        return warnings.write(
                pod.key(),
                () -> reference(pod),
                new EventWriter.Text("Warning", reason, ACTION, note),
                Duration.ZERO);
    }

    private ObjectReference reference(PodState pod) {
        ObjectReferenceBuilder object = new ObjectReferenceBuilder().withNamespace(pod.namespace());
        if (pod.ordinal().isEmpty()) {
            return object.withApiVersion("v1")
                    .withKind("Pod")
                    .withName(pod.name())
                    .withUid(pod.uid())
                    .build();
        }
        String name = pod.owner().orElseThrow().name();
        var sets =
                client.apps()
                        .statefulSets()
                        .inNamespace(pod.namespace())
                        .withField("metadata.name", name)
                        .list()
                        .getItems();
        return object.withApiVersion("apps/v1")
                .withKind("StatefulSet")
                .withName(name)
                .withUid(sets.isEmpty() ? null : sets.getFirst().getMetadata().getUid())
                .build();
    }
}

package dev.holdfast.controller.event;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.policy.DataPlacementPolicy;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Writes Events about policies: that data is at risk, that it is safe again, and refusals. Owned by
 * one thread.
 */
public final class PolicyEvents {
    /**
     * Between two events that say that the data is safe again. A risk does not wait, or the last
     * event would call data safe that is not. Risk and safety take turns, so this bounds both.
     */
    static final Duration SAFE_AGAIN = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final EventWriter writer;

    /**
     * The caller closes the client.
     *
     * @param instance who we are, at most 128 characters
     */
    public PolicyEvents(KubernetesClient client, String instance, Clock clock) {
        this.client = client;
        this.writer = new EventWriter(client, instance, clock);
    }

    /**
     * Writes that a failure would lose data or a quorum now, or that none of those does any more
     * which the policy names; false when it was not written, for example because there was one a
     * short time ago. The caller tells a risk only once, until it has told its end.
     *
     * @param note for people, cut at 1 kB
     */
    public boolean recordRisk(String namespace, String name, boolean atRisk, String note) {
        return writer.write(
                namespace + "/" + name,
                () -> reference(client, namespace, name),
                atRisk
                        ? new EventWriter.Text("Warning", "DataAtRisk", "Judge", note)
                        : new EventWriter.Text("Normal", "DataSafeAgain", "Judge", note),
                atRisk ? Duration.ZERO : SAFE_AGAIN);
    }

    /**
     * Writes that some trouble has begun, or has ended; false when it was not written. As with
     * risks, only the end may have to wait.
     */
    public boolean recordTrouble(
            String namespace, String name, boolean begun, String reason, String note) {
        return writer.write(
                namespace + "/" + name,
                () -> reference(client, namespace, name),
                new EventWriter.Text(begun ? "Warning" : "Normal", reason, "Judge", note),
                begun ? Duration.ZERO : SAFE_AGAIN);
    }

    /** Writes a warning about a policy, unless that was done a short time ago. */
    void warn(String namespace, String name, PodEvents.Warning warning) {
        writer.write(
                namespace + "/" + name,
                () -> reference(client, namespace, name),
                warning.text(),
                PodEvents.AGAIN);
    }

    /** With the uid, by which {@code kubectl describe} finds the events of an object. */
    static ObjectReference reference(KubernetesClient client, String namespace, String name) {
        @Nullable GenericKubernetesResource policy =
                client.genericKubernetesResources(Kinds.POLICY.context())
                        .inNamespace(namespace)
                        .withName(name)
                        .get();
        return new ObjectReferenceBuilder()
                .withApiVersion(DataPlacementPolicy.GROUP + "/" + DataPlacementPolicy.VERSION)
                .withKind(DataPlacementPolicy.KIND)
                .withNamespace(namespace)
                .withName(name)
                .withUid(policy == null ? null : policy.getMetadata().getUid())
                .build();
    }
}

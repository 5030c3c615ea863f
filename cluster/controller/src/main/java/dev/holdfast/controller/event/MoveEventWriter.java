package dev.holdfast.controller.event;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Writes the Events about moves, on policies and on pods. Owned by one thread. */
public final class MoveEventWriter {
    /** Quicker than for other Events, because moves wait for their announcements. */
    private static final Duration PACE = Duration.ofMillis(500);

    private final KubernetesClient client;
    private final EventWriter writer;

    /** What has happened. The names are the reasons of the Events. */
    public enum Kind {
        MoveAnnounced,
        MemberMoved,
        MoveMissed
    }

    /**
     * One Event.
     *
     * @param name that of the pod, or of the policy
     * @param podUid empty for an Event on a policy
     */
    public record Event(
            Kind kind, String namespace, String name, Optional<String> podUid, String note) {}

    /**
     * The caller closes the client.
     *
     * @param instance who we are, at most 128 characters
     */
    public MoveEventWriter(KubernetesClient client, String instance, Clock clock) {
        this.client = client;
        this.writer = new EventWriter(client, instance, clock, new EventLimits(PACE));
    }

    /** Returns false if the Event was not written, for example because there are too many. */
    public boolean write(Event event) {
        return writer.write(
                event.podUid.orElse(event.namespace + "/" + event.name),
                () ->
                        event.podUid
                                .map(uid -> PodEvents.reference(event.namespace, event.name, uid))
                                .orElseGet(() ->
                                        PolicyEvents.reference(
                                                client, event.namespace, event.name)),
                new EventWriter.Text(
                        event.kind == Kind.MoveMissed ? "Warning" : "Normal",
                        event.kind.name(),
                        "Move",
                        event.note),
                Duration.ZERO);
    }
}

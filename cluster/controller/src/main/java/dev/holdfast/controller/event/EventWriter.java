package dev.holdfast.controller.event;

import dev.holdfast.kube.ApiFailure;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes Events within {@link EventLimits}. Owned by one thread; a write that fails is logged and
 * lost, as Events are.
 */
final class EventWriter {
    /** The API server refuses longer notes. */
    private static final int LONGEST = 1024;

    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'");
    private static final Logger LOG = LoggerFactory.getLogger(EventWriter.class);

    private final KubernetesClient client;
    private final String instance;
    private final Clock clock;
    private final EventLimits limits;

    /** The caller closes the client. */
    EventWriter(KubernetesClient client, String instance, Clock clock) {
        this(client, instance, clock, new EventLimits());
    }

    EventWriter(KubernetesClient client, String instance, Clock clock, EventLimits limits) {
        this.limits = limits;
        this.client = client;
        this.instance = instance;
        this.clock = clock;
    }

    /**
     * What an event says.
     *
     * @param type Normal or Warning
     * @param reason in CamelCase, for machines
     * @param action what was being done, in CamelCase
     * @param note for people, cut at 1 kB
     */
    record Text(String type, String reason, String action, String note) {}

    /**
     * Writes an event, unless that was done a short time ago; whether it was written.
     *
     * @param key of the object that it is about, unique among those of this writer
     * @param regarding that object; asked for only when the event is to be written
     * @param pause how long the next event of this reason about this object has to wait
     */
    boolean write(String key, Supplier<ObjectReference> regarding, Text text, Duration pause) {
        String topic = key + "/" + text.reason;
        long now = clock.millis();
        if (!limits.take(topic, now, pause)) {
            return false;
        }
        try {
            Event event = event(regarding.get(), text);
            client.resource(event).inNamespace(event.getMetadata().getNamespace()).create();
            return true;
        } catch (KubernetesClientException e) {
            limits.failed(topic, now, pause);
            LOG.atLevel(isNamespaceEnding(e) ? Level.DEBUG : Level.WARN)
                    .addKeyValue("object", key)
                    .log("could not write an event: {}", e.getMessage());
            return false;
        }
    }

    /** Nobody would read the event. */
    private static boolean isNamespaceEnding(KubernetesClientException e) {
        return ApiFailure.of(e) == ApiFailure.GONE
                || Stream.ofNullable(e.getStatus())
                        .flatMap(status -> Stream.ofNullable(status.getDetails()))
                        .flatMap(details -> details.getCauses().stream())
                        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
    }

    private Event event(ObjectReference regarding, Text text) {
        String note = text.note;
        return new EventBuilder()
                .withNewMetadata()
                .withGenerateName(regarding.getName() + "-")
                .withNamespace(regarding.getNamespace())
                .endMetadata()
                .withEventTime(
                        new MicroTime(MICROS.format(clock.instant().atOffset(ZoneOffset.UTC))))
                .withType(text.type)
                .withReason(text.reason)
                .withAction(text.action)
                .withNote(note.length() > LONGEST ? note.substring(0, LONGEST - 3) + "..." : note)
                .withReportingController("holdfast.dev/holdfast")
                .withReportingInstance(instance)
                .withRegarding(regarding)
                .build();
    }
}

package dev.holdfast.reporters.databases.kafka;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.MetadataResponseData;

/** Which pod is which broker or controller. A pod has at most one id. */
final class KafkaNodes {
    private final DatabaseConnection database;
    private final Map<Integer, Pod> pods = new HashMap<>();
    private final Map<String, Integer> ids = new HashMap<>();

    /** Begins with the brokers that are not fenced. */
    KafkaNodes(DatabaseConnection database, MetadataResponseData metadata) throws Unanswered {
        this.database = database;
        for (var broker : metadata.brokers()) {
            if (database.podAt(broker.host()).flatMap(this::id).isPresent()) {
                throw new Unanswered(
                        Kind.NONSENSE, "two brokers advertise the address of the same pod");
            }
            add(broker.nodeId(), broker.host());
        }
    }

    /** Adds a node, unless it or its pod is known. An old address may be another pod's by now. */
    void add(int id, String host) {
        Optional<Pod> pod = database.podAt(host).filter(it -> !ids.containsKey(it.name()));
        if (pod.isPresent() && pods.putIfAbsent(id, pod.get()) == null) {
            ids.put(pod.get().name(), id);
        }
    }

    Optional<Pod> pod(int id) {
        return Optional.ofNullable(pods.get(id));
    }

    Optional<Integer> id(Pod pod) {
        return Optional.ofNullable(ids.get(pod.name()));
    }

    /** The Ready pods that have no id. */
    List<Pod> strangers() {
        return database.pods().stream().filter(pod -> pod.ready() && id(pod).isEmpty()).toList();
    }

    /** A pod without an id would pass for one without data, and could be evicted at any time. */
    static Unanswered unknown(Pod pod) {
        return new Unanswered(
                Kind.SETTINGS,
                "no broker or controller advertises the address of %s; name the port of a listener that advertises the pods' own names"
                        .formatted(pod.name()));
    }
}

package dev.holdfast.reporters.databases.elasticsearch;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The nodes that are in the cluster now, by their ids, and their pods. */
final class ElasticsearchNodes {
    /** The usual attributes of allocation awareness, the widest first. */
    private static final List<String> RACKS =
            List.of("zone", "availability_zone", "aws_availability_zone", "rack", "rack_id");

    private final Map<String, Node> nodes = new TreeMap<>();
    private final List<Pod> outside;

    /**
     * @param roles empty if it does not tell them
     */
    private record Node(String name, Optional<Pod> pod, Set<String> roles) {}

    /**
     * Notes which members are current.
     *
     * @param answering the pods that answer, with the names that they give themselves
     */
    ElasticsearchNodes(
            DatabaseConnection database,
            Observation seen,
            Map<Pod, JsonNode> answering,
            JsonNode state,
            JsonNode roles)
            throws Unanswered {
        Map<Pod, String> taken = new HashMap<>();
        for (Map.Entry<String, JsonNode> node : state.path("nodes").properties()) {
            String id = node.getKey();
            String name = ReplyFields.text(node.getValue(), "name");
            List<Pod> named =
                    answering.entrySet().stream()
                            .filter(it -> it.getValue().path("name").asString("").equals(name))
                            .map(Map.Entry::getKey)
                            .toList();
            String address = ReplyFields.text(node.getValue(), "transport_address");
            Optional<Pod> pod =
                    named.size() == 1
                            ? Optional.of(named.getFirst())
                            : database.podAt(address).or(() -> database.podAt(name));
            if (pod.isPresent() && taken.put(pod.get(), id) != null) {
                throw new Unanswered(
                        Unanswered.Kind.NONSENSE, "two nodes seem to be " + pod.get().name());
            }
            pod.ifPresent(it -> rack(node.getValue()).ifPresent(rack -> seen.rack(it, rack)));
            JsonNode told = roles.path(id);
            List<String> its = told.has("roles") ? ReplyFields.texts(told, "roles") : List.of();
            nodes.put(id, new Node(name, pod, Set.copyOf(its)));
        }
        outside = database.pods().stream().filter(pod -> !taken.containsKey(pod)).toList();
        outside.forEach(pod -> seen.member(pod).silent("is not in the cluster"));
        taken.forEach((pod, id) -> {
            // The master takes half a minute to drop a node that hangs.
            if (answering.containsKey(pod)) {
                seen.member(pod).current();
            } else {
                seen.member(pod).silent();
            }
            if (id.equals(state.path("master_node").asString(""))) {
                seen.member(pod).leader();
            }
        });
    }

    /** A wrong guess costs only yeses: a summary counts the copies that each rack really has. */
    private static Optional<String> rack(JsonNode node) {
        return RACKS.stream()
                .map(name -> node.path("attributes").path(name).asString(""))
                .filter(rack -> !rack.isEmpty())
                .findFirst();
    }

    /** The pods whose nodes are not in the cluster. */
    List<Pod> outside() {
        return outside;
    }

    Set<String> rolesOf(String id) {
        Node node = nodes.get(id);
        return node == null ? Set.of() : node.roles;
    }

    /** The ids of the nodes with such roles. */
    List<String> with(Predicate<Set<String>> roles) {
        return nodes.keySet().stream().filter(id -> roles.test(rolesOf(id))).toList();
    }

    /** Adds the pod of a node to a group. Of a node that has left, only the id is known. */
    void add(GroupObservation group, String id, boolean inSync) {
        Node node = nodes.get(id);
        if (node == null || node.pod.isEmpty()) {
            if (inSync) {
                group.withoutPod(node == null ? "node " + id : node.name);
            }
        } else if (inSync) {
            group.member(node.pod.get());
        } else {
            group.behind(node.pod.get());
        }
    }
}

package dev.holdfast.admission;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pins a pod to named nodes, by adding {@code matchFields} on {@code metadata.name} to its required
 * node affinity.
 */
final class NodePins {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String TERMS = "nodeSelectorTerms";
    private static final String FIELDS = "matchFields";

    private NodePins() {}

    /**
     * Restricts a pod to these nodes, in addition to its own affinity. A term can name only one
     * node, so each term of the pod is repeated for each node. Returns whether any term got a pin.
     */
    static boolean add(ObjectNode spec, List<String> nodes) {
        if (nodes.isEmpty()) {
            return false;
        }
        ObjectNode required =
                spec.withObjectProperty("affinity")
                        .withObjectProperty("nodeAffinity")
                        .withObjectProperty(REQUIRED);
        ArrayNode given = required.withArrayProperty(TERMS);
        ArrayNode pinned = AdmissionJson.MAPPER.createArrayNode();
        if (given.isEmpty()) {
            nodes.forEach(node -> pin(pinned.addObject(), node));
        }
        for (JsonNode term : given.values()) {
            if (!named(term).isEmpty() || matchesNothing(term)) {
                pinned.add(term);
            } else {
                nodes.forEach(node -> pinned.add(pin((ObjectNode) term.deepCopy(), node)));
            }
        }
        required.set(TERMS, pinned);
        return !pinned.equals(given);
    }

    /**
     * Undoes {@link #add} if none of the nodes exists. While one does, the pod can run there, and
     * the terms for the others do no harm.
     */
    static void dropIfNone(ObjectNode spec, Predicate<String> exists) {
        JsonNode affinity = spec.path("affinity").path("nodeAffinity");
        JsonNode terms = affinity.path(REQUIRED).path(TERMS);
        List<String> nodes = terms.valueStream().flatMap(term -> named(term).stream()).toList();
        if (nodes.isEmpty() || nodes.stream().anyMatch(exists)) {
            return;
        }
        Set<JsonNode> own = new LinkedHashSet<>();
        for (JsonNode term : terms) {
            boolean pinned = !named(term).isEmpty();
            JsonNode rest = pinned ? unpinned((ObjectNode) term) : term;
            if (pinned && matchesNothing(rest)) {
                // The pin was all that this term asked for, so now any node will do.
                ((ObjectNode) affinity).remove(REQUIRED);
                return;
            }
            own.add(rest);
        }
        ((ObjectNode) affinity.path(REQUIRED)).putArray(TERMS).addAll(own);
    }

    /**
     * Whether a term is empty. In Kubernetes such a term matches no node, so adding a pin would
     * widen it.
     */
    private static boolean matchesNothing(JsonNode term) {
        return term.path("matchExpressions").isEmpty() && term.path(FIELDS).isEmpty();
    }

    private static List<String> named(JsonNode term) {
        return term.path(FIELDS)
                .valueStream()
                .filter(NodePins::isPin)
                .map(field -> field.path("values").path(0).asString(""))
                .toList();
    }

    private static boolean isPin(JsonNode field) {
        return field.path("operator").asString("").equals("In");
    }

    private static ObjectNode pin(ObjectNode term, String node) {
        term.withArrayProperty(FIELDS)
                .addObject()
                .put("key", "metadata.name")
                .put("operator", "In")
                .putArray("values")
                .add(node);
        return term;
    }

    private static ObjectNode unpinned(ObjectNode term) {
        ObjectNode rest = term.deepCopy();
        List<JsonNode> others =
                term.path(FIELDS).valueStream().filter(field -> !isPin(field)).toList();
        rest.remove(FIELDS);
        if (!others.isEmpty()) {
            rest.putArray(FIELDS).addAll(others);
        }
        return rest;
    }
}

package dev.holdfast.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A copy of the pod in an AdmissionReview, which {@link PodEdit}s change.
 *
 * @param warnings are shown to the client that creates the pod
 */
record PodDraft(AdmissionReview review, ObjectNode tree, List<String> warnings) {
    /** Applies edits in their order. The review's own pod stays as it is. */
    static PodDraft edited(AdmissionReview review, List<PodEdit> edits) {
        PodDraft pod = new PodDraft(review, review.object().deepCopy(), new ArrayList<>());
        edits.forEach(edit -> edit.applyTo(pod));
        return pod;
    }

    /** Allows the pod, with the edits as a JSON patch. */
    WebhookAnswer toAnswer() {
        return WebhookAnswer.allowed(review, JsonPatch.between(review.object(), tree), warnings);
    }

    ObjectNode spec() {
        return tree.withObjectProperty("spec");
    }

    ObjectNode labels() {
        return tree.withObjectProperty("metadata").withObjectProperty("labels");
    }

    ObjectNode annotations() {
        return tree.withObjectProperty("metadata").withObjectProperty("annotations");
    }

    /** Removes some of the pod's {@code labels} or {@code annotations}, if it has any. */
    void remove(String map, Predicate<String> keys) {
        if (tree.path("metadata").path(map) instanceof ObjectNode entries) {
            entries.remove(entries.propertyNames().stream().filter(keys).toList());
        }
    }

    static Optional<JsonNode> findByName(JsonNode list, String name) {
        return list.valueStream()
                .filter(item -> item.path("name").asString("").equals(name))
                .findFirst();
    }
}

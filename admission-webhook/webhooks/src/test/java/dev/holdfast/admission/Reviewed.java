package dev.holdfast.admission;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.policy.document.Documents;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a webhook answered, and the object that the API server makes of it.
 *
 * @param object the object with the patch applied
 */
record Reviewed(WebhookAnswer answer, JsonNode response, ObjectNode object) {
    static final String SCHEDULER = "holdfast-scheduler";
    static final InstantSource TIME = InstantSource.fixed(Instant.parse("2026-12-17T12:00:00Z"));

    /** A recorded request of the API server. */
    static ObjectNode recorded(String name) {
        try (InputStream in =
                requireNonNull(Reviewed.class.getResourceAsStream("/recorded/" + name + ".json"))) {
            return (ObjectNode) AdmissionJson.MAPPER.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The recorded creation of {@code db-0} of a StatefulSet, in another namespace and changed. */
    static ObjectNode db0(Consumer<ObjectNode> change) {
        ObjectNode review = recorded("pods-main-CREATE-statefulset-controller");
        ObjectNode request = review.withObjectProperty("request").put("namespace", "ns");
        ObjectNode pod = request.withObjectProperty("object");
        pod.withObjectProperty("metadata").put("namespace", "ns");
        change.accept(pod);
        request.put("name", pod.path("metadata").path("name").asString(""));
        return review;
    }

    /** Returns a copy with a YAML object merged into the pod, field by field. */
    static ObjectNode db0(String yaml) {
        return db0(pod -> merge(pod, AdmissionJson.MAPPER.valueToTree(Documents.yaml(yaml))));
    }

    static void merge(ObjectNode into, JsonNode from) {
        from.properties()
                .forEach(field -> {
                    if (field.getValue().isObject()
                            && into.get(field.getKey()) instanceof ObjectNode old) {
                        merge(old, field.getValue());
                    } else {
                        into.set(field.getKey(), field.getValue());
                    }
                });
    }

    static PodWebhook pods(ViewState state, String scheduler) {
        return pods(state, Schedulers.of(scheduler));
    }

    static PodWebhook pods(ViewState state, Schedulers schedulers) {
        return new PodWebhook(() -> state, Reviewed::read, () -> schedulers);
    }

    static PodState read(Map<?, ?> pod) {
        return ((ObservedObject.OfPod) READER.read(pod).orElseThrow()).pod();
    }

    private static final ObjectReader READER = new ObjectReader(new StorageReader(List.of()));

    /** The answer about a pod with what is known of a cluster. */
    static Reviewed pod(ClusterView view, ObjectNode review) {
        return pod(pods(new ViewState.Ready(view), SCHEDULER), review);
    }

    static Reviewed pod(PodWebhook hook, ObjectNode review) {
        return of(hook.review(AdmissionJson.MAPPER.writeValueAsBytes(review)), review);
    }

    static Reviewed of(WebhookAnswer answer, ObjectNode review) {
        assertThat(answer.status()).as(answer.message()).isEqualTo(200);
        JsonNode body = AdmissionJson.MAPPER.readTree(answer.body());
        assertThat(body.path("apiVersion").asString()).isEqualTo("admission.k8s.io/v1");
        JsonNode response = body.path("response");
        assertThat(response.path("uid")).isEqualTo(review.path("request").path("uid"));
        ObjectNode object = (ObjectNode) review.path("request").path("object").deepCopy();
        if (response.has("patch")) {
            assertThat(response.path("patchType").asString()).isEqualTo("JSONPatch");
            patch(response).forEach(operation -> apply(operation, object));
        }
        return new Reviewed(answer, response, object);
    }

    /** The operations of the patch; none when there is none. */
    ArrayNode patch() {
        return patch(response);
    }

    private static ArrayNode patch(JsonNode response) {
        return response.has("patch")
                ? (ArrayNode) AdmissionJson.MAPPER.readTree(response.path("patch").binaryValue())
                : AdmissionJson.MAPPER.createArrayNode();
    }

    List<String> warnings() {
        return response.path("warnings").valueStream().map(JsonNode::asString).toList();
    }

    JsonNode at(String pointer) {
        return object.at(pointer);
    }

    /** The review of the object as it is now, as the API server sends it a second time. */
    ObjectNode again(ObjectNode review) {
        ObjectNode second = review.deepCopy();
        second.withObjectProperty("request").set("object", object);
        return second;
    }

    /** RFC 6902, as strict as the API server: every parent must be there. */
    private static void apply(JsonNode operation, JsonNode document) {
        String path = operation.path("path").asString();
        int slash = path.lastIndexOf('/');
        String key = path.substring(slash + 1).replace("~1", "/").replace("~0", "~");
        JsonNode parent = document.at(path.substring(0, slash));
        JsonNode value = operation.path("value");
        switch (operation.path("op").asString()) {
            case "add" -> {
                if (parent instanceof ArrayNode list) {
                    assertThat(key).isEqualTo("-");
                    list.add(value);
                } else {
                    ((ObjectNode) parent).set(key, value);
                }
            }
            case "replace" -> {
                if (parent instanceof ArrayNode list) {
                    list.set(Integer.parseInt(key), value);
                } else {
                    assertThat(((ObjectNode) parent).replace(key, value)).as(path).isNotNull();
                }
            }
            case "remove" -> assertThat(((ObjectNode) parent).remove(key)).as(path).isNotNull();
            default -> throw new AssertionError(operation.toString());
        }
    }
}

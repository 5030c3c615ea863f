package dev.holdfast.controller.generated;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.GeneratedMetadata;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.presets.generate.GeneratedPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader's policies in the cluster. A change reads the object first, checks that it is still
 * the leader's, and is conditional on its uid and resourceVersion. Objects stay plain trees,
 * because fabric8's model drops {@code managedFields}. Each method throws a {@link
 * KubernetesClientException}, with the code 409 if the view was out of date.
 */
final class PolicyStore {
    private static final String API = Kinds.POLICY.apiVersion();

    private static final String MANAGER = "holdfast";

    /** A typo in a preset must not be stored as nothing. */
    private static final String OPTIONS = "?fieldManager=" + MANAGER + "&fieldValidation=Strict";

    private static final Duration LONGEST_RESTORE = Duration.ofHours(4);

    private final KubernetesClient client;

    /** The caller closes the client. */
    PolicyStore(KubernetesClient client) {
        this.client = ClusterClient.impatient(client);
    }

    void create(GeneratedPolicy wanted) {
        DataPlacementPolicy policy = wanted.policy();
        Map<String, Object> metadata =
                Map.of(
                        "name", policy.name(),
                        "namespace", policy.namespace(),
                        "labels", Map.of(WellKnown.GENERATED, "true"),
                        "annotations", wanted.annotations());
        send(
                "POST",
                path(policy.namespace()) + OPTIONS,
                Map.of(
                        "apiVersion",
                        API,
                        "kind",
                        DataPlacementPolicy.KIND,
                        "metadata",
                        metadata,
                        "spec",
                        wanted.spec().orElseThrow()));
    }

    void update(DataPlacementPolicy stored, GeneratedPolicy wanted) {
        Map<Object, Object> object = read(stored);
        Map<Object, Object> annotations = open(open(object, "metadata"), "annotations");
        GeneratedMetadata.ANNOTATIONS.forEach(annotations::remove);
        annotations.putAll(wanted.annotations());
        wanted.spec()
                .ifPresentOrElse(
                        spec -> object.put("spec", spec),
                        () ->
                                open(object, "spec")
                                        .put(
                                                "enforcement",
                                                wanted.policy().spec().enforcement().name()));
        send("PUT", path(stored) + OPTIONS, object);
    }

    /** Whether Velero has restored it a short time ago, so that its database may still come. */
    boolean isBeingRestored(DataPlacementPolicy stored) {
        Field metadata = Field.root(read(stored)).at("metadata");
        return metadata.at("labels").at(WellKnown.VELERO_RESTORE).isPresent()
                && Instant.parse(metadata.at("creationTimestamp").text())
                        .plus(LONGEST_RESTORE)
                        .isAfter(Instant.now());
    }

    void delete(DataPlacementPolicy stored) {
        Map<Object, Object> metadata = open(read(stored), "metadata");
        metadata.keySet().retainAll(List.of("uid", "resourceVersion"));
        send(
                "DELETE",
                path(stored),
                Map.of("apiVersion", "v1", "kind", "DeleteOptions", "preconditions", metadata));
    }

    /**
     * Removes the leader's label and annotations from the policies that users have taken over, and
     * returns their names. The default {@code moveBack} goes too: in a person's policy it would
     * restart primaries.
     *
     * @param asksForMoves tests whether the workloads of a policy ask for moves themselves
     */
    List<String> release(String namespace, Predicate<DataPlacementPolicy> asksForMoves) {
        Map<Object, Object> list = get(path(namespace) + "?labelSelector=" + WellKnown.GENERATED);
        if (!(list.get("items") instanceof List<?> items)) {
            return List.of();
        }
        List<String> released = new ArrayList<>();
        for (Object item : items) {
            Map<Object, Object> object = copy(item);
            Map<Object, Object> metadata = open(object, "metadata");
            if (PolicyDecoder.decode(object) instanceof DecodedPolicy.Ok(DataPlacementPolicy policy)
                    && policy.generatedState().isEmpty()
                    && GeneratedMetadata.isMarked(metadata)
                    && !GeneratedMetadata.isInManifest(metadata)) {
                open(metadata, "labels").remove(WellKnown.GENERATED);
                GeneratedMetadata.ANNOTATIONS.forEach(open(metadata, "annotations")::remove);
                if (!GeneratedMetadata.hasWrittenMoveBack(metadata, MANAGER)
                        && !asksForMoves.test(policy)) {
                    open(object, "spec").remove("moveBack");
                }
                send("PUT", path(policy) + OPTIONS, object);
                released.add(policy.name());
            }
        }
        return released;
    }

    private Map<Object, Object> read(DataPlacementPolicy stored) {
        Map<Object, Object> object = get(path(stored));
        if (PolicyDecoder.decode(object) instanceof DecodedPolicy.Ok(DataPlacementPolicy now)
                && now.generatedState().equals(stored.generatedState())
                && now.spec().equals(stored.spec())) {
            return object;
        }
        throw new KubernetesClientException(
                "the policy has changed meanwhile", HttpURLConnection.HTTP_CONFLICT, null);
    }

    /** Empty where there is none. */
    private Map<Object, Object> get(String path) {
        @Nullable String body = client.raw(path);
        return copy(
                body == null
                        ? null
                        : client.getKubernetesSerialization().unmarshal(body, Map.class));
    }

    private void send(String method, String path, Map<?, ?> body) {
        client.raw(path, method, client.getKubernetesSerialization().asJson(body));
    }

    /** A field of a tree as one that can be changed. */
    private static Map<Object, Object> open(Map<Object, Object> tree, String field) {
        Map<Object, Object> own = copy(tree.get(field));
        tree.put(field, own);
        return own;
    }

    private static Map<Object, Object> copy(@Nullable Object tree) {
        return tree instanceof Map<?, ?> fields
                ? new LinkedHashMap<>(fields)
                : new LinkedHashMap<>();
    }

    private static String path(DataPlacementPolicy policy) {
        return path(policy.namespace()) + "/" + policy.name();
    }

    private static String path(String namespace) {
        return Kinds.POLICY.path(namespace);
    }
}

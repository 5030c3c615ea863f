package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.kube.ApiResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns the answers of a storage system's REST server into {@link StorageFact}s. Each object in an
 * answer gets an {@link ObjectId} as if it were a custom resource, so that {@link StorageReader}
 * can apply the storage profile to it in the usual way.
 */
public final class RestReader {
    private RestReader() {}

    /**
     * Returns the facts of all objects in a complete set of answers.
     *
     * @param answers by request, the objects by their ids
     */
    public static Map<ObjectId, List<StorageFact>> read(
            StorageProfile profile, Map<String, Map<String, Map<?, ?>>> answers) {
        return read(profile, answers, answers);
    }

    /**
     * Returns the facts of the objects in some answers.
     *
     * @param answers by request, the objects by their ids
     * @param linked the answers that copies are {@linkplain RestJoin joined} with, in the same form
     */
    public static Map<ObjectId, List<StorageFact>> read(
            StorageProfile profile,
            Map<String, Map<String, Map<?, ?>>> answers,
            Map<String, Map<String, Map<?, ?>>> linked) {
        Map<ObjectId, List<StorageFact>> facts = new HashMap<>();
        answers.forEach(
                (request, objects) -> objects.forEach(each(profile, request, linked, facts::put)));
        return facts;
    }

    /**
     * Returns a consumer that takes the objects of one request with their ids, one at a time, and
     * passes their facts to {@code facts}.
     */
    public static BiConsumer<String, Map<?, ?>> each(
            StorageProfile profile,
            String request,
            Map<String, Map<String, Map<?, ?>>> linked,
            BiConsumer<ObjectId, List<StorageFact>> facts) {
        ApiResource resource = RestResources.of(profile.name(), request);
        StorageReader.Links links = (other, id) -> item(linked, other, id);
        return (name, object) -> {
            ObjectId id = new ObjectId(resource.group(), resource.kind(), "", name);
            List<StorageFact> said = StorageReader.read(profile, id, object, links);
            if (!said.isEmpty()) {
                facts.accept(id, List.copyOf(said));
            }
        };
    }

    private static @Nullable Object item(
            Map<String, Map<String, Map<?, ?>>> answers, String request, String id) {
        @Nullable Map<String, Map<?, ?>> objects = answers.get(request);
        return objects == null ? null : objects.get(id);
    }
}

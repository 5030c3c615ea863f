package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.kube.ApiResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the answers of a storage system's REST server as its profile says. */
public final class RestReader {
    private RestReader() {}

    /**
     * What all answers say together.
     *
     * @param answers by request, the objects by their ids
     */
    public static Map<ObjectId, List<StorageFact>> read(
            StorageProfile profile, Map<String, Map<String, Map<?, ?>>> answers) {
        return read(profile, answers, answers);
    }

    /** The same for some objects, whose copies are joined with the objects of other answers. */
    public static Map<ObjectId, List<StorageFact>> read(
            StorageProfile profile,
            Map<String, Map<String, Map<?, ?>>> answers,
            Map<String, Map<String, Map<?, ?>>> linked) {
        Map<ObjectId, List<StorageFact>> facts = new HashMap<>();
        answers.forEach(
                (request, objects) -> objects.forEach(each(profile, request, linked, facts::put)));
        return facts;
    }

    /** Reads the objects of one request by their ids, and hands out what they say. */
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

package dev.holdfast.cluster.update;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.manifest.UnrenderedKind;
import io.fabric8.kubernetes.api.Pluralize;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds whose stored objects a plan compares with those of its manifest. */
public final class ComparedKinds {
    private static final List<ApiResource> ALL =
            Stream.concat(
                            FieldEffects.types().stream()
                                    .sorted()
                                    .map(type -> type.split("\\.", 2))
                                    .map(type -> resource(type[1], type[0])),
                            Stream.of(UnrenderedKind.values())
                                    .map(kind -> resource(kind.group(), kind.name())))
                    .toList();

    private ComparedKinds() {}

    private static ApiResource resource(String group, String kind) {
        return ApiResource.ofAnyVersion(
                group, Pluralize.toPlural(kind.toLowerCase(Locale.ROOT)), kind);
    }

    /** Whether an object is of such a kind. */
    public static boolean has(ObjectId id) {
        return ALL.stream().anyMatch(id::is);
    }

    /**
     * Returns the resources to list for a manifest with these kinds. A node pool needs its Kafka.
     */
    public static List<ApiResource> among(Set<String> kinds) {
        return ALL.stream()
                .filter(each ->
                        kinds.contains(each.kind())
                                || (each.kind().equals("Kafka") && kinds.contains("KafkaNodePool")))
                .toList();
    }

    /** Returns the fact by which a view keeps an object for {@link StoredComparison}. */
    public static ListedFact fact(ObjectId id, Map<?, ?> object) {
        return new ListedFact.StoredObject(id.toString(), object);
    }
}

package dev.holdfast.cluster.object;

import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The pods of an object that a plan does not follow, as far as the names of its fields tell. */
public final class UnplannedPods {
    private static final Set<String> CLAIMS =
            Set.of(
                    "persistentVolumeClaim",
                    "volumeClaimTemplate",
                    "volumeClaimTemplates",
                    "dataVolumeTemplates",
                    "storageClassName",
                    "storageClass");
    private static final Set<String> CLAIMS_OF_OPERATORS =
            Set.of("storage", "volume", "persistence");

    private UnplannedPods() {}

    /**
     * A pod with their labels, requests and constraints, and a nameless claim if they have one.
     * Empty if the object seems to make none.
     */
    public static Optional<PodState> guess(ObjectId id, Map<?, ?> object) {
        @Nullable Object spec = object.get("spec");
        boolean claims =
                mentions(spec, CLAIMS)
                        || (id.group().contains(".") && mentions(spec, CLAIMS_OF_OPERATORS));
        if (id.kind().equals("CustomResourceDefinition")
                || !(claims || mentions(spec, Set.of("containers")))) {
            return Optional.empty();
        }
        PodState bare =
                PodState.pending(id.namespace(), id.name())
                        .with(pod ->
                                pod.claims =
                                        claims ? List.of(new PodState.Mount("", "")) : List.of());
        return Optional.of(withTemplate(bare, Field.root(object)));
    }

    private static PodState withTemplate(PodState bare, Field root) {
        return bare.with(pod -> {
            try {
                Field template = root.at("spec").at("template");
                pod.labels = template.at("metadata").at("labels").texts();
                pod.needs =
                        new PodNeeds(
                                PodRequests.of(template.at("spec")), List.of(), List.of(), false);
                pod.constraints =
                        PodReader.read(template, bare.namespace(), bare.name(), HostPaths.NONE)
                                .constraints();
            } catch (MalformedObjectException _) {
                // Its template is not one of pods.
            }
        });
    }

    private static boolean mentions(@Nullable Object tree, Set<String> fields) {
        return tree instanceof Map<?, ?> object
                ? fields.stream().anyMatch(object::containsKey)
                        || object.values().stream().anyMatch(each -> mentions(each, fields))
                : tree instanceof List<?> items
                        && items.stream().anyMatch(each -> mentions(each, fields));
    }
}

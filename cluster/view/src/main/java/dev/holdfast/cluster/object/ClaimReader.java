package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.Metadata;
import dev.holdfast.cluster.document.Quantity;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.StorkKey;
import dev.holdfast.view.storage.AccessModes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a core/v1 PersistentVolumeClaim into the {@link ClaimState} that Holdfast keeps of it. It
 * also predicts the claim that Kubernetes will make from a template, for a pod that does not exist
 * yet.
 */
public final class ClaimReader {
    private ClaimReader() {}

    static ClaimState read(Field claim) {
        Field spec = claim.at("spec");
        return new ClaimState(
                Metadata.namespace(claim),
                Metadata.name(claim),
                claim.at("metadata").at("uid").text(),
                SharedValues.of(Map.copyOf(claim.at("metadata").at("labels").texts())),
                spec.at("volumeName").nonEmptyText(),
                claim.at("metadata").at("annotations").at(ClaimState.SELECTED_NODE).nonEmptyText(),
                storageClass(claim),
                goesWithItsPod(claim.at("metadata")),
                Metadata.seconds(claim.at("metadata").at("creationTimestamp")),
                AccessModes.of(spec.at("accessModes").textItems()),
                claim.at("metadata").at("annotations").at(StorkKey.RESTORING).text().equals("true"),
                request(spec));
    }

    /**
     * Returns the unbound claim that a controller would make from a claim template.
     *
     * @param ephemeral whether the template is that of a generic ephemeral volume
     */
    public static ClaimState made(
            String namespace,
            String name,
            Map<String, String> labels,
            Field template,
            boolean ephemeral) {
        Field spec = template.at("spec");
        return new ClaimState(
                namespace,
                name,
                "",
                labels,
                Optional.empty(),
                Optional.empty(),
                storageClass(template),
                ephemeral,
                0,
                AccessModes.of(spec.at("accessModes").textItems()),
                false,
                request(spec));
    }

    /** Returns the unbound claim that has this spec, given as plain maps. */
    public static ClaimState ofSpec(String namespace, String name, Map<?, ?> spec) {
        return made(namespace, name, Map.of(), Field.root(Map.of("spec", spec)), false);
    }

    private static ClaimState.Request request(Field spec) {
        Field ofClass = spec.at("storageClassName");
        return SharedValues.of(
                new ClaimState.Request(
                        Quantity.amount(spec.at("resources").at("requests").at("storage")),
                        ofClass.isPresent() && ofClass.text().isEmpty(),
                        isBlock(spec),
                        isCloned(spec),
                        Optional.of(spec.at("selector"))
                                .filter(Field::isPresent)
                                .map(given ->
                                        NeedsReader.selector(given)
                                                .orElse(LabelSelector.EVERYTHING))));
    }

    /**
     * Whether a claim is still to be cloned from another claim or a snapshot. A populator, the
     * third kind of data source, fills an ordinary new volume.
     */
    private static boolean isCloned(Field spec) {
        return !spec.at("volumeName").isPresent()
                && Stream.of("dataSource", "dataSourceRef")
                        .map(field -> spec.at(field).at("kind").text())
                        .anyMatch(Set.of("PersistentVolumeClaim", "VolumeSnapshot")::contains);
    }

    /** Whether the spec of a claim or a PersistentVolume asks for a raw block device. */
    static boolean isBlock(Field spec) {
        return spec.at("volumeMode").text().equals("Block");
    }

    /**
     * Whether a claim is being deleted, or will be with its pod. A pod owns the claim of its
     * generic ephemeral volume, and Kubernetes deletes both together.
     */
    private static boolean goesWithItsPod(Field metadata) {
        return metadata.at("deletionTimestamp").isPresent()
                || metadata.at("ownerReferences").items().stream()
                        .anyMatch(owner -> owner.at("kind").text().equals("Pod"));
    }

    /**
     * Returns a claim's StorageClass. The deprecated annotation takes precedence over the field, as
     * in Kubernetes.
     */
    private static Optional<String> storageClass(Field claim) {
        return claim.at("metadata")
                .at("annotations")
                .at("volume.beta.kubernetes.io/storage-class")
                .nonEmptyText()
                .or(() -> claim.at("spec").at("storageClassName").nonEmptyText());
    }
}

package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.policy.document.NearestWord;
import java.util.Map;
import java.util.Optional;

/**
 * Objects of kinds that no rule reads are skipped, so a typo such as {@code Statefulset} in an
 * edited file would hide a database. This class recognises such near misses, so that the user gets
 * a warning.
 */
final class MisspeltKinds {
    /** The kinds of Kubernetes that are read, with their API groups. */
    private static final Map<String, String> READ =
            Map.of(
                    "Node",
                    "",
                    "Pod",
                    "",
                    "PersistentVolume",
                    "",
                    "PersistentVolumeClaim",
                    "",
                    "StatefulSet",
                    "apps",
                    "StorageClass",
                    "storage.k8s.io",
                    "PodDisruptionBudget",
                    "policy");

    private MisspeltKinds() {}

    /**
     * Returns the type that a skipped object was probably meant to have. Only the API groups of
     * {@link #READ} are checked, because other groups may have any kind.
     */
    static Optional<String> meant(ObjectId id) {
        return NearestWord.to(id.kind(), READ.keySet())
                // CSINode is no Node.
                .filter(kind ->
                        READ.containsValue(id.group())
                                && Math.abs(kind.length() - id.kind().length()) <= 2)
                .map(kind -> new ObjectId(READ.getOrDefault(kind, ""), kind, "", ""))
                .filter(read -> !read.is(id.group(), id.kind()))
                .map(ObjectId::type);
    }
}

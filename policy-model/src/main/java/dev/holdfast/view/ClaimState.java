package dev.holdfast.view;

import java.util.Map;
import java.util.Optional;

/**
 * What rules read of a PersistentVolumeClaim.
 *
 * @param volume the PersistentVolume it is bound to
 * @param deleted whether it goes when its pod goes: it is being deleted, or the pod owns it
 */
public record ClaimState(
        String namespace,
        String name,
        Map<String, String> labels,
        Optional<String> volume,
        Optional<String> storageClass,
        boolean deleted) {
    public ClaimState {
        labels = Map.copyOf(labels);
    }

    /** {@code namespace/name}. */
    public String key() {
        return namespace + "/" + name;
    }
}

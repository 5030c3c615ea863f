package dev.holdfast.cluster.document;

import dev.holdfast.policy.document.ValuePath;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Kubernetes' client libraries save lists whose items state no kind. This class infers the kind
 * from a typical field: an item with {@code spec.containers}, for example, is a Pod.
 */
final class KindByFields {
    /**
     * How one kind is recognised.
     *
     * @param fields an object of the kind has one of them, and no object of a kind before it has
     */
    private record Sign(String apiVersion, String kind, List<ValuePath> fields) {
        Sign(String apiVersion, String kind, String... fields) {
            this(apiVersion, kind, Stream.of(fields).map(ValuePath::of).toList());
        }
    }

    private static final List<Sign> SIGNS =
            List.of(
                    new Sign("v1", "Event", "involvedObject", "regarding"),
                    new Sign("v1", "Pod", "spec.containers"),
                    new Sign("v1", "Node", "status.nodeInfo", "status.allocatable"),
                    new Sign(
                            "v1",
                            "PersistentVolume",
                            "spec.persistentVolumeReclaimPolicy",
                            "spec.claimRef"),
                    new Sign(
                            "apps/v1",
                            "StatefulSet",
                            "spec.podManagementPolicy",
                            "spec.volumeClaimTemplates"),
                    new Sign("v1", "PersistentVolumeClaim", "spec.resources.requests.storage"),
                    new Sign("storage.k8s.io/v1", "StorageClass", "provisioner"),
                    new Sign("policy/v1", "PodDisruptionBudget", "status.disruptionsAllowed"));

    private KindByFields() {}

    /** Adds the kind to an item that has none, if its fields tell it, and returns the item. */
    static Map<String, Object> typed(Map<String, Object> item) {
        if (!item.containsKey("kind")) {
            SIGNS.stream()
                    .filter(sign -> sign.fields.stream().anyMatch(path -> path.read(item) != null))
                    .findFirst()
                    .ifPresent(sign -> {
                        item.put("kind", sign.kind);
                        item.putIfAbsent("apiVersion", sign.apiVersion);
                    });
        }
        return item;
    }
}

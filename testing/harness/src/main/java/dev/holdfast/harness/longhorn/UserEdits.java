package dev.holdfast.harness.longhorn;

import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link LonghornModel} what others have done to its objects on a control plane: deleted a
 * Replica, switched a node's scheduling off or on, or removed a disk and added it anew. For one
 * thread.
 */
final class UserEdits {
    private final KubernetesClient client;
    private final LonghornModel model;
    private final SharedIndexInformer<GenericKubernetesResource> nodes;

    /** The nodes whose disk was removed. A script may add it again before the next list. */
    private final Set<String> removedDisks = ConcurrentHashMap.newKeySet();

    /** By kind and name, the Nodes and Replicas as they were last listed. */
    private final Map<List<String>, GenericKubernetesResource> listed = new HashMap<>();

    UserEdits(KubernetesClient client, LonghornModel model) {
        this.client = client;
        this.model = model;
        this.nodes =
                all("Node")
                        .inform(
                                new ResourceEventHandler<>() {
                                    @Override
                                    public void onAdd(GenericKubernetesResource node) {}

                                    @Override
                                    public void onUpdate(
                                            GenericKubernetesResource before,
                                            GenericKubernetesResource now) {
                                        if (hasDisk(before) && !hasDisk(now)) {
                                            removedDisks.add(now.getMetadata().getName());
                                        }
                                    }

                                    @Override
                                    public void onDelete(
                                            GenericKubernetesResource node, boolean unknown) {}
                                });
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource,
                    GenericKubernetesResourceList,
                    Resource<GenericKubernetesResource>>
            all(String kind) {
        return client.genericKubernetesResources(
                        new ResourceDefinitionContext.Builder()
                                .withGroup("longhorn.io")
                                .withVersion("v1beta2")
                                .withKind(kind)
                                .withPlural(kind.toLowerCase(Locale.ROOT) + "s")
                                .withNamespaced(true)
                                .build())
                .inNamespace(LonghornObjects.NAMESPACE);
    }

    private static boolean hasDisk(GenericKubernetesResource node) {
        return node.get("spec", "disks", LonghornObjects.DISK) != null;
    }

    /**
     * Lists the Nodes and Replicas, and applies to the model how they differ from the last writes.
     *
     * @param written the objects that the model has written. One that somebody has deleted is
     *     removed
     */
    void follow(Collection<Map<String, Object>> written) {
        listed.clear();
        for (String kind : List.of("Node", "Replica")) {
            all(kind)
                    .list()
                    .getItems()
                    .forEach(item -> listed.put(List.of(kind, item.getMetadata().getName()), item));
        }
        for (Map<String, Object> object : List.copyOf(written)) {
            @Nullable GenericKubernetesResource now = listed.get(keyOf(object));
            if (!(object.get("spec") instanceof Map<?, ?> spec)
                    || !LonghornObjects.VERSION.equals(object.get("apiVersion"))) {
                continue;
            }
            if (now != null && "Node".equals(object.get("kind"))) {
                followNode(spec, now);
            } else if (now == null && "Replica".equals(object.get("kind"))) {
                written.remove(object);
                // The model keeps a last Replica, so that it is written again.
                if (spec.get("volumeName") instanceof String volume
                        && model.volumes.containsKey(volume)) {
                    model.deleteReplica(volume, String.valueOf(spec.get("nodeID")));
                }
            }
        }
    }

    private void followNode(Map<?, ?> written, GenericKubernetesResource now) {
        String name = now.getMetadata().getName();
        LonghornModel.@Nullable Host host = model.hosts.get(name);
        if (host == null) {
            return;
        }
        Object schedules = now.get("spec", "allowScheduling");
        if (!schedules.equals(written.get("allowScheduling"))) {
            host.closed = schedules.equals(false);
        }
        if ((removedDisks.remove(name) || !hasDisk(now)) && !host.diskWorks) {
            model.removeDisk(name);
        }
        if (host.diskRemoved && hasDisk(now)) {
            model.replaceDisk(name);
        }
    }

    /**
     * Returns an object whose write fails if somebody has changed or deleted it since {@link
     * #follow}.
     */
    Map<String, Object> guarded(Map<String, Object> object) {
        @Nullable GenericKubernetesResource seen = listed.get(keyOf(object));
        if (seen == null) {
            return object;
        }
        ObjectMeta metadata = seen.getMetadata();
        Map<String, Object> copy = new HashMap<>(object);
        copy.put(
                "metadata",
                Map.of(
                        "name",
                        metadata.getName(),
                        "namespace",
                        metadata.getNamespace(),
                        "uid",
                        metadata.getUid(),
                        "resourceVersion",
                        metadata.getResourceVersion()));
        return copy;
    }

    private static List<String> keyOf(Map<String, Object> object) {
        return List.of(
                String.valueOf(object.get("kind")),
                String.valueOf(((Map<?, ?>) requireNonNull(object.get("metadata"))).get("name")));
    }

    void stop() {
        nodes.stop();
    }
}

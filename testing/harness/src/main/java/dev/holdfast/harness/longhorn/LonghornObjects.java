package dev.holdfast.harness.longhorn;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;

import dev.holdfast.harness.longhorn.LonghornModel.Host;
import dev.holdfast.harness.longhorn.LonghornModel.Replica;
import dev.holdfast.harness.longhorn.LonghornModel.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The objects that Longhorn has for the state of a {@link LonghornModel}, as plain trees. */
public final class LonghornObjects {
    /** Where Longhorn runs. */
    public static final String NAMESPACE = "longhorn-system";

    /** How the name of a node's instance manager begins. */
    public static final String MANAGER = "instance-manager-";

    /** The name of each node's only disk. */
    static final String DISK = "default-disk";

    /** The bytes of each volume, and of each disk. */
    private static final long VOLUME_SIZE = 1L << 30;

    private static final long DISK_SIZE = 1000 * VOLUME_SIZE;

    static final String VERSION = "longhorn.io/v1beta2";

    private LonghornObjects() {}

    /**
     * The CustomResourceDefinitions. They have no subresource, so one write sets the status, too.
     */
    public static List<String> definitions() {
        return Stream.of("Volume", "Replica", "Node", "Setting")
                .map(kind ->
                        """
                        apiVersion: apiextensions.k8s.io/v1
                        kind: CustomResourceDefinition
                        metadata: {name: %2$ss.longhorn.io}
                        spec:
                          group: longhorn.io
                          scope: Namespaced
                          names: {plural: %2$ss, kind: %1$s}
                          versions:
                          - name: v1beta2
                            served: true
                            storage: true
                            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                        """
                                .formatted(kind, kind.toLowerCase(Locale.ROOT)))
                .toList();
    }

    /** All custom resources. */
    public static List<Map<String, Object>> of(LonghornModel model) {
        List<Map<String, Object>> all = new ArrayList<>();
        model.hosts.values().forEach(host -> all.add(node(model, host)));
        if (model.hasSizes) {
            all.add(
                    object(
                            VERSION,
                            "Setting",
                            NAMESPACE,
                            "storage-over-provisioning-percentage",
                            Map.of("value", "100")));
        }
        all.add(
                object(
                        VERSION,
                        "Setting",
                        NAMESPACE,
                        "node-drain-policy",
                        Map.of(
                                "value",
                                model.policy.name().toLowerCase(Locale.ROOT).replace('_', '-'))));
        all.add(
                object(
                        VERSION,
                        "Setting",
                        NAMESPACE,
                        "offline-replica-rebuilding",
                        Map.of("value", String.valueOf(model.offlineRebuilding))));
        model.volumes.keySet().forEach(name -> all.addAll(ofVolume(model, name, NAMESPACE)));
        return all;
    }

    /** The Volume, and then its Replicas by node. */
    public static List<Map<String, Object>> ofVolume(
            LonghornModel model, String name, String namespace) {
        Volume volume = requireNonNull(model.volumes.get(name), name);
        List<Map<String, Object>> all = new ArrayList<>();
        all.add(
                object(
                        VERSION,
                        "Volume",
                        namespace,
                        name,
                        Map.of(
                                "spec", spec(volume),
                                "status",
                                        Map.of(
                                                "state",
                                                volume.engine == null ? "detached" : "attached",
                                                "currentNodeID",
                                                volume.engine == null ? "" : volume.engine.name,
                                                "conditions",
                                                List.of(
                                                        Map.of(
                                                                "type",
                                                                "Scheduled",
                                                                "status",
                                                                isScheduled(model, volume)
                                                                        ? "True"
                                                                        : "False"))))));
        volume.replicas.forEach((node, replica) ->
                all.add(
                        object(
                                VERSION,
                                "Replica",
                                namespace,
                                replicaName(name, node),
                                fields(name, volume, replica, model.isEvicted(volume, replica)))));
        if (volume.awaitsAttachment() || volume.isStuckRemote()) {
            Map<String, Object> unplaced =
                    Map.of(
                            "volumeName",
                            name,
                            "nodeID",
                            "",
                            "diskID",
                            "",
                            "healthyAt",
                            "",
                            "failedAt",
                            "");
            all.add(
                    object(
                            VERSION,
                            "Replica",
                            namespace,
                            replicaName(name, "unplaced"),
                            Map.of("spec", unplaced)));
        }
        return all;
    }

    private static Map<String, Object> spec(Volume volume) {
        Map<String, Object> spec =
                new TreeMap<>(
                        Map.of(
                                "numberOfReplicas",
                                volume.wanted,
                                "accessMode",
                                "rwo",
                                "dataLocality",
                                "disabled"));
        if (volume.follows) {
            spec.putAll(Map.of("dataLocality", "best-effort", "size", String.valueOf(VOLUME_SIZE)));
        }
        return spec;
    }

    /** The name of a volume's Replica on a node. */
    public static String replicaName(String volume, String node) {
        return volume + "-r-" + node;
    }

    /** A volume with data is not Scheduled either while it needs one more replica. */
    private static boolean isScheduled(LonghornModel model, Volume volume) {
        return volume.awaitsAttachment()
                || (!volume.isStuckRemote()
                        && volume.replicas.values().stream()
                                        .filter(replica ->
                                                volume.engine == null
                                                        || !model.isEvicted(volume, replica))
                                        .count()
                                >= volume.wanted);
    }

    private static Map<String, Object> fields(
            String name, Volume volume, Replica replica, boolean evicted) {
        String desired =
                volume.engine != null && replica.failedAt.isEmpty() ? "running" : "stopped";
        Map<String, Object> spec =
                Map.ofEntries(
                        entry("volumeName", name),
                        entry("nodeID", replica.host.name),
                        entry("diskID", replica.disk),
                        entry("active", true),
                        entry("healthyAt", replica.healthyAt),
                        entry("failedAt", replica.failedAt),
                        entry("lastHealthyAt", replica.lastHealthyAt),
                        entry("lastFailedAt", replica.lastFailedAt),
                        entry("evictionRequested", evicted),
                        entry("desireState", desired));
        return Map.of(
                "spec",
                spec,
                "status",
                Map.of(
                        "currentState",
                        desired.equals("running") && !replica.host.up ? "unknown" : desired));
    }

    private static Map<String, Object> node(LonghornModel model, Host host) {
        Map<String, Object> disk =
                new TreeMap<>(
                        Map.of(
                                "diskUUID",
                                host.disk(),
                                "conditions",
                                readyUnless(host.knownFault())));
        Map<String, Object> diskSpec =
                new TreeMap<>(Map.of("path", "/var/lib/longhorn", "allowScheduling", true));
        if (model.hasSizes) {
            long scheduled = VOLUME_SIZE * model.volumesOn(host.name).size();
            disk.putAll(Map.of("storageMaximum", DISK_SIZE, "storageScheduled", scheduled));
            diskSpec.put("storageReserved", host.full ? DISK_SIZE - scheduled : 0);
        }
        Map<String, Object> spec =
                Map.of(
                        "allowScheduling",
                        !host.evictionRequested && !host.closed,
                        "evictionRequested",
                        host.evictionRequested,
                        "disks",
                        host.diskRemoved ? Map.of() : Map.of(DISK, diskSpec));
        Map<String, Object> status =
                Map.of(
                        "conditions",
                        readyUnless(host.up ? "" : "KubernetesNodeNotReady"),
                        "diskStatus",
                        host.diskRemoved ? Map.of() : Map.of(DISK, disk));
        return object(
                VERSION, "Node", NAMESPACE, host.name, Map.of("spec", spec, "status", status));
    }

    private static List<Object> readyUnless(String reason) {
        return List.of(
                Map.of(
                        "type",
                        "Ready",
                        "status",
                        reason.isEmpty() ? "True" : "False",
                        "reason",
                        reason));
    }

    /** The CSINode of any node. It lists the driver if the model has that node. */
    public static Map<String, Object> csiNode(LonghornModel model, String node) {
        List<Object> drivers =
                model.hosts.containsKey(node)
                        ? List.of(Map.of("name", LonghornModel.DRIVER, "nodeID", node))
                        : List.of();
        return object(
                "storage.k8s.io/v1",
                "CSINode",
                "",
                node,
                Map.of("spec", Map.of("drivers", drivers)));
    }

    /** The PersistentVolume of a volume, reserved for a claim. */
    public static Map<String, Object> persistentVolume(
            String name, String storageClass, String size, String namespace, String claim) {
        Map<String, Object> spec =
                Map.ofEntries(
                        entry("capacity", Map.of("storage", size)),
                        entry("accessModes", List.of("ReadWriteOnce")),
                        entry("storageClassName", storageClass),
                        entry("claimRef", Map.of("namespace", namespace, "name", claim)),
                        entry("csi", Map.of("driver", LonghornModel.DRIVER, "volumeHandle", name)));
        return object("v1", "PersistentVolume", "", name, Map.of("spec", spec));
    }

    /** The PodDisruptionBudget of a node's instance manager. */
    public static Map<String, Object> budget(String node) {
        Map<String, Object> spec =
                Map.of(
                        "minAvailable",
                        1,
                        "selector",
                        Map.of("matchLabels", Map.of("longhorn.io/node", node)));
        return object(
                "policy/v1",
                "PodDisruptionBudget",
                NAMESPACE,
                MANAGER + node,
                Map.of("spec", spec));
    }

    /**
     * The pod of a node's instance manager, as YAML. The garbage collector leaves an owner of an
     * unknown kind alone.
     */
    static String manager(String node) {
        return """
        apiVersion: v1
        kind: Pod
        metadata:
          name: %1$s%2$s
          labels: {longhorn.io/node: %2$s}
          ownerReferences: [{apiVersion: %3$s, kind: InstanceManager, name: %2$s, uid: %2$s, controller: true}]
        spec: {nodeName: %2$s, containers: [{name: instance-manager, image: longhorn-instance-manager}]}
        """
                .formatted(MANAGER, node, VERSION);
    }

    private static Map<String, Object> object(
            String version,
            String kind,
            String namespace,
            String name,
            Map<String, Object> fields) {
        Map<String, Object> object = new TreeMap<>(fields);
        object.put("apiVersion", version);
        object.put("kind", kind);
        object.put(
                "metadata",
                namespace.isEmpty()
                        ? Map.of("name", name)
                        : Map.of("name", name, "namespace", namespace));
        return object;
    }
}

package dev.holdfast.e2e.scheduling;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Seeded nodes, storage and pods, as YAML, that vary all that the filters of kube-scheduler read.
 */
final class SeededPods {
    private static final String HOST = "kubernetes.io/hostname";
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String DRIVER = "disk.csi.example";
    private static final int CLAIMS = 12;

    final List<String> nodes = new ArrayList<>();
    private final Random random;
    private final List<String> namespaces;
    private final List<String> objects = new ArrayList<>();

    /** Adds the nodes, the storage and the running pods to an empty cluster. */
    SeededPods(Cluster cluster, long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        namespaces = List.of(cluster.namespace(), cluster.namespace());
        cluster.kubectl("label", "namespace", namespace(), "team=red").orThrow();
        for (String zone : List.of("a", "b", "c")) {
            nodes.addAll(
                    cluster.addNodes(
                            NodeSpec.of(2)
                                    .inZone(zone)
                                    .allocatable("cpu", pick("2", "4", "8"))
                                    .labelled("size", pick("1", "2", "3"))));
        }
        nodes.addAll(
                cluster.addNodes(
                        NodeSpec.of(1)
                                .allocatable("example.org/gpu", "1")
                                .allocatable("pods", pick("3", "110"))));
        cluster.kubectl(
                        "taint",
                        "node",
                        node(),
                        "special=yes:" + pick("NoSchedule", "NoSchedule", "PreferNoSchedule"))
                .orThrow();
        String cordoned = node();
        cluster.kubectl("cordon", cordoned).orThrow();
        storage();
        running();
        cluster.apply(String.join("\n---\n", objects));
        cluster.await(
                () ->
                        cluster.client().persistentVolumes().list().getItems().stream()
                                .allMatch(volume ->
                                        volume.getStatus()
                                                .getPhase()
                                                .equals(
                                                        volume.getSpec().getClaimRef() == null
                                                                ? "Available"
                                                                : "Bound")),
                "the volumes have their phases");
        cluster.await(
                () ->
                        cluster
                                .client()
                                .nodes()
                                .withName(cordoned)
                                .get()
                                .getSpec()
                                .getTaints()
                                .stream()
                                .anyMatch(taint -> taint.getKey().endsWith("unschedulable")),
                "the cordon has its taint");
    }

    /** That of the pods to be placed. */
    String namespace() {
        return namespaces.getFirst();
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String node() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private String zone() {
        return pick("a", "b", "c");
    }

    /** A field, once in so many times. */
    private String maybe(int times, String field) {
        return random.nextInt(times) == 0 ? field + ", " : "";
    }

    private void add(String version, String kind, String metadata, String rest) {
        objects.add(
                "apiVersion: %s\nkind: %s\nmetadata: {%s}\n%s"
                        .formatted(version, kind, metadata, rest));
    }

    private void addStorage(String kind, String name, String rest) {
        add(
                "storage.k8s.io/v1",
                kind,
                "name: %s, namespace: %s".formatted(name, namespace()),
                rest);
    }

    private void storage() {
        String late = "volumeBindingMode: WaitForFirstConsumer\nprovisioner: ";
        addStorage("StorageClass", "tracked", late + DRIVER);
        addStorage("StorageClass", "static", late + "kubernetes.io/no-provisioner");
        addStorage(
                "StorageClass",
                "zonal",
                late
                        + "zonal.csi.example\nallowedTopologies: [{matchLabelExpressions: [{key: %s, values: [%s]}]}]"
                                .formatted(NodeSpec.ZONE, pick("a", "a, b", "b, c")));
        addStorage("CSIDriver", DRIVER, "spec: {storageCapacity: true}");
        for (String node : nodes) {
            addStorage(
                    "CSINode",
                    node,
                    "spec: {drivers: [{name: %s, nodeID: %s, allocatable: {count: %s}}]}"
                            .formatted(DRIVER, node, pick("1", "2", "3")));
            addStorage(
                    "CSIStorageCapacity",
                    node,
                    "storageClassName: tracked\nnodeTopology: {matchLabels: {%s: %s}}\ncapacity: %s\n%s"
                            .formatted(
                                    HOST,
                                    node,
                                    pick("5Gi", "20Gi", "1Ti"),
                                    pick("", "", "maximumVolumeSize: 10Gi")));
            add(
                    "v1",
                    "PersistentVolume",
                    "name: free-" + node,
                    "spec: {storageClassName: static, capacity: {storage: %s}, accessModes: [%s], local: {path: /d}, %s}"
                            .formatted(
                                    pick("10Gi", "100Gi"),
                                    pick("ReadWriteOnce", "ReadWriteOnce", "ReadOnlyMany"),
                                    tiedTo(HOST, node())));
        }
        for (int i = 0; i < CLAIMS; i++) {
            String spec =
                    "storageClassName: '', accessModes: [%s]"
                            .formatted(i % 6 == 0 ? "ReadWriteOncePod" : "ReadWriteMany");
            int tie = random.nextInt(5);
            add(
                    "v1",
                    "PersistentVolume",
                    "name: bound-"
                            + i
                            + (tie == 0
                                    ? ", labels: {%s: %s}"
                                            .formatted(NodeSpec.ZONE, pick("a", "b__c"))
                                    : ""),
                    "spec: {%s, capacity: {storage: 1Gi}, claimRef: {namespace: %s, name: bound-%d}, csi: {driver: %s, volumeHandle: v%3$d}, %s}"
                            .formatted(
                                    spec,
                                    namespace(),
                                    i,
                                    DRIVER,
                                    tie == 1 ? tiedTo(NodeSpec.ZONE, zone()) : ""));
            claim("bound-" + i, spec + ", volumeName: bound-" + i, "1Gi");
            claim(
                    "new-" + i,
                    "accessModes: [ReadWriteOnce], storageClassName: "
                            + pick("tracked", "static", "zonal"),
                    pick("1Gi", "10Gi", "50Gi"));
        }
    }

    private static String tiedTo(String key, String value) {
        return "nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}"
                .formatted(key, value);
    }

    private void claim(String name, String spec, String size) {
        add(
                "v1",
                "PersistentVolumeClaim",
                "name: %s, namespace: %s".formatted(name, namespace()),
                "spec: {%s, resources: {requests: {storage: %s}}}".formatted(spec, size));
    }

    private void running() {
        add(
                "v1",
                "Pod",
                "name: %s, namespace: kube-system".formatted(namespace()),
                "spec: {nodeName: %s, containers: [{name: c, image: x}]}".formatted(node()));
        for (int i = 0; i < CLAIMS; i++) {
            add(
                    "v1",
                    "Pod",
                    "name: runs-%d, namespace: %s, %s"
                            .formatted(i, namespaces.get(i < 8 ? 0 : 1), labels()),
                    "spec: {nodeName: %s, %s%scontainers: [{name: c, image: x, %sresources: {requests: {cpu: %s}}}]}"
                            .formatted(
                                    node(),
                                    i < 6 ? "volumes: [%s], ".formatted(mount("bound-" + i)) : "",
                                    maybe(
                                            6,
                                            "affinity: {podAntiAffinity: {%s: [%s]}}"
                                                    .formatted(REQUIRED, term())),
                                    maybe(3, ports()),
                                    pick("100m", "500m", "1")));
        }
    }

    private String labels() {
        return "labels: {app: %s, track: %s}"
                .formatted(pick("p", "q", "r", "s"), pick("old", "new"));
    }

    private static String mount(String claim) {
        return "{name: %1$s, persistentVolumeClaim: {claimName: %1$s}}".formatted(claim);
    }

    private String ports() {
        return "ports: [{%s%scontainerPort: %s, hostPort: %3$s}]"
                .formatted(
                        maybe(3, "protocol: UDP"),
                        maybe(3, "hostIP: " + pick("10.0.0.1", "10.0.0.2", "0.0.0.0")),
                        pick("80", "81"));
    }

    private String selection() {
        return pick("", "", "", "matchLabelKeys: [track], ")
                + "topologyKey: %s, labelSelector: {%s}"
                        .formatted(
                                pick(HOST, NodeSpec.ZONE),
                                pick(
                                        "matchLabels: {app: p}",
                                        "matchLabels: {app: q}",
                                        "matchLabels: {app: r}",
                                        "matchExpressions: [{key: app, operator: NotIn, values: [p, q]}]",
                                        "matchLabels: {app: nobody}"));
    }

    private String term() {
        return "{%s%s%s}"
                .formatted(
                        maybe(5, "namespaces: [%s]".formatted(namespaces.getLast())),
                        maybe(
                                4,
                                "namespaceSelector: {%s}"
                                        .formatted(pick("", "matchLabels: {team: red}"))),
                        selection()
                                .replace(
                                        "matchLabelKeys",
                                        pick("matchLabelKeys", "mismatchLabelKeys")));
    }

    private String nodeTerm() {
        return pick(
                "{matchFields: [{key: metadata.name, operator: %s, values: [%s]}]}"
                        .formatted(pick("In", "NotIn"), node()),
                "{matchExpressions: [{key: size, operator: %s, values: ['2']}]}"
                        .formatted(pick("Gt", "Lt", "In", "NotIn")),
                "{matchExpressions: [{key: size, operator: %s}]}"
                        .formatted(pick("Exists", "DoesNotExist")));
    }

    private String resources() {
        return "resources: {%s: {cpu: %s, memory: %s}}"
                .formatted(
                        pick("requests", "limits"),
                        pick("0", "100m", "500m", "1500m", "3"),
                        pick("1Mi", "1Gi", "30Gi"));
    }

    /** The next pod to be placed. */
    String pod(String name) {
        String affinity =
                maybe(
                                4,
                                "nodeAffinity: {%s: {nodeSelectorTerms: [%s%s]}}"
                                        .formatted(REQUIRED, maybe(2, nodeTerm()), nodeTerm()))
                        + maybe(
                                5,
                                "podAffinity: {%s: [%s%s]}"
                                        .formatted(REQUIRED, maybe(4, term()), term()))
                        + maybe(4, "podAntiAffinity: {%s: [%s]}".formatted(REQUIRED, term()));
        String volumes =
                Stream.generate(() -> mount(pick("bound-", "new-") + random.nextInt(CLAIMS)))
                        .limit(Math.max(0, random.nextInt(4) - 1))
                        .distinct()
                        .collect(Collectors.joining(", "));
        String spec =
                maybe(8, "nodeSelector: {%s: %s}".formatted(NodeSpec.ZONE, zone()))
                        + maybe(
                                3,
                                "tolerations: [{%s}]"
                                        .formatted(
                                                pick(
                                                        "operator: Exists",
                                                        "key: special, value: 'yes'",
                                                        "key: special, value: other",
                                                        "key: special, operator: Exists, effect: NoExecute",
                                                        "key: node.kubernetes.io/unschedulable, operator: Exists")))
                        + maybe(
                                4,
                                "initContainers: [{name: i, image: x, %s%s%s}, {name: j, image: x, %s}]"
                                        .formatted(
                                                maybe(2, "restartPolicy: Always"),
                                                maybe(4, ports()),
                                                resources(),
                                                resources()))
                        + maybe(
                                3,
                                "topologySpreadConstraints: [{%s%s%smaxSkew: %s, whenUnsatisfiable: DoNotSchedule, %s}]"
                                        .formatted(
                                                maybe(4, "minDomains: 4"),
                                                maybe(3, "nodeAffinityPolicy: Ignore"),
                                                maybe(3, "nodeTaintsPolicy: Honor"),
                                                pick("1", "1", "2"),
                                                selection()))
                        + maybe(8, "hostNetwork: true");
        return "apiVersion: v1\nkind: Pod\nmetadata: {name: %s, namespace: %s, %s}\nspec: {%saffinity: {%s}, volumes: [%s], containers: [%s{name: c, image: x, %s%s}]}\n"
                .formatted(
                        name,
                        namespace(),
                        labels(),
                        spec,
                        affinity,
                        volumes,
                        maybe(20, "{name: g, image: x, resources: {limits: {example.org/gpu: 1}}}"),
                        maybe(3, pick(ports(), "ports: [{containerPort: 80}]")),
                        resources());
    }
}

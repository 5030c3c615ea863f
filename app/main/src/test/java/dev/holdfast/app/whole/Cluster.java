package dev.holdfast.app.whole;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the dump of a cluster in which all nodes and pods are Ready. */
final class Cluster {
    private static final String READY =
            "conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z'}]";
    private static final String HASH = "6f9b7c5d4";

    /** What the usual StorageClass makes. */
    enum Storage {
        CLOUD_DISKS("ebs.csi.aws.com", "WaitForFirstConsumer"),
        ROOK("rook-ceph.rbd.csi.ceph.com", "Immediate"),
        LONGHORN("driver.longhorn.io", "Immediate");

        final String driver;
        final String binding;

        Storage(String driver, String binding) {
            this.driver = driver;
            this.binding = binding;
        }
    }

    private final Storage storage;
    private final List<String> nodes = new ArrayList<>();
    private final List<String> objects = new ArrayList<>();
    private int volumes;

    Cluster(Storage storage) {
        this.storage = storage;
        add(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: usual}, provisioner: %s, volumeBindingMode: %s}"
                        .formatted(storage.driver, storage.binding));
    }

    Cluster add(String object) {
        objects.add(object);
        return this;
    }

    List<String> nodes() {
        return List.copyOf(nodes);
    }

    /** Adds nodes. With cloud disks, the first letter of a name is the zone. */
    Cluster workers(String names) {
        Stream.of(names.split(" ")).forEach(name -> node(name, ""));
        return this;
    }

    /** Adds nodes with the static pods of kubeadm. */
    Cluster controlPlane(String names) {
        for (String name : names.split(" ", -1)) {
            node(
                    name,
                    "taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]");
        }
        run(staticPod("etcd").hostPaths("/var/lib/etcd", "/etc/kubernetes/pki/etcd"), names);
        run(staticPod("kube-apiserver").hostPaths("/etc/ssl/certs", "/etc/kubernetes/pki"), names);
        run(
                staticPod("kube-controller-manager")
                        .hostPaths("/usr/libexec/kubernetes/kubelet-plugins/volume/exec"),
                names);
        return run(staticPod("kube-scheduler").hostPaths("/etc/kubernetes/scheduler.conf"), names);
    }

    private static Workload staticPod(String name) {
        return new Workload("Node", "kube-system/" + name, name)
                .labels("tier: control-plane, component: " + name);
    }

    private void node(String name, String spec) {
        nodes.add(name);
        String zone =
                storage == Storage.CLOUD_DISKS
                        ? ", topology.kubernetes.io/zone: " + name.charAt(0)
                        : "";
        add(
                """
                {apiVersion: v1, kind: Node, metadata: {name: %s, labels: {kubernetes.io/hostname: %<s%s}}, spec: {%s},
                 status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110'}, %s}}\
                """
                        .formatted(name, zone, spec, READY));
    }

    Cluster everywhere(Workload workload) {
        return run(workload, String.join(" ", nodes));
    }

    /** Runs one pod on each of these nodes. */
    Cluster run(Workload workload, String where) {
        String[] places = where.split(" ", -1);
        for (int i = 0; i < places.length; i++) {
            pod(workload, i, places[i]);
        }
        String head =
                "metadata: {name: %s, namespace: %s}".formatted(workload.name, workload.namespace);
        if (workload.kind.equals("StatefulSet")) {
            add(
                    """
                    {apiVersion: apps/v1, kind: StatefulSet, %s, spec: {replicas: %d, selector: {matchLabels: {%s}},
                     template: {metadata: {labels: {%<s}}, spec: {%s}}, volumeClaimTemplates: [%s]}}\
                    """
                            .formatted(
                                    head,
                                    places.length,
                                    workload.labels,
                                    spec(workload, List.of())
                                            + (workload.pinned && places.length == 1
                                                    ? ", nodeSelector: {kubernetes.io/hostname: %s}"
                                                            .formatted(where)
                                                    : ""),
                                    workload.claim
                                            ? "{metadata: {name: data}, spec: {storageClassName: usual}}"
                                            : ""));
        }
        if (!workload.budget.isEmpty()) {
            add(
                    "{apiVersion: policy/v1, kind: PodDisruptionBudget, %s, spec: {%s, selector: {matchLabels: {%s}}}}"
                            .formatted(head, workload.budget, workload.labels));
        }
        return this;
    }

    private void pod(Workload workload, int index, String node) {
        boolean deployment = workload.kind.equals("ReplicaSet");
        boolean isStatic = workload.kind.equals("Node");
        String owner = deployment ? workload.name + "-" + HASH : workload.name;
        String name = owner + "-" + (isStatic ? node : index);
        List<String> claims = new ArrayList<>();
        if (workload.claim) {
            String claim = deployment ? workload.name : "data-" + name;
            claims.add("{name: data, persistentVolumeClaim: {claimName: %s}}".formatted(claim));
            volume(workload, claim, node);
        }
        add(
                """
                {apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: %s, labels: {%s%s}, annotations: {%s},
                  ownerReferences: [{kind: %s, name: %s, controller: true}]},
                 spec: {nodeName: %s, nodeSelector: {%s}, %s}, status: {phase: Running, %s}}\
                """
                        .formatted(
                                name,
                                workload.namespace,
                                workload.labels,
                                deployment ? ", pod-template-hash: " + HASH : "",
                                isStatic ? "kubernetes.io/config.mirror: hash" : "",
                                workload.kind,
                                isStatic ? node : owner,
                                node,
                                workload.pinned ? "kubernetes.io/hostname: " + node : "",
                                spec(workload, claims),
                                READY));
    }

    private static String spec(Workload workload, List<String> claims) {
        return "containers: [{name: main, image: 'registry.example/%s:1', volumeMounts: %s}], volumes: %s"
                .formatted(
                        workload.image,
                        workload.mounts,
                        Stream.concat(claims.stream(), workload.volumes.stream()).toList());
    }

    private void volume(Workload workload, String claim, String node) {
        String name = "pv-" + volumes++;
        add(
                """
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, namespace: %s},
                 spec: {accessModes: [ReadWriteOnce], volumeName: %s, storageClassName: %s}, status: {phase: Bound}}\
                """
                        .formatted(
                                claim,
                                workload.namespace,
                                name,
                                workload.local ? "local-path" : "usual"));
        String source =
                workload.local
                        ? "local: {path: /var/lib/storage}, "
                                + affinity("kubernetes.io/hostname", node)
                        : source(name, node);
        add(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {claimRef: {namespace: %s, name: %s}, %s}}"
                        .formatted(name, workload.namespace, claim, source));
        if (storage == Storage.LONGHORN && !workload.local) {
            replicate(name, node);
        }
    }

    private String source(String volume, String node) {
        String csi = "csi: {driver: %s, volumeHandle: %s".formatted(storage.driver, volume);
        return csi
                + switch (storage) {
                    case CLOUD_DISKS ->
                            "}, " + affinity("topology.kubernetes.io/zone", node.substring(0, 1));
                    case ROOK -> ", volumeAttributes: {clusterID: rook-ceph, pool: replicapool}}";
                    case LONGHORN -> "}";
                };
    }

    private static String affinity(String key, String value) {
        return "nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}"
                .formatted(key, value);
    }

    private void replicate(String volume, String node) {
        String head =
                "{apiVersion: longhorn.io/v1beta2, kind: %s, metadata: {name: %s, namespace: longhorn-system}, ";
        add(
                head.formatted("Volume", volume)
                        + "spec: {numberOfReplicas: 3}, status: {state: attached, currentNodeID: %s}}"
                                .formatted(node));
        for (int i = 0; i < 3; i++) {
            add(
                    head.formatted("Replica", volume + "-r-" + i)
                            + "spec: {volumeName: %s, nodeID: %s, active: true, failedAt: '', healthyAt: '2026-01-01T00:00:00Z'}}"
                                    .formatted(volume, nodes.get((volumes + i) % nodes.size())));
        }
    }

    /** Adds a ConfigMap with one file. */
    Cluster file(String namespace, String map, String file, String text) {
        return add(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: %s}, data: {%s: \"%s\"}}"
                        .formatted(
                                map,
                                namespace,
                                file,
                                text.replace("\"", "\\\"").replace("\n", "\\n")));
    }

    /** Sets the annotation that says what a StatefulSet needs. */
    Cluster annotate(String statefulSet, String value) {
        String head = "kind: StatefulSet, metadata: {name: " + statefulSet + ",";
        objects.replaceAll(object ->
                object.replace(head, head + " annotations: {holdfast.dev/data: " + value + "},"));
        return this;
    }

    Path write(Path file) throws IOException {
        return Files.writeString(file, objects.stream().collect(joining("\n---\n", "---\n", "\n")));
    }

    /** Replaces a text in the objects that have another. It must be in one. */
    Cluster edit(String having, String old, String with) {
        List<String> before = List.copyOf(objects);
        objects.replaceAll(object -> object.contains(having) ? object.replace(old, with) : object);
        assertThat(objects).as("%s in %s", old, having).isNotEqualTo(before);
        return this;
    }

    Cluster cordon(String node) {
        return edit(
                "kind: Node, metadata: {name: " + node + ",",
                "spec: {}",
                "spec: {unschedulable: true}");
    }

    /** Changes a text of one pod. */
    Cluster pod(String name, String old, String with) {
        return edit("kind: Pod, metadata: {name: " + name + ",", old, with);
    }

    Cluster unready(String pod) {
        return pod(pod, "status: 'True'", "status: 'False'");
    }

    /** Adds a PodDisruptionBudget, {@code namespace/name}. */
    Cluster budget(String key, String limit, String labels) {
        String[] names = key.split("/", 2);
        return add(
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: %s, namespace: %s}, spec: {%s, selector: {matchLabels: {%s}}}}"
                        .formatted(names[1], names[0], limit, labels));
    }
}

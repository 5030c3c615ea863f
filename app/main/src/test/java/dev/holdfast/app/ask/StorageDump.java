package dev.holdfast.app.ask;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** A dump of nodes a1, a2, b1, b2, c1, c2 in three zones, and a database whose volumes vary. */
final class StorageDump {
    private static final String NODE =
            """
            {apiVersion: v1, kind: Node, metadata: {name: NAME, labels: {kubernetes.io/hostname: NAME, kubernetes.io/os: linux,
              topology.kubernetes.io/zone: ZONE, topology.kubernetes.io/region: r, acme.example/site: ZONE, acme.example/box: box-NAME,
              acme.example/hall: h, acme.example/zone: ZONE, topology.disk.csi.azure.com/zone: "", region: r}},
             status: {conditions: [{type: Ready, status: "True"}]}}\
            """;

    private static final String POLICY =
            """
            {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: db, namespace: db},
             spec: {enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: %d},
              survive: [{lose: {zone: 1}, after: Failover}, {lose: {node: 1}, after: Failover}]}]}}\
            """;

    private static final String MEMBER =
            """
            {apiVersion: v1, kind: Pod, metadata: {name: db-NODE, namespace: db, labels: {app: db},
              ownerReferences: [{kind: StatefulSet, name: db, controller: true}]},
             spec: {nodeName: NODE, volumes: [{name: data, persistentVolumeClaim: {claimName: data-NODE}}]},
             status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-NODE, namespace: db},
             spec: {volumeName: pv-NODE, storageClassName: data}, status: {phase: Bound}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-NODE, annotations: {}}, spec: {%s}}\
            """;

    private final Path folder;
    private final List<String> documents = new ArrayList<>();

    /**
     * @param spec the fields of each member's PersistentVolume; NODE stands for its node
     */
    StorageDump(Path folder, String spec, String... members) {
        this.folder = folder;
        for (String node : List.of("a1", "a2", "b1", "b2", "c1", "c2")) {
            add(NODE.replace("NAME", node).replace("ZONE", node.substring(0, 1)));
        }
        add(POLICY.formatted(members.length));
        add(
                "{apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}, spec: {nodeName: a1}}");
        for (String node : members) {
            add(MEMBER.formatted(spec).replace("NODE", node));
        }
    }

    StorageDump add(String document) {
        documents.add(document);
        return this;
    }

    StorageDump withoutPolicy() {
        documents.removeIf(document -> document.contains("kind: DataPlacementPolicy"));
        return this;
    }

    StorageDump replace(String text, String other) {
        documents.replaceAll(document -> document.replace(text, other));
        return this;
    }

    /** Adds the class of the claims, with a value of its annotation unless that is empty. */
    StorageDump withClass(String provisioner, String stored) {
        return add(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: %s, volumeBindingMode: WaitForFirstConsumer, metadata: {name: data, annotations: {%s}}}"
                        .formatted(
                                provisioner,
                                stored.isEmpty() ? "" : "holdfast.dev/stored: " + stored));
    }

    Run run(String... command) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("cluster.yaml"),
                        "---\n" + String.join("\n---\n", documents));
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--state=" + file);
        return Run.of(arguments.toArray(String[]::new));
    }

    /** The results for the loss of a zone and of a node, such as {@code fail hold}. */
    String survives() throws IOException {
        return JsonMapper.shared()
                .readTree(run("survive", "-o", "json").out())
                .at("/roles/0/goals")
                .valueStream()
                .map(goal -> goal.path("result").asString())
                .collect(Collectors.joining(" "));
    }
}

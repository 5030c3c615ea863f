package dev.holdfast.app.oneanswer;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.operations.state.OperatorResources;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A dump with the enforced database {@code ns/p}, of which a preset knows more than its policy
 * says: its health, or another database that it needs.
 */
final class PresetCluster {
    private static final List<String> NODES = List.of("a1", "a2", "b1", "b2", "c1", "c2");
    private static final String ZONAL =
            "csi: {driver: ebs.csi.aws.com, volumeHandle: h}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [%s]}]}]}}";
    private static final String CHART = "app.kubernetes.io/instance: db, app.kubernetes.io/name: ";

    /** Where presets find what they know. */
    enum Kind {
        ANNOTATION,
        LABEL,
        RESOURCE,
        NEEDED,
        STORAGE
    }

    private final Random random;
    private final List<String> objects = new ArrayList<>();
    private final Path file;
    private final Dump dump;
    private final PresetResources resources;

    PresetCluster(int seed, Path folder) throws IOException, UnreadableDocumentException {
        random = new Random(new Random(seed).nextLong());
        for (String node : NODES) {
            objects.add(
                    """
                    {apiVersion: v1, kind: Node, metadata: {name: %s, labels: {kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: %s}},
                     status: {allocatable: {pods: "110"}, conditions: [{type: Ready, status: "True", lastTransitionTime: "%s"}]}}
                    """
                            .formatted(node, node.charAt(0), NOW));
        }
        objects.add("{apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}}");
        switch (kind(seed)) {
            case ANNOTATION -> patroni();
            case LABEL ->
                    members(
                            CHART + "vault, component: server",
                            "",
                            () -> "labels: {%s, vault-sealed: '" + (random.nextInt(4) == 0) + "'}");
            case RESOURCE -> elasticsearch();
            case NEEDED -> kafka();
            case STORAGE -> onCeph();
        }
        file =
                Files.writeString(
                        folder.resolve("dump.yaml"), "---\n" + String.join("\n---\n", objects));
        dump =
                Dump.read(
                        List.of(file),
                        new Dump.Options(
                                List.of(),
                                OperatorResources.types(Presets.builtIn()),
                                Dump.MAX_BYTES));
        assertThat(dump.errors()).isEmpty();
        resources = OperatorResources.of(dump);
    }

    static Kind kind(int seed) {
        return Kind.values()[seed % Kind.values().length];
    }

    private void patroni() {
        members(
                "application: spilo, cluster-name: db",
                "",
                () ->
                        "labels: {%s}, annotations: {status: '{\"state\":\""
                                + (random.nextInt(4) == 0 ? "start failed" : "running")
                                + "\",\"pause\":"
                                + (random.nextInt(12) == 0)
                                + "}'}");
    }

    private void elasticsearch() {
        String own = "elasticsearch.k8s.elastic.co/";
        members(
                own
                        + "cluster-name: db, "
                        + own
                        + "node-master: 'true', "
                        + own
                        + "node-data: 'true'",
                "",
                () -> "labels: {%s}");
        objects.add(
                "{apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: db, namespace: ns}, status: {health: %s}}"
                        .formatted(oneOf(List.of("green", "green", "yellow", "red"))));
    }

    /** Its ZooKeeper is in either namespace, with or without a policy. */
    private void kafka() {
        String namespace = oneOf(List.of("ns", "shared"));
        members(
                CHART + "kafka, app.kubernetes.io/component: broker",
                "{name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: 'zk.%s.svc:2181'}".formatted(namespace),
                () -> "labels: {%s}");
        String labels = CHART + "zookeeper";
        statefulSet(namespace, "zk", labels, "");
        List<String> nodes = nodes();
        for (int i = 0; i < 3; i++) {
            pod(
                    namespace,
                    "zk-" + i,
                    "labels: {" + labels + "}",
                    "",
                    nodes.get(i),
                    random.nextInt(4) > 0,
                    ZONAL);
        }
        if (random.nextBoolean()) {
            policy(namespace, "zk", labels);
        }
    }

    private void onCeph() {
        statefulSet("ns", "db", "app: db", "");
        List<String> nodes = nodes();
        for (int i = 0; i < 3; i++) {
            pod(
                    "ns",
                    "db-" + i,
                    "labels: {app: db}",
                    "",
                    nodes.get(i),
                    true,
                    "csi: {driver: rook-ceph.rbd.csi.ceph.com, volumeHandle: h, volumeAttributes: {clusterID: rook-ceph, pool: p}}");
        }
        policy("ns", "p", "app: db");
        for (String daemon : List.of("mon", "osd")) {
            String labels = "rook_cluster: rook-ceph, app: rook-ceph-" + daemon;
            List<String> its = nodes();
            for (int i = 0; i < 3; i++) {
                pod(
                        "rook-ceph",
                        daemon + "-" + i,
                        "labels: {" + labels + "}",
                        "",
                        its.get(i),
                        random.nextInt(6) > 0,
                        ZONAL);
            }
        }
    }

    /**
     * @param metadata gives that of one pod, with a place for the common labels
     */
    private void members(String labels, String env, Supplier<String> metadata) {
        statefulSet("ns", "db", labels, env);
        List<String> nodes = nodes();
        for (int i = 0; i < 3; i++) {
            pod("ns", "db-" + i, metadata.get().formatted(labels), env, nodes.get(i), true, ZONAL);
        }
        policy("ns", "p", labels);
    }

    /** One in each zone, most of the time. */
    private List<String> nodes() {
        return Stream.of("a", "b", random.nextInt(4) == 0 ? "a" : "c")
                .map(zone -> zone + (1 + random.nextInt(2)))
                .toList();
    }

    private void statefulSet(String namespace, String name, String labels, String env) {
        objects.add(
                """
                {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %s, namespace: %s},
                 spec: {replicas: 3, template: {metadata: {labels: {%s}}, spec: {containers: [{name: c, image: db, env: [%s]}]}}, volumeClaimTemplates: [{metadata: {name: data}}]}}
                """
                        .formatted(name, namespace, labels, env));
    }

    /**
     * @param volume the spec of its volume, with a place for the zone
     */
    private void pod(
            String namespace,
            String name,
            String metadata,
            String env,
            String node,
            boolean ready,
            String volume) {
        objects.add(
                """
                {apiVersion: v1, kind: Pod,
                 metadata: {name: %s, namespace: %s, uid: %1$s, %s, ownerReferences: [{kind: StatefulSet, name: %s, controller: true}]},
                 spec: {nodeName: %s, containers: [{name: c, image: db, env: [%s]}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-%1$s}}]},
                 status: {phase: Running, conditions: [{type: Ready, status: "%s", lastTransitionTime: "%s"}]}}
                """
                        .formatted(
                                name,
                                namespace,
                                metadata,
                                name.substring(0, name.indexOf('-')),
                                node,
                                env,
                                ready ? "True" : "False",
                                NOW.minusSeconds(oneOf(List.of(60, 86_400)))));
        objects.add(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-%s, namespace: %s}, spec: {volumeName: %1$s}, status: {phase: Bound}}"
                        .formatted(name, namespace));
        objects.add(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {%s}}"
                        .formatted(name, volume.formatted(node.charAt(0))));
    }

    private void policy(String namespace, String name, String labels) {
        objects.add(
                """
                {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: %s, namespace: %s},
                 spec: {enforcement: Enforce, selector: {matchLabels: {%s}}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}, {lose: {node: 1}}]}]}}
                """
                        .formatted(name, namespace, labels));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    Path file() {
        return file;
    }

    PresetResources resources() {
        return resources;
    }

    /** As it would be if presets knew nothing. */
    ClusterView plainView() {
        return dump.view();
    }

    /** As an instance has it. */
    ClusterView serviceView() {
        return ServiceFacts.added(dump.view(), "ns", Presets.builtIn(), resources);
    }

    Questions questions() {
        return new Questions(
                new Situation(dump.view(), Presets.builtIn(), resources, NOW, true, List.of()));
    }
}

package dev.holdfast.benchmarks.upgrade;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.LocalVolume;
import io.fabric8.kubernetes.api.model.BindingBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A Cassandra on local volumes, and a Kafka and databases of three on zonal disks, in a new
 * namespace. The same nodes give the same placement: members take the nodes of their zone in turn.
 */
final class Databases implements AutoCloseable {
    /**
     * The {@code gone-after} of a member. Without it the controller of budgets may never see the
     * pod terminate, take the next one of that name for it, and allow nothing for two minutes.
     */
    static final Duration STOP = Duration.ofSeconds(1);

    private static final String SET =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: %1$s}
            spec:
              replicas: %2$d
              serviceName: %1$s
              podManagementPolicy: Parallel
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata:
                  labels: {app: %1$s, %3$s}
                  annotations: {holdfast.dev/ready-after: %4$dms, holdfast.dev/gone-after: %6$ds}
                spec:
                  affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: %1$s}}}
                  containers:
                  - name: main
                    image: simulated
                    resources: {requests: {cpu: "2", memory: 8Gi}}
                    volumeMounts: [{name: data, mountPath: /data}]
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], storageClassName: %5$s, resources: {requests: {storage: 1Ti}}}
            """;
    private static final String DISK =
            """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s-%2$s}
            spec:
              capacity: {storage: 1Ti}
              accessModes: [ReadWriteOnce]
              storageClassName: zonal
              claimRef: {namespace: %1$s, name: data-%2$s}
              csi: {driver: disks.example, volumeHandle: %1$s-%2$s}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [%3$s]}]
            """;
    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data-%2$s}
            spec: {accessModes: [ReadWriteOnce], storageClassName: zonal, volumeName: %1$s-%2$s, resources: {requests: {storage: 1Ti}}}
            """;
    private static final String BUDGET =
            """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: %1$s}
            spec: {maxUnavailable: 1, selector: {matchLabels: {group: %1$s}}}
            """;
    private static final String POLICY =
            """
            apiVersion: holdfast.dev/v1alpha1
            kind: DataPlacementPolicy
            metadata: {name: %1$s}
            spec:
              enforcement: Enforce
              selector: {matchLabels: {group: %1$s}}
              roles: [{%2$s, survive: [{lose: {zone: 1}}]}]
            """;
    private static final String CASSANDRA =
            "replication: {factor: 3, rack: {label: rack, domain: zone}}";
    private static final String BROKERS =
            "replication: {factor: 3, rack: {domain: zone, max: 1}}, quorum: {read: 2, write: 2}";
    private static final String MAJORITY = "replication: {factor: 3}";

    private final Cluster cluster;
    private final String namespace;
    private final SortedMap<String, List<String>> nodes;
    private final Duration readyAfter;
    private final Map<String, Integer> placed = new TreeMap<>();
    private final Map<String, String> roles = new TreeMap<>();
    private final List<Member> members = new ArrayList<>();
    private final List<String> sets = new ArrayList<>();

    /**
     * Creates the volumes. With 20 nodes in a zone they are for 30 members of Cassandra, 9 brokers,
     * 3 controllers and ten databases of three.
     *
     * @param nodes those of each zone
     */
    Databases(Cluster cluster, SortedMap<String, List<String>> nodes, Duration readyAfter) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
        this.nodes = nodes;
        this.readyAfter = readyAfter;
        int inZone = nodes.firstEntry().getValue().size();
        addCassandra(inZone / 2);
        addZonal("brokers", 3 * Math.ceilDiv(3 * inZone, 20), BROKERS);
        addZonal("controllers", 3, MAJORITY);
        for (int i = 0; i < inZone / 2; i++) {
            addZonal("store" + i, 3, MAJORITY);
        }
    }

    private void addCassandra(int inRack) {
        roles.put("cassandra", CASSANDRA);
        List<LocalVolume> volumes = new ArrayList<>();
        for (String zone : nodes.keySet()) {
            String set = "cassandra-" + zone;
            String labels = "group: cassandra, rack: " + zone;
            sets.add(
                    SET.formatted(
                            set, inRack, labels, readyAfter.toMillis(), "local", STOP.toSeconds()));
            for (int ordinal = 0; ordinal < inRack; ordinal++) {
                Member member = place(set + "-" + ordinal, "cassandra", zone);
                volumes.add(
                        LocalVolume.on(
                                        member.node(),
                                        namespace + "-" + member.name(),
                                        "local",
                                        "1Ti")
                                .boundTo(namespace, "data-" + member.name()));
            }
        }
        cluster.addVolumes(volumes);
    }

    private void addZonal(String group, int size, String role) {
        roles.put(group, role);
        sets.add(
                SET.formatted(
                        group,
                        size,
                        "group: " + group,
                        readyAfter.toMillis(),
                        "zonal",
                        STOP.toSeconds()));
        List<String> zones = List.copyOf(nodes.keySet());
        for (int ordinal = 0; ordinal < size; ordinal++) {
            Member member = place(group + "-" + ordinal, group, zones.get(ordinal % zones.size()));
            cluster.client()
                    .resource(DISK.formatted(namespace, member.name(), member.zone()))
                    .create();
            create(CLAIM.formatted(namespace, member.name()));
        }
    }

    private Member place(String name, String group, String zone) {
        List<String> there = nodes.getOrDefault(zone, List.of());
        int turn = placed.merge(zone, 1, Integer::sum) - 1;
        members.add(new Member(name, group, zone, there.get(turn % there.size())));
        return members.getLast();
    }

    private void create(String yaml) {
        cluster.client().resource(yaml).inNamespace(namespace).create();
    }

    String namespace() {
        return namespace;
    }

    List<Member> members() {
        return List.copyOf(members);
    }

    void createBudgets() {
        roles.keySet().forEach(group -> create(BUDGET.formatted(group)));
    }

    void createPolicies() {
        roles.forEach((group, role) -> create(POLICY.formatted(group, role)));
        awaitAll("dpp", "--for=condition=AdmissionReady");
    }

    /** Returns when all members run. Cordons keep the schedulers from placing them elsewhere. */
    void start() {
        awaitAll("pvc", "--for=jsonpath={.status.phase}=Bound");
        cluster.kubectl("cordon", "--selector=kubernetes.io/hostname").orThrow();
        sets.forEach(this::create);
        var pods = cluster.client().pods().inNamespace(namespace);
        cluster.await(() -> pods.list().getItems().size() == members.size(), "all pods exist");
        members.forEach(this::bind);
        cluster.kubectl("uncordon", "--selector=kubernetes.io/hostname").orThrow();
        awaitAll("pods", "--for=condition=Ready");
    }

    private void bind(Member member) {
        cluster.client()
                .bindings()
                .inNamespace(namespace)
                .resource(
                        new BindingBuilder()
                                .withNewMetadata()
                                .withName(member.name())
                                .endMetadata()
                                .withNewTarget()
                                .withKind("Node")
                                .withName(member.node())
                                .endTarget()
                                .build())
                .create();
    }

    void awaitAll(String resource, String condition) {
        cluster.kubectl("wait", resource, "--all", "-n", namespace, condition, "--timeout=2m")
                .orThrow();
    }

    /** Removes pods and budgets, so that the next arm finds empty nodes. */
    @Override
    public void close() {
        var client = cluster.client();
        client.policy().v1().podDisruptionBudget().inNamespace(namespace).delete();
        client.apps().statefulSets().inNamespace(namespace).delete();
        cluster.await(
                () -> client.pods().inNamespace(namespace).list().getItems().isEmpty(),
                "the pods are gone");
    }
}

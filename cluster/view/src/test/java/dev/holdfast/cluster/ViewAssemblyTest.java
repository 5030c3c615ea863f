package dev.holdfast.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.CopyIndex.Trust;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.eviction.volume.StorageDoubt;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.PodResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

class ViewAssemblyTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final List<StorageProfile> PROFILES = StorageProfiles.builtIn();
    private static final String VOLUME =
            "{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv}, spec: {csi: {driver: driver.longhorn.io, volumeHandle: vol}}}";

    private final List<Change> changes = new ArrayList<>();
    private final ViewAssembly assembly = new ViewAssembly(PROFILES, changes::add);
    private final ObjectReader reader = new ObjectReader(new StorageReader(PROFILES));

    @Test
    void aKeptPolicyThatIsDeletedWhileItGivesWayDoesNotComeBack() {
        SmallCluster cluster = new SmallCluster().db("db-0").enforce("replication: {factor: 3}");
        DataPlacementPolicy written = cluster.members("p").policy();
        DataPlacementPolicy kept =
                new DataPlacementPolicy("ns", "kept", 1, written.spec())
                        .withGeneratedState(
                                new GeneratedState(
                                        "etcd",
                                        "",
                                        List.of(),
                                        Optional.empty(),
                                        List.of(),
                                        List.of()));
        ObjectId ofKept =
                new ObjectId(DataPlacementPolicy.GROUP, DataPlacementPolicy.KIND, "ns", "kept");
        ObjectId ofWritten =
                new ObjectId(DataPlacementPolicy.GROUP, DataPlacementPolicy.KIND, "ns", "p");
        assembly.put(
                new ObjectId("", "Pod", "ns", "db-0"),
                new ObservedObject.OfPod(cluster.pod("db-0")));
        assembly.put(ofKept, new ObservedObject.OfPolicy(kept));
        assembly.put(ofWritten, new ObservedObject.OfPolicy(written));
        assertThat(assembly.view().policy("ns", "kept")).isNull();

        assembly.remove(ofKept);
        assembly.remove(ofWritten);

        assertThat(assembly.view().policies("ns")).isEmpty();
    }

    @Test
    void statefulSetTellsWhichPodsAndClaimsItMakes() {
        put(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: ns}
                spec:
                  replicas: 2
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db, tier: data}}
                    spec:
                      containers: [{name: db, ports: [{containerPort: 1, hostPort: 1}]}]
                      volumes:
                      - {name: data, emptyDir: {}}
                      - {name: scratch, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: fast}}}}
                  volumeClaimTemplates:
                  - metadata: {name: data, labels: {app: x}}
                """);

        StatefulSetState set = requireNonNull(assembly.view().owner("ns", "db"));
        PodState pod = set.pod(1);
        assertThat(pod.name()).isEqualTo("db-1");
        assertThat(pod.labels()).isEqualTo(Map.of("app", "db", "tier", "data"));
        assertThat(pod.ordinal()).hasValue(1);
        assertThat(pod.claims())
                .extracting(PodState.Mount::claim)
                .containsExactly("db-1-scratch", "data-db-1");
        assertThat(pod.needs().notModelled()).containsExactly("its host ports");
        assertThat(set.claimsOf(pod))
                .extracting(ClaimState::key, ClaimState::labels, ClaimState::storageClass)
                .containsExactly(
                        tuple("ns/data-db-1", Map.of("app", "db"), Optional.empty()),
                        tuple("ns/db-1-scratch", Map.of(), Optional.of("fast")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deletionTimestamp: '2026-01-01T00:00:00Z'",
                "ownerReferences: [{kind: Pod, name: db-0, controller: true}]"
            })
    void aClaimThatGoesWithItsPodIsKnown(String metadata) {
        put(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-db-0, namespace: ns, %s}
                spec: {volumeName: pv}
                """
                        .formatted(metadata));

        assertThat(requireNonNull(assembly.view().claim("ns", "data-db-0")).deleted()).isTrue();
    }

    @Test
    void podIsReadWithAllThatRulesRead() {
        put(
                """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: db-1
                  namespace: db
                  uid: u1
                  labels: {app: db}
                  creationTimestamp: "1970-01-01T00:00:30Z"
                  deletionTimestamp: "2026-01-01T00:00:00Z"
                  ownerReferences:
                  - {kind: Other, name: o}
                  - {kind: StatefulSet, name: db, controller: true}
                spec:
                  nodeName: n1
                  nodeSelector: {pool: db}
                  affinity:
                    nodeAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        nodeSelectorTerms:
                        - matchExpressions: [{key: zone, operator: In, values: [a, b]}]
                        - matchFields: [{key: metadata.name, operator: In, values: [n1]}]
                  tolerations: [{key: gpu, operator: Exists, effect: NoSchedule}]
                  containers: [{name: db, resources: {requests: {cpu: 500m}, limits: {memory: 1Gi}}}]
                  volumes:
                  - {name: data, persistentVolumeClaim: {claimName: data-db-1}}
                  - {name: scratch, ephemeral: {volumeClaimTemplate: {}}}
                  - {name: cfg, configMap: {name: c}}
                status:
                  phase: Running
                  nominatedNodeName: n9
                  conditions: [{type: Ready, status: "True", lastTransitionTime: "1970-01-01T00:01:00Z"}]
                """);

        assertThat(assembly.view().pod("db", "db-1"))
                .isEqualTo(
                        PodState.pending("db", "db-1")
                                .with(pod -> {
                                    pod.needs =
                                            PodNeeds.NONE.with(
                                                    new PodResources(
                                                            List.of(
                                                                    new PodResources.Amounts(
                                                                            "db",
                                                                            PodResources.Runs
                                                                                    .ALWAYS,
                                                                            Map.of(
                                                                                    "cpu",
                                                                                    500L,
                                                                                    "memory",
                                                                                    1000L << 30),
                                                                            Map.of(
                                                                                    "memory",
                                                                                    1000L << 30))),
                                                            PodResources.NONE.podLevel(),
                                                            Map.of(),
                                                            ""));
                                    pod.uid = "u1";
                                    pod.labels = Map.of("app", "db");
                                    pod.owner =
                                            Optional.of(new PodState.Owner("StatefulSet", "db"));
                                    pod.node = Optional.of("n1");
                                    pod.ready = true;
                                    pod.readySince = 60;
                                    pod.created = 30;
                                    pod.terminating = true;
                                    pod.claims =
                                            List.of(
                                                    new PodState.Mount("data", "data-db-1"),
                                                    new PodState.Mount("scratch", "db-1-scratch"));
                                    pod.constraints = constraints();
                                }));
    }

    /** The nodeSelector counts in each term of the affinity. */
    private static SchedulingConstraints constraints() {
        NodeAffinity.Requirement pool = new NodeAffinity.Requirement("pool", "In", List.of("db"));
        return new SchedulingConstraints(
                new NodeAffinity(
                        List.of(
                                new NodeAffinity.Term(
                                        List.of(
                                                pool,
                                                new NodeAffinity.Requirement(
                                                        "zone", "In", List.of("a", "b"))),
                                        List.of()),
                                new NodeAffinity.Term(
                                        List.of(pool),
                                        List.of(
                                                new NodeAffinity.Requirement(
                                                        "metadata.name", "In", List.of("n1")))))),
                List.of(new SchedulingConstraints.Toleration("gpu", "Exists", "", "NoSchedule")));
    }

    @Test
    void nodeThatIsNotReadyHasTheTimeSinceWhen() {
        put(
                "{apiVersion: v1, kind: Node, metadata: {name: n}, status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '1970-01-01T00:01:00Z'}]}}");

        assertThat(requireNonNull(assembly.view().node(assembly.view().nodeId("n"))))
                .isEqualTo(NodeState.ready("n", Map.of()).notReady(60));
    }

    @Test
    void nominationReservesANodeOnlyWhileThePodIsUnbound() {
        put(
                "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: db}, status: {nominatedNodeName: n9}}");

        assertThat(requireNonNull(assembly.view().pod("db", "p")).reservedNode()).contains("n9");
    }

    @Test
    void heartbeatWithoutNewsIsNoChange() {
        String node =
                "{apiVersion: v1, kind: Node, metadata: {name: n, resourceVersion: '%s'}, status: {allocatable: {cpu: 8}, conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '%s'}]}}";
        put(node.formatted(1, "2026-01-01T00:00:00Z"));
        put(node.formatted(2, "2026-01-01T00:05:00Z"));

        assertThat(changes).hasSize(1);
    }

    @Test
    void copiesFollowTheirObjectsInWhateverOrderTheyCome() {
        ObjectId replica = put(replica("n1", "''"));
        put(VOLUME);
        assertThat(copies()).isEqualTo(listed("longhorn", new Copy("n1", Copy.State.Current)));

        put(replica("n2", "2026-01-01T00:00:00Z"));
        assertThat(copies()).isEqualTo(listed("longhorn", new Copy("n2", Copy.State.Stale)));

        assembly.remove(replica);
        assertThat(copies())
                .isEqualTo(
                        new Copies.Unknown(
                                "no Replica object was found; a dump must include replicas.longhorn.io"));
    }

    @Test
    void copiesOfASilentSourceAreMarkedStaleAndThenNotBelieved() {
        put(replica("n1", "''"));
        put(VOLUME);
        StorageProfile longhorn = PROFILES.getFirst();

        assembly.trust(longhorn, new Trust.Stale());
        assertThat(copies())
                .isEqualTo(listed("longhorn (stale)", new Copy("n1", Copy.State.Current)));
        assembly.trust(longhorn, new Trust.Lost("silent"));
        assertThat(copies()).isEqualTo(new Copies.Unknown("longhorn: silent"));
        assembly.trust(longhorn, new Trust.Fresh());
        assertThat(copies()).isEqualTo(listed("longhorn", new Copy("n1", Copy.State.Current)));
    }

    @Test
    void storageThatIsDownStaysSoForItsVolumesWhenItsSourceIsStale() {
        put(VOLUME);
        put(replica("n1", "''"));
        put("{apiVersion: v1, kind: Node, metadata: {name: n1}}");
        put(
                "{apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: n1, namespace: longhorn-system}, status: {conditions: [{type: Ready, status: 'False'}]}}");
        assertThat(lacksStorage()).isTrue();
        assembly.trust(PROFILES.getFirst(), new Trust.Stale());
        assertThat(lacksStorage()).isTrue();
        assembly.trust(PROFILES.getFirst(), new Trust.Lost("silent"));
        assertThat(lacksStorage()).isTrue();
        put(
                "{apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: n1, namespace: longhorn-system}, status: {conditions: [{type: Ready, status: 'True'}]}}");
        assertThat(lacksStorage()).isFalse();
    }

    private boolean lacksStorage() {
        var view = assembly.view();
        return requireNonNull(view.node(view.nodeId("n1")))
                .lacksStorageOf(requireNonNull(view.volume("pv")));
    }

    @Test
    void copiesMoveWhenANodeTakesTheNameThatItsStorageUses() {
        put(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv}, spec: {csi: {driver: zfs.csi.openebs.io, volumeHandle: vol}}}");
        put(
                "{apiVersion: zfs.openebs.io/v1, kind: ZFSVolume, metadata: {name: vol, namespace: openebs}, spec: {ownerNodeID: id-1}, status: {state: Ready}}");
        assertThat(copies()).isEqualTo(listed("openebs-zfs", new Copy("id-1", Copy.State.Current)));

        ObjectId node =
                put(
                        "{apiVersion: v1, kind: Node, metadata: {name: n1, labels: {openebs.io/nodeid: id-1}}}");
        assertThat(copies()).isEqualTo(listed("openebs-zfs", new Copy("n1", Copy.State.Current)));

        assembly.remove(node);
        assertThat(copies()).isEqualTo(listed("openebs-zfs", new Copy("id-1", Copy.State.Current)));
    }

    @Test
    void storageClassSaysWhereAndWhenItMakesVolumes() {
        String zonal =
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: %s, volumeBindingMode: %s, allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a, b]}]}]}";
        NodeAffinity.Requirement zones =
                new NodeAffinity.Requirement("zone", "In", List.of("a", "b"));
        NodeAffinity affinity =
                new NodeAffinity(List.of(new NodeAffinity.Term(List.of(zones), List.of())));

        ObjectId id = put(zonal.formatted("ebs.csi.aws.com", "WaitForFirstConsumer"));
        assertThat(assembly.view().storageClass("disk"))
                .isEqualTo(
                        SmallCluster.plainClass(
                                "disk", affinity, false, false, "", "ebs.csi.aws.com"));

        put(zonal.formatted("kubernetes.io/no-provisioner", "Immediate"));
        assertThat(assembly.view().storageClass("disk"))
                .isEqualTo(
                        SmallCluster.plainClass(
                                "disk",
                                NodeAffinity.ANYWHERE,
                                true,
                                false,
                                "",
                                "kubernetes.io/no-provisioner"));

        assembly.remove(id);
        assertThat(assembly.view().storageClass("disk")).isNull();
    }

    /** A node that joins its storage system anew may be listed twice for a while. */
    @Test
    void aNodeHasDisksUntilTheLastObjectThatSaysSoIsGone() {
        put("{apiVersion: v1, kind: Node, metadata: {name: a}}");
        putStorageNode("other", "b");
        ObjectId former = putStorageNode("former", "a");
        ObjectId current = putStorageNode("current", "a");

        assembly.remove(former);
        assertThat(requireNonNull(assembly.view().node("a")).withoutCopies()).isEmpty();

        assembly.remove(current);
        assertThat(requireNonNull(assembly.view().node("a")).withoutCopies())
                .contains("driver.longhorn.io");
    }

    private ObjectId putStorageNode(String name, String node) {
        ObjectId id = new ObjectId("longhorn.io", "Node", "longhorn-system", name);
        StorageFact hasDisks =
                new StorageFact.NodeOf(
                        "longhorn",
                        node,
                        /* down= */ false,
                        false,
                        /* diskless= */ false,
                        Optional.empty());
        assembly.put(Map.of(id, List.of(hasDisks)));
        return id;
    }

    @Test
    void fiveThousandNodesAndFiftyThousandPodsAreTakenInOneByOne() {
        for (int i = 0; i < 5_000; i++) {
            put(Map.of("apiVersion", "v1", "kind", "Node", "metadata", Map.of("name", "n" + i)));
        }
        for (int i = 0; i < 50_000; i++) {
            put(
                    Map.of(
                            "apiVersion",
                            "v1",
                            "kind",
                            "Pod",
                            "metadata",
                            Map.of("name", "p" + i, "namespace", "db"),
                            "spec",
                            Map.of("nodeName", "n" + i % 5_000)));
        }

        assertThat(assembly.view().nodeCount()).isEqualTo(5_000);
        assertThat(Views.pods(assembly.view(), "db")).hasSize(50_000);
    }

    private Copies copies() {
        return Views.withoutPast(requireNonNull(assembly.view().volume("pv")).copies());
    }

    private static Copies listed(String source, Copy copy) {
        return new Copies.Listed(List.of(copy), 1, Amount.Word.One, source);
    }

    private static String replica(String node, String failedAt) {
        return "{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: r, namespace: longhorn-system}, spec: {volumeName: vol, nodeID: %s, active: true, failedAt: %s, healthyAt: t}}"
                .formatted(node, failedAt);
    }

    private ObjectId put(String yaml) {
        return put(YAML.readValue(yaml, new TypeReference<Map<String, Object>>() {}));
    }

    private ObjectId put(Map<String, Object> object) {
        ObjectId id = ObjectReader.id(object);
        assembly.put(id, reader.read(object).orElseThrow());
        return id;
    }

    @Test
    void aViewKnowsLonghornsManagersWithoutAProfileOrAnObjectOfLonghorn() {
        PodState plugin =
                PodState.pending("storage", "plugin")
                        .with(pod -> pod.labels = Map.of("app", "longhorn-csi-plugin"));
        ClusterView view =
                new ViewAssembly(List.of(), _ -> {}).view().apply(new Change.PodPut(plugin));

        assertThat(StorageDoubt.ofImages(view, "driver.longhorn.io").allowed()).isFalse();
        assertThat(StorageDoubt.ofImages(view, "linstor.csi.linbit.com").allowed()).isTrue();
    }
}

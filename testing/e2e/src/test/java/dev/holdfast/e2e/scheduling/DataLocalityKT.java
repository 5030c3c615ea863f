package dev.holdfast.e2e.scheduling;

import static dev.holdfast.e2e.fixture.Longhorn.Replica.CURRENT;
import static dev.holdfast.e2e.fixture.Longhorn.Replica.FAILED;
import static dev.holdfast.e2e.fixture.Longhorn.Replica.REBUILDING;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.VolumeState;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Members run on top of their data: a real kube-scheduler, volumes as Longhorn tells of them. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DataLocalityKT {
    private static final String REQUIRED =
            """
            roles:
            - replication: {factor: 3}
              survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
              dataLocality: {mode: Required}
              initializers: {matchLabels: {job: join}}
            """;

    private static final String PREFERRED =
            """
            roles:
            - replication: {factor: 3}
              survive: [{lose: {node: 1}}]
              dataLocality: {mode: Preferred}
            """;

    private final Cluster cluster;
    private final InProcess holdfast;
    private final Recorder recorder;
    private final List<String> a;
    private final List<String> b;
    private final List<String> c;

    DataLocalityKT(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        LonghornObjects.definitions().forEach(cluster::applyCrd);
        a = cluster.addNodes("a", 3);
        b = cluster.addNodes("b", 3);
        c = cluster.addNodes("c", 3);
        cluster.addStorageClass("local");
        this.holdfast = new InProcess(cluster);
        this.recorder = new Recorder(cluster, holdfast, folder);
    }

    @BeforeAll
    void startTheSchedulerThatWePrint() {
        recorder.startScheduler();
    }

    @AfterAll
    void close() {
        recorder.close();
        holdfast.close();
    }

    /** Members with a claim {@code data-db-N} each, for a volume that is there already. */
    private StatefulSetSpec onLonghorn(String namespace, int count) {
        return holdfast.members(namespace, count).claiming("data", "longhorn", "1Gi");
    }

    /** A volume for db-N; returns when the claim is bound and the service knows the replicas. */
    private String volume(String namespace, int member, Map<String, Longhorn.Replica> replicas) {
        String name = "lh-" + namespace + "-" + member;
        cluster.apply(Longhorn.volume(name, namespace, "data-db-" + member, replicas));
        holdfast.awaitView(
                view -> view.claimOf(name) != null && copies(view.volume(name)) == replicas.size(),
                "volume " + name);
        return name;
    }

    private static int copies(@Nullable VolumeState volume) {
        return volume != null && volume.copies() instanceof Copies.Listed listed
                ? listed.copies().size()
                : 0;
    }

    /** Code of the refusal of each node in the last answer about a pod. */
    private JsonNode refusals(String namespace, String pod) {
        return recorder.of("filter", namespace + "/" + pod)
                .getLast()
                .said()
                .get("FailedAndUnresolvableNodes");
    }

    @Test
    @Order(1)
    void aMemberWaitsWhileNoCopyIsCurrentAndRunsWhereItIsRebuilt() throws IOException {
        String namespace = holdfast.namespaceWithSpec(REQUIRED);
        String lost = c.getLast();
        cluster.failNode(lost);
        String volume =
                volume(namespace, 0, Map.of(a.get(0), FAILED, b.get(0), REBUILDING, lost, CURRENT));
        StatefulSet set = cluster.createStatefulSet(onLonghorn(namespace, 1));

        cluster.in(namespace).awaitMessage("db-0", " HF1005: ");
        assertThat(cluster.in(namespace).messages("db-0"))
                .contains(
                        "0/9 nodes are available: ",
                        "2 HF1005: node's copy of the member's volume is not current",
                        "6 HF1004: node has no current copy of the member's volume",
                        "1 node(s) had untolerated taint");
        assertThat(refusals(namespace, "db-0").get(a.get(0)).asString()).startsWith("HF1005: ");
        assertThat(refusals(namespace, "db-0").get(b.get(0)).asString()).startsWith("HF1005: ");
        assertThat(cluster.placement(set)).isEmpty();
        recorder.liveAndDryRunAgree(
                "no-copy-is-current", recorder.of("filter", namespace + "/db-0").getLast());

        cluster.apply(Longhorn.replica(volume, namespace, b.get(0), CURRENT));
        cluster.kubectl("annotate", "pod", "db-0", "-n", namespace, "example.org/look=again")
                .orThrow();
        assertThat(cluster.awaitPlacement(set)).containsValue(b.get(0));
        cluster.healNode(lost);
    }

    @Test
    @Order(2)
    void requiredMembersRunOnACurrentCopyEachInAZoneOfItsOwn() {
        String namespace = holdfast.namespaceWithSpec(REQUIRED);
        volume(namespace, 0, Map.of(a.get(1), CURRENT, a.get(2), FAILED));
        volume(namespace, 1, Map.of(b.get(1), REBUILDING, b.get(2), CURRENT));
        volume(namespace, 2, Map.of(c.get(1), CURRENT));
        StatefulSet set = holdfast.grown(onLonghorn(namespace, 1), namespace, 3);

        assertThat(cluster.awaitPlacement(set))
                .isEqualTo(Map.of("db-0", a.get(1), "db-1", b.get(2), "db-2", c.get(1)));
    }

    @Test
    @Order(3)
    void membersWhoseVolumesShareANodeDoNotShareIt() {
        // Else the second member, which a quorum needs, would take a node that is offered alone.
        String namespace = holdfast.namespaceWithSpec("maxWait: Unlimited\n" + REQUIRED);
        volume(namespace, 0, Map.of(a.get(0), CURRENT));
        volume(namespace, 1, Map.of(a.get(0), CURRENT, b.get(0), CURRENT));
        StatefulSet set = holdfast.grown(onLonghorn(namespace, 1), namespace, 1);
        holdfast.awaitBound(namespace, "db-0");
        String before = recorder.dump();
        cluster.client().resource(set).scale(2);

        assertThat(cluster.awaitPlacement(set))
                .isEqualTo(Map.of("db-0", a.get(0), "db-1", b.get(0)));
        assertThat(refusals(namespace, "db-1").get(a.get(0)).asString()).startsWith("HF1007: ");
        Recording.keep("volumes-share-a-node", before, recorder.about(namespace + "/db-1"));
    }

    @Test
    @Order(4)
    void aMemberThatOnlyPrefersItsCopyRunsThereIfItMayAndElsewhereIfItMust() {
        String free = holdfast.namespaceWithSpec(PREFERRED);
        volume(free, 0, Map.of(b.get(1), CURRENT, a.get(1), FAILED));
        String before = recorder.dump();
        StatefulSet there = cluster.createStatefulSet(onLonghorn(free, 1));
        String bound = holdfast.namespaceWithSpec(PREFERRED);
        volume(bound, 0, Map.of(b.get(1), CURRENT));
        StatefulSet elsewhere = cluster.createStatefulSet(onLonghorn(bound, 1).inZone("c"));

        assertThat(cluster.awaitPlacement(there)).containsValue(b.get(1));
        Recording.keep("a-copy-is-preferred", before, recorder.about(free + "/db-0"));
        assertThat(cluster.awaitPlacement(elsewhere).values()).allMatch(c::contains);
    }

    @Test
    @Order(4)
    @Thorough
    void aMemberPrefersNoCopyThatIsBeingRebuiltOrOnALostNode() {
        String lost = c.getLast();
        cluster.failNode(lost);
        try {
            holdfast.awaitView(view -> !isReady(view, lost), "the node lost");
            String namespace = holdfast.namespaceWithSpec(PREFERRED);
            volume(namespace, 0, Map.of(a.get(0), REBUILDING, b.get(2), CURRENT, lost, CURRENT));
            StatefulSet set = cluster.createStatefulSet(onLonghorn(namespace, 1));

            assertThat(cluster.awaitPlacement(set)).containsValue(b.get(2));
            Map<String, Integer> scores = scores(namespace);
            assertThat(scores.get(a.get(0))).isLessThan(scores.get(b.get(2)));
        } finally {
            cluster.healNode(lost);
        }
    }

    @Test
    @Order(4)
    @Thorough
    void aMemberThatOnlyPrefersItsCopyDoesNotWaitForTheNodeOfTheLastOne() {
        String lost = c.getLast();
        cluster.failNode(lost);
        try {
            holdfast.awaitView(view -> !isReady(view, lost), "the node lost");
            String namespace = holdfast.namespaceWithSpec(PREFERRED);
            volume(namespace, 0, Map.of(a.get(0), REBUILDING, lost, CURRENT));
            StatefulSet set = cluster.createStatefulSet(onLonghorn(namespace, 1));

            assertThat(cluster.awaitPlacement(set)).hasSize(1);
        } finally {
            cluster.healNode(lost);
        }
    }

    private static boolean isReady(ClusterView view, String node) {
        return requireNonNull(view.node(view.nodeId(node))).ready();
    }

    /** What the last answer to prioritize about db-0 gives the nodes. */
    private Map<String, Integer> scores(String namespace) {
        Map<String, Integer> scores = new HashMap<>();
        recorder.of("prioritize", namespace + "/db-0")
                .getLast()
                .said()
                .forEach(entry ->
                        scores.put(entry.get("Host").asString(), entry.get("Score").asInt()));
        return scores;
    }

    @Test
    @Order(5)
    void unboundClaimsAreBoundWhereTheRulesPlaceTheirMembers() {
        String namespace = holdfast.namespaceWithSpec(REQUIRED);
        cluster.addStorageClass("wait-" + namespace);
        for (String node : List.of(a.get(0), a.get(1), a.get(2), b.get(1), c.get(1))) {
            cluster.addVolume(
                    LocalVolume.on(node, "w-" + namespace + node, "wait-" + namespace, "1Gi"));
        }
        StatefulSet set =
                holdfast.grown(
                        holdfast.members(namespace, 1).claiming("data", "wait-" + namespace, "1Gi"),
                        namespace,
                        3);

        assertThat(holdfast.membersByZone(set)).isEqualTo(Map.of("a", 1L, "b", 1L, "c", 1L));
        cluster.placement(set)
                .forEach((pod, node) ->
                        assertThat(claimedVolume(namespace, "data-" + pod))
                                .isEqualTo("w-" + namespace + node));
    }

    private String claimedVolume(String namespace, String claim) {
        return cluster.client()
                .persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(claim)
                .get()
                .getSpec()
                .getVolumeName();
    }

    @Test
    @Order(6)
    void aMemberWhoseVolumeIsInATakenZoneStartsThere() {
        String namespace = holdfast.namespaceWithSpec(REQUIRED);
        cluster.addVolume(
                LocalVolume.on(a.get(0), "p0-" + namespace, "local", "1Gi")
                        .boundTo(namespace, "data-db-0"));
        cluster.addVolume(
                LocalVolume.on(a.get(1), "p1-" + namespace, "local", "1Gi")
                        .boundTo(namespace, "data-db-1"));
        StatefulSet set =
                holdfast.grown(
                        holdfast.members(namespace, 1).claiming("data", "local", "1Gi"),
                        namespace,
                        1);
        holdfast.awaitBound(namespace, "db-0");
        String before = recorder.dump();
        cluster.client().resource(set).scale(2);

        assertThat(cluster.awaitPlacement(set))
                .isEqualTo(Map.of("db-0", a.get(0), "db-1", a.get(1)));
        Recording.keep("claim-in-the-only-zone", before, recorder.about(namespace + "/db-1"));
    }

    @Test
    @Order(7)
    @Thorough
    void anInitializerWaitsForTheZoneWhereItsMemberBelongs() throws IOException {
        String namespace = holdfast.namespaceWithSpec(REQUIRED);
        cluster.addStorageClass("join-" + namespace);
        for (String node : List.of(a.get(0), a.get(1), b.get(0))) {
            cluster.addVolume(
                    LocalVolume.on(node, "j-" + namespace + node, "join-" + namespace, "1Gi"));
        }
        StatefulSetSpec spec =
                holdfast.members(namespace, 1)
                        .claiming("data", "join-" + namespace, "1Gi")
                        .inZone("a");
        StatefulSet set = cluster.createStatefulSet(spec);
        cluster.awaitPlacement(set);
        holdfast.awaitBound(namespace, "db-0");

        cluster.kubectl("cordon", b.get(0)).orThrow();
        cluster.apply(joining(namespace, "join"));
        cluster.in(namespace).awaitMessage("join", "1 HF1007: ");
        cluster.kubectl("uncordon", b.get(0)).orThrow();
        holdfast.awaitBound(namespace, "join");
        assertThat(claimedVolume(namespace, "data-db-1")).isEqualTo("j-" + namespace + b.get(0));

        cluster.apply(joining(namespace, "joined").replace("{job: join}", "{app: db}"));
        holdfast.awaitBound(namespace, "joined");
    }

    /** A pod of no set that mounts db-1's claim, which it brings. */
    private static String joining(String namespace, String name) {
        return """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data-db-1, namespace: %1$s}
        spec:
          accessModes: [ReadWriteOnce]
          storageClassName: join-%1$s
          resources: {requests: {storage: 1Gi}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: %2$s, namespace: %1$s, labels: {job: join}}
        spec:
          schedulerName: holdfast-scheduler
          containers:
          - name: join
            image: registry.example/db
            resources:
              requests: {holdfast.dev/member: "0"}
              limits: {holdfast.dev/member: "0"}
          volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]
        """
                .formatted(namespace, name);
    }

    @Test
    @Order(8)
    @Thorough
    void threeDataNodesAmongTwoHundredAreFound() {
        cluster.addNodes("a", 63);
        List<String> more = cluster.addNodes(NodeSpec.of(64).inZone("b"));
        cluster.addNodes("c", 64);
        holdfast.awaitView(view -> view.nodeCount() == 200, "200 nodes");
        String namespace = holdfast.namespaceWithSpec(REQUIRED);
        volume(namespace, 0, Map.of(a.get(2), CURRENT, more.get(7), CURRENT, c.get(0), CURRENT));
        StatefulSet set = cluster.createStatefulSet(onLonghorn(namespace, 1));

        assertThat(cluster.awaitPlacement(set).get("db-0")).isIn(a.get(2), more.get(7), c.get(0));
        assertThat(recorder.of("filter", namespace + "/db-0"))
                .singleElement()
                .satisfies(said -> assertThat(said.asked().get("NodeNames")).hasSize(200));
    }
}

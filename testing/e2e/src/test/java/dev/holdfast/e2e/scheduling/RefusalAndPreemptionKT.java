package dev.holdfast.e2e.scheduling;

import static dev.holdfast.e2e.fixture.Holdfast.SCHEDULER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a refusal costs a real kube-scheduler, and who dies for whom.
 *
 * <p>It also compares {@code plan} with that kube-scheduler on random clusters. {@code
 * -Dholdfast.scheduled-clusters=200} tries more.
 */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RefusalAndPreemptionKT {
    /** The only node with the label of this policy's domain takes no pods. */
    private static final String NOWHERE =
            """
            domains: [{name: rack, key: example.org/rack}]
            roles:
            - replication: {factor: 20}
              survive: [{lose: {rack: 1}}]
            """;

    private static final String ZONES =
            """
            roles:
            - replication: {factor: 3}
              survive: [{lose: {zone: 1}}]
            """;

    /** So many random clusters share the control plane. */
    private static final int AT_ONCE = 10;

    private final Cluster cluster;
    private final InProcess holdfast;
    private final Recorder recorder;

    RefusalAndPreemptionKT(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        List.of("a", "b", "c")
                .forEach(zone -> {
                    cluster.addNodes(zone, 2);
                    cluster.addNodes(small(1).inZone(zone).labelled("pool", "quorum"));
                });
        cluster.addNodes(small(2).inZone("a").labelled("pool", "pair"));
        cluster.addNodes(small(1).inZone("b").labelled("pool", "pair"));
        String racked =
                cluster.addNodes(small(1).inZone("a").labelled("example.org/rack", "r")).getFirst();
        cluster.kubectl("taint", "node", racked, "example.org/closed:NoSchedule").orThrow();
        this.holdfast = new InProcess(cluster);
        this.recorder = new Recorder(cluster, holdfast, folder);
        cluster.apply(priority("low", 10) + "---\n" + priority("high", 1000));
    }

    /** Room for one pod of 3 CPUs each. */
    private static NodeSpec small(int count) {
        return NodeSpec.of(count).allocatable("cpu", "4");
    }

    private static String priority(String name, int value) {
        return """
        apiVersion: scheduling.k8s.io/v1
        kind: PriorityClass
        metadata: {name: %s}
        value: %d
        """
                .formatted(name, value);
    }

    @BeforeAll
    void startOurSchedulerAndTheClustersOwn() {
        recorder.startScheduler();
        cluster.startScheduler(SchedulerOptions.standard());
    }

    @AfterAll
    void close() {
        cluster.stopScheduler();
        recorder.close();
        holdfast.close();
    }

    private int filterCalls(String namespace) {
        return recorder.of("filter", namespace + "/db-").size();
    }

    @Test
    void aRefusedMemberAloneIsAskedAboutTwice() {
        String namespace = holdfast.namespaceWithSpec(NOWHERE);
        StatefulSet set = cluster.createStatefulSet(holdfast.members(namespace, 1));
        // The second time because of the condition that kube-scheduler itself writes on the pod.
        cluster.await(() -> filterCalls(namespace) == 2, "the second call");

        cluster.staysSo(() -> filterCalls(namespace) == 2, Duration.ofSeconds(4), "two calls");
        delete(set);
    }

    @Test
    @Thorough
    void podsThatStartElsewhereDoNotWakeRefusedMembers() {
        String namespace = holdfast.namespaceWithSpec(NOWHERE);
        StatefulSet refused = cluster.createStatefulSet(holdfast.members(namespace, 20).parallel());
        cluster.await(() -> refusedForRack(refused) == 20, "20 members refused");
        StatefulSet foreign =
                cluster.createStatefulSet(StatefulSetSpec.of(namespace, "web", 150).parallel());
        cluster.await(() -> ready(foreign) == 150, "150 pods run elsewhere");

        cluster.staysSo(
                () -> filterCalls(namespace) < 150,
                Duration.ofSeconds(3),
                "fewer calls than pods that started");
        assertThat(filterCalls(namespace)).isGreaterThanOrEqualTo(20);
        delete(foreign, refused);
    }

    @Test
    void planLeavesTheSameNodesAsKubeSchedulerInRandomClusters(@TempDir Path folder)
            throws IOException {
        int count = Integer.getInteger("holdfast.scheduled-clusters", AT_ONCE);
        int placed = 0;
        for (int first = 0; first < count; first += AT_ONCE) {
            List<RandomCluster> some =
                    IntStream.range(first, Math.min(count, first + AT_ONCE))
                            .mapToObj(seed -> new RandomCluster(cluster.namespace(), seed))
                            .toList();
            try {
                cluster.apply(some.stream().map(one -> one.objects).collect(Collectors.joining()));
                some.forEach(this::awaitReady);
                Path before = Files.writeString(folder.resolve("dump.json"), recorder.dump());
                cluster.apply(
                        some.stream().map(one -> one.newMember).collect(Collectors.joining()));
                for (RandomCluster one : some) {
                    placed += isPlacedAsPlanned(one, before) ? 1 : 0;
                }
            } finally {
                some.forEach(this::remove);
            }
        }
        assertThat(placed).as("clusters with a node for the member").isGreaterThan(count / 2);
    }

    private void awaitReady(RandomCluster random) {
        holdfast.awaitView(view -> view.policy(random.namespace, "db") != null, "policy seen");
        for (String name : random.nodes) {
            holdfast.awaitSeen(random.namespace, name, PodState::ready, "ready");
            holdfast.awaitView(
                    view ->
                            view.nodeId(name) >= 0
                                    && Objects.requireNonNull(view.node(view.nodeId(name)))
                                            .taints()
                                            .stream()
                                            .noneMatch(taint -> taint.key().endsWith("/not-ready")),
                    name + " ready");
        }
    }

    /** Fails if plan and kube-scheduler differ; false if both have no node. */
    private boolean isPlacedAsPlanned(RandomCluster random, Path dump) throws IOException {
        Path file = Files.writeString(dump.resolveSibling("member.yaml"), random.newMember);
        Run plan = Run.of("plan", "-f", file.toString(), "--state", dump.toString(), "-o", "json");
        JsonNode member = new JsonMapper().readTree(plan.out()).at("/status/members/0");
        String key = random.namespace + "/db-0";
        assertThat(member.path("name").asString("")).as("%s", plan).isEqualTo(key);
        Set<String> planned = new TreeSet<>(random.nodes);
        member.path("refused").forEach(refusal -> planned.removeAll(names(refusal.path("nodes"))));

        var pod = cluster.client().pods().inNamespace(random.namespace).withName("db-0");
        cluster.await(
                () -> pod.get() != null && !pod.get().getStatus().getConditions().isEmpty(),
                key + " tried");
        // Holdfast is not asked when the filters of kube-scheduler leave no node.
        Set<String> left =
                recorder.of("filter", key).stream()
                        .findFirst()
                        .map(call -> names(call.said().path("NodeNames")))
                        .orElse(Set.of());
        String all = member + "\n" + random.objects + random.newMember;
        assertThat(planned).as("%s", all).isEqualTo(left);
        boolean placed = pod.get().getSpec().getNodeName() != null;
        assertThat(member.has("node")).as("%s", all).isEqualTo(placed);
        if (placed) {
            assertThat(left).contains(member.path("node").asString());
        }
        return placed;
    }

    private static Set<String> names(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).collect(Collectors.toSet());
    }

    private void remove(RandomCluster random) {
        var client = cluster.client();
        var _ = client.apps().statefulSets().inNamespace(random.namespace).delete();
        var _ = client.pods().inNamespace(random.namespace).withGracePeriod(0).delete();
        var _ = client.nodes().withLabel(RandomCluster.POOL, random.namespace).delete();
    }

    private long refusedForRack(StatefulSet set) {
        return pods(set).stream()
                .flatMap(pod -> pod.getStatus().getConditions().stream())
                .filter(condition -> condition.getType().equals("PodScheduled"))
                .filter(condition ->
                        Objects.toString(condition.getMessage(), "").contains(" HF1001: "))
                .count();
    }

    private long ready(StatefulSet set) {
        return Objects.requireNonNullElse(
                cluster.client().resource(set).get().getStatus().getReadyReplicas(), 0);
    }

    private List<Pod> pods(StatefulSet set) {
        return cluster.client()
                .pods()
                .inNamespace(set.getMetadata().getNamespace())
                .withLabel("app", set.getMetadata().getName())
                .list()
                .getItems();
    }

    private void delete(StatefulSet... sets) {
        for (StatefulSet set : sets) {
            var _ = cluster.client().resource(set).delete();
        }
        for (StatefulSet set : sets) {
            cluster.await(() -> pods(set).isEmpty(), "pods gone");
        }
    }

    private static StatefulSetSpec large(StatefulSetSpec spec, String pool, String priority) {
        return spec.selectingNodes("pool", pool).requesting("cpu", "3").priorityClass(priority);
    }

    /**
     * The second member belongs in zone b, where nobody may be killed for it.
     *
     * <p>This service has no webhooks, so victims get its scheduler. TwinKT has two schedulers.
     */
    @Test
    void nobodyDiesForAMemberOnANodeThatFilterRefuses() throws IOException {
        // Else the second member, which a quorum needs, would take any zone.
        String namespace = holdfast.namespaceWithSpec("maxWait: Unlimited\n" + ZONES);
        StatefulSet busy =
                cluster.createStatefulSet(
                        large(StatefulSetSpec.of(namespace, "busy", 1), "pair", "high")
                                .inZone("b")
                                .scheduledBy(SCHEDULER));
        cluster.awaitPlacement(busy);
        StatefulSet cheap =
                cluster.createStatefulSet(
                        large(StatefulSetSpec.of(namespace, "cheap", 2), "pair", "low")
                                .parallel()
                                .scheduledBy(SCHEDULER));
        cluster.awaitPlacement(cheap);
        Set<String> before = alive(cheap);
        String dump = recorder.dump();

        StatefulSet db =
                cluster.createStatefulSet(large(holdfast.members(namespace, 1), "pair", "high"));
        cluster.awaitPlacement(db);
        assertThat(recorder.of("filter", namespace + "/db-0").getFirst().asked().get("NodeNames"))
                .as("the node cleared for it, alone")
                .hasSize(1);
        Recording.keep("room-for-a-member", dump, recorder.of("preempt", namespace + "/db-0"));
        holdfast.awaitBound(namespace, "db-0");
        cluster.client().resource(db).scale(2);
        cluster.in(namespace).awaitMessage("db-1", "no candidate node for preemption");

        Recorder.Conversation refused = recorder.of("preempt", namespace + "/db-1").getLast();
        assertThat(refused.said()).hasToString("{\"NodeNameToMetaVictims\":{}}");
        recorder.liveAndDryRunAgree("no-room-in-a-full-zone", refused);
        assertThat(cluster.placement(db)).containsOnlyKeys("db-0");
        assertThat(alive(cheap)).hasSize(1).isSubsetOf(before);
        everyVictimMadeRoom(namespace, 1);
        delete(db, cheap, busy);
    }

    @Test
    void aPreemptionThatWouldTakeADatabasesQuorumIsRefusedAndAHarmlessOneGoesOn()
            throws IOException {
        String namespace = holdfast.namespaceWithSpec(ZONES);
        StatefulSet db =
                holdfast.grown(
                        large(holdfast.members(namespace, 1), "quorum", "low"), namespace, 3);
        Map<String, String> placed = cluster.awaitPlacement(db);
        cluster.await(() -> ready(db) == 3, "three members ready");
        Set<String> before = alive(db);
        cluster.setPodReady(namespace, "db-2", false);
        holdfast.awaitSeen(namespace, "db-2", pod -> !pod.ready(), "unready");
        String zone = Holdfast.zone(Objects.requireNonNull(placed.get("db-0")));

        StatefulSet urgent =
                cluster.createStatefulSet(
                        large(StatefulSetSpec.of(namespace, "urgent", 1), "quorum", "high")
                                .marked()
                                .inZone(zone)
                                .scheduledBy(SCHEDULER));
        cluster.in(namespace).awaitMessage("urgent-0", "no candidate node for preemption");
        assertThat(cluster.placement(urgent)).isEmpty();
        assertThat(alive(db)).isEqualTo(before);
        recorder.liveAndDryRunAgree(
                "a-quorum-for-a-victim", recorder.of("preempt", namespace + "/urgent-0").getLast());
        delete(urgent);

        cluster.setPodReady(namespace, "db-2", true);
        holdfast.awaitSeen(namespace, "db-2", PodState::ready, "ready");
        StatefulSet again =
                cluster.createStatefulSet(
                        large(StatefulSetSpec.of(namespace, "again", 1), "quorum", "high")
                                .marked()
                                .inZone(zone)
                                .scheduledBy(SCHEDULER));
        assertThat(cluster.awaitPlacement(again).values()).containsExactly(placed.get("db-0"));
        everyVictimMadeRoom(namespace, 1);
        delete(again, db);
    }

    /** UIDs of the pods that are bound and not on their way out. */
    private Set<String> alive(StatefulSet set) {
        return pods(set).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    /** Whoever died in this namespace died where its preemptor now runs. */
    private void everyVictimMadeRoom(String namespace, int victims) {
        List<String> deaths =
                cluster.client().v1().events().inNamespace(namespace).list().getItems().stream()
                        .filter(event -> Objects.equals(event.getReason(), "Preempted"))
                        .map(Event::getMessage)
                        .toList();
        List<String> preemptors =
                cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                        .filter(pod -> pod.getSpec().getNodeName() != null)
                        .map(pod ->
                                "Preempted by pod "
                                        + pod.getMetadata().getUid()
                                        + " on node "
                                        + pod.getSpec().getNodeName())
                        .toList();

        assertThat(deaths).hasSize(victims);
        assertThat(preemptors).containsAll(deaths);
    }
}

package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Attempts;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Packaged;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.Nodes;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of an installation under real kubelets, in order: from the last release to the packaged
 * image and chart, to its removal. An etcd with one member in each zone takes writes all the time.
 * Kubernetes has its default times for the loss of a node.
 *
 * <p>The etcd must lose no acknowledged write, and pause no longer than an election: during the
 * upgrade, a new database, two drains at once, a rolling update, two power cuts and the removal.
 * The test needs root.
 */
@Tag("full")
@ControlPlane(
        nodes = Nodes.REAL,
        nodeMonitorGracePeriodSeconds = 50,
        controllerManagerFlags = {"--node-monitor-period=5s", "--node-eviction-rate=0.1"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealNodesKT {
    /**
     * etcd's followers wait up to 2 s for their leader. The client loses a second at each member
     * that it tries. Without a quorum the pause would last until a test gives a node back.
     */
    private static final Duration ELECTION = Duration.ofSeconds(5);

    /** Kubernetes itself needs up to 55 s to notice the loss of a node. */
    private static final Duration ANSWERS_AGAIN = Duration.ofSeconds(90);

    /** So many calls in a row do not all miss a dead instance by luck. */
    private static final int SURE = 20;

    private static final String RESOURCES = "src/test/resources/real-nodes/";
    private static final String PROBE =
            """
            {"metadata": {"name": "probe", "labels": {"app": "store"}}, "spec": {"containers": [{"name": "etcd", "image": "none"}]}}\
            """;
    private static final String EVICTION =
            """
            {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "store-0"}, "deleteOptions": {"dryRun": ["All"]}}\
            """;

    private final Cluster cluster;
    private final Terminal terminal;
    private final Helm helm;
    private final Path chart;
    private final List<String> nodes = new ArrayList<>();
    private final List<String> withoutPower = new ArrayList<>();
    private final EtcdClient etcd;
    private final KubernetesClient withoutRetries;
    private final Attempts writes;
    private final Attempts calls;

    RealNodesKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.terminal = Terminal.ofDeveloper(folder);
        this.helm = Helm.on(cluster, folder);
        Path release = terminal.installed("testing/harness/binaries/old-holdfast");
        loadImages(release);
        this.chart = Packaged.chartFor(cluster, terminal);
        cluster.addStorageClass("local");
        List.of("a", "b", "c").forEach(zone -> nodes.addAll(cluster.addNodes(zone, 1)));
        addDiskToEachNode("first");
        helm.run(
                "install",
                "holdfast",
                release.resolve("manifests/chart").toString(),
                "-n=holdfast",
                "--create-namespace",
                "--wait",
                "--set=image.repository=" + Packaged.IMAGE);
        enforce("db");
        kubectl("apply", "-f", RESOURCES + "etcd.yaml");
        awaitMembers();
        this.etcd =
                new EtcdClient(
                        IntStream.range(0, 3)
                                .mapToObj(member -> cluster.forward("10.0.0.1" + member, 2379))
                                .toList());
        Config config = Config.fromKubeconfig(cluster.kubeconfig().toFile());
        config.setRequestRetryBackoffLimit(0);
        config.setRequestTimeout(60_000);
        this.withoutRetries = new KubernetesClientBuilder().withConfig(config).build();
        this.writes = new Attempts(Duration.ofMillis(50), etcd::write);
        this.calls = new Attempts(Duration.ofMillis(200), this::callHooks);
    }

    private void addDiskToEachNode(String name) {
        cluster.addVolumes(
                nodes.stream()
                        .map(node -> LocalVolume.on(node, node + "-" + name, "local", "1Gi"))
                        .toList());
    }

    private void enforce(String namespace) {
        kubectl("create", "namespace", namespace);
        kubectl("apply", "-n", namespace, "-f", RESOURCES + "policy.yaml");
        kubectl(
                "wait",
                "-n",
                namespace,
                "--for=condition=AdmissionReady",
                "dpp/store",
                "--timeout=3m");
    }

    private void loadImages(Path release) {
        Path old = terminal.folder().resolve("released");
        terminal.succeed(release.resolve("scripts/image"), old);

        cluster.images()
                .add(
                        Packaged.IMAGE + ":0.11.0",
                        old,
                        "/opt/holdfast",
                        "/opt/holdfast/bin/holdfast");

        cluster.images().addEtcd("nodes.test/etcd:1");
    }

    /** Two dry runs. A refused eviction is an answer, and so is a pod that is gone. */
    private void callHooks() {
        withoutRetries.raw("/api/v1/namespaces/db/pods?dryRun=All", "POST", PROBE);
        try {
            withoutRetries.raw("/api/v1/namespaces/db/pods/store-0/eviction", "POST", EVICTION);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 429 && e.getCode() != 404) {
                throw e;
            }
        }
    }

    @BeforeEach
    void beginAtRest() {
        cluster.await(() -> instances().size() == 2, "ended instances are gone");
        awaitAnswers();
        writes.endPeriod();
        calls.endPeriod();
    }

    @AfterEach
    void noWriteIsLostAndNoPauseIsLongerThanAnElection(TestInfo test)
            throws IOException, InterruptedException {
        // Also after a failure, so that the next tests do not wait for a dead node.
        withoutPower.forEach(cluster::healNode);
        withoutPower.clear();
        awaitMembers();
        Attempts.Period period = writes.endPeriod();
        cluster.await(etcd::allMembersAnswer, "all members answer");
        int all = etcd.assertNothingIsLost();
        System.out.printf(
                "%s: %d writes, longest pause %d ms; all %d so far are on each member%n",
                test.getDisplayName(), period.worked(), period.longestPause().toMillis(), all);
        assertThat(period.worked()).isPositive();
        assertThat(period.longestPause()).isLessThan(ELECTION);
        assertThat(members())
                .extracting(pod -> pod.getSpec().getNodeName())
                .containsExactlyInAnyOrderElementsOf(nodes);
    }

    @AfterAll
    void end() {
        writes.close();
        calls.close();
        etcd.close();
        withoutRetries.close();
    }

    @Test
    @Order(1)
    void anUpgradeFromTheLastReleaseAnswersEveryCall() {
        helm.run(
                "upgrade",
                "holdfast",
                chart.toString(),
                "-n=holdfast",
                "--reset-then-reuse-values",
                "--wait");

        cluster.await(() -> instances().size() == 2, "the old instances are gone");
        awaitInstancesApart();
        kubectl("wait", "-n=db", "--for=condition=Ready", "dpp/store", "--timeout=3m");
        assertEveryCallWasAnswered();
        assertThat(instances())
                .flatExtracting(pod -> pod.getStatus().getContainerStatuses())
                .allMatch(container -> container.getRestartCount() == 0);
        assertThat(
                        kubectl(
                                "exec",
                                "-n=holdfast",
                                "deployment/holdfast",
                                "-c=holdfast",
                                "--",
                                "holdfast",
                                "--version"))
                .startsWith("holdfast ");
    }

    @Test
    @Order(2)
    void aNewDatabaseGetsADiskInEachZone() {
        List.of("second", "third", "fourth").forEach(this::addDiskToEachNode);
        enforce("new");

        kubectl("apply", "-n=new", "-f", RESOURCES + "crowding.yaml");

        kubectl("rollout", "status", "-n=new", "statefulset/store");
        assertThat(cluster.client().pods().inNamespace("new").list().getItems())
                .extracting(pod -> pod.getSpec().getNodeName())
                .containsExactlyInAnyOrderElementsOf(nodes);
        kubectl("delete", "-n=new", "statefulset/store", "dpp/store");
        kubectl("delete", "-n=new", "pods", "--all", "--now");
        assertEveryCallWasAnswered();
    }

    /** A member on a local disk comes back only when its node is uncordoned. */
    @Test
    @Order(3)
    void twoDrainsAtOnceTakeTurnsAndTheInstancesPartAgain() {
        record Drain(String node, CompletableFuture<CommandResult> result) {}
        List<Drain> drains = new ArrayList<>();
        for (Pod instance : instances()) {
            String node = instance.getSpec().getNodeName();
            drains.add(
                    new Drain(
                            node,
                            CompletableFuture.supplyAsync(
                                    () -> cluster.kubectl("drain", node, "--ignore-daemonsets"),
                                    Thread::startVirtualThread)));
        }

        CompletableFuture.anyOf(drains.getFirst().result(), drains.getLast().result()).join();
        List<Drain> order = drains.getFirst().result().isDone() ? drains : drains.reversed();
        order.getFirst().result().join().orThrow();
        cluster.await(() -> instancesAreReadyOn(1), "both instances run on the third node");
        assertThat(order.getLast().result()).isNotDone();
        kubectl("uncordon", order.getFirst().node());
        assertThat(order.getLast().result().join().orThrow().errors()).contains("HF4001");
        kubectl("uncordon", order.getLast().node());

        awaitInstancesApart();
        assertEveryCallWasAnswered();
    }

    @Test
    @Order(4)
    void aRollingUpdateGoesThroughHoldfastsScheduler() {
        restartMembers();

        assertThat(members())
                .extracting(pod -> pod.getSpec().getSchedulerName())
                .containsOnly("holdfast-scheduler");
        assertEveryCallWasAnswered();
    }

    @Test
    @Order(5)
    void allCallsAreAnsweredAgainSoonAfterTheLeadersNodeHasLostItsPower() {
        String leader =
                cluster.client()
                        .leases()
                        .inNamespace("holdfast")
                        .withName("holdfast")
                        .get()
                        .getSpec()
                        .getHolderIdentity();
        String node =
                instances().stream()
                        .filter(pod -> leader.startsWith(pod.getMetadata().getName()))
                        .findFirst()
                        .orElseThrow()
                        .getSpec()
                        .getNodeName();

        cutPower(node, () -> {});

        String survivor =
                nodes.stream().filter(other -> !other.equals(node)).findFirst().orElseThrow();
        CommandResult drain =
                cluster.kubectl("drain", survivor, "--pod-selector=app=store", "--timeout=3s");
        kubectl("uncordon", survivor);

        assertThat(drain.exitCode()).isNotZero();
        assertThat(drain.errors()).contains("HF4001");
    }

    /** As in the moment after a drain, before the leader has parted them. */
    @Test
    @Order(6)
    void allCallsAreAnsweredAgainSoonAfterTheLossOfANodeWithBothInstances() {
        String node = instances().getFirst().getSpec().getNodeName();
        List<String> others = nodes.stream().filter(other -> !other.equals(node)).toList();
        others.forEach(other -> kubectl("cordon", other));
        others.forEach(
                other -> kubectl("drain", other, "--pod-selector=app.kubernetes.io/name=holdfast"));
        cluster.await(() -> instancesAreReadyOn(1), "both instances run on one node");

        cutPower(node, () -> others.forEach(other -> kubectl("uncordon", other)));
    }

    /** Returns when two instances answer on the other nodes. */
    private void cutPower(String node, Runnable meanwhile) {
        calls.endPeriod();
        withoutPower.add(node);
        long cut = System.nanoTime();
        var noticed =
                CompletableFuture.runAsync(
                        () -> cluster.failNode(node), Thread::startVirtualThread);
        meanwhile.run();
        // Calls may miss a dead instance by luck as long as it is in the Service.
        cluster.await(
                () -> !nodesInService().isEmpty() && !nodesInService().contains(node),
                "the Service has living instances only");
        Duration inService = Duration.ofNanos(System.nanoTime() - cut);
        noticed.join();
        awaitInstancesApart();
        awaitAnswers();
        Attempts.Period period = calls.endPeriod();
        System.out.printf(
                "after the power cut: the Service was right after %d s; %d of %d calls failed, the last after %d s%n",
                inService.toSeconds(),
                period.failures().size(),
                period.failures().size() + period.worked(),
                period.lastFailure().toSeconds());
        assertThat(List.of(inService, period.lastFailure()))
                .allMatch(time -> time.compareTo(ANSWERS_AGAIN) < 0, "within " + ANSWERS_AGAIN);
    }

    private List<String> nodesInService() {
        return cluster
                .client()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("holdfast")
                .withLabel("kubernetes.io/service-name", "holdfast")
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> Boolean.TRUE.equals(endpoint.getConditions().getReady()))
                .map(Endpoint::getNodeName)
                .toList();
    }

    @Test
    @Order(7)
    void afterTheRemovalNothingRefusesAPodAndThePolicyIsKept() {
        helm.run("uninstall", "holdfast", "-n=holdfast", "--wait");

        cluster.await(() -> instances().isEmpty(), "the instances are gone");
        assertThat(
                        kubectl(
                                "get",
                                "mutatingwebhookconfigurations,validatingwebhookconfigurations",
                                "-o=name"))
                .isEmpty();
        restartMembers();
        assertThat(members())
                .extracting(pod -> pod.getSpec().getSchedulerName())
                .containsOnly("default-scheduler");
        assertThat(kubectl("get", "dpp", "-n=db", "-o=name")).contains("store");
        assertEveryCallWasAnswered();
    }

    private void restartMembers() {
        kubectl("rollout", "restart", "-n=db", "statefulset/store");
        kubectl("rollout", "status", "-n=db", "statefulset/store");
    }

    private void assertEveryCallWasAnswered() {
        Attempts.Period period = calls.endPeriod();
        System.out.printf("%d calls were answered%n", period.worked());
        assertThat(period.failures()).isEmpty();
        assertThat(period.worked()).isPositive();
    }

    private void awaitAnswers() {
        cluster.await(() -> calls.workedInARow() >= SURE, "the webhooks answer");
    }

    private void awaitMembers() {
        cluster.await(
                () -> members().stream().filter(RealNodesKT::serves).count() == 3,
                "three members are ready");
    }

    private void awaitInstancesApart() {
        cluster.await(() -> instancesAreReadyOn(2), "two instances are ready on two nodes");
    }

    private boolean instancesAreReadyOn(int differentNodes) {
        List<Pod> staying = instances().stream().filter(pod -> !pod.isMarkedForDeletion()).toList();
        return staying.size() == 2
                && staying.stream().allMatch(RealNodesKT::serves)
                && staying.stream().map(pod -> pod.getSpec().getNodeName()).distinct().count()
                        == differentNodes;
    }

    private static boolean serves(Pod pod) {
        return Readiness.isPodReady(pod) && !pod.isMarkedForDeletion();
    }

    private List<Pod> instances() {
        return cluster.client().pods().inNamespace("holdfast").list().getItems();
    }

    private List<Pod> members() {
        return cluster.client().pods().inNamespace("db").list().getItems();
    }

    private String kubectl(String... arguments) {
        return cluster.kubectl(arguments).orThrow().output();
    }
}

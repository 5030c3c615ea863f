package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.HelpExamples;
import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Holdfast as {@code kubectl apply -k manifests/install} installs it, the containers of its pods as
 * processes. Nothing in the databases is for Holdfast but their policy.
 */
@SharedInstallation
class InstalledKT {
    private static final int POLICIES = 20;
    private static final int PODS = 30;

    private static final String ROLES = "roles: [{" + ONE_EACH + "}]";

    /** As an operator makes an instance: a pod and its claim, of no StatefulSet. */
    private static final String INSTANCE =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata:
              name: pay-%1$d
              labels: {app: db}
            spec: {accessModes: [ReadWriteOnce], storageClassName: local, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: pay-%1$d
              labels: {app: db}
              ownerReferences: [{apiVersion: example.org/v1, kind: Cluster, name: pay, uid: pay, controller: true}]
            spec:
              hostname: pay-%1$d
              containers: [{name: postgres, image: postgres, volumeMounts: [{name: pgdata, mountPath: /var/lib/postgresql/data}]}]
              volumes: [{name: pgdata, persistentVolumeClaim: {claimName: pay-%1$d}}]
            ---
            """;

    private final Cluster cluster;
    private final Path folder;
    private final Installed holdfast;
    private final List<String> nodes;

    InstalledKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
        this.holdfast = Installed.shared(cluster);
        this.nodes = cluster.addZones(3);
    }

    private List<String> zones(String namespace) {
        return List.copyOf(Outages.zones(cluster, namespace).values());
    }

    @Test
    void aStatefulSetOfAnyChartGetsThreeZones() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        var set = cluster.createStatefulSet(StatefulSetSpec.of(namespace, "db", 0));
        // kube-scheduler alone would spread them, too, unless they prefer a zone.
        cluster.in(namespace)
                .kubectl(
                        "patch",
                        "statefulset/db",
                        "-p",
                        """
                        spec:
                          replicas: 3
                          template:
                            spec:
                              affinity:
                                nodeAffinity:
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                  - weight: 100
                                    preference:
                                      matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]
                        """)
                .orThrow();

        assertThat(cluster.awaitPlacement(set)).hasSize(3);
        assertThat(zones(namespace)).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    @Thorough
    void theSchedulerOfGkeIsReplacedAndTheStatusNamesAnyOther() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        holdfast.awaitCondition(namespace, "Ready", true);

        var set =
                cluster.createStatefulSet(
                        StatefulSetSpec.of(namespace, "db", 1)
                                .scheduledBy("gke.io/optimize-utilization-scheduler"));
        cluster.kubectl(
                        "run",
                        "odd",
                        "-n",
                        namespace,
                        "--image=db",
                        "--labels=app=db",
                        "--overrides={\"spec\": {\"schedulerName\": \"stork\"}}")
                .orThrow();

        assertThat(cluster.awaitPlacement(set)).hasSize(1);
        assertThat(cluster.in(namespace).pods())
                .extracting(pod -> pod.getSpec().getSchedulerName())
                .containsExactlyInAnyOrder("holdfast-scheduler-bin-packing", "stork");
        JsonNode policy = holdfast.awaitStatus(namespace, "OtherScheduler");
        assertThat(Holdfast.condition(policy, "MembersPrepared").path("message").asString())
                .startsWith("the scheduler stork does not ask Holdfast where to run odd.")
                .doesNotContain("db-0");
    }

    @Test
    void containersKnowTheirZoneFromTheBindingOnAndTheLabelsFollow() {
        String namespace = cluster.namespace();
        String zone = "topology.holdfast.dev/zone";
        holdfast.apply(
                namespace,
                Holdfast.policy("db", ROLES).replace("enforcement: Enforce", "expose: true"));
        List<Pod> bound = new CopyOnWriteArrayList<>();

        try (Watch _ =
                cluster.client().pods().inNamespace(namespace).watch(collectingBound(bound))) {
            cluster.createStatefulSet(StatefulSetSpec.of(namespace, "db", 1));
            cluster.await(
                    () ->
                            bound.stream()
                                    .anyMatch(
                                            pod -> pod.getMetadata().getLabels().containsKey(zone)),
                    "the label of the zone");
        }

        // The first version with a node is the earliest that a kubelet can see.
        Pod first = bound.getFirst();
        String itsZone = first.getSpec().getNodeName().substring(0, 1);

        assertThat(first.getMetadata().getAnnotations()).containsEntry(zone, itsZone);
        assertThat(first.getSpec().getContainers().getFirst().getEnv())
                .filteredOn(variable -> variable.getName().equals("HOLDFAST_ZONE"))
                .extracting(variable -> variable.getValueFrom().getFieldRef().getFieldPath())
                .containsExactly("metadata.annotations['" + zone + "']");
        assertThat(bound.getLast().getMetadata().getLabels()).containsEntry(zone, itsZone);

        cluster.kubectl(
                        "annotate",
                        "pod/db-0",
                        "-n",
                        namespace,
                        zone + "-",
                        "topology.holdfast.dev/node-")
                .orThrow();
        cluster.in(namespace)
                .awaitPod(
                        "db-0",
                        pod -> itsZone.equals(pod.getMetadata().getAnnotations().get(zone)),
                        "has the annotations again");

        // Before Kubernetes 1.35 the API server drops the labels of a Binding.
        cluster.in(namespace)
                .kubectl("label", "pod/db-0", zone + "-", "topology.holdfast.dev/node-")
                .orThrow();
        cluster.in(namespace)
                .awaitPod(
                        "db-0",
                        pod -> itsZone.equals(pod.getMetadata().getLabels().get(zone)),
                        "has the labels again");
    }

    private static Watcher<Pod> collectingBound(List<Pod> versions) {
        return new Watcher<>() {
            @Override
            public void eventReceived(Action action, Pod pod) {
                if (pod.getSpec().getNodeName() != null) {
                    versions.add(pod);
                }
            }

            @Override
            public void onClose(WatcherException cause) {
                // The test then waits in vain, and says for what.
            }
        };
    }

    @Test
    void podsThatAnOperatorMakesItselfGetThreeZones() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        cluster.addStorageClass("local");
        cluster.addVolumes(
                nodes.stream()
                        .map(node -> LocalVolume.on(node, "disk-" + node, "local", "1Gi"))
                        .toList());
        cluster.in(namespace)
                .apply(
                        IntStream.rangeClosed(1, 3)
                                .mapToObj(INSTANCE::formatted)
                                .collect(Collectors.joining()));

        cluster.in(namespace).awaitServing(3);
        assertThat(zones(namespace)).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void podsWithoutAPolicyCauseNoCall() {
        String namespace = cluster.namespace();
        holdfast.enforce(
                namespace,
                IntStream.range(0, POLICIES).mapToObj(number -> "db-" + number).toList());
        cluster.awaitPlacement(cluster.createStatefulSet(StatefulSetSpec.of(namespace, "db-0", 1)));
        double hookCalls = hookCalls();
        double extenderCalls = extenderCalls();
        assertThat(hookCalls).isPositive();
        assertThat(extenderCalls).isPositive();

        // Where there are policies, the API server asks about all bindings.
        var web =
                cluster.createStatefulSet(
                        StatefulSetSpec.of(cluster.namespace(), "web", PODS).parallel());

        assertThat(cluster.awaitPlacement(web)).hasSize(PODS);
        assertThat(hookCalls()).isEqualTo(hookCalls);
        assertThat(extenderCalls()).isEqualTo(extenderCalls);
    }

    @Test
    void thePageIsForThoseWhoMayListPods() throws IOException, InterruptedException {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        cluster.kubectl("create", "serviceaccount", "viewer", "-n", namespace).orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        "viewer-" + namespace,
                        "--clusterrole=view",
                        "--serviceaccount=" + namespace + ":viewer")
                .orThrow();

        assertThat(page("nobody").statusCode()).isEqualTo(401);
        HttpResponse<String> stranger = page(token(namespace, "default"));
        assertThat(stranger.statusCode()).isEqualTo(403);
        assertThat(stranger.body())
                .contains("--clusterrole=view --serviceaccount=" + namespace + ":default");
        HttpResponse<String> viewer = page(token(namespace, "viewer"));
        assertThat(viewer.statusCode()).as(viewer.body()).isEqualTo(200);
        assertThat(viewer.body()).contains(">" + namespace + "/db</a>");

        // Whoever signs in at one pod may be sent to the other.
        HttpRequest.Builder signIn =
                HttpRequest.newBuilder(page(holdfast.pods().getFirst(), "sign-in"))
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "token=" + token(namespace, "viewer")));
        String cookie =
                send(signIn).headers().firstValue("set-cookie").orElseThrow().split(";", 2)[0];

        HttpRequest.Builder other =
                HttpRequest.newBuilder(page(holdfast.pods().getLast(), ""))
                        .header("Cookie", cookie);
        assertThat(send(other).statusCode()).isEqualTo(200);

        Path token = Files.writeString(folder.resolve("token"), token(namespace, "viewer"));
        Run survive =
                Run.of(
                        "survive",
                        "-n",
                        namespace,
                        "--server",
                        page(holdfast.pods().getFirst(), "").toString(),
                        "--token-file",
                        token.toString());
        assertThat(survive.out()).as(survive.err()).startsWith(namespace + "/db: 0 members");

        Run waves =
                Run.of(
                        "waves",
                        "--server",
                        page(holdfast.pods().getFirst(), "").toString(),
                        "--token-file",
                        token.toString());
        assertThat(waves.exitCode()).as(waves.err()).isNotZero();
        assertThat(waves.out().replaceAll("\\s+", " "))
                .contains("together is unknown", "watches only", "Wave 1:")
                .doesNotContain("PodDisruptionBudget that was not read");
    }

    @Test
    void theFirstPolicyOfANamespaceGetsAWarningOnlyIfItMatchesNoPod(@TempDir Path files)
            throws IOException {
        String namespace = cluster.namespace();
        cluster.in(namespace).kubectl("run", "db-0", "--image=any", "--labels=app=db").orThrow();
        for (String app : List.of("db", "typo")) {
            Path file =
                    Files.writeString(files.resolve(app + ".yaml"), Holdfast.policy(app, ROLES));

            String warnings =
                    cluster.in(namespace)
                            .kubectl("apply", "--dry-run=server", "-f", file.toString())
                            .orThrow()
                            .errors();

            assertThat(warnings.contains("HF7011")).as(warnings).isEqualTo(app.equals("typo"));
        }
    }

    @TestFactory
    @Thorough
    Stream<DynamicTest> theExamplesOfTheHelpWork() throws IOException {
        cluster.kubectl("create", "namespace", "db").orThrow();
        holdfast.apply("db", Holdfast.policy("store", ROLES));
        var placed =
                cluster.awaitPlacement(
                        cluster.createStatefulSet(StatefulSetSpec.of("db", "store", 3)));
        cluster.kubectl("create", "serviceaccount", "reader", "-n", "db").orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        "reader",
                        "--clusterrole=cluster-admin",
                        "--serviceaccount=db:reader")
                .orThrow();
        String kubeconfig =
                Files.readString(cluster.kubeconfig())
                        .replace("namespace: default", "namespace: db")
                        .replaceFirst(
                                "\\{client-certificate-data.*",
                                "{token: " + token("db", "reader") + "}");
        LiveExamples examples =
                new LiveExamples(
                        cluster,
                        Files.writeString(folder.resolve("kubeconfig"), kubeconfig),
                        page(holdfast.pods().getFirst(), ""),
                        placed.values().iterator().next());

        return HelpExamples.live()
                .map(call -> DynamicTest.dynamicTest(call, () -> examples.run(call)));
    }

    private String token(String namespace, String account) {
        return cluster.kubectl("create", "token", account, "-n", namespace)
                .orThrow()
                .output()
                .strip();
    }

    /** As through {@code kubectl port-forward}, which ends on loopback in the pod. */
    private HttpResponse<String> page(String token) throws IOException, InterruptedException {
        return send(
                HttpRequest.newBuilder(page(holdfast.pods().getFirst(), ""))
                        .header("Authorization", "Bearer " + token));
    }

    private static URI page(LocalPod pod, String path) {
        return URI.create("http://" + pod.address() + ":9445/" + path);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** Calls to webhooks of ours, as the API server counts them. */
    private double hookCalls() {
        String metrics = cluster.kubectl("get", "--raw=/metrics").orThrow().output();
        String calls = "apiserver_admission_webhook_request_total{";
        // The leader's probes come by the clock.
        return sum(metrics, calls, "holdfast") - sum(metrics, calls, "probe.holdfast.dev");
    }

    private double extenderCalls() {
        return holdfast.metric("holdfast_extender_requests_total");
    }

    private static double sum(String metrics, String start, String part) {
        return metrics.lines()
                .filter(line -> line.startsWith(start) && line.contains(part))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    @Thorough
    void theHarnessTellsOfAnInstanceThatEndsWithoutItsOrder() {
        LocalPod pod = holdfast.pods().getLast();
        ProcessHandle instance = pod.process("holdfast").orElseThrow();

        instance.destroy();
        cluster.await(() -> pod.process("holdfast").isEmpty(), "the instance has ended");
        holdfast.awaitReady();

        assertThat(cluster.takeCrashes())
                .singleElement()
                .asString()
                .contains(pod.name(), "no test had ordered that");
    }
}

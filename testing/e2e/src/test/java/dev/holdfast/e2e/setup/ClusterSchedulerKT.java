package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.app.Run;
import dev.holdfast.certs.Authority;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.certs.ExtenderCertificates;
import dev.holdfast.certs.StoredAuthority;
import dev.holdfast.controller.certificate.ExtenderSecret;
import dev.holdfast.controller.certificate.SecretStore;
import dev.holdfast.controller.installation.SchedulerFacts;
import dev.holdfast.controller.installation.StatusConfigMap;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.ControlPlaneException;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The life of an installation with {@code scheduler.enabled: false}, in order. A real
 * kube-scheduler has the printed file unchanged, and reaches the instances by the address of their
 * Service.
 */
@ControlPlane(scheduler = Scheduler.DEFAULT, nodeMonitorGracePeriodSeconds = 50)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterSchedulerKT {
    private static final String HOME = "holdfast";

    /** A probe may have to wait for 30 s, and takes ten more to call a failure lasting. */
    private static final Duration PROBED = Duration.ofSeconds(90);

    /** It brings its mark along, and nobody would recreate it. */
    private static final String BARE_POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: bare}
            spec: {containers: [{name: c, image: c, resources: {limits: {holdfast.dev/member: "0"}}}]}
            """;

    private final Cluster cluster;
    private final Path folder;
    private final Helm helm;
    private final Installed holdfast;
    private final List<String> nodes;
    private final String preferred;
    private final String required;
    private String file = "";
    private int volumes;

    ClusterSchedulerKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
        this.helm = Helm.on(cluster, folder);
        this.nodes = cluster.addZones(2);
        LonghornObjects.definitions().forEach(cluster::applyCrd);
        this.preferred = namespace("Preferred");
        this.required = namespace("Required");
        helm.run(
                "install",
                HOME,
                Manifests.CHART,
                "-n",
                HOME,
                "--create-namespace",
                "--set=scheduler.enabled=false",
                "--set=moveToCopies.schedule=0 0 29 2 *");
        kubectl(
                "create",
                "quota",
                "platform",
                "-n",
                HOME,
                "--hard=requests.cpu=4,requests.memory=8Gi,limits.memory=8Gi");
        kubectl("label", "namespace", HOME, "pod-security.kubernetes.io/enforce=restricted");
        this.holdfast = Installed.asDeployed(cluster);
    }

    private String namespace(String locality) {
        String namespace = cluster.namespace();
        kubectl("label", "namespace", namespace, WellKnown.LOCALITY + "=" + locality);
        return namespace;
    }

    @Test
    @Order(1)
    void untilKubeSchedulerIsConfiguredHoldfastSaysThatNobodyAsks() {
        JsonNode status = awaitScheduler("NotAsking", ExitCode.NO);

        assertThat(check(status, "scheduler").path("next").asString())
                .contains("scheduler-config --distribution");
        assertThat(check(status, "storage/longhorn").path("result").asString()).isEqualTo("ok");
        assertThat(status.path("namespaces").findValues("names").toString())
                .contains(preferred, required);
        String database = holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        holdfast.awaitCondition(database, "SchedulerNotAsking", true);
        holdfast.awaitCondition(database, "Ready", true);
        cluster.await(
                () -> holdfast.metric("holdfast_scheduler_not_asking") == 2, "both gauges say so");
    }

    @Test
    @Order(2)
    void withThePrintedFileLocalityAndAnEnforcedPolicyWork() {
        file = printedFile();
        restartScheduler(file);

        awaitScheduler("Asks", ExitCode.OK);
        assertPodsStartBesideTheirCopies();
        String database = holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        assertThat(holdfast.membersByZone(cluster.createStatefulSet(holdfast.members(database, 3))))
                .isEqualTo(Map.of("a", 1L, "b", 1L, "c", 1L));
        assertThat(
                        cluster.client()
                                .pods()
                                .inNamespace(HOME)
                                .withLabel(WellKnown.PROBE)
                                .list()
                                .getItems())
                .isEmpty();
        assertThat(holdfast.run("status").out())
                .containsPattern("^Holdfast \\S* ?in the namespace holdfast works")
                .satisfies(text -> assertThat(text.lines()).hasSizeLessThan(24));
    }

    @Test
    @Order(3)
    void theFileOutlastsARotationOfTheAuthorityAnUpgradeAndARestart() {
        String before = epochOfAuthority();
        assertThat(holdfast.run("certs", "rotate").exitCode()).isZero();
        cluster.await(() -> !epochOfAuthority().equals(before), "the next root signs");
        helm.run("upgrade", HOME, Manifests.CHART, "-n", HOME, "--reuse-values");
        holdfast.kill();
        Instant restarted = Instant.now();
        holdfast.start(2);

        cluster.await(
                () ->
                        new StatusConfigMap(cluster.client(), HOME)
                                .readProbed()
                                .flatMap(SchedulerFacts::probed)
                                .filter(restarted::isBefore)
                                .isPresent(),
                "the new leader has probed");
        awaitScheduler("Asks", ExitCode.OK);
        assertThat(printedFile()).isEqualTo(file);
        assertPodsStartBesideTheirCopies();
    }

    @Test
    @Order(4)
    void whileTheCallsFailPreferredPodsStartAndRequiredOnesWait() {
        String database = holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        routeExtenderTo("page");

        StatefulSet early = create(preferred);
        StatefulSet waiting = create(required);
        String pod = waiting.getMetadata().getName() + "-0";

        cluster.await(
                () ->
                        cluster.in(preferred).pods().stream()
                                .anyMatch(its ->
                                        its.getMetadata()
                                                        .getName()
                                                        .equals(
                                                                early.getMetadata().getName()
                                                                        + "-0")
                                                && its.getSpec().getNodeName() != null),
                Duration.ofMinutes(1),
                "the Preferred pod that was marked too early starts");
        JsonNode status = awaitScheduler("CallsFail", ExitCode.NO);
        assertThat(check(status, "scheduler").path("text").asString()).contains("/extender/filter");

        cluster.in(preferred).apply(BARE_POD);
        cluster.await(
                () -> holdfast.run("status").out().contains(preferred + "/bare"),
                "status names the pod without a controller");
        holdfast.awaitCondition(database, "Ready", false);
        holdfast.awaitStatus(database, "CallsFail");
        cluster.await(
                () -> holdfast.metric("holdfast_scheduler_missing") == 2, "both instances know");
        assertThat(holdfast.run("why", required + "/" + pod).out())
                .contains(
                        "an error of",
                        "kube-scheduler says: ",
                        "/extender/filter",
                        "holdfast status");
        StatefulSet later = create(required);
        assertThat(cluster.awaitPlacement(create(preferred))).hasSize(1);
        cluster.in(required).awaitMessage(later.getMetadata().getName() + "-0", "/extender/filter");

        routeExtenderTo("extender");
        awaitScheduler("Asks", ExitCode.OK);
        assertThat(cluster.awaitPlacement(waiting).values()).containsExactly(nodes.getFirst());
        assertThat(cluster.awaitPlacement(later).values()).containsExactly(nodes.getFirst());
        assertThat(holdfast.pods())
                .allSatisfy(instance ->
                        assertThat(instance.metrics())
                                .contains("\nholdfast_scheduler_probe_age_seconds "));
        holdfast.awaitCondition(database, "Ready", true);
    }

    @Test
    @Order(5)
    @Thorough
    void aLostConfigurationIsNoticedAtTheFirstRemotePodAndNotBlamedOnRoom() {
        cluster.stopScheduler();
        cluster.startScheduler(SchedulerOptions.standard());
        kubectl("cordon", nodes.getFirst());
        StatefulSet remote = create(preferred);
        String pod = cluster.awaitPlacement(remote).firstKey();
        kubectl("uncordon", nodes.getFirst());

        awaitScheduler("NotAsking", ExitCode.NO);
        cluster.await(
                () ->
                        cluster.events(preferred, pod).stream()
                                .anyMatch(event -> event.getReason().equals("StartedRemote")),
                "the event");
        assertThat(cluster.events(preferred, pod))
                .filteredOn(event -> event.getReason().equals("StartedRemote"))
                .singleElement()
                .satisfies(event ->
                        assertThat(event.getMessage())
                                .contains("did not ask Holdfast")
                                .doesNotContain("room"));
        assertThat(holdfast.run("locality", "-n", preferred).out())
                .contains("holdfast status")
                .doesNotContain("a restart, to", "--to-copies");

        restartScheduler(file);
        awaitScheduler("Asks", ExitCode.OK);
        assertThat(holdfast.run("locality", "-n", preferred).out()).contains("--to-copies");
    }

    @Test
    @Order(6)
    @Thorough
    void aSchedulerWorksWithTheFilesOfTheSecretAndTheirEndIsKnown() throws IOException {
        Map<String, String> files =
                new SecretStore(cluster.client(), HOME, ExtenderSecret.NAME).read().data();
        restartSchedulerWith(
                files.getOrDefault("ca.crt", ""),
                files.getOrDefault("client.crt", ""),
                files.getOrDefault("client.key", ""),
                ExtenderCertificates.SERVER_NAME);

        assertPodsStartBesideTheirCopies();
        long inNineYears = Instant.now().plus(Duration.ofDays(9 * 365)).getEpochSecond();
        assertThat(
                        holdfast.pods().stream()
                                .flatMap(pod -> pod.metrics().lines())
                                .filter(line ->
                                        line.startsWith(
                                                "holdfast_tls_client_certificate_expiry_seconds{listener=\"extender\"}"))
                                .map(line ->
                                        Double.parseDouble(line.substring(line.lastIndexOf(' ')))))
                .anyMatch(end -> end > inNineYears);
    }

    /** The last release issued such a certificate, in the Secret holdfast-scheduler-client. */
    @Test
    @Order(6)
    void aClientCertificateOfTheYearlyRootIsRefusedAndTheStatusSaysSo() throws IOException {
        Authority yearly =
                ((StoredAuthority.Sound)
                                StoredAuthority.of(
                                        new SecretStore(cluster.client(), HOME, "holdfast-ca")
                                                .read()
                                                .data()))
                        .authority();
        CertifiedKey client = yearly.current();
        restartSchedulerWith(
                yearly.bundle(), client.certificatePem(), client.keyPem(), "holdfast.holdfast.svc");
        // A marked pod that waits brings the next probe forward.
        StatefulSet waiting = create(required);

        assertThat(
                        check(awaitScheduler("CallsFail", ExitCode.NO), "scheduler")
                                .path("next")
                                .asString())
                .contains("holdfast-scheduler-client");

        restartScheduler(file);
        awaitScheduler("Asks", ExitCode.OK);
        assertThat(cluster.awaitPlacement(waiting).values()).containsExactly(nodes.getFirst());
    }

    private void restartSchedulerWith(String roots, String certificate, String key, String server)
            throws IOException {
        String address =
                kubectl("get", "service", HOME, "-n", HOME, "-o=jsonpath={.spec.clusterIP}");
        cluster.stopScheduler();
        cluster.startScheduler(
                SchedulerOptions.standard()
                        .adding(
                                InProcess.schedulerConfig(
                                        "--existing",
                                        "--url=https://" + address + ":9446/extender",
                                        "--server-name=" + server,
                                        "--ca-file="
                                                + Files.writeString(
                                                        folder.resolve("ca.crt"), roots),
                                        "--cert-file="
                                                + Files.writeString(
                                                        folder.resolve("client.crt"), certificate),
                                        "--key-file="
                                                + Files.writeString(
                                                        folder.resolve("client.key"), key))));
    }

    @Test
    @Order(7)
    @Thorough
    void afterARepairTheOldFileIsRefusedAndANewOneWorks() {
        double renewals = holdfast.metric("holdfast_tls_renewals_total", "extender", "renewed");
        assertThat(
                        holdfast.run("certs", "repair", "--secret=" + ExtenderSecret.NAME, "--yes")
                                .exitCode())
                .isZero();
        cluster.await(
                () ->
                        holdfast.metric("holdfast_tls_renewals_total", "extender", "renewed")
                                >= renewals + 2,
                "both instances have the new certificates");
        restartScheduler(file);
        StatefulSet set = create(required);
        cluster.in(required).awaitMessage(set.getMetadata().getName() + "-0", "certificate");

        restartScheduler(printedFile());

        assertThat(cluster.awaitPlacement(set).values()).containsExactly(nodes.getFirst());
    }

    @Test
    @Order(8)
    void theCronJobBringsBackThePodsThatHoldfastHasMissed() {
        // Those of the earlier tests.
        for (String namespace : List.of(preferred, required)) {
            cluster.in(namespace)
                    .kubectl("delete", "statefulsets,pods", "--all", "--wait=false")
                    .orThrow();
        }
        StatefulSet moved = create(preferred);
        assertThat(cluster.awaitPlacement(moved).values()).containsExactly(nodes.getFirst());
        holdfast.kill();
        kubectl("cordon", nodes.getFirst());
        List<StatefulSet> missed = List.of(create(preferred), create(required));
        StatefulSet optedOut = create(preferred);
        Stream.concat(missed.stream(), Stream.of(optedOut)).forEach(cluster::awaitPlacement);
        deployOptedOut();
        kubectl("uncordon", nodes.getFirst());
        kubectl(
                "annotate",
                "-n",
                preferred,
                "statefulset/" + optedOut.getMetadata().getName(),
                WellKnown.MOVE_TO_COPIES + "=false");
        moveCopy(moved, nodes.getLast());
        // What a change from Holdfast's own kube-scheduler leaves behind.
        cluster.in(HOME)
                .apply(
                        """
                        apiVersion: coordination.k8s.io/v1
                        kind: Lease
                        metadata: {name: holdfast-scheduler}
                        spec: {holderIdentity: gone, leaseDurationSeconds: 15, renewTime: "2026-01-01T00:00:00.000000Z"}
                        """);
        restoreServiceAndSecret();
        holdfast.start(2);
        cluster.await(
                () ->
                        holdfast.run("status")
                                .out()
                                .contains("Running remotely: 5 pods, 1 with Required"),
                "status counts them");
        awaitScheduler("Asks", ExitCode.OK);
        assertThat(holdfast.metric("holdfast_locality_required_remote_pods")).isOne();
        assertThat(holdfast.run("move", "--to-copies", "-A", "--dry-run").out())
                .doesNotContain("Skipped");

        Run first = runCronJob();

        assertThat(first.out())
                .as(first.err())
                .contains("Done: 3 of 3 pods", WellKnown.MOVE_TO_COPIES);
        assertThat(first.err()).isEmpty();
        assertThat(first.exitCode()).isZero();
        assertThat(
                        kubectl(
                                "describe",
                                "-n",
                                preferred,
                                "statefulset/" + moved.getMetadata().getName()))
                .contains("MovedToCopies", WellKnown.MOVE_TO_COPIES + "=false");
        assertThat(holdfast.run("status").out()).contains("No run of the CronJob holdfast-move");
        assertThat(missed)
                .allSatisfy(set ->
                        assertThat(cluster.awaitPlacement(set).values())
                                .containsExactly(nodes.getFirst()));
        assertThat(cluster.awaitPlacement(moved).values()).containsExactly(nodes.getLast());
        String uids =
                kubectl("get", "pods", "-A", "-l", "app", "-o=jsonpath={.items[*].metadata.uid}");

        Run second = runCronJob();

        assertThat(second.out()).startsWith("No pod is restarted.");
        assertThat(second.exitCode()).isZero();
        assertThat(
                        kubectl(
                                "get",
                                "pods",
                                "-A",
                                "-l",
                                "app",
                                "-o=jsonpath={.items[*].metadata.uid}"))
                .isEqualTo(uids);
    }

    private void deployOptedOut() {
        cluster.apply(
                Longhorn.volume(
                        preferred + "blog",
                        preferred,
                        "blog",
                        Map.of(nodes.getFirst(), Longhorn.Replica.CURRENT)));
        cluster.in(preferred)
                .apply(
                        """
                        apiVersion: apps/v1
                        kind: Deployment
                        metadata: {name: blog, annotations: {holdfast.dev/move-to-copies: "false"}}
                        spec:
                          selector: {matchLabels: {app: blog}}
                          template:
                            metadata: {labels: {app: blog}}
                            spec: {containers: [{name: c, image: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: blog}}]}
                        """);
        cluster.in(preferred).kubectl("rollout", "status", "deployment/blog").orThrow();
    }

    /** As the manual says for a new installation. kube-scheduler keeps its file. */
    private void restoreServiceAndSecret() {
        String address =
                kubectl("get", "service", HOME, "-n", HOME, "-o=jsonpath={.spec.clusterIP}");
        String secret = kubectl("get", "secret", ExtenderSecret.NAME, "-n", HOME, "-o=yaml");
        kubectl("delete", "-n", HOME, "service/" + HOME, "secret/" + ExtenderSecret.NAME);
        cluster.kubectlOn(secret, "create").orThrow();
        helm.run(
                "upgrade",
                HOME,
                Manifests.CHART,
                "-n",
                HOME,
                "--reuse-values",
                "--set=service.clusterIP=" + address);
    }

    private void moveCopy(StatefulSet set, String node) {
        String namespace = set.getMetadata().getNamespace();
        String volume = namespace + set.getMetadata().getName();
        cluster.apply(
                Longhorn.volume(
                        volume,
                        namespace,
                        "data-" + set.getMetadata().getName() + "-0",
                        Map.of(
                                nodes.getFirst(),
                                Longhorn.Replica.FAILED,
                                node,
                                Longhorn.Replica.CURRENT)));
    }

    /**
     * Runs the arguments of the CronJob under its account, once the API server has admitted its
     * pod.
     */
    private Run runCronJob() {
        PodTemplateSpec pod =
                cluster.client()
                        .batch()
                        .v1()
                        .cronjobs()
                        .inNamespace(HOME)
                        .withName("holdfast-move")
                        .require()
                        .getSpec()
                        .getJobTemplate()
                        .getSpec()
                        .getTemplate();
        cluster.client()
                .pods()
                .inNamespace(HOME)
                .resource(
                        new PodBuilder()
                                .withNewMetadata()
                                .withName("move")
                                .endMetadata()
                                .withSpec(pod.getSpec())
                                .build())
                .dryRun()
                .create();
        Path account =
                cluster.kubeconfigFor(
                        "system:serviceaccount:"
                                + HOME
                                + ":"
                                + pod.getSpec().getServiceAccountName());
        return Run.of(
                Stream.concat(
                                pod.getSpec().getContainers().getFirst().getArgs().stream(),
                                Stream.of("--kubeconfig=" + account))
                        .toArray(String[]::new));
    }

    @Test
    @Order(9)
    void tenantsCannotUseThePriorityOfTheProbeAndStatusSeesLonghornsFaults() {
        assertThat(
                        cluster.in(preferred)
                                .kubectl(
                                        "run",
                                        "rude",
                                        "--image=c",
                                        "--dry-run=server",
                                        "--overrides={\"spec\": {\"priorityClassName\": \"holdfast-probe\"}}")
                                .errors())
                .contains("only for Holdfast's own probe");

        String storage = cluster.namespace();
        cluster.in(storage)
                .kubectl("run", "plugin", "--image=c", "--labels=app=longhorn-csi-plugin")
                .orThrow();
        assertThat(
                        check(tree(holdfast.run("status", "-o=json")), "storage/longhorn")
                                .path("reason")
                                .asString())
                .isEqualTo("ManagersDown");
        cluster.in(storage)
                .kubectl("run", "manager", "--image=c", "--labels=app=longhorn-manager")
                .orThrow();
        awaitScheduler("Asks", ExitCode.OK);
    }

    @Test
    @Order(10)
    void withoutAReadyInstanceWhatTheLeaderWroteIsUnknown() {
        kubectl("scale", "-n", HOME, "deployment/holdfast", "--replicas=0");

        cluster.await(
                () -> holdfast.run("status").out().contains("Nothing is known of the webhooks"),
                "no instance is ready");
        assertThat(holdfast.run("status").exitCode()).isEqualTo(ExitCode.NO);
        Run stranger = Run.of("status", "--kubeconfig=" + cluster.kubeconfigFor("tenant"));
        assertThat(stranger.exitCode()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(stranger.out()).startsWith("It is unknown whether");

        kubectl("delete", "-n", HOME, "deployment/holdfast");
        assertThat(
                        check(tree(holdfast.run("status", "-o=json")), "webhooks")
                                .path("reason")
                                .asString())
                .isEqualTo("LeftBehind");
    }

    private String printedFile() {
        Run printed =
                holdfast.run(
                        "scheduler-config",
                        "--distribution=kubeadm",
                        "--scheduler-kubeconfig=" + cluster.kubeconfigFor("system:kube-scheduler"));
        assertThat(printed.exitCode()).as(printed.err()).isZero();
        return printed.out();
    }

    private void restartScheduler(String configuration) {
        cluster.stopScheduler();
        cluster.startScheduler(SchedulerOptions.standard().configuredBy(configuration));
    }

    /** The port named page speaks no TLS. */
    private void routeExtenderTo(String port) {
        kubectl(
                "patch",
                "service",
                HOME,
                "-n",
                HOME,
                "-p={\"spec\": {\"ports\": [{\"port\": 9446, \"targetPort\": \"%s\"}]}}"
                        .formatted(port));
        // The harness keeps the Services for a moment.
        cluster.staysSo(
                () -> {
                    cluster.cutServiceConnections();
                    return true;
                },
                Duration.ofSeconds(2),
                "the connections are cut");
    }

    private String epochOfAuthority() {
        return kubectl("get", "secret", "holdfast-ca", "-n", HOME, "-o=jsonpath={.data.epoch}");
    }

    private JsonNode awaitScheduler(String reason, int exitCode) {
        AtomicReference<Run> last = new AtomicReference<>();
        try {
            cluster.await(
                    () -> {
                        last.set(holdfast.run("status", "-o=json"));
                        return last.get().exitCode() == exitCode
                                && check(tree(last.get()), "scheduler")
                                        .path("reason")
                                        .asString("")
                                        .equals(reason)
                                && check(tree(last.get()), "webhooks")
                                        .path("reason")
                                        .asString("")
                                        .equals("Reached");
                    },
                    PROBED,
                    "status says " + reason);
        } catch (ControlPlaneException e) {
            throw new AssertionError("status says " + last.get(), e);
        }
        if (reason.equals("Asks")) {
            // Preferred pods start unmarked until the instances have read the result.
            cluster.await(
                    () -> holdfast.metric("holdfast_scheduler_missing") == 0,
                    "both instances know");
        }
        return tree(last.get());
    }

    private static JsonNode tree(Run run) {
        return JsonMapper.shared().readTree(run.out());
    }

    private static JsonNode check(JsonNode status, String name) {
        return status.path("checks")
                .valueStream()
                .filter(check -> check.path("name").asString().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Without Holdfast, kube-scheduler would spread them over the emptier nodes. */
    private void assertPodsStartBesideTheirCopies() {
        List<StatefulSet> sets =
                Stream.of(preferred, required, preferred).map(this::create).toList();
        assertThat(sets)
                .allSatisfy(set ->
                        assertThat(cluster.awaitPlacement(set).values())
                                .containsExactly(nodes.getFirst()));
    }

    /** A StatefulSet of one pod, whose volume has its only copy on the first node. */
    private StatefulSet create(String namespace) {
        String name = "wiki" + volumes++;
        cluster.apply(
                Longhorn.volume(
                        namespace + name,
                        namespace,
                        "data-" + name + "-0",
                        Map.of(nodes.getFirst(), Longhorn.Replica.CURRENT)));
        cluster.in(namespace)
                .kubectl("wait", "pvc/data-" + name + "-0", "--for=jsonpath={.status.phase}=Bound")
                .orThrow();
        return cluster.createStatefulSet(
                StatefulSetSpec.of(namespace, name, 1).claiming("data", "longhorn", "1Gi"));
    }

    private String kubectl(String... arguments) {
        return cluster.kubectl(arguments).orThrow().output();
    }
}

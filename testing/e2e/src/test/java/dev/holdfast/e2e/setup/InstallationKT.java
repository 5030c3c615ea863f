package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.controller.autoscaler.HintRemoval;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The manifests on a real API server: installed, upgraded, removed. */
@ControlPlane(scheduler = Scheduler.MANUAL)
class InstallationKT {
    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, namespace: %s, labels: {app: store}}
            spec: {containers: [{name: db, image: example/db}]}
            """;

    /** As the leader fills it in; nobody answers there. */
    private static final String HOOK =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: {name: zz-holdfast-pods}
            webhooks:
            - name: store.db.holdfast.dev
              admissionReviewVersions: [v1]
              sideEffects: None
              failurePolicy: Fail
              timeoutSeconds: 1
              objectSelector: {matchLabels: {app: store}}
              clientConfig: {url: "https://127.0.0.1:1/admission/pods"}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
            """;

    private final Cluster cluster;
    @TempDir private Path folder;

    InstallationKT(Cluster cluster) {
        this.cluster = cluster;
    }

    private CommandResult apply(String text, String... options) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "objects", ".yaml"), text);
        return cluster.kubectl(
                Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private List<Pod> pods(String namespace) {
        return cluster.client()
                .pods()
                .inNamespace(namespace)
                .withLabel("app.kubernetes.io/name", "holdfast")
                .list()
                .getItems();
    }

    /** What the ConfigMaps of a pod hold now. */
    private List<Map<String, String>> files(Pod pod) {
        var maps = cluster.client().configMaps().inNamespace(pod.getMetadata().getNamespace());
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getConfigMap() != null)
                .map(volume -> maps.withName(volume.getConfigMap().getName()).require().getData())
                .toList();
    }

    private List<String> configurations() {
        return cluster.kubectl(
                        "get",
                        "mutatingwebhookconfigurations,validatingwebhookconfigurations",
                        "-o=name")
                .orThrow()
                .output()
                .lines()
                .toList();
    }

    @Test
    void oneCommandInstallsPodsThatPassTheRestrictedStandard() throws IOException {
        cluster.kubectl("apply", "-k", Manifests.INSTALL, "--server-side", "--validate=strict")
                .orThrow();

        cluster.await(() -> pods("holdfast").size() == 2, "two pods of Holdfast");
        Pod pod = pods("holdfast").getFirst();
        assertThat(pod.getSpec().getVolumes())
                .as("kubectl drain refuses a node with an emptyDir")
                .allMatch(volume -> volume.getEmptyDir() == null);
        assertThat(pod.getSpec().getTolerations())
                .as("in place of the five minutes that Kubernetes would add")
                .extracting(toleration -> toleration.getTolerationSeconds())
                .containsExactly(5L, 5L);
        assertThat(apply(POD.formatted("plain", "holdfast")).errors())
                .as("the standard is enforced")
                .contains("violates PodSecurity \"restricted");

        // kubectl was seen to wait for ever for objects that were gone.
        cluster.kubectl("delete", "-k", Manifests.INSTALL, "--wait=false").orThrow();
        cluster.await(() -> configurations().isEmpty(), "no webhook is left");
    }

    @Test
    void helmInstallsUpgradesAndLeavesNothingThatRefusesAPod() throws IOException {
        Helm helm = Helm.on(cluster, folder);
        String namespace = cluster.namespace();
        cluster.kubectl(
                        "label",
                        "namespace",
                        namespace,
                        "pod-security.kubernetes.io/enforce=restricted")
                .orThrow();

        String newer = "--set=scheduler.image.tag=v1.99.0";
        assertThat(helm.refusal("install", "safety", Manifests.CHART, "-n", namespace, newer))
                .contains("scheduler.image.tag is v1.99.0, which is newer than the cluster");
        helm.run("install", "safety", Manifests.CHART, "-n", namespace);
        cluster.await(() -> pods(namespace).size() == 2, "two pods of Holdfast");
        Pod old = pods(namespace).getFirst();
        List<Map<String, String>> files = files(old);
        assertThat(files).hasSize(2);
        assertThat(configurations()).hasSize(2);
        apply(HOOK, "--server-side", "--field-manager=holdfast").orThrow();
        String database = cluster.namespace();
        assertThat(apply(POD.formatted("db-0", database)).errors())
                .contains("failed calling webhook");

        helm.run(
                "upgrade",
                "safety",
                withAnotherShortName().toString(),
                "-n",
                namespace,
                "--set=scheduler.enabled=false,certificates.secretName=hooks,replicas=3");
        cluster.await(
                () ->
                        pods(namespace).stream()
                                .anyMatch(pod -> pod.getSpec().getContainers().size() == 1),
                "a pod without kube-scheduler");
        assertThat(files(old)).as("what an old container reads when it restarts").isEqualTo(files);
        assertThat(apply(POD.formatted("db-0", database)).errors())
                .as("what the leader wrote is left alone")
                .contains("failed calling webhook");
        cluster.await(
                () -> cluster.kubectl("get", "policies-of-data", "-A").exitCode() == 0,
                "the new definition of policies");

        // For the Job that removes the hints.
        cluster.addNodes("a", 1);
        cluster.startScheduler();
        helm.run("uninstall", "safety", "-n", namespace);
        cluster.stopScheduler();
        assertThat(configurations()).isEmpty();
        assertThat(cluster.kubectl("get", "configmaps", "-n", namespace).output())
                .doesNotContain("holdfast");
        assertThat(cluster.kubectl("get", "clusterroles,jobs", "-n", namespace).output())
                .doesNotContain("holdfast");
        apply(POD.formatted("db-0", database)).orThrow();
        assertThat(cluster.kubectl("get", "dpp", "-A").exitCode()).as("policies are kept").isZero();
        cluster.kubectl("delete", "crd", "dataplacementpolicies.holdfast.dev").orThrow();
        cluster.kubectl("delete", "crd", "datareports.holdfast.dev").orThrow();
    }

    @Test
    void theJobOfAnUninstallationRemovesHoldfastsHintsAndLeavesOthers() throws IOException {
        String namespace = cluster.namespace();
        String hook = template("-n", namespace, "--show-only=templates/uninstall.yaml");
        apply(hook).orThrow();
        apply(
                        """
                        {apiVersion: v1, kind: Pod, spec: {containers: [{name: db, image: example/db}]},
                          metadata: {name: db-0, namespace: %s, labels: {%s: cluster-autoscaler},
                            annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: 'false', karpenter.sh/do-not-disrupt: 'true'}}}
                        """
                                .formatted(namespace, WellKnown.MARKS),
                        "--server-side")
                .orThrow();
        Path account =
                cluster.kubeconfigFor("system:serviceaccount:" + namespace + ":holdfast-uninstall");

        try (KubernetesClient client =
                ClusterClient.of(Config.fromKubeconfig(Files.readString(account)))) {
            assertThat(HintRemoval.run(client)).isEmpty();
        } finally {
            cluster.kubectlOn(hook, "delete").orThrow();
        }

        ObjectMeta pod =
                cluster.client()
                        .pods()
                        .inNamespace(namespace)
                        .withName("db-0")
                        .require()
                        .getMetadata();
        assertThat(pod.getLabels()).isEmpty();
        assertThat(pod.getAnnotations()).containsOnlyKeys("karpenter.sh/do-not-disrupt");
    }

    @Test
    void aJobThatCannotStartDoesNotKeepHoldfastInstalled() {
        Helm helm = Helm.on(cluster, folder);
        String namespace = cluster.namespace();
        helm.run(
                "install",
                "safety",
                Manifests.CHART,
                "-n",
                namespace,
                "--set=crds.enabled=false,nodeSelector.pool=gone");

        CompletableFuture<String> ended =
                CompletableFuture.supplyAsync(
                        () -> helm.refusal("uninstall", "safety", "-n", namespace));
        cluster.await(
                () ->
                        cluster.kubectl("get", "job/holdfast-uninstall", "-n", namespace).exitCode()
                                == 0,
                "the Job");
        assertThat(configurations()).as("webhooks while the Job waits").isEmpty();
        cluster.kubectl(
                        "patch",
                        "job/holdfast-uninstall",
                        "-n",
                        namespace,
                        "--type=json",
                        "--patch=[{\"op\":\"replace\",\"path\":\"/spec/activeDeadlineSeconds\",\"value\":1}]")
                .orThrow();

        assertThat(ended.join()).contains("uninstallation completed");
        assertThat(helm.run("list", "-n", namespace)).doesNotContain("safety");
        assertThat(cluster.kubectl("get", "clusterroles,deployments", "-n", namespace).output())
                .doesNotContain("holdfast");
    }

    /** A later chart, whose definition of policies differs. */
    private Path withAnotherShortName() throws IOException {
        Path chart = folder.resolve("chart");
        try (Stream<Path> files = Files.walk(Path.of(Manifests.CHART))) {
            for (Path file : files.toList()) {
                Path copy = chart.resolve(Path.of(Manifests.CHART).relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    String text = Files.readString(file);
                    Files.writeString(
                            copy,
                            text.replace("    - dpp\n", "    - dpp\n    - policies-of-data\n"));
                }
            }
        }
        return chart;
    }

    @Test
    void theBaseIsWhatTheChartRenders() {
        // Versions of Helm differ in the blank lines between documents.
        assertThat(Helm.on(cluster, folder).render().replaceAll("\n+", "\n"))
                .as("after a change of the chart run manifests/render")
                .isEqualTo(Manifests.text().replaceAll("\n+", "\n"));
    }

    private String template(String... options) {
        Stream<String> command = Stream.of("template", "safety", Manifests.CHART);
        return Helm.on(cluster, folder)
                .run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    private static JsonNode podOf(String rendered) {
        return Manifests.objects(rendered).stream()
                .filter(object -> object.path("kind").asString().equals("Deployment"))
                .findFirst()
                .orElseThrow()
                .at("/spec/template/spec");
    }

    @Test
    void argoCdOnOpenShiftGetsATagAndNoUser() {
        String digest = "sha256:" + "a".repeat(64);

        JsonNode pod =
                podOf(
                        template(
                                "--kube-version=1.34",
                                "--api-versions=security.openshift.io/v1",
                                "--set=image.digest=" + digest,
                                "--set=podSecurityContext.fsGroupChangePolicy=Always"));

        assertThat(pod.findValuesAsString("image"))
                .containsExactly(
                        "holdfast:0.12.0@" + digest, "registry.k8s.io/kube-scheduler:v1.34.0");
        assertThat(pod.path("securityContext").propertyNames())
                .containsExactlyInAnyOrder("runAsNonRoot", "seccompProfile", "fsGroupChangePolicy");
    }

    @Test
    void onTheNetworkOfANodeThePortsAreFreeAndFollowTheConfiguration() {
        String rendered =
                template(
                        "--set=hostNetwork=true,ports.page=7445",
                        "--set=config.probes.port=7440,config.extender.listen.port=7446");

        JsonNode pod = podOf(rendered);
        assertThat(pod.path("dnsPolicy").asString()).isEqualTo("ClusterFirstWithHostNet");
        assertThat(pod.findValuesAsString("containerPort"))
                .containsExactly("9441", "7440", "9444", "7445", "9442");
        assertThat(pod.at("/containers/1").findValuesAsString("port")).containsOnly("7440");
        assertThat(rendered)
                .contains("port: 9441", "port: 7445", "--secure-port=9442", "127.0.0.1:7446/");
        String kubelets = "--set=hostNetwork=true,config.admission.listen.port=10250";
        assertThat(
                        Helm.on(cluster, folder)
                                .refusal("template", "safety", Manifests.CHART, kubelets))
                .contains("port 10250 is the kubelet's");
    }

    @ParameterizedTest
    @CsvSource({
        "900Mi, false",
        "0.5Gi, false",
        "null, false",
        "1Gi, true",
        "1.5G, true",
        "1024Mi, true",
        "2147483648, true"
    })
    void aMemoryLimitOfAGigabyteChoosesTheCollectorWithShortPauses(String limit, boolean g1) {
        JsonNode variables =
                podOf(template("--set=resources.limits.memory=" + limit)).at("/containers/0/env");

        assertThat(variables.toString().contains("-XX:+UseG1GC")).isEqualTo(g1);
    }

    @ParameterizedTest
    @CsvSource({"320Mi, true", "256M, true", "512Mi, false", "2Gi, false", "null, false"})
    void aSmallMemoryLimitChoosesOnlyTheQuickCompiler(String limit, boolean quick) {
        JsonNode variables =
                podOf(template("--set=resources.limits.memory=" + limit)).at("/containers/0/env");

        assertThat(variables.toString().contains("-XX:TieredStopAtLevel=1")).isEqualTo(quick);
    }

    @Test
    void aTolerationOfTheUserWinsOverThatOfTheChart() {
        String own =
                "tolerations[0].key=node.kubernetes.io/not-ready,tolerations[0].operator=Exists";

        JsonNode tolerations = podOf(template("--set=" + own)).path("tolerations");

        assertThat(tolerations.findValuesAsString("key"))
                .containsExactly("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");
        assertThat(tolerations.get(0).has("tolerationSeconds")).isFalse();
    }

    @Test
    void theReporterHasAnAccountOfItsOwnAndOnlyTheSecretsThatAreNamed() {
        Helm helm = Helm.on(cluster, folder);
        String[] command = {
            "template",
            "safety",
            Manifests.CHART,
            "--kube-version=1.37.2",
            "-n=default",
            "-s=templates/reporters.yaml",
            "--set=reporters.enabled=true,reporters.secrets[0].namespace=default",
            "--set=reporters.secrets[0].names={login}"
        };
        String rendered = helm.run(command);

        assertThat(rendered)
                .contains("serviceAccountName: holdfast-reporter", "type: Recreate")
                .containsOnlyOnce("resources: [secrets]")
                .contains("resourceNames: [\"login\"], verbs: [get]")
                .as("the service's selectors match by this label")
                .doesNotContain("app.kubernetes.io/name: holdfast\n");
        command[command.length - 1] = "--set-json=reporters.secrets[0].names=[]";
        assertThat(helm.refusal(command)).as("no names would grant every Secret").contains("names");
    }

    @Test
    void prometheusSendsItsTokenUnlessOneValueOpensTheMetrics() {
        String monitored =
                "--set=monitoring.serviceMonitor=true,reporters.enabled=true,reporters.namespace=db";

        String closed = template(monitored);
        assertThat(scraped(closed))
                .hasSize(2)
                .allSatisfy(endpoint -> {
                    assertThat(endpoint.path("port").asString()).isEqualTo("metrics");
                    assertThat(endpoint.path("scheme").asString()).isEqualTo("https");
                    assertThat(endpoint.path("bearerTokenFile").asString())
                            .endsWith("serviceaccount/token");
                });
        assertThat(Manifests.objects(closed))
                .filteredOn(object -> object.path("kind").asString().equals("NetworkPolicy"))
                .hasSize(2)
                .allMatch(policy -> policy.findValuesAsString("port").contains("metrics"));
        assertThat(closed)
                .contains("name: holdfast-reporter-reviews")
                .doesNotContain("--anonymous-metrics");

        String open = template(monitored, "--set=monitoring.anonymousMetrics=true");
        assertThat(scraped(open))
                .map(JsonNode::toString)
                .containsExactly("{\"port\":\"probes\"}", "{\"port\":\"probes\"}");
        assertThat(open.lines().filter(line -> line.endsWith("- --anonymous-metrics"))).hasSize(2);
        assertThat(open).doesNotContain("9444", "port: metrics", "holdfast-reporter-reviews");
    }

    private static List<JsonNode> scraped(String rendered) {
        return Manifests.objects(rendered).stream()
                .flatMap(object -> object.at("/spec/endpoints").valueStream())
                .toList();
    }

    @Test
    void everyOtherValueRendersToo() {
        Helm helm = Helm.on(cluster, folder);
        helm.run("lint", "--strict", Manifests.CHART);
        String rendered =
                helm.run(
                        "template",
                        "safety",
                        Manifests.CHART,
                        "--kube-version=v1.36.4-gke.1080000",
                        "--set=certificates.issuerRef.name=internal,monitoring.rules=true",
                        "--set=monitoring.serviceMonitor=true,monitoring.dashboard=true",
                        "--set=monitoring.labels.release=prometheus,failurePolicy=Ignore",
                        "--set=config.leader.nominate=true,config.extender.limits.bodyBytes=4194304",
                        "--set=page.service=true,scheduler.clientCertificates=false",
                        "--set=networkPolicy.metricsFrom[0].podSelector.matchLabels.app=prometheus");
        assertThat(Manifests.objects(rendered))
                .extracting(object -> object.path("kind").asString())
                .contains("Certificate", "PrometheusRule", "ServiceMonitor", "NetworkPolicy");
        assertThat(rendered)
                .contains("kube-scheduler:v1.36.4\"")
                .contains("ignorable: true")
                .doesNotContain("namespace: kube-system")
                .contains("nominate: true")
                .contains("- ports: [{port: page}]")
                .contains("bodyBytes: 4194304");
    }

    @ParameterizedTest
    @CsvSource({
        "1.33.4,,true",
        "1.37.2,,true",
        "1.38.0,,true",
        "1.39.0,,false",
        "1.39.0,tag=v1.38.0,true",
        "1.37.2,tag=stable,false"
    })
    void onlyAKubeSchedulerThatIsKnownToHaveTheFeatureGateGetsIt(
            String cluster, @Nullable String image, boolean gate) {
        String rendered =
                template(
                        "--kube-version=" + cluster,
                        "--set=scheduler.image." + Objects.requireNonNullElse(image, "tag="));

        assertThat(podOf(rendered).toString().contains("SchedulerPopFromBackoffQ")).isEqualTo(gate);
    }

    @Test
    void theCronJobIsOffUntilItHasAScheduleAndAsksTheInstallationsStorage() {
        assertThat(template()).doesNotContain("holdfast-move");

        String rendered =
                template(
                        "--set=moveToCopies.schedule=@daily,secretFiles=tokens,logLevel=DEBUG,service.clusterIP=10.96.0.77",
                        "--set-json=config.source={\"profiles\": \"/etc/holdfast/acme.yaml\", \"storage\": [{\"profile\": \"portworx\", \"url\": \"https://px:9021\", \"poll\": \"1m\", \"token\": \"/etc/holdfast/secret/px\", \"tls\": {\"ca\": \"/etc/holdfast/secret/ca\"}}]}");

        JsonNode cron =
                Manifests.objects(rendered).stream()
                        .filter(object -> object.path("kind").asString().equals("CronJob"))
                        .findFirst()
                        .orElseThrow()
                        .path("spec");
        assertThat(cron.path("concurrencyPolicy").asString()).isEqualTo("Allow");
        assertThat(cron.at("/jobTemplate/spec/podFailurePolicy/rules/0/action").asString())
                .isEqualTo("Ignore");
        assertThat(
                        cron.at("/jobTemplate/spec/podFailurePolicy/rules/0/onPodConditions/0/type")
                                .asString())
                .isEqualTo("DisruptionTarget");
        assertThat(cron.at("/jobTemplate/spec/backoffLimit").intValue()).isZero();
        JsonNode pod = cron.at("/jobTemplate/spec/template/spec");
        assertThat(pod.path("restartPolicy").asString()).isEqualTo("Never");
        assertThat(pod.at("/containers/0/args").valueStream().map(JsonNode::asString))
                .endsWith(
                        "--profile=/etc/holdfast/acme.yaml",
                        "--storage=portworx=https://px:9021,ca=/etc/holdfast/secret/ca,token=/etc/holdfast/secret/px");
        assertThat(pod.findValuesAsString("mountPath"))
                .containsExactly("/etc/holdfast", "/etc/holdfast/secret");
        assertThat(rendered)
                .contains("-XX:MaxRAMPercentage=60 -Dholdfast.log.level=DEBUG")
                .containsOnlyOnce("clusterIP: \"10.96.0.77\"");
    }
}

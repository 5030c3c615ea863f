package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.service.Running;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.view.ViewState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API server calls the webhooks over TLS. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
class AdmissionKT {

    @TempDir private Path folder;

    private final Cluster cluster;
    private Running running;

    AdmissionKT(Cluster cluster) {
        this.cluster = cluster;
    }

    @BeforeEach
    void start() throws IOException, CommandFailed {
        cluster.applyCrd(InProcess.definition());
        cluster.startScheduler();
        PemFiles pem = PemFiles.make(folder, "hooks");
        running =
                Running.ready(
                        Running.settingsFor(cluster.kubeconfig())
                                .with("warmUp.requests", 0)
                                // The webhook configurations are the test's own.
                                .with("leader.elect", false)
                                .with("admission.listen.host", "127.0.0.1")
                                .with("admission.listen.port", 0)
                                .with(
                                        "admission.listen.tls.certificate",
                                        pem.certificate().toString())
                                .with("admission.listen.tls.key", pem.key().toString())
                                // These pods are scheduled without the extender.
                                .with("admission.schedulerName", "")
                                .configuration());
        cluster.apply(configuration("Mutating", "pods", "''", "CREATE", pem));
        cluster.apply(
                configuration("Validating", "policies", "holdfast.dev", "CREATE, UPDATE", pem));
    }

    @AfterEach
    void stop() {
        cluster.kubectl(
                "delete", "mutatingwebhookconfiguration,validatingwebhookconfiguration", "--all");
        running.close();
        cluster.clear();
    }

    private String configuration(
            String kind, String hook, String group, String operations, PemFiles pem)
            throws IOException {
        return """
        apiVersion: admissionregistration.k8s.io/v1
        kind: %sWebhookConfiguration
        metadata: {name: zz-holdfast-%s}
        webhooks:
        - name: %s.holdfast.dev
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Fail
          timeoutSeconds: 10
          clientConfig:
            url: https://127.0.0.1:%d/admission/%s
            caBundle: %s
          rules: [{apiGroups: [%s], apiVersions: ['*'], operations: [%s], resources: [%s]}]
        """
                .formatted(
                        kind,
                        hook,
                        hook,
                        running.service().admissionPort().orElseThrow(),
                        hook,
                        Base64.getEncoder().encodeToString(Files.readAllBytes(pem.certificate())),
                        group,
                        operations,
                        hook.equals("pods") ? "pods" : "dataplacementpolicies");
    }

    private static String policy(String namespace, String spec) {
        return """
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: db, namespace: %s}
        spec: {enforcement: Enforce, selector: {matchLabels: {app: db}}, %s}
        """
                .formatted(namespace, spec);
    }

    /** As a Helm chart writes it: no marker, no schedulerName, no constraint. */
    private static String chart(String namespace, int replicas) {
        return """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, namespace: %s}
        spec:
          replicas: %d
          podManagementPolicy: Parallel
          serviceName: db
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec:
              containers: [{name: db, image: db, env: [{name: HOME, value: /data}]}]
        """
                .formatted(namespace, replicas);
    }

    /** By name, as many as there are to be. */
    private List<Pod> pods(String namespace, int count) {
        cluster.await(() -> listed(namespace).size() == count, count + " pods");
        return listed(namespace).stream()
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    private List<Pod> listed(String namespace) {
        return cluster.client().pods().inNamespace(namespace).list().getItems();
    }

    private void awaitSeen(String namespace) {
        running.await(
                "the policy",
                () ->
                        running.service().state() instanceof ViewState.Ready(var view)
                                && view.policy(namespace, "db") != null);
    }

    @Test
    void oneStatefulSetOfAChartHasMastersAndDataNodesInAllZones() {
        cluster.addZones(2);
        String namespace = cluster.namespace();
        // The pods come right behind their policy.
        cluster.apply(
                policy(
                                namespace,
                                """
                                roles: [
                                  {name: masters, members: {ordinals: 0-2}, replication: {factor: 3}, survive: [{lose: {zone: 1}}],
                                   spread: [{domain: zone}],
                                   overrides: {labels: {role: master}, containers: [{name: db, env: [{name: ROLE, value: master}]}]}},
                                  {name: data, members: {ordinals: 3-5}, replication: {factor: 2}, quorum: {read: One, write: One},
                                   overrides: {labels: {role: data}, containers: [{name: db, env: [{name: ROLE, value: data}]}]}}]
                                """
                                        .replaceAll("\\s+", " "))
                        + "---\n"
                        + chart(namespace, 6));

        List<Pod> pods = pods(namespace, 6);

        assertThat(pods)
                .extracting(pod -> pod.getMetadata().getLabels().get("role"))
                .containsExactly("master", "master", "master", "data", "data", "data");
        assertThat(pods.getFirst().getSpec().getContainers().getFirst().getEnv())
                .extracting(variable -> variable.getName() + "=" + variable.getValue())
                .containsExactly("HOME=/data", "ROLE=master");
        assertThat(pods)
                .allSatisfy(pod -> {
                    assertThat(pod.getMetadata().getLabels())
                            .containsEntry("holdfast.dev/policy", "db");
                    assertThat(
                                    pod.getSpec()
                                            .getContainers()
                                            .getFirst()
                                            .getResources()
                                            .getRequests())
                            .containsKey("holdfast.dev/member");
                });
        cluster.await(
                () ->
                        pods(namespace, 6).stream()
                                .allMatch(pod -> pod.getSpec().getNodeName() != null),
                "all are bound");
        List<Pod> bound = pods(namespace, 6);
        assertThat(bound.subList(0, 3))
                .extracting(this::zone)
                .doesNotHaveDuplicates()
                .doesNotContain("none");
    }

    private String zone(Pod pod) {
        return cluster.client()
                .nodes()
                .withName(pod.getSpec().getNodeName())
                .get()
                .getMetadata()
                .getLabels()
                .getOrDefault("topology.kubernetes.io/zone", "none");
    }

    @Test
    void aRequiredSpreadLetsKubeSchedulerPlaceAtMostThatManyInADomain() {
        List.of("p", "q").forEach(zone -> cluster.addNodes(zone, 5));
        for (int max : List.of(1, 2)) {
            String namespace = cluster.namespace();
            cluster.apply(
                    policy(
                            namespace,
                            "roles: [{replication: {factor: 3}, spread: [{domain: zone, max: %d}, {domain: node, mode: Auto}]}]"
                                    .formatted(max)));
            awaitSeen(namespace);
            cluster.apply(
                    chart(namespace, 5)
                            .replace(
                                    "containers:",
                                    "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [p, q]}]}]}}}\n      containers:"));

            cluster.await(
                    () -> counted(namespace, 5).getOrDefault("refused", 0L) == 5 - 2 * max,
                    "the others are refused: " + max);

            assertThat(counted(namespace, 5))
                    .containsEntry("p", (long) max)
                    .containsEntry("q", (long) max);
            TopologySpreadConstraint zones =
                    pods(namespace, 5)
                            .getFirst()
                            .getSpec()
                            .getTopologySpreadConstraints()
                            .getFirst();
            assertThat(zones.getMaxSkew()).isEqualTo(max);
        }
    }

    /** Members by zone, and those that kube-scheduler found no node for. */
    private Map<String, Long> counted(String namespace, int count) {
        return pods(namespace, count).stream()
                .map(pod ->
                        pod.getSpec().getNodeName() != null
                                ? zone(pod)
                                : pod.getStatus().getConditions().stream()
                                                .anyMatch(condition ->
                                                        String.valueOf(condition.getMessage())
                                                                .contains("topology spread"))
                                        ? "refused"
                                        : "waits")
                .collect(Collectors.groupingBy(where -> where, Collectors.counting()));
    }

    @Test
    void aPodThatIsAppliedAgainAndAgainStaysTheSame() {
        String namespace = cluster.namespace();
        cluster.apply(policy(namespace, "roles: [{replication: {factor: 1}}]"));
        awaitSeen(namespace);
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: x, namespace: %s, labels: {app: db}}, spec: {containers: [{name: c, image: i}]}}"
                        .formatted(namespace);

        // TiDB's operator applies its pods so on every look at them.
        assertThat(
                        cluster.kubectlOn(
                                        pod,
                                        "apply",
                                        "--server-side",
                                        "--dry-run=server",
                                        "-o",
                                        "yaml")
                                .output())
                .contains("holdfast.dev/policy: db");
        assertThat(cluster.client().pods().inNamespace(namespace).list().getItems()).isEmpty();
        cluster.kubectlOn(pod, "apply", "--server-side").orThrow();
        Pod first = pods(namespace, 1).getFirst();
        cluster.kubectlOn(pod, "apply", "--server-side").orThrow();
        Pod second = pods(namespace, 1).getFirst();

        assertThat(second.getMetadata().getUid()).isEqualTo(first.getMetadata().getUid());
        assertThat(second.getMetadata().getLabels()).containsEntry("holdfast.dev/policy", "db");
        assertThat(second.getSpec().getTopologySpreadConstraints())
                .isNotEmpty()
                .isEqualTo(first.getSpec().getTopologySpreadConstraints());
        assertThat(second.getSpec().getContainers().getFirst().getResources())
                .isEqualTo(first.getSpec().getContainers().getFirst().getResources());
    }

    @Test
    void aPolicyThatCannotHoldIsRefusedWithItsSentence() {
        String namespace = cluster.namespace();

        CommandResult refused =
                cluster.kubectlOn(
                        policy(namespace, "roles: [{replication: {factor: 2}}]"), "apply");
        CommandResult doubtful =
                cluster.kubectlOn(
                        policy(
                                namespace,
                                "roles: [{replication: {factor: 3}, quorum: {read: One, write: Majority}}]"),
                        "apply",
                        "--dry-run=server");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.toString())
                .contains(
                        "admission webhook \"policies.holdfast.dev\" denied the request: HF6005 spec.roles[0]");
        assertThat(doubtful.toString()).contains("Warning: HF7");
    }
}

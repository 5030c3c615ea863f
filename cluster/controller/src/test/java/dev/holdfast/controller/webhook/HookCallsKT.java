package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which requests make the API server call a webhook. */
final class HookCallsKT extends RunningLeader {
    HookCallsKT(Cluster cluster) {
        super(cluster);
    }

    private void createPod(String namespace, String name, Map<String, String> labels) {
        cluster.client()
                .resource(
                        new PodBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace)
                                .withName(name)
                                .withLabels(labels)
                                .endMetadata()
                                .withNewSpec()
                                .withSchedulerName("nobody")
                                .addNewContainer()
                                .withName("main")
                                .withImage("main")
                                .endContainer()
                                .endSpec()
                                .build())
                .create();
    }

    @Test
    void onlyPodsOfPoliciesCauseACallAndEntriesComeAndGoWithTheirPolicy() {
        String namespace = cluster.namespace();
        apply(policy(namespace, "first", "Enforce"));
        cluster.await(() -> !entries(namespace).isEmpty(), "an entry for the policy");
        apply(
                IntStream.range(1, 50)
                        .mapToObj(i -> policy(namespace, "db-" + i, "Warn"))
                        .collect(Collectors.joining()));
        cluster.await(() -> entries(namespace).size() == 50, "an entry for each policy");

        called.clear();
        IntStream.range(0, 500)
                .parallel()
                .forEach(i -> createPod(namespace, "plain-" + i, Map.of("app", "web")));
        assertThat(called).isEmpty();
        createPod(namespace, "member", Map.of("db", "first"));
        assertThat(called).containsExactly(KEY + "/admission/pods member");

        cluster.kubectl("delete", "dpp", "--all", "-n", namespace).orThrow();
        cluster.await(() -> entries(namespace).isEmpty(), "no entry without its policy");
    }

    @Test
    void policiesThatShareAnEntryCauseTheSameCalls() {
        String many = cluster.namespace();
        String few = cluster.namespace();
        apply(
                policy(few, "own", "Enforce")
                        + IntStream.range(0, SharedEntries.MIN_POLICIES)
                                .mapToObj(i -> policy(many, "db-" + i, "Enforce"))
                                .collect(Collectors.joining()));
        cluster.await(
                () -> String.valueOf(configuration(PODS)).contains("'%s/db-99'".formatted(many)),
                "a shared entry");
        cluster.await(
                () -> {
                    createPod(few, "member-" + UUID.randomUUID(), Map.of("db", "own"));
                    return !called.isEmpty();
                },
                "a call");
        assertThat(entries(many)).isEmpty();

        called.clear();
        createPod(few, "with-labels-of-another-namespace", Map.of("db", "db-7"));
        createPod(many, "plain", Map.of("app", "web"));
        createPod(many, "member", Map.of("db", "db-7"));
        assertThat(called).containsExactly(KEY + "/admission/pods member");
        cluster.kubectl("delete", "--raw=" + Kinds.POLICY.path(many)).orThrow();
    }

    /** Whether a dry run of a merge patch makes the API server call a webhook. */
    private boolean calls(Path user, String namespace, String object, String patch) {
        called.clear();
        cluster.kubectl(
                        user,
                        "patch",
                        object,
                        "-n",
                        namespace,
                        "--dry-run=server",
                        "--type=merge",
                        "-p",
                        patch)
                .orThrow();
        return !called.isEmpty();
    }

    private static String claim(String namespace, String name, String metadata) {
        return """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: %s, namespace: %s, %s}
        spec: {accessModes: [ReadWriteOnce], storageClassName: none, resources: {requests: {storage: 1Gi}}}
        ---
        """
                .formatted(name, namespace, metadata);
    }

    private static String volume(String name, String more) {
        return """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: %s}
        spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}, %s}
        ---
        """
                .formatted(name, more);
    }

    private static String claimRef(String namespace) {
        return "{\"spec\": {\"claimRef\": {\"namespace\": \"%s\", \"name\": \"x\", \"uid\": \"1\"}}}"
                .formatted(namespace);
    }

    @Test
    void onlyTheNewChoiceOfAVolumesNodeCausesACall() {
        String namespace = cluster.namespace();
        String choose =
                "{\"metadata\": {\"annotations\": {\"volume.kubernetes.io/selected-node\": \"n\"}}}";
        String label = "{\"metadata\": {\"labels\": {\"more\": \"x\"}}}";
        String selector =
                "matchLabels: {db: db}, matchExpressions: [{key: tier, operator: NotIn, values: [canary]},"
                        + " {key: role, operator: Exists}, {key: job, operator: DoesNotExist}]";
        apply(
                policy(namespace, "db", "Enforce").replace("matchLabels: {db: db}", selector)
                        + claim(namespace, "member", "labels: {db: db, role: a}")
                        + claim(namespace, "canary", "labels: {db: db, role: a, tier: canary}")
                        + claim(namespace, "plain", "")
                        + claim(
                                namespace,
                                "chosen",
                                "annotations: {volume.kubernetes.io/selected-node: m}")
                        + volume("free", "")
                        + volume(
                                "reserved",
                                "claimRef: {namespace: %s, name: x}".formatted(namespace)));
        Path ours =
                cluster.kubeconfigFor(
                        "system:serviceaccount:holdfast:holdfast", "system:serviceaccounts");
        Path other = cluster.kubeconfig();
        cluster.await(() -> calls(other, namespace, "pvc/member", choose), "a call for the PVC");

        assertThat(calls(other, namespace, "pvc/canary", choose)).isFalse();
        assertThat(calls(other, namespace, "pvc/plain", choose)).isFalse();
        assertThat(calls(other, namespace, "pv/free", claimRef(namespace))).isFalse();
        assertThat(calls(ours, namespace, "pvc/plain", choose)).isTrue();
        assertThat(calls(ours, namespace, "pvc/plain", label)).isFalse();
        assertThat(calls(ours, namespace, "pvc/chosen", label)).isFalse();
        assertThat(calls(ours, namespace, "pv/free", claimRef(namespace))).isTrue();
        assertThat(calls(ours, namespace, "pv/reserved", claimRef(namespace))).isTrue();
        assertThat(calls(ours, namespace, "pv/reserved", label)).isFalse();
        assertThat(calls(ours, namespace, "pv/free", label)).isFalse();
        assertThat(calls(ours, namespace, "pv/free", claimRef("default"))).isFalse();
    }

    /** Whether a user's dry run of a deletion makes the API server call a webhook. */
    private boolean callsOnDelete(String user, String path, String options) throws IOException {
        Path body =
                Files.writeString(
                        Files.createTempFile("options", ".json"),
                        "{\"apiVersion\": \"v1\", \"kind\": \"DeleteOptions\", \"dryRun\": [\"All\"]%s}"
                                .formatted(options));
        called.clear();
        cluster.kubectl(
                        "delete",
                        "--raw",
                        path,
                        "-f",
                        body.toString(),
                        "--as",
                        user,
                        "--as-group=system:masters")
                .orThrow();
        Files.delete(body);
        return !called.isEmpty();
    }

    @Test
    void whatCleansUpCausesNoCallEvenUnderTheNameOfAllControllers() throws IOException {
        String namespace = cluster.namespace();
        String operator = "system:serviceaccount:" + namespace + ":operator";
        String all = "system:kube-controller-manager";
        apply(
                policy(namespace, "db", "Enforce")
                                .replace("  roles:", "  operators: [{name: operator}]\n  roles:")
                        + policy(namespace, "other", "Enforce")
                                .replace("  roles:", "  operators: [{name: other}]\n  roles:"));
        cluster.addNodes(NodeSpec.of(1).labelled(NodeSpec.ZONE, "c"));
        cluster.createStatefulSet(
                StatefulSetSpec.of(namespace, "db", 1)
                        .labelled("db", "db")
                        .labelled(WellKnown.POLICY, "db"));
        cluster.kubectl("rollout", "status", "-n", namespace, "statefulset/db").orThrow();
        cluster.await(
                () ->
                        configurations.coverage().covers(namespace + "/other")
                                && configurations.coverage().covers(namespace + "/db"),
                "entries for both");
        String pods = "/api/v1/namespaces/" + namespace + "/pods";
        var pod = cluster.client().pods().inNamespace(namespace).withName("db-0");
        String asTheGarbageCollector =
                ", \"propagationPolicy\": \"Background\", \"preconditions\": {\"uid\": \"%s\"}"
                        .formatted(pod.get().getMetadata().getUid());

        assertThat(callsOnDelete(all, pods + "/db-0", "")).isTrue();
        assertThat(callsOnDelete(all, pods + "/db-0", asTheGarbageCollector)).isFalse();
        assertThat(callsOnDelete(all, pods, "")).as("a namespace is emptied").isFalse();
        assertThat(callsOnDelete(operator, pods + "/db-0", asTheGarbageCollector)).isTrue();
        assertThat(
                        callsOnDelete(
                                "system:serviceaccount:" + namespace + ":other",
                                pods + "/db-0",
                                ""))
                .isFalse();

        cluster.kubectl(
                        "patch",
                        "-n",
                        namespace,
                        "pod/db-0",
                        "--subresource=status",
                        "-p",
                        // Without a recent time, Kubernetes takes the condition back at
                        // once.
                        """
                        {"status": {"conditions": [{"type": "DisruptionTarget", "status": "True", "lastTransitionTime": "%s"}]}}
                        """
                                .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS)))
                .orThrow();
        assertThat(callsOnDelete(all, pods + "/db-0", "")).as("taint eviction").isFalse();
        assertThat(callsOnDelete(operator, pods + "/db-0", "")).isFalse();
        cluster.kubectl("delete", "dpp,statefulset", "--all", "-n", namespace).orThrow();
    }
}

package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One cluster has the published rules of GKE Autopilot and OpenShift, and AKS's deployment
 * safeguards.
 */
@Thorough
@ControlPlane(scheduler = Scheduler.MANUAL)
final class PlatformsKT {
    private static final String PODS = "mutatingwebhookconfiguration/zz-holdfast-pods";

    private final Cluster cluster;

    PlatformsKT(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void holdfastIsInstalledAndEnforcesUnderTheirRules(@TempDir Path folder) throws IOException {
        cluster.kubectl("create", "namespace", "holdfast").orThrow();
        cluster.kubectl("apply", "-f", "src/test/resources/platforms").orThrow();
        cluster.await(
                () ->
                        cluster.kubectl(
                                        "run",
                                        "plain",
                                        "-n=holdfast",
                                        "--image=db",
                                        "--dry-run=server")
                                .errors()
                                .contains("ValidatingAdmissionPolicy"),
                "the rules are in force");
        Files.writeString(
                folder.resolve("all.yaml"),
                Helm.on(cluster, folder)
                        .run(
                                "template",
                                "holdfast",
                                Manifests.CHART,
                                "-n=holdfast",
                                "--api-versions=security.openshift.io/v1",
                                "--set=scheduler.clientCertificates=false,placeholders.enabled=true,reporters.enabled=true"));
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: [all.yaml]");
        Installed holdfast = Installed.oneOf(cluster, folder.toString(), Holdfast.program());
        cluster.await(
                () -> ownPods().size() == 2,
                "the pods of Holdfast and of its reporter are admitted");
        // The rule about Services sees the first one only a moment after it is made.
        cluster.kubectl("label", "services", "--all", "-n=holdfast", "checked=again").orThrow();

        String closed = cluster.addZones(2).getLast().substring(0, 1);
        cluster.kubectl("cordon", "--selector=topology.kubernetes.io/zone=" + closed).orThrow();
        String namespace = holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        assertThat(
                        Holdfast.condition(
                                        holdfast.policies(namespace).getFirst(), "AdmissionReady")
                                .toString())
                .contains(
                        "HookRefused",
                        "unguarded: the choice among PersistentVolumes",
                        "Autopilot allows no webhook on this resource");
        assertThat(cluster.kubectl("get", PODS, "-o=jsonpath={.webhooks[*].name}").output())
                .contains("bindings.holdfast.dev", "claims.holdfast.dev")
                .doesNotContain("volumes");
        holdfast.awaitSettledPath();
        exclude("kube-system");
        String version =
                cluster.kubectl("get", PODS, "-o=jsonpath={.metadata.generation}").output();

        StatefulSet set =
                cluster.createStatefulSet(
                        holdfast.members(namespace, 3)
                                .parallel()
                                .requesting("cpu", "100m")
                                .requesting("memory", "1Gi"));
        cluster.await(
                () -> ownPods().stream().anyMatch(name -> name.contains("placeholder")),
                "a placeholder is admitted");
        cluster.kubectl("uncordon", "--selector=topology.kubernetes.io/zone=" + closed).orThrow();
        cluster.in(namespace).awaitServing(3);
        assertThat(holdfast.membersByZone(set)).hasSize(3);
        // A kubelet shows by this field that it can resize.
        cluster.in(namespace)
                .kubectl(
                        "patch",
                        "pod",
                        "db-0",
                        "--subresource=status",
                        "--type=json",
                        "-p=[{op: add, path: /status/containerStatuses/0/resources, value: {}}]")
                .orThrow();
        // As Strimzi resizes a pod: it replaces all resources of a container.
        cluster.in(namespace)
                .kubectl(
                        "patch",
                        "pod",
                        "db-0",
                        "--subresource=resize",
                        "--type=json",
                        "-p=[{op: replace, path: /spec/containers/0/resources, value: {requests: {cpu: 200m, memory: 1Gi}, limits: {cpu: 200m, memory: 1Gi}}}]")
                .orThrow();
        cluster.setPodReady(namespace, "db-1", false);
        assertThat(holdfast.tryEviction(namespace, "db-0").errors()).contains("HF4001");

        exclude(namespace);
        holdfast.awaitStatus(namespace, "leaves this namespace out");
        holdfast.awaitCondition(namespace, "Ready", false);
        assertThat(cluster.kubectl("get", PODS, "-o=jsonpath={.metadata.generation}").output())
                .as("Holdfast has not written it again")
                .isEqualTo(Integer.toString(Integer.parseInt(version) + 1));
    }

    private List<String> ownPods() {
        return cluster.kubectl("get", "pods", "-n=holdfast", "-o=name").output().lines().toList();
    }

    /** As a platform keeps webhooks from a namespace. */
    private void exclude(String namespace) {
        cluster.kubectl(
                        "patch",
                        PODS,
                        "--type=json",
                        "-p=[{op: add, path: /webhooks/0/namespaceSelector/matchExpressions/-, value: {key: kubernetes.io/metadata.name, operator: NotIn, values: [%s]}}]"
                                .formatted(namespace))
                .orThrow();
    }
}

package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast move}, {@code park} and {@code unpark}, and the marks for autoscalers. */
@Tag("full")
@ControlPlane
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MoveKT extends GuardedCluster {
    private static final String TRUST = "--trust-new-volumes";
    private static final String KARPENTER = "karpenter.sh/do-not-disrupt";
    private static final String AUTOSCALER = "cluster-autoscaler.kubernetes.io/safe-to-evict";
    private static final Duration SOON = Duration.ofSeconds(60);

    MoveKT(Cluster cluster, @TempDir Path folder) {
        super(
                cluster,
                folder,
                () ->
                        Helm.on(cluster, folder)
                                .run(
                                        "install",
                                        "holdfast",
                                        Helm.CHART,
                                        "--namespace=holdfast",
                                        "--create-namespace",
                                        "--set=markForAutoscalers=true"));
    }

    private Run holdfast(String... command) {
        return holdfast(cluster.kubeconfig(), command);
    }

    private static Run holdfast(Path kubeconfig, String... command) {
        return Run.of(
                Stream.concat(
                                Stream.of(command),
                                Stream.of("--kubeconfig=" + kubeconfig, "--timeout=90s"))
                        .toArray(String[]::new));
    }

    private static String succeeded(Run run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out().replaceAll("\\s+", " ");
    }

    private Pod pod(String namespace, String name) {
        return cluster.client().pods().inNamespace(namespace).withName(name).require();
    }

    private String claims(String namespace) {
        return in(namespace, "get", "pvc", "-o=jsonpath={.items[*].metadata.uid}").output();
    }

    private String awaitStatus(String namespace, String text) {
        String[] safe = {""};
        cluster.await(
                () -> {
                    safe[0] =
                            in(
                                            namespace,
                                            "get",
                                            "dpp/db",
                                            "-o=jsonpath={.status.conditions[?(@.type=='Safe')]}")
                                    .output();
                    return safe[0].contains(text);
                },
                SOON,
                "the status says " + text);
        return safe[0];
    }

    /** Two members in one zone, as after a long loss of zone c. Returns the one to move. */
    private String packed(String namespace, StatefulSetSpec members) {
        cluster.kubectl("cordon", "-l", "topology.kubernetes.io/zone=c").orThrow();
        patchWait(namespace, "1s");
        cluster.createStatefulSet(members);
        awaitReady(namespace, 3);
        patchWait(namespace, "10m");
        cluster.kubectl("uncordon", "-l", "topology.kubernetes.io/zone=c").orThrow();
        String command = "holdfast move " + namespace + "/";
        String status = awaitStatus(namespace, command);
        return status.substring(status.indexOf(command) + command.length()).substring(0, 4);
    }

    private void patchWait(String namespace, String time) {
        in(
                        namespace,
                        "patch",
                        "dpp/db",
                        "--type=merge",
                        "-p={\"spec\":{\"maxWait\":\"" + time + "\"}}")
                .orThrow();
    }

    @Test
    void aMemberOnAZonalDiskLeavesAPackedZoneOnceTheOthersCanFillIt() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        String name =
                packed(
                        namespace,
                        members(namespace, "db", 3).parallel().claiming("data", "disks", "1Gi"));
        String member = namespace + "/" + name;
        String before = claims(namespace);

        assertThat(holdfast("move", member, "--yes").err()).contains("less than a day old", TRUST);
        assertThat(succeeded(holdfast("move", member, TRUST, "--dry-run")))
                .contains("data-" + name + ": volume ", "1Gi, in zone ", "reclaim policy");
        assertThat(holdfast("move", member, TRUST).err()).contains("add --yes");
        cluster.kubectl("create", "clusterrole", "looks", "--verb=get,list", "--resource=*.*")
                .orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        "looks",
                        "--clusterrole=looks",
                        "--user=guest")
                .orThrow();
        assertThat(holdfast(cluster.kubeconfigFor("guest"), "move", member, TRUST, "--yes").err())
                .contains("you may not patch statefulsets, delete persistentvolumeclaims");
        cluster.setPodReady(namespace, name.equals("db-2") ? "db-1" : "db-2", false);
        Run refused = holdfast("move", member, TRUST, "--yes");
        assertThat(refused.exitCode()).as(refused.err()).isOne();
        assertThat(claims(namespace)).isEqualTo(before);
        cluster.setPodReady(namespace, name.equals("db-2") ? "db-1" : "db-2", true);
        awaitReady(namespace, 3);

        assertThat(succeeded(holdfast("move", member, TRUST, "--yes")))
                .contains(member + " runs on c");

        awaitStatus(namespace, "GoalsHold");
        assertThat(claims(namespace)).isNotEqualTo(before);
        assertThat(in(namespace, "get", "sts/db", "-o=jsonpath={.metadata.annotations}").output())
                .doesNotContain("holdfast.dev");
        assertThat(holdfast("move", member, "--yes").err()).contains("no other place is better");
    }

    @Test
    void aMemberWhoseDataFollowsIsEvicted() {
        String namespace = namespaceWithPolicy(ONE_EACH + ", volume: {copies: 0}");
        String name = packed(namespace, members(namespace, "db", 3));

        assertThat(succeeded(holdfast("move", name, "-n", namespace)))
                .contains(name + " runs on c");
    }

    @Test
    void aPendingMemberWhoseNodeIsGoneGetsANewVolume() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        String doomed = cluster.addNodes("d", 1).getFirst();
        cluster.addStorageClass("local");
        Stream.of(firstOfZones.get(0), firstOfZones.get(1), doomed)
                .forEach(node -> cluster.addVolume(disk(node)));
        var set =
                cluster.createStatefulSet(
                        members(namespace, "db", 3).claiming("data", "local", "1Gi"));
        String name =
                cluster.awaitPlacement(set, SOON).entrySet().stream()
                        .filter(at -> at.getValue().equals(doomed))
                        .findFirst()
                        .orElseThrow()
                        .getKey();
        awaitReady(namespace, 3);
        cluster.kubectl("delete", "node", doomed).orThrow();
        in(namespace, "delete", "pod", name, "--force").orThrow();
        awaitStatus(namespace, "holdfast move " + namespace + "/" + name);

        assertThat(holdfast("move", namespace + "/" + name, TRUST, "--yes").err())
                .contains("add a PersistentVolume");
        cluster.addVolume(disk(firstOfZones.get(2)));

        assertThat(succeeded(holdfast("move", namespace + "/" + name, TRUST, "--yes")))
                .contains(name + " runs on c");
    }

    private static LocalVolume disk(String node) {
        return LocalVolume.on(node, "disk-" + node, "local", "1Gi");
    }

    private Map<String, String> marks(String namespace, String name) {
        Map<String, String> marks = pod(namespace, name).getMetadata().getAnnotations();
        marks.keySet().retainAll(List.of(KARPENTER, AUTOSCALER));
        return marks;
    }

    @Test
    void whileAMemberIsParkedTheOthersAreMarkedAndOnlyOurMarksGo() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        cluster.createStatefulSet(
                members(namespace, "db", 3).parallel().claiming("data", "disks", "1Gi"));
        awaitReady(namespace, 3);
        String before = claims(namespace);
        cluster.await(
                () ->
                        in(
                                        namespace,
                                        "get",
                                        "pods",
                                        "-l",
                                        "holdfast.dev/autoscaler-marks",
                                        "-o=name")
                                .output()
                                .isBlank(),
                SOON,
                "nobody is marked");
        in(namespace, "annotate", "pod/db-0", KARPENTER + "=true").orThrow();

        assertThat(succeeded(holdfast("park", namespace + "/db-1"))).contains("db-1 is parked");

        assertThat(holdfast("park", namespace + "/db-2").err())
                .contains("HF4001", "holdfast unpark");
        Map<String, String> both = Map.of(KARPENTER, "true", AUTOSCALER, "false");
        cluster.await(
                () ->
                        marks(namespace, "db-0").equals(both)
                                && marks(namespace, "db-2").equals(both),
                SOON,
                "the others are marked");
        assertThat(marks(namespace, "db-1")).isEmpty();
        in(namespace, "annotate", "pod/db-2", AUTOSCALER + "-").orThrow();
        in(namespace, "annotate", "pod/db-2", AUTOSCALER + "=false").orThrow();
        awaitStatus(namespace, "holdfast unpark " + namespace + "/db-1");

        assertThat(succeeded(holdfast("unpark", namespace + "/db-1"))).contains("db-1 runs on");

        assertThat(claims(namespace)).isEqualTo(before);
        cluster.await(
                () ->
                        marks(namespace, "db-0").equals(Map.of(KARPENTER, "true"))
                                && marks(namespace, "db-2").equals(Map.of(AUTOSCALER, "false")),
                SOON,
                "only the marks of people are left");
    }
}

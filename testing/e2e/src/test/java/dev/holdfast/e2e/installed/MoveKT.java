package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code holdfast move}, {@code park} and {@code unpark}, and the hints for autoscalers. */
@SharedInstallation
final class MoveKT {
    private static final String KARPENTER = "karpenter.sh/do-not-disrupt";
    private static final String AUTOSCALER = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    private final Cluster cluster;
    private final Installed holdfast;
    private final List<String> nodes;

    MoveKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.nodes = cluster.addZones(2);
        cluster.addZonalDisks("disks", Duration.ZERO);
    }

    private Run run(String... command) {
        return run(cluster.kubeconfig(), command);
    }

    private static Run run(Path kubeconfig, String... command) {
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

    private String claims(String namespace) {
        return cluster.in(namespace)
                .kubectl("get", "pvc", "-o=jsonpath={.items[*].metadata.uid}")
                .output();
    }

    /** Two members in one zone, as after a long loss of zone c. Returns the one to move. */
    private String packed(String namespace, StatefulSetSpec members) {
        cluster.kubectl("cordon", "-l", "topology.kubernetes.io/zone=c").orThrow();
        holdfast.patchSpec(namespace, "'maxWait': '1s'");
        cluster.createStatefulSet(members);
        cluster.in(namespace).awaitServing(3);
        holdfast.patchSpec(namespace, "'maxWait': '10m'");
        cluster.kubectl("uncordon", "-l", "topology.kubernetes.io/zone=c").orThrow();
        String command = "holdfast move " + namespace + "/";
        String status = holdfast.awaitStatus(namespace, command).toString();
        return status.substring(status.indexOf(command) + command.length()).substring(0, 4);
    }

    @Test
    void aMemberOnAZonalDiskLeavesAPackedZoneOnceTheOthersCanFillIt() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        String name =
                packed(
                        namespace,
                        holdfast.members(namespace, 3).parallel().claiming("data", "disks", "1Gi"));
        String member = namespace + "/" + name;
        String before = claims(namespace);

        assertThat(run("move", member, "--yes").err())
                .contains("less than a day old", "--trust " + namespace + "/");
        assertThat(succeeded(run("move", member, trust(namespace), "--dry-run")))
                .contains("data-" + name + ": volume ", "1Gi, in zone ", "reclaim policy");
        assertThat(run("move", member, trust(namespace)).err()).contains("add --yes");
        cluster.kubectl("create", "clusterrole", "looks", "--verb=get,list", "--resource=*.*")
                .orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        "looks",
                        "--clusterrole=looks",
                        "--user=guest")
                .orThrow();
        assertThat(
                        run(
                                        cluster.kubeconfigFor("guest"),
                                        "move",
                                        member,
                                        trust(namespace),
                                        "--yes")
                                .err())
                .contains(
                        "you may not patch statefulsets in namespace ",
                        "delete persistentvolumeclaims");
        cluster.setPodReady(namespace, name.equals("db-2") ? "db-1" : "db-2", false);
        Run refused = run("move", member, trust(namespace), "--yes");
        assertThat(refused.exitCode()).as(refused.err()).isOne();
        assertThat(claims(namespace)).isEqualTo(before);
        cluster.setPodReady(namespace, name.equals("db-2") ? "db-1" : "db-2", true);
        cluster.in(namespace).awaitServing(3);

        assertThat(succeeded(run("move", member, trust(namespace), "--yes")))
                .contains(member + " runs on c");

        holdfast.awaitStatus(namespace, "GoalsHold");
        assertThat(claims(namespace)).isNotEqualTo(before);
        assertThat(
                        cluster.in(namespace)
                                .kubectl("get", "sts/db", "-o=jsonpath={.metadata.annotations}")
                                .output())
                .doesNotContain("holdfast.dev");
        assertThat(run("move", member, "--yes").err()).contains("no other place is better");
    }

    @Test
    @Thorough
    void aMemberOfAnOrderedStatefulSetGetsANewDiskWithoutACordonAndAfterACrash() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        String name =
                packed(namespace, holdfast.members(namespace, 3).claiming("data", "disks", "1Gi"));
        String member = namespace + "/" + name;
        String before = claims(namespace);
        assertThat(run("park", member).err()).contains("starts its pods in order");

        // A finalizer keeps the PVC, so the command gives up while it holds the member.
        String claim = "pvc/data-" + name;
        cluster.in(namespace)
                .kubectl(
                        "patch",
                        claim,
                        "--type=merge",
                        "-p={\"metadata\": {\"finalizers\": [\"example.org/kept\"]}}")
                .orThrow();
        assertThat(
                        Run.of(
                                        "move",
                                        member,
                                        trust(namespace),
                                        "--yes",
                                        "--timeout=20s",
                                        "--kubeconfig=" + cluster.kubeconfig())
                                .err())
                .contains("is still being deleted");
        assertThat(holdfast.awaitStatus(namespace, "HeldByMove").toString())
                .contains("run it again: holdfast move " + member);
        cluster.in(namespace)
                .kubectl(
                        "patch", claim, "--type=merge", "-p={\"metadata\": {\"finalizers\": null}}")
                .orThrow();

        assertThat(succeeded(run("move", member, "--yes"))).contains(member + " runs on c");
        assertThat(holdfast.awaitStatus(namespace, "GoalsHold").toString())
                .doesNotContain("HeldByMove");
        assertThat(claims(namespace)).isNotEqualTo(before);
    }

    @Test
    @Tag("full")
    void aMemberWhoseDataFollowsIsEvicted() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH + ", volume: {copies: 0}");
        String name = packed(namespace, holdfast.members(namespace, 3));

        assertThat(succeeded(run("move", name, "-n", namespace))).contains(name + " runs on c");
    }

    @Test
    @Tag("full")
    void aPendingMemberWhoseNodeIsGoneGetsANewVolume() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        String doomed = cluster.addNodes("d", 1).getFirst();
        cluster.addStorageClass("local");
        Stream.of(nodes.get(0), nodes.get(2), doomed)
                .forEach(node -> cluster.addVolume(disk(node)));
        var set =
                cluster.createStatefulSet(
                        holdfast.members(namespace, 3).claiming("data", "local", "1Gi"));
        String name =
                cluster.awaitPlacement(set).entrySet().stream()
                        .filter(at -> at.getValue().equals(doomed))
                        .findFirst()
                        .orElseThrow()
                        .getKey();
        cluster.in(namespace).awaitServing(3);
        cluster.kubectl("delete", "node", doomed).orThrow();
        cluster.in(namespace).deletePod(name, "--force");
        holdfast.awaitStatus(namespace, "holdfast move " + namespace + "/" + name);

        assertThat(run("move", namespace + "/" + name, trust(namespace), "--yes").err())
                .contains("add a PersistentVolume");
        cluster.addVolume(disk(nodes.get(4)));

        assertThat(succeeded(run("move", namespace + "/" + name, trust(namespace), "--yes")))
                .contains(name + " runs on c");
    }

    private static LocalVolume disk(String node) {
        return LocalVolume.on(node, "disk-" + node, "local", "1Gi");
    }

    private static Map<String, String> marks(Pod pod) {
        Map<String, String> marks = new HashMap<>(pod.getMetadata().getAnnotations());
        marks.keySet().retainAll(List.of(KARPENTER, AUTOSCALER));
        return marks;
    }

    private void awaitMarks(String namespace, String name, Map<String, String> expected) {
        cluster.in(namespace)
                .awaitPod(name, pod -> marks(pod).equals(expected), "has the marks " + expected);
    }

    @Test
    void whileAMemberIsParkedTheOthersAreMarkedAndOnlyOurMarksGo() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        cluster.createStatefulSet(
                holdfast.members(namespace, 3).parallel().claiming("data", "disks", "1Gi"));
        cluster.in(namespace).awaitServing(3);
        String before = claims(namespace);
        cluster.in(namespace)
                .awaitPods(
                        pods -> pods.stream().allMatch(pod -> marks(pod).isEmpty()),
                        "nobody is marked");
        cluster.in(namespace).kubectl("annotate", "pod/db-0", KARPENTER + "=true").orThrow();

        assertThat(succeeded(run("park", namespace + "/db-1"))).contains("db-1 is parked");

        assertThat(run("park", namespace + "/db-2").err()).contains("HF4001", "holdfast unpark");
        Map<String, String> both = Map.of(KARPENTER, "true", AUTOSCALER, "false");
        awaitMarks(namespace, "db-0", both);
        awaitMarks(namespace, "db-2", both);
        assertThat(blockingKured(cluster.in(namespace).pod("db-2"))).contains("db-2");
        assertThat(marks(cluster.in(namespace).pod("db-1"))).isEmpty();
        cluster.in(namespace).kubectl("annotate", "pod/db-2", AUTOSCALER + "-").orThrow();
        cluster.in(namespace).kubectl("annotate", "pod/db-2", AUTOSCALER + "=false").orThrow();
        holdfast.awaitStatus(namespace, "holdfast unpark " + namespace + "/db-1");

        assertThat(succeeded(run("unpark", namespace + "/db-1"))).contains("db-1 runs on");

        assertThat(claims(namespace)).isEqualTo(before);
        awaitMarks(namespace, "db-0", Map.of(KARPENTER, "true"));
        awaitMarks(namespace, "db-2", Map.of(AUTOSCALER, "false"));
        assertThat(blockingKured(cluster.in(namespace).pod("db-2"))).doesNotContain("db-2");
    }

    /** The pods on the node of this one that kured lists with the selector of the manual. */
    private String blockingKured(Pod pod) {
        return cluster.in(pod.getMetadata().getNamespace())
                .kubectl(
                        "get",
                        "pods",
                        "-o=name",
                        "--selector=holdfast.dev/autoscaler-marks",
                        "--field-selector=status.phase!=Succeeded,status.phase!=Failed,status.phase!=Unknown,spec.nodeName="
                                + pod.getSpec().getNodeName())
                .orThrow()
                .output();
    }

    private static String trust(String namespace) {
        return "--trust=" + namespace + "/db";
    }
}

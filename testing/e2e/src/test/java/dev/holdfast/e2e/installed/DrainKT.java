package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast drain} as a process, with Holdfast as it is installed. */
@SharedInstallation
final class DrainKT extends DrainFixture {
    private static final String ZONE = "topology.kubernetes.io/zone";

    /** Two pods on two nodes, which take a while to start. */
    private static final String INGRESS =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: ingress}
            spec:
              replicas: 2
              selector: {matchLabels: {app: ingress}}
              template:
                metadata: {labels: {app: ingress}, annotations: {holdfast.dev/ready-after: 3s}}
                spec: {containers: [{name: main, image: ingress, ports: [{containerPort: 80, hostPort: 80}]}]}
            """;

    /** A drain may not change the taints of one node. */
    private static final String FIXED_TAINTS =
"""
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: fixed-taints}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [nodes]}]
  validations:
  - expression: object.metadata.uid != '%s' || object.spec.?taints == oldObject.spec.?taints || request.options.?fieldManager.orValue('') != 'holdfast-drain'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: fixed-taints}
spec: {policyName: fixed-taints, validationActions: [Deny]}
""";

    DrainKT(Cluster cluster, @TempDir Path work) {
        super(cluster, work);
    }

    @Test
    void zonesGoOneAfterTheOtherAndEveryMemberReturnsToItsOwn() throws Exception {
        String namespace =
                holdfast.namespaceWithRole(
                        "replication: {factor: 9}, quorum: {read: 6, write: 6}, survive: [{lose: {node: 1}}]");
        StatefulSet set = running(holdfast.members(namespace, "db", 9).parallel(), namespace, 9);
        Map<String, String> before = Outages.zones(cluster, namespace);
        assertThat(holdfast.membersByZone(set).values()).containsExactly(3L, 3L, 3L);

        try (Outages outages = new Outages(cluster, namespace)) {
            String output = drain("--all").endsWith(0);

            assertThat(output)
                    .contains("Done: 9 nodes in 3 waves")
                    .doesNotContain("to move it back");
            assertThat(outages.seen).isEmpty();
        }
        assertThat(Outages.zones(cluster, namespace)).isEqualTo(before);
        assertThat(rebooted()).containsExactlyInAnyOrderElementsOf(names());
        assertNothingIsLeft();
    }

    @Test
    @Tag("full")
    void membersWithoutAPolicyAreMovedBack() throws Exception {
        String namespace = cluster.namespace();
        StatefulSet set = running(StatefulSetSpec.of(namespace, "db", 9).parallel(), namespace, 9);
        cluster.in(namespace)
                .kubectl("annotate", "statefulset/db", "holdfast.dev/data=majority")
                .orThrow();
        assertThat(holdfast.membersByZone(set).values()).containsExactly(3L, 3L, 3L);

        String output = drain("-l", ZONE + "=a").endsWith(0);

        assertThat(output).contains("to move it back");
        assertThat(holdfast.membersByZone(set).values()).containsExactly(3L, 3L, 3L);
        assertNothingIsLeft();
    }

    @Test
    void aWorkloadWhosePodsAreInOneWaveKeepsOneOfThemReady() throws Exception {
        String namespace = cluster.namespace();
        List<String> wave = names().subList(0, 2);
        String others =
                "--selector=kubernetes.io/hostname notin (%s)".formatted(String.join(",", wave));
        cluster.kubectl("cordon", others).orThrow();
        cluster.in(namespace).apply(INGRESS);
        cluster.in(namespace).awaitServing(2);
        cluster.kubectl("uncordon", others).orThrow();

        try (var serving = new FewestServing(cluster, namespace)) {
            drain(wave.get(0), wave.get(1)).endsWith(0);

            assertThat(serving.fewest()).isOne();
        }
        assertThat(rebooted()).containsExactlyInAnyOrderElementsOf(wave);
    }

    @Test
    void afterAKillTheSameCommandGoesOnAndRebootsEachNodeOnce() throws Exception {
        List<String> three = firstOfZones;
        Files.createFile(work.resolve("block-" + three.get(1)));
        String[] arguments = {"--max=1", three.get(0), three.get(1), three.get(2)};
        Draining first = drain(arguments);
        awaitFile("blocked-" + three.get(1), first);
        List<ProcessHandle> commands = first.process().descendants().toList();
        first.process().destroyForcibly().waitFor();
        commands.forEach(ProcessHandle::destroyForcibly);
        assertThat(cordoned()).containsExactly(three.get(1));
        assertThat(
                        cluster.client()
                                .nodes()
                                .withName(three.get(1))
                                .get()
                                .getMetadata()
                                .getAnnotations())
                .containsEntry("karpenter.sh/do-not-disrupt", "true");
        Files.delete(work.resolve("block-" + three.get(1)));

        String output = drain(arguments).endsWith(0);

        assertThat(output).contains("goes on where it stopped");
        assertThat(rebooted()).containsExactlyInAnyOrderElementsOf(three);
        assertNothingIsLeft();
    }

    @Test
    @Tag("full")
    void aCordonOfSomebodyElseStaysAndASecondDrainWaits() throws Exception {
        String before = firstOfZones.get(0);
        String during = firstOfZones.get(1);
        String other = firstOfZones.get(2);
        cluster.kubectl("cordon", before).orThrow();
        Files.createFile(work.resolve("block-" + during));
        Draining first = drain(before, during);
        awaitFile("blocked-" + during, first);
        cluster.kubectl("uncordon", during).orThrow();
        cluster.kubectl("cordon", during).orThrow();
        Draining second = drain(other);
        cluster.await(
                () -> second.output().contains("Waiting for the drain on"),
                Duration.ofSeconds(120),
                "the second drain waits");
        assertThat(cordoned()).doesNotContain(other);

        Files.delete(work.resolve("block-" + during));

        assertThat(first.endsWith(0))
                .contains("Still cordoned by somebody else: " + before + ", " + during);
        second.endsWith(0);
        assertThat(cordoned()).containsExactly(before, during);
    }

    private static boolean hasTaintOfCordon(Node node) {
        return node.getSpec().getTaints().stream()
                .anyMatch(taint -> taint.getKey().endsWith("/unschedulable"));
    }

    @Test
    void theCordonsTaintGoesWithTheUncordonUnlessAPolicyForbidsThat() throws Exception {
        String free = names().get(0);
        String fixed = names().get(1);
        cluster.kubectl("taint", "node", free, "dedicated=db:NoSchedule").orThrow();
        cluster.apply(FIXED_TAINTS.formatted(nodes().get(1).getMetadata().getUid()));
        cluster.await(
                () ->
                        cluster.kubectl(
                                        "taint",
                                        "node",
                                        fixed,
                                        "a=b:NoSchedule",
                                        "--dry-run=server",
                                        "--field-manager=holdfast-drain")
                                .errors()
                                .contains("fixed-taints"),
                Duration.ofSeconds(30),
                "the policy applies");
        Set<String> lagging = ConcurrentHashMap.newKeySet();

        Watcher<Node> watcher =
                new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, Node node) {
                        if (node.getSpec().getUnschedulable() == null && hasTaintOfCordon(node)) {
                            lagging.add(node.getMetadata().getName());
                        }
                    }

                    @Override
                    public void onClose(WatcherException cause) {}
                };

        try (var _ = cluster.client().nodes().watch(watcher)) {
            Files.createFile(work.resolve("block-" + free));
            Draining run = drain(free, fixed);
            cluster.await(
                    () -> nodes().stream().limit(2).allMatch(DrainKT::hasTaintOfCordon),
                    "both nodes have the taint");
            Files.delete(work.resolve("block-" + free));
            run.endsWith(0);
            cluster.await(() -> lagging.contains(fixed), "the watch shows the plain uncordon");
        } finally {
            cluster.kubectl(
                            "delete",
                            "validatingadmissionpolicybinding,validatingadmissionpolicy",
                            "fixed-taints")
                    .orThrow();
        }

        assertThat(lagging).doesNotContain(free);
        assertThat(nodes().getFirst().getSpec().getTaints())
                .extracting(taint -> taint.getKey())
                .containsExactly("dedicated");
        assertNothingIsLeft();
    }

    @Test
    void aCommandThatFailsEndsTheDrainAndNamesTheCordonedNode() throws Exception {
        String failing = firstOfZones.getFirst();
        Files.createFile(work.resolve("fail-" + failing));

        String output = drain("--max=1", failing, firstOfZones.getLast()).endsWith(1);

        assertThat(output)
                .contains("[" + failing + "] no such host")
                .contains("holdfast: the command for " + failing + " failed with exit code 3")
                .contains("Still cordoned: " + failing);
        assertThat(cordoned()).containsExactly(failing);
        assertThat(rebooted()).isEmpty();
    }

    @Test
    @Tag("full")
    void anApiServerThatIsAwayIsWaitedFor() throws Exception {
        String node = firstOfZones.getFirst();
        Files.createFile(work.resolve("block-" + node));
        Draining run = drain(node);
        awaitFile("blocked-" + node, run);

        cluster.stop(Component.API_SERVER);
        try {
            cluster.await(
                    () -> run.output().contains("Waiting for the API server"),
                    Duration.ofSeconds(60),
                    "the drain says that it waits");
        } finally {
            cluster.start(Component.API_SERVER);
        }
        Files.delete(work.resolve("block-" + node));

        run.endsWith(0);
        assertNothingIsLeft();
    }

    @Test
    @Tag("full")
    void aReplacedNodeIsDoneWhenAnotherHasTakenItsPlace() throws Exception {
        String old = cluster.addNodes("d", 1).getFirst();
        Files.createFile(work.resolve("replace-" + old));
        Draining run = drain("--replace", "-l", ZONE + "=d");
        cluster.await(
                () -> run.output().contains("for new nodes") || !run.process().isAlive(),
                Duration.ofSeconds(120),
                "the drain waits for a new node");

        String fresh = cluster.addNodes("d", 1).getFirst();
        try {
            assertThat(run.endsWith(0)).contains("Gone: " + old).doesNotContain("fewer nodes");
            assertThat(rebooted()).containsExactly(old);
            assertNothingIsLeft();
        } finally {
            cluster.kubectl("delete", "node", fresh).orThrow();
        }
    }
}

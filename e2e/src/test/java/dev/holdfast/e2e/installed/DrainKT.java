package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast drain} as a process, with Holdfast as it is installed. */
@SharedInstallation
final class DrainKT {
    private static final String ZONE = "topology.kubernetes.io/zone";

    /**
     * Notes the node, and gives it a new bootID as a reboot does. Files make it fail, block or
     * delete the node.
     */
    private static final String REBOOT =
            """
            cd "$1"
            test "$2" = "$HOLDFAST_NODE" || exit 9
            test -e "fail-$2" && echo "no such host" && exit 3
            while test -e "block-$2"; do touch "blocked-$2"; sleep 0.1; test -e abort && exit 1; done
            echo "$2" >>rebooted
            test -e "replace-$2" && exec "$KUBECTL" delete node "$2"
            "$KUBECTL" patch node "$2" --subresource=status -p '{"status":{"nodeInfo":{"bootID":"'$$'"}}}'
            """;

    /** Prints the token of a file, which expires at once. */
    private static final String PLUGIN =
            """
            token=$(cat "$1") || exit 1
            echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "'$token'", "expirationTimestamp": "'$(date -u +%FT%TZ)'"}}'
            """;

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

    private final List<Process> started = new ArrayList<>();
    private final Cluster cluster;
    private final Installed holdfast;
    private final List<String> firstOfZones;
    private final Path work;

    DrainKT(Cluster cluster, @TempDir Path work) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.work = work;
        List<String> nodes = cluster.addZones(3);
        this.firstOfZones = List.of(nodes.get(0), nodes.get(3), nodes.get(6));
    }

    @BeforeEach
    void everyNodeHasABootId() throws IOException {
        Files.writeString(work.resolve("reboot.sh"), REBOOT);
        Files.createFile(work.resolve("rebooted"));
        for (Node node : nodes()) {
            cluster.client()
                    .nodes()
                    .withName(node.getMetadata().getName())
                    .subresource("status")
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"status\":{\"nodeInfo\":{\"bootID\":\"first\"}}}");
        }
    }

    @AfterEach
    void leaveNothing() throws IOException {
        Files.writeString(work.resolve("abort"), "");
        started.forEach(Process::destroyForcibly);
        cluster.client().leases().inNamespace("kube-system").withName("holdfast-drain").delete();
    }

    private record Draining(Process process, Path log) {
        String output() {
            try {
                return Files.readString(log);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        String endsWith(int code) throws InterruptedException {
            assertThat(process.waitFor(200, TimeUnit.SECONDS)).as(output()).isTrue();
            assertThat(process.exitValue()).as(output()).isEqualTo(code);
            return output();
        }
    }

    private Draining drain(String... arguments) throws IOException {
        return drain(cluster.kubeconfig(), arguments);
    }

    private Draining drain(Path kubeconfig, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(Holdfast.program());
        command.addAll(List.of("drain", "--timeout=90s", "--kubeconfig=" + kubeconfig));
        command.addAll(List.of(arguments));
        command.addAll(
                List.of("--", "sh", work.resolve("reboot.sh").toString(), work.toString(), "{}"));
        Path log = Files.createTempFile(work, "drain", ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("KUBECONFIG", cluster.kubeconfig().toString());
        builder.environment().put("KUBECTL", cluster.kubectlProgram());
        started.add(builder.start());
        return new Draining(started.getLast(), log);
    }

    private List<Node> nodes() {
        return cluster.client().nodes().list().getItems();
    }

    private List<String> names() {
        return nodes().stream().map(node -> node.getMetadata().getName()).toList();
    }

    private List<String> cordoned() {
        return nodes().stream()
                .filter(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable()))
                .map(node -> node.getMetadata().getName())
                .toList();
    }

    private List<String> rebooted() throws IOException {
        return Files.readAllLines(work.resolve("rebooted"));
    }

    private void assertNothingIsLeft() {
        assertThat(cordoned()).isEmpty();
        assertThat(cluster.kubectl("get", "nodes", "-o=json").output())
                .doesNotContain("holdfast.dev/drain", "do-not-disrupt", "scale-down-disabled");
        assertThat(cluster.kubectl("get", "leases", "-n", "kube-system").output())
                .doesNotContain("holdfast-drain");
    }

    private StatefulSet running(StatefulSetSpec spec, String namespace, int members) {
        StatefulSet set = cluster.createStatefulSet(spec);
        cluster.in(namespace).awaitServing(members);
        return set;
    }

    private void awaitFile(String name, Draining run) {
        cluster.await(
                () -> Files.exists(work.resolve(name)) || !run.process.isAlive(),
                Duration.ofSeconds(120),
                name + " is there");
        assertThat(work.resolve(name)).as(run.output()).exists();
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
        List<ProcessHandle> commands = first.process.descendants().toList();
        first.process.destroyForcibly().waitFor();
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
                () -> run.output().contains("for new nodes") || !run.process.isAlive(),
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

    /** Gives a new user the ClusterRole of these. */
    private Path userWith(String user, String roles) {
        cluster.apply(roles);
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        user,
                        "--clusterrole=holdfast-drain",
                        "--user=" + user)
                .orThrow();
        return cluster.kubeconfigFor(user);
    }

    private void grantLease(String user) {
        cluster.kubectl(
                        "create",
                        "rolebinding",
                        user,
                        "-n",
                        "kube-system",
                        "--role=holdfast-drain",
                        "--user=" + user)
                .orThrow();
    }

    @Test
    void theRolesOfAnEarlierReleaseEmptyANodeWithAllMembersOfADatabase() throws Exception {
        String node = firstOfZones.getFirst();
        String namespace = cluster.namespace();
        cluster.kubectl("cordon", "--selector=kubernetes.io/hostname!=" + node).orThrow();
        running(StatefulSetSpec.of(namespace, "db", 3).parallel(), namespace, 3);
        cluster.kubectl("uncordon", "--selector=kubernetes.io/hostname").orThrow();
        cluster.in(namespace)
                .kubectl("annotate", "statefulset/db", "holdfast.dev/data=majority")
                .orThrow();
        Path user =
                userWith(
                        "lister",
                        Files.readString(Path.of("src/test/resources/drain-role-0.3.0.yaml")));
        assertThat(drain(user, node).endsWith(69))
                .contains("you may not create leases in namespace kube-system");
        assertNothingIsLeft();
        grantLease("lister");

        try (var serving = new FewestServing(cluster, namespace)) {
            assertThat(drain(user, node).endsWith(0))
                    .contains("have left it in turn")
                    .doesNotContain("{\"");
            assertThat(serving.fewest()).isEqualTo(2);
        }
        assertThat(rebooted()).containsExactly(node);
    }

    @Test
    void withTheRolesOfTheManualNothingIsListedAgainButThePodsOfEachNode() throws Exception {
        String namespace = holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        List<String> three =
                cluster
                        .placement(running(holdfast.members(namespace, 3).parallel(), namespace, 3))
                        .values()
                        .stream()
                        .toList();
        Path user =
                userWith(
                        "watcher",
                        Files.readString(Path.of("../docs/reference/drain.md"))
                                .split("```yaml\n", 2)[1]
                                .split("```", 2)[0]);
        grantLease("watcher");
        for (String node : three) {
            Files.createFile(work.resolve("block-" + node));
        }
        Draining run = drain(user, three.toArray(String[]::new));
        cluster.await(
                () -> run.output().contains("Running the command"), "the first wave is empty");
        Map<String, Long> before = listsOfAllNamespaces();

        cluster.staysSo(run.process::isAlive, Duration.ofSeconds(5), "each list is old");
        for (String node : three) {
            Files.delete(work.resolve("block-" + node));
        }
        assertThat(run.endsWith(0)).contains("in 3 waves");

        before.merge("pods", 2L, Long::sum);
        assertThat(listsOfAllNamespaces()).isEqualTo(before);
    }

    /** By resource. Nodes are left out: the installation asks for one of them every few seconds. */
    private Map<String, Long> listsOfAllNamespaces() {
        return Pattern.compile(
                        "apiserver_request_total\\{.*,resource=\"(pods|persistent\\w+|statefulsets|deployments|poddisruptionbudgets|storageclasses|csinodes|data\\w+)\",scope=\"cluster\".*verb=\"LIST\".*} (\\d+)")
                .matcher(cluster.kubectl("get", "--raw=/metrics").output())
                .results()
                .collect(
                        Collectors.groupingBy(
                                line -> line.group(1),
                                TreeMap::new,
                                Collectors.summingLong(line -> Long.parseLong(line.group(2)))));
    }

    @Test
    void aCredentialPluginThatFailsIsWaitedFor() throws Exception {
        String node = firstOfZones.getFirst();
        String namespace = cluster.namespace();
        cluster.in(namespace).kubectl("create", "serviceaccount", "admin").orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        namespace,
                        "--clusterrole=cluster-admin",
                        "--serviceaccount=" + namespace + ":admin")
                .orThrow();
        String valid =
                cluster.in(namespace)
                        .kubectl("create", "token", "admin")
                        .orThrow()
                        .output()
                        .strip();
        Path token = Files.writeString(work.resolve("token"), valid);
        Path plugin = Files.writeString(work.resolve("plugin.sh"), PLUGIN);
        Path kubeconfig =
                Files.writeString(
                        work.resolve("kubeconfig"),
                        Files.readString(cluster.kubeconfig())
                                .replaceAll(
                                        "\\{client-certificate-data.*",
                                        "{exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never, command: sh, args: [%s, %s]}}"
                                                .formatted(plugin, token)));
        Files.createFile(work.resolve("block-" + node));
        Draining run = drain(kubeconfig, node);
        awaitFile("blocked-" + node, run);

        Files.writeString(token, "expired");
        cluster.await(() -> run.output().contains("sign in again"), "the drain asks to sign in");
        Files.delete(token);
        Files.delete(work.resolve("block-" + node));
        cluster.await(
                () -> run.output().contains("holdfast: warning: the credential"),
                "the drain says that the plugin fails");
        Files.writeString(token, valid);

        assertThat(run.endsWith(0)).doesNotContain("{\"");
        assertNothingIsLeft();
    }

    @Test
    void thePrepareStepOfTheManualStopsAnUpgradeJobOnlyWhileTheDataNeedsItsNode()
            throws IOException {
        String namespace = holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        running(holdfast.members(namespace, 3).parallel(), namespace, 3);
        String node = cluster.in(namespace).pod("db-0").getSpec().getNodeName();
        String manual = Files.readString(Path.of("../docs/how-to/other-upgrade-tools.md"));
        cluster.apply(manual.split("```yaml\n", -1)[2].split("```", 2)[0]);
        // The job's own pod is on the node, with all of its disk.
        cluster.in(namespace)
                .apply(
                        """
                        apiVersion: batch/v1
                        kind: Job
                        metadata: {name: apply-plan}
                        spec:
                          template:
                            spec:
                              nodeName: %s
                              restartPolicy: Never
                              containers: [{name: upgrade, image: upgrade, volumeMounts: [{name: host-root, mountPath: /host}]}]
                              volumes: [{name: host-root, hostPath: {path: /}}]
                        """
                                .formatted(node));
        String[] prepare = {
            "drain-check",
            node,
            "--kubeconfig="
                    + cluster.kubeconfigFor("system:serviceaccount:system-upgrade:system-upgrade")
        };

        cluster.await(() -> Run.of(prepare).exitCode() == 0, "the node may go");
        cluster.setPodReady(namespace, "db-1", false);

        assertThat(Run.of(prepare).exitCode()).isEqualTo(1);
    }
}

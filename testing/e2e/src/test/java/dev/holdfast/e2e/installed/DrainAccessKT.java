package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Drains by users who have only the documented roles, or whose credentials expire. */
@SharedInstallation
final class DrainAccessKT extends DrainFixture {
    /** Prints the token of a file, which expires at once. */
    private static final String PLUGIN =
            """
            token=$(cat "$1") || exit 1
            echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "'$token'", "expirationTimestamp": "'$(date -u +%FT%TZ)'"}}'
            """;

    DrainAccessKT(Cluster cluster, @TempDir Path work) {
        super(cluster, work);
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

    private static String documentedRoles() throws IOException {
        return Files.readString(Path.of("../../manifests/examples/roles/drain.yaml"));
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
    @Thorough
    void rolesThatWatchOnlyNodesAndPodsEmptyANodeWithAllMembersOfADatabase() throws Exception {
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
                        documentedRoles()
                                .replaceAll(
                                        "(?m)^(?!.*resources: \\[(nodes|pods)\\])(.*), watch",
                                        "$2"));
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
        Path user = userWith("watcher", documentedRoles());
        grantLease("watcher");
        for (String node : three) {
            Files.createFile(work.resolve("block-" + node));
        }
        Draining run = drain(user, three.toArray(String[]::new));
        cluster.await(
                () -> run.output().contains("Running the command"), "the first wave is empty");
        Map<String, Long> before = listsOfAllNamespaces();

        cluster.staysSo(run.process()::isAlive, Duration.ofSeconds(5), "each list is old");
        for (String node : three) {
            Files.delete(work.resolve("block-" + node));
        }
        assertThat(run.endsWith(0)).contains("in 3 waves");

        before.merge("pods", 2L, Long::sum);
        assertThat(listsOfAllNamespaces()).isEqualTo(before);
    }

    /** Counts the drain's lists by resource. The audit log has no other user's requests. */
    private Map<String, Long> listsOfAllNamespaces() {
        return cluster.logs("kube-apiserver")
                .lines()
                .filter(line -> line.startsWith("{\"kind\":\"Event\""))
                // A watch asks for one object to see that the API server answers.
                .filter(line -> !line.contains("?limit=1\""))
                .map(line -> JsonMapper.shared().readTree(line).path("objectRef"))
                .filter(object -> !object.has("namespace") && !object.has("name"))
                .collect(
                        Collectors.groupingBy(
                                object -> object.path("resource").asString(),
                                TreeMap::new,
                                Collectors.counting()));
    }

    @Test
    @Thorough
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
    @Thorough
    void thePrepareStepOfTheManualStopsAnUpgradeJobOnlyWhileTheDataNeedsItsNode()
            throws IOException {
        String namespace = holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        running(holdfast.members(namespace, 3).parallel(), namespace, 3);
        String node = cluster.in(namespace).pod("db-0").getSpec().getNodeName();
        cluster.apply(Files.readString(Path.of("../../manifests/examples/roles/drain-check.yaml")));
        // The job's own pod is on the node, with all of its disk.
        cluster.in(namespace)
                .apply(
                        """
                        apiVersion: batch/v1
                        kind: Job
                        metadata: {name: apply-plan}
                        spec:
                          template:
                            metadata: {annotations: {holdfast.dev/ready-after: 1h}}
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

        cluster.in(namespace).awaitPods(pods -> pods.size() == 4, "the Job has its pod");
        cluster.await(
                () ->
                        cluster.kubectl(
                                                "auth",
                                                "can-i",
                                                "list",
                                                "nodes",
                                                "--as=system:serviceaccount:system-upgrade:system-upgrade")
                                        .exitCode()
                                == 0,
                "the role is in force");

        Run first = Run.of(prepare);
        assertThat(first.exitCode()).as(first.out() + first.err()).isZero();
        cluster.setPodReady(namespace, "db-1", false);

        assertThat(Run.of(prepare).exitCode()).isEqualTo(1);
    }
}

package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Nine nodes in three zones, and {@code holdfast drain} with a command that imitates a reboot. */
abstract class DrainFixture {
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

    private final List<Process> started = new ArrayList<>();
    final Cluster cluster;
    final Installed holdfast;
    final List<String> firstOfZones;
    final Path work;

    DrainFixture(Cluster cluster, Path work) {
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

    record Draining(Process process, Path log) {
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

    Draining drain(String... arguments) throws IOException {
        return drain(cluster.kubeconfig(), arguments);
    }

    Draining drain(Path kubeconfig, String... arguments) throws IOException {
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

    List<Node> nodes() {
        return cluster.client().nodes().list().getItems();
    }

    List<String> names() {
        return nodes().stream().map(node -> node.getMetadata().getName()).toList();
    }

    List<String> cordoned() {
        return nodes().stream()
                .filter(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable()))
                .map(node -> node.getMetadata().getName())
                .toList();
    }

    List<String> rebooted() throws IOException {
        return Files.readAllLines(work.resolve("rebooted"));
    }

    void assertNothingIsLeft() {
        assertThat(cordoned()).isEmpty();
        assertThat(cluster.kubectl("get", "nodes", "-o=json").output())
                .doesNotContain("holdfast.dev/drain", "do-not-disrupt", "scale-down-disabled");
        assertThat(cluster.kubectl("get", "leases", "-n", "kube-system").output())
                .doesNotContain("holdfast-drain");
    }

    StatefulSet running(StatefulSetSpec spec, String namespace, int members) {
        StatefulSet set = cluster.createStatefulSet(spec);
        cluster.in(namespace).awaitServing(members);
        return set;
    }

    void awaitFile(String name, Draining run) {
        cluster.await(
                () -> Files.exists(work.resolve(name)) || !run.process.isAlive(),
                Duration.ofSeconds(120),
                name + " is there");
        assertThat(work.resolve(name)).as(run.output()).exists();
    }
}

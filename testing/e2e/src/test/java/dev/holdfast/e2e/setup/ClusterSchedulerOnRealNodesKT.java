package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Packaged;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The steps of the how-to for kubeadm, under real kubelets and kube-proxy. kube-scheduler runs as
 * kubeadm runs it: in the network of a node, with the how-to's arguments and the printed file.
 *
 * <p>The test needs root.
 */
@Tag("full")
@ControlPlane(nodes = Nodes.REAL, nodeMonitorGracePeriodSeconds = 50)
class ClusterSchedulerOnRealNodesKT {
    private static final String RESOURCES = "src/test/resources/real-nodes/";
    private static final String SCHEDULER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: kube-scheduler, namespace: kube-system}
            spec:
              nodeName: %s
              hostNetwork: true
              containers:
              - name: kube-scheduler
                image: registry.k8s.io/kube-scheduler:%s
                imagePullPolicy: Never
                command: %s
                volumeMounts: [{name: files, mountPath: /etc/kubernetes}]
              volumes: [{name: files, secret: {secretName: kube-scheduler, defaultMode: 0600}}]
            """;

    private final Cluster cluster;
    private final Path folder;
    private final Terminal terminal;

    ClusterSchedulerOnRealNodesKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
        this.terminal = Terminal.ofDeveloper(folder);
    }

    /** The how-to's addition to a ClusterConfiguration. */
    private static String ofKubeadm() throws IOException {
        Matcher block =
                Pattern.compile("(?s)```yaml\n(scheduler:\n.*?)```")
                        .matcher(
                                Files.readString(
                                        Terminal.ROOT.resolve("docs/how-to/cluster-scheduler.md")));
        assertThat(block.find()).isTrue();
        return block.group(1);
    }

    @Test
    void kubeadmAcceptsTheConfigurationOfTheHowTo() throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("kubeadm.yaml"),
                        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.33.4\n"
                                + ofKubeadm()
                                + "---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: 192.0.2.1}\n");
        Path kubeadm =
                terminal.installed("testing/harness/binaries/old-kubernetes").resolve("kubeadm");

        assertThat(terminal.succeed(kubeadm, "config", "validate", "--config", file))
                .startsWith("ok");
    }

    @Test
    void thePrintedFileReachesHoldfastThroughTheAddressOfItsService() throws IOException {
        Path chart = Packaged.chartFor(cluster, terminal);
        List<String> nodes = cluster.addZones(1);
        Helm.on(cluster, folder)
                .run(
                        "install",
                        "holdfast",
                        chart.toString(),
                        "-n=holdfast",
                        "--create-namespace",
                        "--wait",
                        "--set=scheduler.enabled=false");
        awaitStatus("NotAsking", ExitCode.NO);

        Run printed = holdfast("scheduler-config", "--distribution=kubeadm");
        assertThat(printed.exitCode()).as(printed.err()).isZero();
        cluster.stopScheduler();
        startScheduler(nodes.getFirst(), printed.out());

        awaitStatus("Asks", ExitCode.OK);
        cluster.addStorageClass("local");
        for (String disk : List.of("first", "second", "third")) {
            cluster.addVolumes(
                    nodes.stream()
                            .map(node -> LocalVolume.on(node, node + "-" + disk, "local", "1Gi"))
                            .toList());
        }
        kubectl("create", "namespace", "db");
        kubectl("apply", "-n=db", "-f", RESOURCES + "policy.yaml");
        kubectl("wait", "-n=db", "--for=condition=Ready", "dpp/store", "--timeout=3m");
        kubectl("apply", "-n=db", "-f", RESOURCES + "crowding.yaml");
        kubectl("rollout", "status", "-n=db", "statefulset/store");
        assertThat(cluster.client().pods().inNamespace("db").list().getItems())
                .allMatch(pod -> pod.getSpec().getSchedulerName().equals("default-scheduler"))
                .extracting(pod -> pod.getSpec().getNodeName())
                .containsExactlyInAnyOrderElementsOf(nodes);
    }

    private void startScheduler(String node, String configuration) throws IOException {
        Path kubeconfig =
                Files.writeString(
                        folder.resolve("scheduler.conf"),
                        Files.readString(cluster.kubeconfigFor("system:kube-scheduler"))
                                .replaceFirst("server: .*", "server: https://10.0.0.1"));
        kubectl(
                "create",
                "secret",
                "generic",
                "kube-scheduler",
                "-n=kube-system",
                "--from-file=" + kubeconfig,
                "--from-file="
                        + Files.writeString(
                                folder.resolve("holdfast-scheduler.yaml"), configuration));
        List<String> command = new ArrayList<>(List.of("kube-scheduler", "--secure-port=0"));
        new YAMLMapper()
                .readTree(ofKubeadm())
                .at("/scheduler/extraArgs")
                .forEach(argument ->
                        command.add(
                                "--%s=%s"
                                        .formatted(
                                                argument.path("name").asString(),
                                                argument.path("value").asString())));
        cluster.apply(
                SCHEDULER.formatted(
                        node, cluster.client().getKubernetesVersion().getGitVersion(), command));
    }

    private void awaitStatus(String reason, int exitCode) {
        cluster.await(
                () -> {
                    Run status = holdfast("status", "-o=json");
                    return status.exitCode() == exitCode
                            && status.out().contains('"' + reason + '"');
                },
                Duration.ofMinutes(3),
                "status says " + reason);
    }

    private Run holdfast(String command, String option) {
        return Run.of(command, option, "--kubeconfig=" + cluster.kubeconfig());
    }

    private void kubectl(String... arguments) {
        cluster.kubectl(arguments).orThrow();
    }
}

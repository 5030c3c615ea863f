package dev.holdfast.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real descheduler and Karpenter's kwok provider, as processes beside a simulated cluster. */
public final class Controllers {
    private final Cluster cluster;
    private final Path directory;

    private Controllers(Cluster cluster, Path directory) {
        this.cluster = cluster;
        this.directory = directory;
    }

    /**
     * Finds what {@code testing/harness/controllers/build} has built. Without it, the test is
     * skipped.
     */
    public static Controllers forCluster(Cluster cluster) {
        Path script =
                Binaries.inClone(Path.of(""), "testing/harness/controllers/build").orElseThrow();
        CommandResult built =
                Commands.run(Await.PATIENCE, Binaries.INSTALL_NOTHING, List.of(script.toString()));
        assumeTrue(built.exitCode() == 0, built.errors());
        return new Controllers(cluster, Path.of(built.output().strip()));
    }

    /**
     * Runs the descheduler once with one balance plugin, and returns how many pods it evicted.
     *
     * @param arguments the plugin's, as the fields of a YAML flow mapping
     * @param evictorArguments the same for the DefaultEvictor
     */
    public long deschedule(String plugin, String arguments, String evictorArguments) {
        Workspace workspace = cluster.site().workspace();
        workspace.write(
                "descheduler.yaml",
                """
                apiVersion: descheduler/v1alpha2
                kind: DeschedulerPolicy
                profiles:
                - name: default
                  pluginConfig: [{name: DefaultEvictor, args: {%3$s}}, {name: %1$s, args: {%2$s}}]
                  plugins: {balance: {enabled: [%1$s]}}
                """
                        .formatted(plugin, arguments, evictorArguments));
        CommandResult run =
                Commands.run(
                        Await.PATIENCE,
                        Map.of("NO_PROXY", "*"),
                        List.of(
                                directory.resolve("descheduler").toString(),
                                "--client-connection-kubeconfig=" + cluster.kubeconfig(),
                                "--policy-config-file=" + workspace.file("descheduler.yaml"),
                                "--bind-address=127.0.0.1",
                                "--secure-port=" + Ports.free(),
                                "--v=1"));
        run.orThrow();
        return (run.output() + run.errors())
                .lines()
                .filter(line -> line.contains("\"Evicted pod\""))
                .count();
    }

    /**
     * Installs and starts Karpenter, and returns what stops it. It can buy nodes of 8 cores in the
     * zones a, b and c, for a NodePool of the KWOKNodeClass {@code default}.
     */
    public Runnable startKarpenter() {
        String crds = directory.resolve("crds").toString();
        cluster.kubectl("apply", "--server-side", "-f", crds).orThrow();
        cluster.await(
                () ->
                        cluster.kubectl("wait", "--for=condition=Established", "-f", crds)
                                        .exitCode()
                                == 0,
                "Karpenter's resources are served");
        cluster.apply(
                "---\n{apiVersion: karpenter.kwok.sh/v1alpha1, kind: KWOKNodeClass, metadata: {name: default}}");
        Site site = cluster.site();
        site.workspace().write("instance-types.json", instanceTypes());
        ComponentProcess karpenter =
                new ComponentProcess(
                        "karpenter",
                        List.of(
                                directory.resolve("karpenter").toString(),
                                "--disable-leader-election",
                                "--metrics-port=0",
                                "--health-probe-port=0",
                                "--instance-types-file-path="
                                        + site.workspace().file("instance-types.json")),
                        URI.create(""),
                        Map.of("KUBECONFIG", cluster.kubeconfig().toString()),
                        site.logs(),
                        site.watchdog());
        karpenter.start();
        return karpenter::kill;
    }

    private static String instanceTypes() {
        String offering =
                """
                {"Price": 1, "Available": true, "Requirements": [
                  {"key": "karpenter.sh/capacity-type", "operator": "In", "values": ["on-demand"]},
                  {"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["%s"]}]}
                """;
        return """
        [{"name": "c-8x-amd64-linux", "architecture": "amd64", "operatingSystems": ["linux"], "offerings": [%s],
          "resources": {"cpu": "8", "memory": "32Gi", "ephemeral-storage": "20Gi", "pods": "110"}}]
        """
                .formatted(
                        Stream.of("a", "b", "c")
                                .map(offering::formatted)
                                .collect(Collectors.joining(",")));
    }
}

package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.IntOrString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * What {@code scripts/playground} runs: a control plane with simulated nodes and disks, Holdfast
 * installed from its manifests, and two databases, until the process is told to end.
 */
public final class Playground {
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final Duration GRACE = Duration.ofSeconds(8);
    private static final Duration DISK_TAKES = Duration.ofSeconds(2);

    private Playground() {}

    /**
     * Starts it and prints what to try.
     *
     * @param arguments the root of a clone that is built
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path root = Path.of(arguments[0]);
        Path folder = root.resolve("target/playground");
        Path kubeconfig = folder.resolve("kubeconfig");
        if (Files.exists(kubeconfig)) {
            System.err.println("A playground of this clone runs already.");
            System.exit(1);
        }
        System.out.println("Starting Kubernetes, Holdfast and two databases ...");
        try {
            LocalRunner runner = start(folder);
            // Gone with the control plane's own file, however it ends.
            Files.deleteIfExists(kubeconfig);
            Files.createSymbolicLink(kubeconfig, runner.kubeconfig());
            kubeconfig.toFile().deleteOnExit();
            LocalPod holdfast =
                    install(
                            new Cluster(runner),
                            root,
                            List.of(root.resolve("holdfast").toString()));
            System.out.print(
                    whatToTry(
                            root,
                            kubeconfig,
                            Path.of(runner.kubectl()).resolveSibling(""),
                            holdfast));
        } catch (ControlPlaneException e) {
            System.err.println("The playground did not start: " + e.getMessage());
            System.err.println("Logs are in " + folder);
            System.exit(1);
        }
        new CountDownLatch(1).await();
    }

    private static LocalRunner start(Path folder) {
        return LocalRunner.startStrict(
                Binaries.search().orThrow(),
                new Settings(
                        Scheduler.DEFAULT,
                        GRACE,
                        // Pods leave a lost node after seconds, not after five minutes.
                        List.of(
                                "--default-not-ready-toleration-seconds=10",
                                "--default-unreachable-toleration-seconds=10"),
                        List.of(),
                        folder));
    }

    /** Fills an empty cluster, and returns one of the instances that {@code program} runs. */
    public static LocalPod install(Cluster cluster, Path root, List<String> program) {
        ZONES.forEach(zone -> cluster.addNodes(zone, 3));
        cluster.addZonalDisks("cloud-disk", DISK_TAKES);
        cluster.addNetworkDisks("network-disk", DISK_TAKES);
        cluster.addLonghorn("replicated-disk", 2);
        cluster.addFollowingLonghorn("following-disk");
        Path examples = root.resolve("manifests/examples/playground");
        startRemote(cluster, examples.resolve("wiki.yaml"));
        cluster.kubectl("apply", "-k", root.resolve("manifests/install").toString()).orThrow();
        // The program that runs is this cluster's, whatever the tag says. Holdfast goes by the tag.
        String scheduler =
                "registry.k8s.io/kube-scheduler:"
                        + cluster.client().getKubernetesVersion().getGitVersion();
        cluster.kubectl(
                        "set",
                        "image",
                        "-n=holdfast",
                        "deployment/holdfast",
                        "kube-scheduler=" + scheduler)
                .orThrow();
        List<LocalPod> instances = cluster.runDeployment("holdfast", "holdfast", program);
        cluster.kubectl("create", "serviceaccount", "viewer").orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        "viewer",
                        "--clusterrole=view",
                        "--serviceaccount=default:viewer")
                .orThrow();

        cluster.kubectl("apply", "-f", examples.resolve("policies.yaml").toString()).orThrow();
        // Pods that come earlier would not be prepared for Holdfast's scheduler.
        cluster.kubectl("wait", "--for=condition=AdmissionReady", "dpp", "--all", "--timeout=3m")
                .orThrow();
        cluster.kubectl("apply", "-f", examples.resolve("databases.yaml").toString()).orThrow();
        for (String database : List.of("postgres", "cassandra")) {
            cluster.kubectl("rollout", "status", "statefulset/" + database, "--timeout=3m")
                    .orThrow();
        }
        cluster.kubectl("wait", "--for=condition=Safe", "dpp", "--all", "--timeout=3m").orThrow();
        return instances.getFirst();
    }

    /** Restarts the wiki while the nodes of its copies are cordoned, as a drain does. */
    private static void startRemote(Cluster cluster, Path wiki) {
        cluster.kubectl("apply", "-f", wiki.toString()).orThrow();
        awaitWiki(cluster);
        List<String> copies =
                List.of(
                        cluster.kubectl(
                                        "get",
                                        "replicas.longhorn.io",
                                        "-A",
                                        "-o=jsonpath={.items[*].spec.nodeID}")
                                .orThrow()
                                .output()
                                .strip()
                                .split(" ", -1));
        copies.forEach(node -> cluster.kubectl("cordon", node).orThrow());
        cluster.in("wiki").deletePod("wiki-0");
        awaitWiki(cluster);
        copies.forEach(node -> cluster.kubectl("uncordon", node).orThrow());
    }

    private static void awaitWiki(Cluster cluster) {
        cluster.await(
                () -> cluster.client().pods().inNamespace("wiki").withName("wiki-0").isReady(),
                "wiki-0 is Ready");
    }

    private static String whatToTry(Path root, Path kubeconfig, Path programs, LocalPod holdfast) {
        return """

        Ready: nine nodes in the zones a, b and c. In another terminal:

          export KUBECONFIG=%1$s PATH="%2$s:%3$s:$PATH"

        Then follow docs/first-steps.md, or try:

          holdfast locality -A                          # which pods are local, and which remote?
          kubectl get dpp                               # is my data safe?
          kubectl get pods -o wide                      # where the members are
          kubectl get pvc                               # their disks; each of cassandra's belongs to one zone
          kubectl scale statefulset cassandra --replicas=9
          kubectl drain a-0 --ignore-daemonsets         # its members move within the zone; then: kubectl uncordon a-0
          %3$s/scripts/playground lose a       # cut the power of zone a; heal a gives it back
          %3$s/scripts/playground fence a      # declare its nodes dead; after heal a, Holdfast moves postgres back
          holdfast survive                              # the same question from the command line

        The page and the dry-run API are at http://%5$s:%6$d; sign in with: kubectl create token viewer
        Simulated nodes have no kubectl port-forward, logs or exec.

        Ctrl-C ends it and removes the cluster. Its logs stay in %4$s.
        """
                .formatted(
                        kubeconfig,
                        programs,
                        root,
                        kubeconfig.getParent(),
                        holdfast.address(),
                        holdfast.port(new IntOrString("page")));
    }
}

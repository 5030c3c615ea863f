package dev.holdfast.app.whole;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Asks the command line about the dump of a cluster. */
abstract class Asked {
    @TempDir Path folder;

    /** Six nodes in three zones, with nothing but their DNS. */
    static Cluster plain() {
        return withDns(new Cluster(Cluster.Storage.CLOUD_DISKS).workers("a1 a2 b1 b2 c1 c2"));
    }

    static Cluster withDns(Cluster cluster) {
        return cluster.everywhere(Workload.daemonSet("kube-system/dns", "coredns"));
    }

    /** The exit code, and then the output in one line. */
    String ask(Cluster cluster, String command) throws IOException {
        Run run =
                Run.of(
                        (command + " --state=" + cluster.write(folder.resolve("cluster.yaml")))
                                .split(" ", -1));
        return (run.exitCode() + " " + run.out() + run.err()).replaceAll("\\s+", " ");
    }
}

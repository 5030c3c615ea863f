package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.holdfast.app.HelpExamples;
import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.harness.Cluster;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs examples of the help in a cluster with Holdfast and the database db/store.
 *
 * @param node where a member runs
 */
record LiveExamples(Cluster cluster, Path kubeconfig, URI server, String node) {
    /** Only a process can be stopped. The other examples save the start of a JVM. */
    private static final Pattern ENDLESS = Pattern.compile("^(serve|demo|page)|--watch");

    /** Runs one until it has answered. */
    void run(String call) throws IOException, InterruptedException {
        String command = HelpExamples.words(call)[0];
        String here =
                call.replace("~/.kube/config", kubeconfig.toString())
                        .replace("https://holdfast.example", server.toString())
                        .replace(" a1", " " + node);
        if (ENDLESS.matcher(call).find()) {
            runAsProcess(command, here);
        } else {
            Run run = Run.of(HelpExamples.words(here + " --kubeconfig=" + kubeconfig));
            assertThat(run.out() + run.err()).contains(answer(command));
        }
    }

    private void runAsProcess(String command, String call)
            throws IOException, InterruptedException {
        File log = kubeconfig.resolveSibling("example.log").toFile();
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(Holdfast.program()));
        builder.command().add(1, "-Dholdfast.home=" + Terminal.ROOT);
        builder.command().addAll(List.of(HelpExamples.words(call + freePorts(command))));
        builder.command().add(1, "-Dlog.level=INFO");
        builder.environment().put("KUBECONFIG", kubeconfig.toString());
        Process process = builder.redirectErrorStream(true).redirectOutput(log).start();
        try {
            cluster.await(
                    () -> !process.isAlive() || contentOf(log).contains(answer(command)), call);
            assertThat(contentOf(log)).contains(answer(command));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static String freePorts(String command) {
        return switch (command) {
            case "serve", "demo" -> " --extender-port=0 --probes-port=0 --page-port=0";
            case "page" -> " --port=0";
            default -> "";
        };
    }

    private static String answer(String command) {
        return switch (command) {
            case "serve" -> "listening";
            case "demo", "page" -> "in your browser";
            // This cluster's instances run outside their Deployment, which has no replicas.
            case "status" -> "Ready: 0 of 0";
            case "scheduler-config" -> "this installation has a kube-scheduler of its own";
            case "certs" -> " signs since ";
            case "drain-check" -> "db/store-";
            case "survive" -> "db/store: 3 members";
            case "plan" -> " without zone a";
            case "advise" -> "GOALS WITHOUT IT";
            default -> throw new IllegalArgumentException("say here what " + command + " answers");
        };
    }
}

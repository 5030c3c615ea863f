package dev.holdfast.app.ask;

import dev.holdfast.controller.SchedulerWatch;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast why}. */
@Command(
        name = "why",
        header = "Where may this pod run, and why not elsewhere?",
        description =
                "Lists the nodes that a pod may run on, why the other nodes are refused, and where the pod's data is.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast why db/pay-3", "  holdfast why db/pay-3 --state cluster.yaml"},
        mixinStandardHelpOptions = true)
public final class WhyCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private OutputOptions.Plain output = new OutputOptions.Plain();
    @Mixin private ServerOptions server = new ServerOptions();

    @Parameters(
            paramLabel = "NAMESPACE/POD",
            description = "the pod. Without NAMESPACE, -n or the context gives the namespace")
    private String name = "";

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        PodName pod = source.podName(name);
        if (server.isAsked()) {
            Map<String, String> query = Map.of("pod", pod.toString());
            return server.ask(source, List.of(), "/why", query, output, out);
        }
        Questions cluster =
                source.asInstalled(
                        source.cluster(List.of(), Optional.of(pod.namespace()), ExitCode.DATA, err),
                        List.of());
        return output.print(out, err, Printout.of(cluster.why(pod, scheduler(cluster, pod))));
    }

    /** Only a pod that waits for Holdfast's kube-scheduler is worth a look at its Lease. */
    private Schedulers.State scheduler(Questions cluster, PodName name) throws CommandFailed {
        @Nullable PodState pod = cluster.situation().view().pod(name.namespace(), name.name());
        if (pod == null
                || !pod.isPending()
                || !Schedulers.usualIn(cluster.situation().view()).isOwn(pod.scheduler())
                || !source.isLive(List.of())) {
            return Schedulers.State.UNWATCHED;
        }
        try (KubernetesClient client = source.runningCluster().client()) {
            return SchedulerWatch.readOnce(ClusterClient.impatient(client), Instant.now());
        }
    }
}

package dev.holdfast.app.ask;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.dryrun.DrainCheck;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast drain-check}. */
@Command(
        name = "drain-check",
        description =
                "Says whether a node may be drained or a pod evicted now, and what stands in the"
                        + " way. PodDisruptionBudgets are not looked at.",
        footerHeading = "%nEnds with 0 for yes, 1 for no and 2 for unknown.%n%nExamples:%n",
        footer = {
            "  holdfast drain-check a1 && kubectl drain a1 --ignore-daemonsets",
            "  holdfast drain-check a1 --watch  # until you end it with Ctrl-C",
            "  holdfast drain-check db/pay-1 --state cluster.yaml"
        },
        mixinStandardHelpOptions = true)
public final class DrainCheckCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private Question question = new Question();
    @Mixin private Output output = new Output();
    @Mixin private Watch watch = new Watch();
    @Mixin private Server server = new Server();

    @Parameters(
            paramLabel = "NODE|NAMESPACE/POD",
            description = "the node that is to be drained, or the pod; with -n a pod's name only")
    private String name = "";

    @Option(
            names = "--storage-node",
            paramLabel = "NODE",
            description =
                    "the pod is a storage system's pod on this node: the copies there go with it")
    private Optional<String> storageNode = Optional.empty();

    @Override
    public Integer call() throws CommandFailed {
        return watch.ask(
                this::answer,
                question.isLive(List.of()),
                output,
                spec.commandLine().getOut(),
                spec.commandLine().getErr());
    }

    private int answer(PrintWriter out, PrintWriter err) throws CommandFailed {
        if (server.isAsked()) {
            if (storageNode.isPresent() || isNode()) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--server answers for pods only: it does not watch all namespaces");
            }
            Map<String, String> query = Map.of("pod", question.podName(name).toString());
            return server.ask(question, List.of(), "/drain-check", query, output, out);
        }
        if (storageNode.isPresent()) {
            Question.Cluster cluster = everywhere(storageNode.get(), err);
            DrainCheck answer =
                    DrainCheck.ofStorage(
                            cluster.databases(), name, storageNode.get(), cluster.now());
            return output.print(out, err, answer(cluster, answer));
        }
        if (isNode()) {
            Question.Cluster cluster = everywhere(name, err);
            DrainCheck answer = DrainCheck.ofNode(cluster.databases(), name, cluster.now());
            return output.print(out, err, answer(cluster, answer));
        }
        Question.PodName pod = question.podName(name);
        Question.Cluster cluster =
                question.judged(List.of(), Optional.of(pod.namespace()), ExitCode.CANNOT_TELL, err);
        if (cluster.view().pod(pod.namespace(), pod.name()) == null
                && cluster.view().nodeId(pod.name()) >= 0) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "there is no pod "
                            + pod
                            + "; for the node, ask without a namespace: holdfast drain-check "
                            + pod.name());
        }
        return output.print(out, err, answer(cluster, pod));
    }

    private boolean isNode() {
        return name.indexOf('/') < 0 && question.namespace().isEmpty();
    }

    /** Whether a pod may be evicted. */
    static Output.Answer answer(Question.Cluster cluster, Question.PodName pod)
            throws CommandFailed {
        return answer(cluster, DrainCheck.of(cluster.databases(), cluster.pod(pod), cluster.now()));
    }

    private static Output.Answer answer(Question.Cluster cluster, DrainCheck found) {
        DrainCheck answer = found.knowingLess(cluster.unread());
        int exitCode =
                switch (answer.answer().result()) {
                    case ALLOWED -> ExitCode.OK;
                    case REFUSED -> ExitCode.NO;
                    case UNKNOWN, NO_POLICY -> ExitCode.CANNOT_TELL;
                };
        return new Output.Answer(answer::tree, answer::text, answer.findings(), exitCode);
    }

    /** All namespaces, for a node has pods of any. */
    private Question.Cluster everywhere(String node, PrintWriter err) throws CommandFailed {
        Question.Cluster cluster =
                question.cluster(List.of(), Optional.of(""), ExitCode.CANNOT_TELL, err);
        if (cluster.view().nodeId(node) < 0) {
            throw new CommandFailed(
                    ExitCode.DATA, "there is no node " + node + "; a pod is named NAMESPACE/POD");
        }
        if (cluster.everyPod()) {
            return cluster;
        }
        List<String> unread = new ArrayList<>(cluster.unread());
        unread.add(
                "pods of other namespaces may be missing: the state has none of kube-system; read it"
                        + " with kubectl get -A");
        return new Question.Cluster(cluster.databases(), cluster.now(), false, unread);
    }
}

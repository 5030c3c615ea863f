package dev.holdfast.app.ask;

import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.web.api.NodeQuery;
import java.io.File;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
        header = "May this node be drained, or this pod evicted?",
        description =
                "Says whether nodes may be drained together now, or a pod evicted, and if not, why. It also names PodDisruptionBudgets that block the drain. Without a node, it checks each node separately.",
        footerHeading =
                "%nExits with 0 for yes, 1 for no and 2 for unknown. For a table of all nodes, the worst result decides.%n%nExamples:%n",
        footer = {
            "  holdfast drain-check a1 && kubectl drain a1 --ignore-daemonsets",
            "  holdfast drain-check             # each node on its own",
            "  holdfast drain-check a1 a2       # both at the same time",
            "  holdfast drain-check -l topology.kubernetes.io/zone=a",
            "  holdfast drain-check a1 --ask    # query the databases first",
            "  holdfast drain-check a1 --watch  # until you end it with Ctrl-C",
            "  holdfast drain-check db/pay-1 --state cluster.yaml"
        },
        mixinStandardHelpOptions = true)
public final class DrainCheckCommand implements Callable<Integer> {
    private static final String TAKES = "drain-check takes nodes or one pod";

    @Spec private CommandSpec spec;
    @Mixin private NodeSelection.Selector selector = new NodeSelection.Selector();
    @Mixin private ReplaceOption replace = new ReplaceOption();
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private RequireOption required = new RequireOption();
    @Mixin private OutputOptions.WithVerbose output = new OutputOptions.WithVerbose();
    @Mixin private AskOptions ask = new AskOptions();
    @Mixin private WatchOption watch = new WatchOption();
    @Mixin private ServerOptions server = new ServerOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "NODE|NAMESPACE/POD",
            description =
                    "the nodes to drain together, or one pod. With -n, the pod's name is enough, unless a node has the same name")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--storage-node",
            paramLabel = "NODE",
            description =
                    "treat the pod as the storage system's pod on this node: evicting it takes the node's volume copies offline")
    private Optional<String> storageNode = Optional.empty();

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        checkArguments();
        ask.check(source, List.of(), server, replace.isWanted());
        replace.check(server);
        return watch.ask(
                this::answer,
                source.isLive(List.of()),
                output,
                spec.commandLine().getOut(),
                spec.commandLine().getErr());
    }

    /** Refuses combinations of arguments that are wrong for any cluster. */
    private void checkArguments() throws CommandFailed, Unanswerable {
        List<String> nodes = selector.with(names).names();
        if (names.size() == 1) {
            // A pod may be called db/config.json.
            if (NodeArguments.isFile(names.getFirst()) && new File(names.getFirst()).exists()) {
                NodeArguments.refuseFiles(TAKES, names);
            }
            return;
        }
        NodeArguments.refuseFiles(TAKES, nodes);
        refuseIf(
                storageNode.isPresent(),
                "--storage-node is about one pod; name it as NAMESPACE/POD");
        refuseIf(
                nodes.stream().anyMatch(name -> name.contains("/")),
                TAKES + "; ask about each pod on its own");
        refuseIf(
                source.namespace().isPresent(),
                "with -n, drain-check takes the name of one pod; for nodes, leave out -n");
    }

    private static void refuseIf(boolean wrong, String message) throws CommandFailed {
        if (wrong) {
            throw new CommandFailed(ExitCode.USAGE, message);
        }
    }

    /** Answers once, for a pod or for nodes, and returns the exit code. */
    private int answer(PrintWriter out, PrintWriter err) throws CommandFailed, Unanswerable {
        boolean isPod =
                names.size() == 1 && (storageNode.isPresent() || source.namesPod(names.getFirst()));
        refuseIf(isPod && replace.isWanted(), "--replace is about nodes; leave it out for a pod");
        if (server.isAsked()) {
            return server.ask(source, List.of(), "/drain-check", query(isPod), output, out);
        }
        if (!isPod) {
            return output.print(out, err, ofNodes(err));
        }
        String pod = names.getFirst();
        DrainCheck check =
                storageNode.isPresent() ? ofStorage(pod, storageNode.get(), err) : ofPod(pod, err);
        return output.print(out, err, Printout.of(check));
    }

    /** Returns the question as query parameters for {@code --server}. */
    private Map<String, String> query(boolean isPod) throws CommandFailed, Unanswerable {
        refuseIf(
                storageNode.isPresent(), "--storage-node does not go with --server; leave one out");
        Map<String, String> query = new LinkedHashMap<>(required.query());
        if (isPod) {
            query.put("pod", source.podName(names.getFirst()).toString());
        } else {
            query.putAll(NodeQuery.of(selector.with(names)));
            query.putAll(replace.query());
        }
        return query;
    }

    /** All namespaces, for a node has pods of any. */
    private Questions everything(PrintWriter err) throws CommandFailed {
        return source.cluster(List.of(), Optional.of(""), ExitCode.CANNOT_TELL, err);
    }

    private Printout ofNodes(PrintWriter err) throws CommandFailed, Unanswerable {
        NodeChoice choice = selector.with(names);
        Questions read = everything(err);
        // The answer about one unknown name also says how a pod is named.
        List<String> nodes = names.size() == 1 ? names : NodeArguments.resolve(TAKES, choice, read);
        Questions cluster =
                replace.applyTo(read, nodes, /* together= */ !choice.isAll(), ask, source, err)
                        .requiring(required.evidence());
        cluster = source.withSilentNodes(cluster, nodes, err);
        return choice.isAll()
                ? Printout.of(cluster.drainEach(replace.isWanted()))
                : Printout.of(cluster.drain(nodes, replace.isWanted()));
    }

    /** Any database may have a copy on a storage system's node. */
    private DrainCheck ofStorage(String pod, String node, PrintWriter err)
            throws CommandFailed, Unanswerable {
        Questions cluster =
                ask.of(everything(err), source, _ -> true, err).requiring(required.evidence());
        return source.withSilentNodes(cluster, List.of(node), err)
                .evictStorage(pod, new StorageNode(node, source.driversServedBy(pod)));
    }

    private DrainCheck ofPod(String name, PrintWriter err) throws CommandFailed, Unanswerable {
        PodName pod = source.podName(name);
        Questions read =
                source.judged(List.of(), Optional.of(pod.namespace()), ExitCode.CANNOT_TELL, err);
        Questions cluster =
                ask.of(read, source, it -> it.key().equals(pod.toString()), err)
                        .requiring(required.evidence());
        ClusterView view = cluster.situation().view();
        if (view.pod(pod.namespace(), pod.name()) == null && view.nodeId(pod.name()) >= 0) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "there is no pod "
                            + pod
                            + "; for the node, ask without a namespace: holdfast drain-check "
                            + pod.name());
        }
        List<String> node =
                Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                        .flatMap(PodState::node)
                        .stream()
                        .toList();
        return source.withSilentNodes(cluster, node, err).evict(pod);
    }
}

package dev.holdfast.app.act;

import dev.holdfast.app.ask.NodeSelection;
import dev.holdfast.app.ask.QuestionsSourceOptions;
import dev.holdfast.app.ask.TrustOption;
import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.Terminal;
import dev.holdfast.operations.TrustedDatabases;
import dev.holdfast.operations.drain.DrainOptions;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.operations.drain.DrainSession;
import dev.holdfast.operations.drain.NodeProcesses;
import dev.holdfast.operations.longhorn.ReplicaRemoval;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast drain}. */
@Command(
        name = "drain",
        header = "Reboot or replace nodes in waves",
        description =
                "Drains nodes in waves, which are sets of nodes that may be down together. For each wave, it cordons the nodes, evicts their pods, runs your command for each node, waits for the nodes, uncordons them, and waits until the databases have recovered. After an interruption, run the same command to continue.",
        footerHeading =
                "%nExits with 0 if all nodes are done, and with 1 if the drain stops earlier.%n%nExamples:%n",
        footer = {
            "  holdfast drain --all --dry-run",
            "  holdfast drain --all -- ./reboot.sh {}",
            "  holdfast drain -l pool=old --replace --max 3 -- ./terminate.sh {}"
        },
        mixinStandardHelpOptions = true)
public final class DrainCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration RESTART_WAIT = Duration.ofSeconds(90);

    private enum Printed {
        text,
        json
    }

    @Spec private CommandSpec spec;
    @Mixin private QuestionsSourceOptions reader = new QuestionsSourceOptions();
    @Mixin private NodeSelection.Selector selector = new NodeSelection.Selector();

    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            description =
                    "the nodes to drain, then -- and your command. The command gets the node's name in HOLDFAST_NODE, and in place of each argument {}")
    private List<String> words = new ArrayList<>();

    @Option(names = "--all", description = "all nodes")
    private boolean all;

    @Option(
            names = "--max",
            paramLabel = "N",
            description = "at most N nodes in one wave (default: no limit)")
    private int max = WaveOptions.UNLIMITED;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "run at most N commands at a time (default: all commands of a wave)")
    private int parallel = Integer.MAX_VALUE;

    @Option(
            names = "--replace",
            description = "your command replaces each node, and the data on its disks is lost")
    private boolean replace;

    @Option(names = "--dry-run", description = "only print the waves; change nothing")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "the longest wait of each step (default: 30m; but 1m for a node that is blocked from the start, or for a member that needs your help, except holdfast move under --replace)")
    private Optional<Duration> timeout = Optional.empty();

    @Option(
            names = "--restart-wait",
            paramLabel = "DURATION",
            description =
                    "how long a node may take to go down after your command has ended. Without --replace, a node that stays up for that long counts as back. Set 0s if the command restarts nothing (default: stop the drain if a node stays up for 90s; 0s for true, echo, printf and sleep, and if there is neither a command nor --replace)")
    private Optional<Duration> restartWait = Optional.empty();

    @Option(names = "--force", description = "also evict pods that have no controller")
    private boolean force;

    @Option(
            names = "--delete-emptydir-data",
            description = "also evict pods that may have data in an emptyDir")
    private boolean deleteEmptyDir;

    @Option(
            names = "--accept-pause",
            description =
                    "accept downtime: also evict pods that cannot run on another node. They are down until their node is back")
    private boolean acceptPause;

    @Option(
            names = "--accept-data-loss",
            paramLabel = "NAMESPACE/NAME",
            split = ",",
            description =
                    "with --replace: allow the drain to destroy the last copy of the data of these pods or workloads")
    private Set<String> lossOf = new TreeSet<>();

    @Mixin private TrustOption trust = new TrustOption();

    /** People type it for kubectl drain. */
    @Option(names = "--ignore-daemonsets", hidden = true)
    @SuppressWarnings("unused")
    private boolean ignoreDaemonSets;

    @Option(
            names = "--resume",
            description =
                    "skip the nodes that an interrupted drain has finished, even if it had another command or stopped more than a day ago")
    private boolean resume;

    @Option(
            names = "--start-over",
            description =
                    "drain all chosen nodes, even those that an interrupted drain has finished")
    private boolean startOver;

    @Option(
            names = "--skip-recovery",
            description =
                    "continue a stopped drain although members or volume copies of its last wave are not back. Also drain nodes whose volume copies the storage system cannot rebuild, so those volumes keep fewer copies")
    private boolean skipRecovery;

    @Option(
            names = "--allow-worse-placement",
            description =
                    "warn instead of stopping if a wave leaves a database worse spread over zones or racks, or further from a goal")
    private boolean allowWorse;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "text, or json with one object a line (default: text)")
    private Printed printed = Printed.text;

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        var parsed = spec.commandLine().getParseResult();
        // picocli puts the contents of a file in place of @FILE, also in the user's command.
        List<String> command = afterDashes(parsed.originalArgs());
        List<String> names =
                words.subList(0, words.size() - afterDashes(parsed.expandedArgs()).size());
        NodeChoice choice = selector.with(names);
        check(choice, command, parsed.originalArgs().contains("--"));
        NodeProcesses.misplacedNode(command)
                .ifPresent(
                        text -> spec.commandLine().getErr().println("holdfast: warning: " + text));
        DrainSession session =
                new DrainSession(
                        reader,
                        choice,
                        options(choice, command),
                        new TrustedDatabases(trust.names(), Terminal::agreesIfThere),
                        printed == Printed.json ? OutputFormat.json : OutputFormat.table,
                        spec.commandLine().getOut(),
                        spec.commandLine().getErr());
        if (dryRun) {
            return session.dryRun();
        }
        session.run(ReplicaRemoval::of);
        return ExitCode.OK;
    }

    private static List<String> afterDashes(List<String> arguments) {
        return arguments.stream().dropWhile(word -> !word.equals("--")).skip(1).toList();
    }

    private void check(NodeChoice choice, List<String> command, boolean dashes)
            throws CommandFailed {
        reader.check(replace);
        refuseIf(choice.isAll() && !all, "say which nodes: their names, -l SELECTOR or --all");
        refuseIf(
                !choice.isAll() && all,
                "--all does not go with names or -l; a command needs -- before it");
        refuseIf(dashes && command.isEmpty(), "there is no command after --");
        refuseIf(max < 1 || parallel < 1, "--max and --parallel must be at least 1");
        refuseIf(timeout.filter(Duration::isZero).isPresent(), "--timeout must be above 0");
        trust.check(replace, "--trust needs --replace");
        refuseIf(!lossOf.isEmpty() && !replace, "--accept-data-loss needs --replace");
        refuseIf(
                !lossOf.stream().allMatch(pod -> pod.matches("[^/]+/[^/]+")),
                "--accept-data-loss names a pod or a workload as NAMESPACE/NAME");
        refuseIf(resume && startOver, "--resume and --start-over do not go together");
        refuseIf(reader.namespace().isPresent(), "a node has pods of any namespace; leave out -n");
        refuseIf(
                !dryRun && !reader.isLive(),
                "a dump cannot be drained; add --dry-run, or leave out --state");
        refuseIf(
                !dryRun && reader.hasTime(),
                "a drain checks the cluster as it is now; add --dry-run, or leave out --now");
        if (!command.isEmpty()) {
            NodeProcesses.require(command.getFirst());
        }
    }

    private static void refuseIf(boolean wrong, String message) throws CommandFailed {
        if (wrong) {
            throw new CommandFailed(ExitCode.USAGE, message);
        }
    }

    private DrainOptions options(NodeChoice choice, List<String> command) {
        Map<Flag, Boolean> given =
                Map.of(
                        Flag.REPLACE,
                        replace,
                        Flag.FORCE,
                        force,
                        Flag.DELETE_EMPTYDIR_DATA,
                        deleteEmptyDir,
                        Flag.RESUME,
                        resume,
                        Flag.START_OVER,
                        startOver,
                        Flag.SKIP_RECOVERY,
                        skipRecovery,
                        Flag.ALLOW_WORSE_PLACEMENT,
                        allowWorse,
                        Flag.ACCEPT_PAUSE,
                        acceptPause,
                        Flag.ASK,
                        reader.asks(),
                        Flag.RESTART_WAIT,
                        restartWait.isPresent());
        Set<Flag> flags =
                given.keySet().stream()
                        .filter(given::get)
                        .collect(Collectors.toCollection(HashSet::new));
        if (reader.requiresReports()) {
            flags.add(Flag.REQUIRE_REPORTED);
        }
        return new DrainOptions(
                choice.toString(),
                command,
                max,
                parallel,
                timeout.orElse(TIMEOUT),
                timeout.orElse(PATIENCE),
                restartWait.orElse(
                        NodeProcesses.isHarmless(command) && !(replace && command.isEmpty())
                                ? Duration.ZERO
                                : RESTART_WAIT),
                Set.copyOf(flags),
                lossOf);
    }
}

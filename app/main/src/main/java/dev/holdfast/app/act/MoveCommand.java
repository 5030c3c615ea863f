package dev.holdfast.app.act;

import dev.holdfast.app.ask.TrustOption;
import dev.holdfast.app.status.InstallationStatus;
import dev.holdfast.app.status.InstalledHoldfast;
import dev.holdfast.controller.SchedulerWatch;
import dev.holdfast.controller.webhook.InstalledLocality;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.operations.Terminal;
import dev.holdfast.operations.TrustedDatabases;
import dev.holdfast.operations.drain.SilentNodeSearch;
import dev.holdfast.operations.move.MemberMove;
import dev.holdfast.operations.move.MemberSteps;
import dev.holdfast.operations.move.MoveEnvironment;
import dev.holdfast.operations.move.MoveText;
import dev.holdfast.operations.restart.MissedRestarts;
import dev.holdfast.operations.restart.RestartPlan;
import dev.holdfast.operations.restart.RestartSession;
import dev.holdfast.view.Change;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast move}. */
@Command(
        name = "move",
        header = "Move a member to a better node, or pods to their copies",
        description =
                "Moves a member (a database pod) to a safer node. If its volumes cannot follow, the command deletes them"
                        + " after asking, and the database must resync the member. With --to-copies, it restarts remote pods on nodes that have a copy of their volumes, and deletes no volume.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast move db/pay-1 --dry-run",
            "  holdfast move db/pay-1",
            "  holdfast move --to-copies -A"
        },
        mixinStandardHelpOptions = true)
public final class MoveCommand extends JudgedCommand {
    @Parameters(arity = "0..1", paramLabel = "NAMESPACE/POD", description = MemberOptions.POD)
    private String name = "";

    @Option(
            names = "--to-copies",
            description =
                    "restart the named pod, or the pods of -n or -A, if that brings them to a node with a copy of their volumes. --timeout then applies to each pod")
    private boolean toCopies;

    @Option(
            names = "--delete-emptydir-data",
            description = "with --to-copies: also restart pods that may have data in an emptyDir")
    private boolean emptyDirs;

    @Option(
            names = "--unattended",
            description =
                    "with --to-copies, for a CronJob: do not ask, skip pods that opted out or are risky to restart, exit with 0 despite skipped pods, and do not repeat a restart that failed")
    private boolean unattended;

    @Mixin private TrustOption trust = new TrustOption();

    @Override
    String name() {
        return name;
    }

    @Override
    boolean mayDeleteVolumes() {
        return !toCopies;
    }

    @Override
    int act(PrintWriter out, PrintWriter err) throws CommandFailed, Unanswerable {
        if (unattended && (!toCopies || target.dryRun)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    toCopies
                            ? "--unattended restarts pods; leave it out for --dry-run"
                            : "--unattended needs --to-copies");
        }
        trust.check(!toCopies, "--to-copies deletes no volume; leave out --trust");
        if (toCopies) {
            return toCopies(choice(), out, err);
        }
        if (name.isEmpty() || emptyDirs) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    emptyDirs
                            ? "--delete-emptydir-data needs --to-copies"
                            : "name a member as NAMESPACE/POD, or add --to-copies");
        }
        return super.act(out, err);
    }

    private RestartPlan.Choice choice() throws CommandFailed, Unanswerable {
        boolean all = spec.commandLine().getParseResult().hasMatchedOption("-A");
        if (all != (name.isEmpty() && reader.namespace().isEmpty())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "say which pods with one of NAMESPACE/POD, -n NAMESPACE and -A");
        }
        if (name.isEmpty()) {
            return new RestartPlan.Choice(
                    reader.namespace().orElse(""), Optional.empty(), emptyDirs);
        }
        PodName pod = reader.podName(name);
        return new RestartPlan.Choice(pod.namespace(), Optional.of(pod.name()), emptyDirs);
    }

    private int toCopies(RestartPlan.Choice choice, PrintWriter out, PrintWriter err)
            throws CommandFailed, Unanswerable {
        if (!reader.isLive()) {
            return print(
                    RestartPlan.of(
                            read(choice, err), choice, Optional.empty(), MissedRestarts.NONE),
                    out);
        }
        try (KubernetesClient client = reader.cluster().client(0)) {
            List<Change> settings = InstalledLocality.read(client).settings();
            InstalledHoldfast holdfast = InstalledHoldfast.find(client, Optional.empty());
            if (unattended) {
                return new RestartSession(
                                reader,
                                client,
                                settings,
                                () -> trouble(holdfast),
                                target.timeout,
                                out,
                                err)
                        .runUnattended(choice, holdfast.namespace());
            }
            MissedRestarts missed = MissedRestarts.peek(client, holdfast.namespace());
            return target.dryRun
                    ? print(
                            RestartPlan.of(
                                    new SilentNodeSearch(client, err)
                                            .aroundPods(
                                                    read(choice, err).supposing(settings),
                                                    pod -> choice.has(pod.key())),
                                    choice,
                                    absence(client),
                                    missed),
                            out)
                    : new RestartSession(
                                    reader,
                                    client,
                                    settings,
                                    () -> absence(client),
                                    target.timeout,
                                    out,
                                    err)
                            .run(choice, missed, yes);
        }
    }

    private Questions read(RestartPlan.Choice choice, PrintWriter err) throws CommandFailed {
        return reader.asked(reader.read(err), pod -> choice.has(pod.key()), err);
    }

    private static int print(RestartPlan plan, PrintWriter out) {
        out.print(plan.text());
        return plan.exitCode();
    }

    /** Nobody is there to know that Holdfast is down, so it must be known to work. */
    private static Optional<String> trouble(InstalledHoldfast holdfast) {
        return InstallationStatus.placesPods(holdfast, Instant.now())
                ? Optional.empty()
                : Optional.of("Holdfast is not known to place new pods now (see holdfast status)");
    }

    private static Optional<String> absence(KubernetesClient client) {
        InstalledLocality installed = InstalledLocality.read(client);
        if (installed.absent()) {
            return Optional.of("Holdfast is not installed, so it would not place the successor");
        }
        if (installed.schedulerState().isBroken()) {
            return Optional.of(
                    "kube-scheduler gets no answer from Holdfast (see holdfast status), so Holdfast would not place the successor");
        }
        // The Lease of Holdfast's own kube-scheduler stays after a change to the cluster's.
        return !installed.usesClusterScheduler()
                        && SchedulerWatch.readOnce(client, Instant.now())
                                == Schedulers.State.MISSING
                ? Optional.of(
                        "Holdfast's kube-scheduler does not run, so it would not place the successor")
                : Optional.empty();
    }

    @Override
    MoveDecision.Go decide(Questions dump, PodName pod) throws CommandFailed, Unanswerable {
        TrustedDatabases trusted = TrustedDatabases.only(trust.names());
        trusted.warnOfTypos(dump, spec.commandLine().getErr());
        return MoveText.allowed(
                trusted.in(dump).move(pod, MoveDecision.Aim.BETTER_PLACE), pod, "moved");
    }

    @Override
    void run(MemberSteps steps, MoveEnvironment around, boolean dryRun, PrintWriter out)
            throws CommandFailed, Unanswerable {
        MemberMove move =
                new MemberMove(
                        steps,
                        around,
                        dryRun
                                ? TrustedDatabases.only(trust.names())
                                : new TrustedDatabases(trust.names(), Terminal::agreesIfThere));
        if (dryRun) {
            move.rehearse();
        } else {
            String node = move.run();
            out.print(MoveText.result(around.read(), steps.member().name(), node));
        }
    }
}

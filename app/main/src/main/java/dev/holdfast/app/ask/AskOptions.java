package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.report.DatabaseAsker;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The option {@code --ask} and its companions. With it, a command first asks the databases
 * themselves which of their members hold current data, so that its answer does not rest on pod
 * readiness alone.
 */
final class AskOptions {
    @Option(
            names = "--ask",
            description =
                    "first ask the databases which members are current, through port-forwarding")
    private boolean wanted;

    @Option(
            names = "--allow-host-network",
            description = "with --ask: also connect to pods on the host's network")
    private boolean hostNetwork;

    @Option(
            names = "--cluster-domain",
            paramLabel = "NAME",
            description = "with --ask: the domain of the cluster's DNS (default: cluster.local)")
    private Optional<String> domain = Optional.empty();

    @Option(
            names = "--ask-secret",
            paramLabel = "NAMESPACE/NAME",
            description =
                    "with --ask: a Secret that may be sent to pods that do not mount it; may be repeated")
    private List<String> secrets = new ArrayList<>();

    /**
     * Refuses combinations of options that cannot work, such as {@code --ask} with a dump.
     *
     * @param files the files of the cluster, besides those of {@code --state}
     */
    void check(ClusterOptions source, List<Path> files, ServerOptions server) throws CommandFailed {
        if (!wanted) {
            refuseIf(
                    hostNetwork || domain.isPresent(),
                    "--allow-host-network and --cluster-domain need --ask");
            refuseIf(!secrets.isEmpty(), "--ask-secret needs --ask");
            return;
        }
        refuseIf(
                !secrets.stream().allMatch(key -> key.matches("[^/]+/[^/]+")),
                "--ask-secret must be NAMESPACE/NAME");
        refuseIf(
                server.isAsked(),
                "--ask does not go with --server, which uses the reports in its cluster; leave"
                        + " one out");
        refuseIf(
                !source.isLive(files),
                "--ask needs a running cluster, and a dump cannot be asked; leave out the file or"
                        + " --ask");
        refuseIf(source.hasTime(), "--ask tells how the databases are now; leave out --now");
    }

    boolean isWanted() {
        return wanted;
    }

    private static void refuseIf(boolean wrong, String message) throws CommandFailed {
        if (wrong) {
            throw new CommandFailed(ExitCode.USAGE, message);
        }
    }

    /**
     * Asks the databases over the network if {@code --ask} was given, and returns the cluster with
     * their reports.
     *
     * @param about tests the pods that the question is about. Their databases are asked, and those
     *     that these depend on
     */
    Questions of(
            Questions cluster, ClusterOptions source, Predicate<PodState> about, PrintWriter err)
            throws CommandFailed {
        if (!wanted) {
            return cluster;
        }
        Situation asked =
                new DatabaseAsker(
                                source.kubeconfig().orElseThrow(),
                                hostNetwork,
                                domain,
                                Set.copyOf(secrets))
                        .into(cluster.situation(), concerned(cluster.databases(), about), err);
        return new Questions(asked);
    }

    /**
     * Returns all pods of the databases that a question is about, and of those that they depend on.
     */
    static List<PodState> concerned(Databases databases, Predicate<PodState> about) {
        List<PodState> pods = databases.view().allPods();
        Set<String> policies = new HashSet<>();
        pods.stream().filter(about).flatMap(pod -> policies(databases, pod)).forEach(policies::add);
        for (String policy : List.copyOf(policies)) {
            databases.needs(policy).stream().map(DatabaseNeed::policy).forEach(policies::add);
        }
        return pods.stream()
                .filter(pod -> policies(databases, pod).anyMatch(policies::contains))
                .toList();
    }

    private static Stream<String> policies(Databases databases, PodState pod) {
        return databases.view().policiesOf(pod).stream()
                .map(PolicyMembers::policy)
                .map(policy -> policy.key());
    }
}

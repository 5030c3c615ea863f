package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.report.DatabaseAsker;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.Durability;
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
 * readiness alone. A database that would lose a disk is asked without the option, too.
 */
final class AskOptions {
    @Option(
            names = "--ask",
            description =
                    "first query the databases for which members are in sync, through port-forwarding; not with a dump, --server or --now")
    private boolean wanted;

    @Option(names = "--allow-host-network", description = "also query pods on the host network")
    private boolean hostNetwork;

    @Option(
            names = "--cluster-domain",
            paramLabel = "NAME",
            description =
                    "the cluster's DNS domain, which databases use in the names of members (default: cluster.local)")
    private Optional<String> domain = Optional.empty();

    @Option(
            names = "--ask-secret",
            paramLabel = "NAMESPACE/NAME",
            description =
                    "allow logging in with this Secret, although the database's pods do not mount it and no preset names it; may be repeated")
    private List<String> secrets = new ArrayList<>();

    /** The databases of which the user was told that they are asked without {@code --ask}. */
    private final Set<String> announced = new HashSet<>();

    /**
     * Refuses combinations of options that cannot work, such as {@code --ask} with a dump.
     *
     * @param files the files of the cluster, besides those of {@code --state}
     */
    void check(ClusterOptions source, List<Path> files, ServerOptions server) throws CommandFailed {
        check(source, files, server, false);
    }

    /**
     * Refuses combinations of options that cannot work, for a command that may query by itself.
     *
     * @param destroys whether the command is about destroying disks
     */
    void check(ClusterOptions source, List<Path> files, ServerOptions server, boolean destroys)
            throws CommandFailed {
        if (!wanted && !destroys) {
            refuseIf(
                    hostNetwork || domain.isPresent(),
                    "--allow-host-network and --cluster-domain need --ask");
            refuseIf(!secrets.isEmpty(), "--ask-secret needs --ask");
            return;
        }
        refuseIf(
                !secrets.stream().allMatch(key -> key.matches("[^/]+/[^/]+")),
                "--ask-secret must be NAMESPACE/NAME");
        if (!wanted) {
            return;
        }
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
        return wanted ? of(cluster, source, about, _ -> false, err) : cluster;
    }

    /**
     * Returns the cluster with the reports of {@code --ask}, and of the databases that would lose a
     * disk.
     *
     * @param emptied tests the members whose disks would be destroyed
     */
    Questions of(
            Questions cluster,
            ClusterOptions source,
            Predicate<PodState> about,
            Predicate<PodState> emptied,
            PrintWriter err)
            throws CommandFailed {
        if (!source.isLive(List.of()) || source.hasTime()) {
            return cluster;
        }
        List<PodState> members =
                wanted
                        ? concerned(cluster.databases(), about.or(emptied))
                        : losingDisks(cluster, emptied, err);
        if (members.isEmpty() && !wanted) {
            return cluster;
        }
        return cluster.about(
                new DatabaseAsker(
                                source.kubeconfig().orElseThrow(),
                                hostNetwork,
                                domain,
                                Set.copyOf(secrets))
                        .into(cluster.situation(), members, err));
    }

    /** Returns the emptied members whose databases can be queried, and says that they will be. */
    private List<PodState> losingDisks(
            Questions cluster, Predicate<PodState> emptied, PrintWriter err) {
        ClusterView view = cluster.databases().view();
        List<PodState> members =
                view.allPods().stream()
                        .filter(pod ->
                                Durability.of(view, pod).query().isMade() && emptied.test(pod))
                        .toList();
        List<String> further =
                members.stream()
                        .flatMap(pod -> policies(cluster.databases(), pod))
                        .sorted()
                        .filter(announced::add)
                        .toList();
        if (!further.isEmpty()) {
            err.println(
                    "holdfast: querying %s before a disk is destroyed, through port-forwarding and with the logins in their Secrets"
                            .formatted(String.join(", ", further)));
            err.flush();
        }
        return members;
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

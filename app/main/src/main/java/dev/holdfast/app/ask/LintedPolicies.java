package dev.holdfast.app.ask;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.DumpFinding;
import dev.holdfast.cluster.DumpInfo;
import dev.holdfast.cluster.bundle.BundleGap;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.lint.ReportLint;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.state.LoadedQuestions;
import dev.holdfast.operations.state.StateFiles;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.report.DataReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The policies and DataReports that {@code holdfast lint} checks, and the cluster that it checks
 * them against. A document that cannot be parsed is a finding, and does not end the command.
 *
 * @param view the cluster with these policies; without a cluster, only the policies and the
 *     StatefulSets of their files
 * @param unreadable the findings about documents that cannot be parsed as policies
 * @param reports the findings of each DataReport, by its key
 * @param coverage the namespaces in which policies were looked for
 */
record LintedPolicies(
        ClusterView view,
        List<DataPlacementPolicy> policies,
        List<Lint.Item> unreadable,
        SortedMap<String, List<Lint.Item>> reports,
        NamespaceScope coverage) {

    /**
     * Reads what {@code holdfast lint} is to check: the policies and reports of the files, or
     * without files those of the cluster.
     *
     * @param state the files of the cluster; empty for the running one
     * @throws CommandFailed when a file cannot be read, or there is nothing to check
     */
    static LintedPolicies read(
            List<Path> files, List<Path> state, StateOptions options, PrintWriter err)
            throws CommandFailed {
        options.checkProfiles();
        LintedPolicies found =
                files.isEmpty()
                        ? ofCluster(state, options, err)
                        : ofFiles(files, state, options, err);
        found.requireSomething(files.isEmpty() && found.view.nodeCount() == 0 ? state : files);
        return found;
    }

    private static LintedPolicies ofCluster(List<Path> state, StateOptions options, PrintWriter err)
            throws CommandFailed {
        LoadedQuestions cluster = cluster(state, Set.of(), options, err);
        // A dump is read whole, and -n chooses from its policies.
        LintedPolicies all =
                of(cluster.read(), viewOf(cluster), cluster.questions().situation().coverage());
        return options.namespace().filter(_ -> !state.isEmpty()).map(all::in).orElse(all);
    }

    private LintedPolicies in(String namespace) {
        NamespaceScope chosen = NamespaceScope.askedFor(List.of(namespace));
        SortedMap<String, List<Lint.Item>> its = new TreeMap<>(reports);
        its.keySet().removeIf(key -> !chosen.shows(key));
        return new LintedPolicies(
                view,
                policies.stream().filter(policy -> chosen.shows(policy.key())).toList(),
                unreadable.stream().filter(item -> chosen.shows(item.policy())).toList(),
                its,
                chosen);
    }

    /** The files are checked against a cluster only if an option or an argument names one. */
    private static LintedPolicies ofFiles(
            List<Path> files, List<Path> state, StateOptions options, PrintWriter err)
            throws CommandFailed {
        boolean live = state.isEmpty() && options.wantCluster();
        Dump given =
                checked(
                        StateFiles.manifests(
                                files, options.usualNamespace(live).orElse("default"), err));
        ClusterView view = ClusterView.EMPTY;
        if (live || !state.isEmpty()) {
            Set<String> wanted =
                    given.policies().stream()
                            .map(DataPlacementPolicy::namespace)
                            .collect(Collectors.toCollection(TreeSet::new));
            given.view().forEachReport(report -> wanted.add(report.report().namespace()));
            LoadedQuestions cluster = cluster(state, wanted, options, err);
            DumpFinding.lines(cluster.read().errors())
                    .forEach(error -> err.println("holdfast: warning: " + error));
            view = viewOf(cluster);
        }
        List<StatefulSetState> statefulSets = new ArrayList<>();
        given.view().forEachStatefulSet(statefulSets::add);
        view = view.applyEach(statefulSets, Change.StatefulSetPut::new);
        return of(given, view, NamespaceScope.ALL);
    }

    private static LoadedQuestions cluster(
            List<Path> state, Set<String> wanted, StateOptions options, PrintWriter err)
            throws CommandFailed {
        LoadedQuestions cluster =
                options.state(
                        state,
                        state.isEmpty() ? Optional.empty() : Optional.of(""),
                        wanted,
                        List.of(),
                        false,
                        err);
        var _ = checked(whole(cluster.read()));
        return cluster;
    }

    private static ClusterView viewOf(LoadedQuestions cluster) {
        return cluster.read().view().at(cluster.time().orElseGet(Instant::now));
    }

    /** Puts the policies of {@code read} into a view, where each replaces the one of its name. */
    private static LintedPolicies of(Dump read, ClusterView cluster, NamespaceScope coverage) {
        SortedMap<String, List<Lint.Item>> reports = new TreeMap<>();
        read.view()
                .forEachReport(report ->
                        reports.put(report.report().key(), ReportLint.of(cluster, report)));
        reports.putAll(
                unreadable(read, DataReport.KIND).stream()
                        .collect(Collectors.groupingBy(Lint.Item::policy)));
        ClusterView view = cluster.applyEach(read.policies(), Change.PolicyPut::new);
        return new LintedPolicies(
                view,
                read.policies(),
                unreadable(read, DataPlacementPolicy.KIND),
                reports,
                coverage);
    }

    /**
     * @param meant the files in which the user expects policies
     */
    private void requireSomething(List<Path> meant) throws CommandFailed {
        if (policies.isEmpty() && unreadable.isEmpty() && reports.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "no DataPlacementPolicy was found"
                            + (meant.isEmpty()
                                    ? coverage.where()
                                            + "; give one with --policy FILE or put it into the state"
                                    : meant.stream()
                                            .map(Path::toString)
                                            .collect(Collectors.joining(", ", " in ", ""))));
        }
        if (hasPods(view, policies) && view.nodeCount() == 0) {
            throw new CommandFailed(
                    ExitCode.DATA, LoadedQuestions.NO_NODES + LoadedQuestions.HOW_TO_GET_ONE);
        }
    }

    /** A check must not pass because the file of a policy was skipped. */
    private static Dump whole(Dump read) throws CommandFailed {
        boolean mayBePolicies =
                read.view().nodeCount() == 0
                        || read.gaps().stream()
                                .map(BundleGap::resource)
                                .anyMatch(name ->
                                        name.isEmpty() || name.startsWith(Kinds.POLICY.plural()));
        boolean skippedBefore =
                read.infos().stream()
                        .flatMap(info -> info.unread().stream())
                        .anyMatch(DumpInfo.Lack::hidesData);
        if (skippedBefore || (mayBePolicies && !read.unreadable().isEmpty())) {
            throw new CommandFailed(
                    ExitCode.DATA, "a skipped file may have policies: fix it, or remove it");
        }
        return read;
    }

    /** Whether the state is a cluster, and not only other policies. */
    private static boolean hasPods(ClusterView view, List<DataPlacementPolicy> policies) {
        return policies.stream().anyMatch(policy -> !view.pods(policy.namespace()).isEmpty());
    }

    /** Checks the policies, and returns all findings. */
    Lint findings() {
        List<PolicyMembers> judged = new ArrayList<>();
        for (DataPlacementPolicy policy : policies) {
            @Nullable PolicyMembers members = view.policy(policy.namespace(), policy.name());
            if (members != null) {
                judged.add(members);
            }
        }
        List<Lint.Item> items = new ArrayList<>(unreadable);
        items.addAll(Lint.of(view, judged).items());
        reports.values().forEach(items::addAll);
        return new Lint(items);
    }

    /** The names of all that were judged, {@code namespace/name}. */
    List<String> names() {
        TreeSet<String> names = new TreeSet<>();
        policies.forEach(policy -> names.add(policy.key()));
        unreadable.forEach(item -> names.add(item.policy()));
        return List.copyOf(names);
    }

    /** Throws for errors in other objects than policies and reports, which are not findings. */
    private static Dump checked(Dump read) throws CommandFailed {
        List<DumpFinding> broken =
                read.errors().stream()
                        .filter(error -> keyOf(error, DataPlacementPolicy.KIND).isEmpty())
                        .filter(error -> keyOf(error, DataReport.KIND).isEmpty())
                        .toList();
        if (!broken.isEmpty()) {
            throw CommandFailed.mistakes(DumpFinding.lines(broken));
        }
        return read;
    }

    private static List<Lint.Item> unreadable(Dump read, String kind) {
        List<Lint.Item> items = new ArrayList<>();
        for (DumpFinding error : read.errors()) {
            PolicyFinding finding = PolicyFinding.unreadable(error.path(), error.message());
            keyOf(error, kind).ifPresent(key -> items.add(new Lint.Item(key, finding)));
        }
        return items;
    }

    /**
     * The key of the object of this kind that an error is about. One without a namespace is of
     * default.
     */
    private static Optional<String> keyOf(DumpFinding error, String kind) {
        return error.id()
                .filter(id -> id.is(DataPlacementPolicy.GROUP, kind))
                .map(id ->
                        (id.namespace().isEmpty() ? "default" : id.namespace()) + "/" + id.name())
                .map(Printable::escape);
    }
}

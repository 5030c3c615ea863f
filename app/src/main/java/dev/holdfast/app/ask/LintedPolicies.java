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
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.report.DataReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The policies that are to be judged, with what was wrong while they were read and the cluster that
 * they are for.
 *
 * @param unreadable documents that cannot be read as policies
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
     * Reads the policies, and the state if there is one. A policy of the state stands beside those
     * of the files, unless one of them has its name.
     *
     * @throws CommandFailed when a file cannot be read, or none has a policy
     */
    static LintedPolicies read(
            List<Path> files, List<Path> state, StateOptions options, PrintWriter err)
            throws CommandFailed {
        options.checkProfiles();
        ClusterView view = ClusterView.EMPTY;
        List<DataPlacementPolicy> policies = new ArrayList<>();
        List<Lint.Item> unreadable = new ArrayList<>();
        SortedMap<String, List<Lint.Item>> reports = new TreeMap<>();
        NamespaceScope coverage = NamespaceScope.ALL;
        boolean withState = files.isEmpty() || !state.isEmpty() || options.wantCluster();
        String usual = options.usualNamespace(withState && state.isEmpty()).orElse("default");
        Dump given = checked(StateFiles.manifests(files, usual, err));
        if (withState) {
            Set<String> wanted =
                    given.policies().stream()
                            .map(DataPlacementPolicy::namespace)
                            .collect(Collectors.toCollection(TreeSet::new));
            given.view().forEachReport(report -> wanted.add(report.report().namespace()));
            ClusterState cluster =
                    options.state(state, Optional.empty(), wanted, List.of(), false, err);
            Dump read = checked(whole(cluster.read()));
            view = read.view().at(cluster.now().or(read::newest).orElseGet(Instant::now));
            if (files.isEmpty()) {
                coverage = cluster.coverage();
                policies.addAll(read.policies());
                unreadable.addAll(unreadable(read, DataPlacementPolicy.KIND));
                addReports(read, view, reports);
            } else {
                DumpFinding.lines(read.errors())
                        .forEach(error -> err.println("holdfast: warning: " + error));
            }
        }
        List<StatefulSetState> statefulSets = new ArrayList<>();
        given.view().forEachStatefulSet(statefulSets::add);
        for (StatefulSetState statefulSet : statefulSets) {
            view = view.apply(new Change.StatefulSetPut(statefulSet));
        }
        policies.addAll(given.policies());
        unreadable.addAll(unreadable(given, DataPlacementPolicy.KIND));
        addReports(given, view, reports);
        for (DataPlacementPolicy policy : policies) {
            view = view.apply(new Change.PolicyPut(policy));
        }
        if (policies.isEmpty() && unreadable.isEmpty() && reports.isEmpty()) {
            List<Path> meant = files.isEmpty() && view.nodeCount() == 0 ? state : files;
            if (!meant.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.DATA,
                        "no DataPlacementPolicy was found in "
                                + meant.stream()
                                        .map(Path::toString)
                                        .collect(Collectors.joining(", ")));
            }
            throw new CommandFailed(
                    ExitCode.DATA,
                    "no DataPlacementPolicy was found"
                            + coverage.where()
                            + "; give one with --policy FILE or put it into the state");
        }
        if (hasPods(view, policies) && view.nodeCount() == 0) {
            throw new CommandFailed(
                    ExitCode.DATA, ClusterState.NO_NODES + ClusterState.HOW_TO_GET_ONE);
        }
        return new LintedPolicies(view, policies, unreadable, reports, coverage);
    }

    private static void addReports(
            Dump read, ClusterView cluster, Map<String, List<Lint.Item>> reports) {
        read.view()
                .forEachReport(report ->
                        reports.put(report.report().key(), ReportLint.of(cluster, report)));
        reports.putAll(
                unreadable(read, DataReport.KIND).stream()
                        .collect(Collectors.groupingBy(Lint.Item::policy)));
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
        List<PodState> pods = new ArrayList<>();
        policies.forEach(policy -> view.pods(policy.namespace()).forEach(pods::add));
        return !pods.isEmpty();
    }

    /** Everything that is wrong with them. */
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
            var finding =
                    dev.holdfast.policy.check.PolicyFinding.unreadable(
                            error.path(), error.message());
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

package dev.holdfast.app.ask;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.DumpFinding;
import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.live.ViewListener;
import dev.holdfast.controller.webhook.InstalledLocality;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.operations.drain.SilentNodeSearch;
import dev.holdfast.operations.state.DumpObjects;
import dev.holdfast.operations.state.LoadedQuestions;
import dev.holdfast.operations.state.StateFiles;
import dev.holdfast.operations.state.WatchedQuestions;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.PresetMode;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.presets.format.InvalidPresetException;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Unread;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options by which a read-only command chooses its cluster and the rules to judge it by: {@code
 * --state}, {@code --policy}, {@code --preset}, {@code --now}, and those of {@link StateOptions}.
 * The commands get their {@link Questions} here.
 */
final class ClusterOptions {
    @Option(
            names = "--state",
            paramLabel = "FILE|DIR",
            description =
                    "read this dump instead of the cluster: the output of `holdfast dump` or `kubectl get -A -o yaml`, or a support bundle; - is standard input; may be repeated")
    private List<Path> state = new ArrayList<>();

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description =
                    "policies to check against, instead of those in the cluster; may be repeated")
    private List<Path> policies = new ArrayList<>();

    @Option(
            names = "--preset",
            paramLabel = "FILE",
            description = "a preset for a database that Holdfast does not know; may be repeated")
    private List<Path> presets = new ArrayList<>();

    @Mixin private StateOptions options = new StateOptions();

    @Option(
            names = "--now",
            paramLabel = "TIME",
            description =
                    "evaluate as of this time, for example 2026-01-31T12:00:00Z (default for a dump: its newest timestamp)")
    private Optional<Instant> now = Optional.empty();

    /** Returns the value of {@code -n}. */
    Optional<String> namespace() {
        return options.namespace();
    }

    /** The namespace of objects that state none, as kubectl chooses it. */
    String usualNamespace() throws CommandFailed {
        return usualNamespace(List.of());
    }

    private String usualNamespace(List<Path> more) throws CommandFailed {
        return options.usualNamespace(isLive(more)).orElse("default");
    }

    /**
     * The pod that an argument names: NAMESPACE/POD, or POD of {@code -n} or of the context.
     *
     * @throws Unanswerable when it has no namespace
     */
    PodName podName(String argument) throws Unanswerable, CommandFailed {
        boolean live = isLive(List.of());
        boolean bare = !argument.contains("/");
        Optional<PodName> usual =
                bare || PodName.afterKind(argument).isPresent()
                        ? options.usualNamespace(live)
                                .map(namespace ->
                                        new PodName(
                                                namespace,
                                                PodName.afterKind(argument).orElse(argument)))
                        : Optional.empty();
        return usual.isPresent() && (bare || !live || !options.hasPod(PodName.of(argument)))
                ? usual.get()
                : PodName.of(argument);
    }

    /** Whether an argument that names a node or a pod names a pod. A node comes first. */
    boolean namesPod(String argument) throws CommandFailed {
        if (argument.contains("/") || namespace().isPresent()) {
            return true;
        }
        Optional<String> usual = options.usualNamespace(isLive(List.of()));
        return usual.isPresent() && options.isOnlyPod(new PodName(usual.get(), argument));
    }

    /**
     * Reads the cluster. A database without a policy is judged by its preset, unless {@code
     * --policy} is given: then only those policies count.
     *
     * @param more files of the cluster that were given as arguments, besides those of {@code
     *     --state}
     * @param place the namespace that the question is about, if it names one; an empty text means
     *     all
     * @param withoutNodes the exit code for a state without nodes
     * @throws CommandFailed when the cluster cannot be read, or has no node
     */
    Questions cluster(List<Path> more, Optional<String> place, int withoutNodes, PrintWriter err)
            throws CommandFailed {
        for (Path file : more) {
            // A namespace, or NAMESPACE/NAME as plan takes it.
            if (file.toString().matches("[a-z0-9][-a-z0-9]*(/[a-z0-9][-a-z0-9]*)?")
                    && Files.notExists(file.getName(0))) {
                throw new CommandFailed(
                        ExitCode.DATA,
                        "%s: no such file. An argument is a dump of a cluster; to ask about a namespace, write -n %s"
                                .formatted(file, file.getName(0)));
            }
        }
        List<DataPlacementPolicy> given = given(more, err);
        Set<String> wanted =
                given.stream().map(DataPlacementPolicy::namespace).collect(Collectors.toSet());
        Questions read = state(more, place, wanted, withoutNodes, err).questions();
        // Finding the databases of a large cluster takes as long as listing it, so keep them if
        // possible.
        return now.isEmpty() && policies.isEmpty()
                ? read
                : new Questions(withPolicies(withOptions(read.situation()), given));
    }

    private Situation withOptions(Situation read) {
        return read.at(now.orElse(read.now()))
                .with(policies.isEmpty() ? PresetMode.ALL : PresetMode.POLICIES_ONLY);
    }

    private Situation withPolicies(Situation situation, List<DataPlacementPolicy> given) {
        return situation.with(instead(situation.view(), given));
    }

    /**
     * Adds the locality settings of the Holdfast that is installed in a running cluster. Changes
     * nothing for a dump.
     */
    Questions asInstalled(Questions cluster, List<Path> more) throws CommandFailed {
        if (!isLive(more)) {
            return cluster;
        }
        try (KubernetesClient client = runningCluster().client(1)) {
            return cluster.supposing(InstalledLocality.read(client).settings());
        }
    }

    /**
     * Adds which of the nodes that the drain of these needs have stopped renewing their Leases.
     * Changes nothing for a dump.
     */
    Questions withSilentNodes(Questions cluster, Collection<String> nodes, PrintWriter err)
            throws CommandFailed {
        if (!isLive(List.of())) {
            return cluster;
        }
        try (KubernetesClient client = runningCluster().client(0)) {
            return new SilentNodeSearch(client, err).around(cluster, nodes);
        }
    }

    /** Starts to watch all namespaces of a running cluster, for a command that asks many times. */
    WatchedQuestions watch(ViewListener listener, DrainConsent consent, PrintWriter err)
            throws CommandFailed {
        List<DataPlacementPolicy> given = given(List.of(), err);
        List<Preset> known = presets();
        return new WatchedQuestions(
                options.watch(known, listener, err),
                known,
                situation -> withPolicies(withOptions(situation), given).accepting(consent),
                err);
    }

    /** The drivers whose volumes a storage system's pod, {@code namespace/name}, may serve. */
    Set<String> driversServedBy(String pod) throws CommandFailed {
        return options.driversServedBy(pod);
    }

    /** Reads the cluster with its own policies. The caller applies {@link #candidates}. */
    Situation situation(List<Path> more, Optional<String> place, int withoutNodes, PrintWriter err)
            throws CommandFailed {
        return withOptions(state(more, place, Set.of(), withoutNodes, err).questions().situation());
    }

    /** Reads the cluster, and throws if files have errors or nothing can be judged. */
    private LoadedQuestions state(
            List<Path> more,
            Optional<String> place,
            Set<String> wanted,
            int withoutNodes,
            PrintWriter err)
            throws CommandFailed {
        List<Path> files = new ArrayList<>(state);
        files.addAll(more);
        LoadedQuestions source = options.state(files, place, wanted, presets(), false, err);
        if (!files.isEmpty()) {
            var _ = complete(source.read());
        }
        source.requireUsable(withoutNodes);
        return source;
    }

    /**
     * Returns the objects for {@code holdfast dump}. The context's namespace is ignored, because a
     * question about a drain needs all.
     *
     * @throws CommandFailed when the cluster cannot be read, or has no node
     */
    List<Map<String, Object>> dump(List<Path> more, PrintWriter err) throws CommandFailed {
        List<Path> files = new ArrayList<>(state);
        files.addAll(more);
        List<Preset> known = presets();
        List<DataPlacementPolicy> given = given(more, err);
        Optional<String> place =
                files.isEmpty() ? Optional.of(namespace().orElse("")) : Optional.empty();
        LoadedQuestions source = options.state(files, place, Set.of(), known, true, err);
        if (!files.isEmpty()) {
            var _ = complete(source.read());
        }
        source.requireUsable(ExitCode.DATA);
        return new DumpObjects(source, known, given).all(now.or(source::time));
    }

    /**
     * Checks the options of a question that is sent to {@code --server}.
     *
     * @throws CommandFailed if an option names another cluster or other rules
     */
    void checkForServer(List<Path> more) throws CommandFailed {
        List<String> given = new ArrayList<>();
        more.forEach(file -> given.add(file.toString()));
        if (!state.isEmpty()) {
            given.add("--state");
        }
        if (!policies.isEmpty()) {
            given.add("--policy");
        }
        if (!presets.isEmpty()) {
            given.add("--preset");
        }
        if (options.hasProfiles()) {
            given.add("--profile");
        }
        if (options.hasServers()) {
            given.add("--storage");
        }
        if (now.isPresent()) {
            given.add("--now");
        }
        if (!given.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--server checks its own cluster against the policies there; leave out "
                            + String.join(", ", given));
        }
    }

    /** Returns the kubeconfig, or empty if there is none. */
    Optional<Kubeconfig> kubeconfig() throws CommandFailed {
        return options.anyKubeconfig();
    }

    /**
     * Returns the kubeconfig.
     *
     * @throws CommandFailed when there is none
     */
    Kubeconfig runningCluster() throws CommandFailed {
        return options.cluster();
    }

    /** Whether options name policies to judge by. */
    boolean hasPolicies() {
        return !policies.isEmpty();
    }

    /** Whether an option says as of which time to judge. */
    boolean hasTime() {
        return now.isPresent();
    }

    /** Whether the question is about a running cluster, which may be read again. */
    boolean isLive(List<Path> more) {
        return state.isEmpty() && more.isEmpty();
    }

    /**
     * Returns the objects that a plan compares with its manifest. The view of files has them
     * already.
     */
    List<ListedFact> stored(List<Path> more, Set<String> namespaces, Set<String> kinds)
            throws CommandFailed {
        return isLive(more) && !namespaces.isEmpty()
                ? options.stored(namespaces, kinds)
                : List.of();
    }

    /** Hands out the objects of manifests, which need not be of kinds that rules read. */
    void feed(List<Path> manifests, ObjectSink sink) throws CommandFailed {
        StateFiles.feed(manifests, sink);
    }

    /**
     * Returns the changes that replace a view's policies by those of {@code --policy}; none without
     * that option.
     */
    List<Change> candidates(ClusterView view, PrintWriter err) throws CommandFailed {
        return instead(view, given(List.of(), err));
    }

    private List<DataPlacementPolicy> given(List<Path> more, PrintWriter err) throws CommandFailed {
        return policies.isEmpty()
                ? List.of()
                : complete(StateFiles.manifests(policies, usualNamespace(more), err)).policies();
    }

    /**
     * Returns the changes that replace all policies of a view by the given ones; none without
     * {@code --policy}.
     */
    private List<Change> instead(ClusterView view, List<DataPlacementPolicy> given) {
        List<Change> changes = new ArrayList<>();
        if (!policies.isEmpty()) {
            Set<String> namespaces = new TreeSet<>();
            view.forEachPolicy(members -> namespaces.add(members.policy().namespace()));
            for (String namespace : namespaces) {
                // A generated policy that gives way would come back.
                Stream.concat(
                                view.generatedPolicies(namespace).stream(),
                                view.policies(namespace).stream().map(PolicyMembers::policy))
                        .forEach(policy ->
                                changes.add(new Change.PolicyGone(namespace, policy.name())));
            }
            given.forEach(policy -> changes.add(new Change.PolicyPut(policy)));
        }
        return changes;
    }

    /**
     * Reads the cluster as {@link #cluster} does, for a question that needs at least one database.
     *
     * @throws CommandFailed also if there is no policy, and no database that a preset knows
     */
    Questions judged(List<Path> more, Optional<String> place, int withoutNodes, PrintWriter err)
            throws CommandFailed {
        Questions cluster = cluster(more, place, withoutNodes, err);
        if (cluster.databases().view().allPolicies().stream()
                .map(each -> each.policy().key())
                .noneMatch(cluster.situation().coverage()::shows)) {
            List<String> hiding = Unread.hiding(cluster.situation().unread());
            if (!hiding.isEmpty()) {
                throw new CommandFailed(
                        withoutNodes, "no database can be checked: " + String.join(", ", hiding));
            }
            List<String> unknown = cluster.databases().unknown();
            throw new CommandFailed(
                    ExitCode.DATA,
                    "no DataPlacementPolicy was found"
                            + cluster.situation().coverage().where()
                            + ", and no database that a preset knows"
                            + (unknown.isEmpty()
                                    ? ""
                                    : "; these may be databases: " + String.join(", ", unknown))
                            + "; give a policy with --policy FILE, or a preset with --preset FILE");
        }
        return cluster;
    }

    /**
     * Reads the cluster as {@link #judged} does. A dump is read whole, and {@code -n} chooses the
     * databases that answers show.
     */
    Questions judgedInNamespace(List<Path> more, PrintWriter err) throws CommandFailed {
        if (isLive(more)) {
            return judged(more, Optional.empty(), ExitCode.DATA, err);
        }
        Questions whole = judged(more, Optional.of(""), ExitCode.DATA, err);
        Optional<String> unknown =
                namespace()
                        .filter(name ->
                                !whole.situation().view().hasPods(name)
                                        && whole.situation().view().statefulSets(name).isEmpty()
                                        && whole.situation().view().policies(name).isEmpty());
        if (unknown.isPresent()) {
            throw new CommandFailed(
                    ExitCode.DATA, "there is no database in namespace " + unknown.get());
        }
        return namespace()
                .map(name ->
                        new Questions(
                                whole.situation().with(NamespaceScope.askedFor(List.of(name)))))
                .orElse(whole);
    }

    private List<Preset> presets() throws CommandFailed {
        try {
            return Presets.with(presets);
        } catch (InvalidPresetException e) {
            throw new CommandFailed(ExitCode.DATA, e.getMessage());
        }
    }

    private static Dump complete(Dump read) throws CommandFailed {
        if (!read.errors().isEmpty()) {
            throw CommandFailed.mistakes(DumpFinding.lines(read.errors()));
        }
        return read;
    }
}

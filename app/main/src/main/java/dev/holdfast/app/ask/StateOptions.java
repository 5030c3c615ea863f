package dev.holdfast.app.ask;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.live.CommandView;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.ListedObjects;
import dev.holdfast.cluster.live.ViewListener;
import dev.holdfast.cluster.storage.InvalidProfileException;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.operations.report.NamedServer;
import dev.holdfast.operations.report.StorageAsker;
import dev.holdfast.operations.state.LoadedQuestions;
import dev.holdfast.operations.state.ObjectLister;
import dev.holdfast.operations.state.StateFiles;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.recognition.ReadPods;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/**
 * The options that say where a command reads its cluster: {@code --kubeconfig}, {@code --context},
 * {@code -n} and {@code -A} as in kubectl, and {@code --profile} and {@code --storage} for storage
 * systems. It reads files if the command has any, and otherwise the API server.
 */
final class StateOptions {
    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "the kubeconfig to use (default: as kubectl finds it)")
    private Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "the context of the kubeconfig to use")
    private Optional<String> context = Optional.empty();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "read this namespace (default: the context's namespace, else all)")
    private Optional<String> namespace = Optional.empty();

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "read all namespaces")
    private boolean everywhere;

    @Option(
            names = "--profile",
            paramLabel = "FILE",
            description =
                    "a profile for a storage system that Holdfast does not know; may be repeated")
    private List<Path> profiles = new ArrayList<>();

    @Option(
            names = "--storage",
            paramLabel = "PROFILE=SERVER",
            description =
                    "query linstor, mayastor or portworx for the copies of volumes. SERVER is NAMESPACE/SERVICE:PORT or a URL. After commas, you can add token=FILE, ca=FILE, certificate=FILE and key=FILE; may be repeated")
    private List<String> servers = new ArrayList<>();

    /**
     * Kept, so that {@code --watch} and the page do not run a credential plugin for each answer.
     */
    private Optional<Kubeconfig> opened = Optional.empty();

    /** Returns the value of {@code -n}. */
    Optional<String> namespace() {
        return namespace;
    }

    /**
     * The namespace of objects that state none: that of {@code -n}, else that of the context.
     *
     * @param live whether the question is about a running cluster; a dump has no context
     */
    Optional<String> usualNamespace(boolean live) throws CommandFailed {
        return namespace.isPresent() || everywhere || !live
                ? namespace
                : anyKubeconfig().flatMap(Kubeconfig::namespace);
    }

    /** Whether the running cluster is known to have this pod. */
    boolean hasPod(PodName pod) throws CommandFailed {
        return has(Kinds.POD, pod.namespace(), pod.name());
    }

    /** Whether the running cluster has this pod, and no node of its name. */
    boolean isOnlyPod(PodName pod) throws CommandFailed {
        return hasPod(pod) && !has(Kinds.NODE, "", pod.name());
    }

    private boolean has(ApiResource resource, String place, String name) throws CommandFailed {
        try (KubernetesClient client = cluster().client(1)) {
            return ListedObjects.has(client, resource, place, name);
        } catch (KubernetesClientException e) {
            throw cluster().unavailable(e);
        }
    }

    /** Returns the objects of the running cluster that a plan compares with its manifest. */
    List<ListedFact> stored(Set<String> namespaces, Set<String> kinds) throws CommandFailed {
        try (KubernetesClient client = cluster().client(1)) {
            return ListedObjects.stored(client, namespaces, kinds);
        }
    }

    /** Whether an option names a further storage system. */
    boolean hasProfiles() {
        return !profiles.isEmpty();
    }

    /** Whether an option names the server of a storage system. */
    boolean hasServers() {
        return !servers.isEmpty();
    }

    /** Whether an option asks for a running cluster. */
    boolean wantCluster() {
        return kubeconfig.isPresent() || context.isPresent() || namespace.isPresent() || everywhere;
    }

    /**
     * Reads the cluster from files and directories, or from the API server if there are none.
     *
     * @param place the namespace that the question is about, if it names one; an empty text means
     *     all
     * @param wanted the namespaces of policies that will judge it; they are read instead of the
     *     context's
     * @param presets the presets that judge databases without a policy
     * @param forDump whether the objects themselves are kept, for {@code holdfast dump}
     * @throws CommandFailed when it cannot be read
     */
    LoadedQuestions state(
            List<Path> files,
            Optional<String> place,
            Set<String> wanted,
            List<Preset> presets,
            boolean forDump,
            PrintWriter err)
            throws CommandFailed {
        List<StorageProfile> storage = storage();
        List<NamedServer> named = NamedServer.allOf(servers, storage);
        boolean live =
                files.isEmpty() || named.stream().anyMatch(server -> server.service().isPresent());
        StorageServers asker =
                new StorageAsker(
                        named, live ? Optional.of(cluster()) : Optional.empty(), forDump, err);
        if (files.isEmpty()) {
            return listed(namespaces(place, wanted), presets, storage, asker, forDump, err);
        }
        // A question that names its namespace looks there, wherever the state comes from.
        if (wantCluster() && (place.isEmpty() || kubeconfig.isPresent() || context.isPresent())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    (place.isEmpty()
                                    ? "--kubeconfig, --context, -n and -A"
                                    : "--kubeconfig and --context")
                            + " are for a running cluster; leave them out, or leave out "
                            + files.getFirst());
        }
        return StateFiles.state(files, wanted, presets, storage, asker, forDump, err);
    }

    /** Reads the running cluster, and shows the progress on a terminal. */
    private LoadedQuestions listed(
            List<String> namespaces,
            List<Preset> presets,
            List<StorageProfile> storage,
            StorageServers asker,
            boolean forDump,
            PrintWriter err)
            throws CommandFailed {
        ObjectLister.Listed listed;
        // With one attempt for each request, the user learns at once if the cluster does not
        // answer.
        try (KubernetesClient client = cluster().client(1);
                ListProgress progress = ListProgress.on(err)) {
            listed =
                    new ObjectLister(client, presets, storage, asker, forDump, progress)
                            .list(namespaces);
        } catch (KubernetesClientException e) {
            throw cluster().unavailable(e);
        }
        listed.faults().warn(err);
        return listed.state();
    }

    /** Starts the watches of all namespaces. The caller closes the view. */
    CommandView watch(List<Preset> presets, ViewListener listener, PrintWriter err)
            throws CommandFailed {
        List<StorageProfile> storage = storage();
        StorageServers asker =
                new StorageAsker(
                        NamedServer.allOf(servers, storage), Optional.of(cluster()), false, err);
        return new CommandView(
                cluster().client(1),
                new Dump.Options(storage, Set.of(), Dump.MAX_BYTES, false, asker),
                new ReadPods(presets),
                listener);
    }

    /** Returns the namespaces to list, or none for all. */
    private List<String> namespaces(Optional<String> place, Set<String> wanted)
            throws CommandFailed {
        String one = place.isPresent() ? place.get() : usualNamespace(true).orElse("");
        if (one.isEmpty()) {
            return List.of();
        }
        Set<String> all = new TreeSet<>(wanted);
        if (place.isPresent() || namespace.isPresent() || wanted.isEmpty()) {
            all.add(one);
        }
        return List.copyOf(all);
    }

    /**
     * Returns the CSI drivers whose volumes a storage system's pod may serve. A pod that no profile
     * names may belong to any system that keeps copies.
     */
    Set<String> driversServedBy(String pod) throws CommandFailed {
        int slash = pod.indexOf('/');
        PodState named =
                PodState.pending(
                        slash < 0 ? namespace.orElse("") : pod.substring(0, slash),
                        pod.substring(slash + 1));
        List<StorageProfile> all = storage();
        boolean known = all.stream().anyMatch(profile -> profile.needs(named));
        return all.stream()
                .filter(profile -> known ? profile.needs(named) : profile.copies().isPresent())
                .flatMap(profile -> profile.drivers().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Reports a mistake in a {@code --profile}, for a command that might otherwise never read it.
     */
    void checkProfiles() throws CommandFailed {
        if (hasProfiles()) {
            storage();
        }
    }

    private List<StorageProfile> storage() throws CommandFailed {
        try {
            return StorageProfiles.with(profiles);
        } catch (InvalidProfileException e) {
            throw new CommandFailed(ExitCode.DATA, e.getMessage());
        }
    }

    /**
     * The kubeconfig's context, if there is one.
     *
     * @throws CommandFailed when it has a mistake
     */
    synchronized Optional<Kubeconfig> anyKubeconfig() throws CommandFailed {
        if (opened.isEmpty()) {
            opened = Kubeconfig.find(kubeconfig, context);
        }
        return opened;
    }

    /** Returns the kubeconfig. Without one, the error also says how to use a dump instead. */
    synchronized Kubeconfig cluster() throws CommandFailed {
        try {
            if (opened.isEmpty()) {
                opened = Optional.of(Kubeconfig.of(kubeconfig, context));
            }
            return opened.get();
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.USAGE) {
                throw e;
            }
            throw new CommandFailed(
                    ExitCode.USAGE,
                    e.getMessage()
                            + ", or give the state of a cluster as a file: "
                            + LoadedQuestions.HOW_TO_GET_ONE);
        }
    }
}

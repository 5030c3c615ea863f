package dev.holdfast.operations.state;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.DumpFinding;
import dev.holdfast.cluster.DumpInfo;
import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.bundle.BundleGap;
import dev.holdfast.cluster.bundle.DumpReader;
import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.presets.dump.ReadSettings;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.Unread;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a cluster from files: the output of {@code holdfast dump} or {@code kubectl get}, a folder,
 * or a support bundle. It also notices what the files lack, such as the pods of a StatefulSet whose
 * status says that they are Ready, so that no answer is yes for a part of a cluster.
 */
public final class StateFiles {
    private static final Path STANDARD_INPUT = Path.of("-");

    /** So many files that cannot be read are named. */
    private static final int NAMED = 20;

    private StateFiles() {}

    /**
     * Reads the cluster, and prints warnings. The caller decides what an error in an object means.
     *
     * @param wanted the namespaces of policies that will judge it
     * @param forDump whether the objects themselves are kept, for {@code holdfast dump}
     * @throws CommandFailed when one of these paths itself cannot be read
     */
    public static LoadedQuestions state(
            List<Path> files,
            Set<String> wanted,
            List<Preset> presets,
            List<StorageProfile> profiles,
            StorageServers servers,
            boolean forDump,
            PrintWriter err)
            throws CommandFailed {
        Dump read;
        try {
            Set<String> others = OperatorResources.types(presets);
            read =
                    Dump.read(
                            readable(files),
                            new Dump.Options(profiles, others, Dump.MAX_BYTES, forDump, servers));
        } catch (UnreadableDocumentException e) {
            throw new CommandFailed(ExitCode.DATA, e.getMessage());
        }
        warn(read, err);
        SituationInputs observed = observed(read, wanted, presets, Instant.now());
        return new LoadedQuestions(
                read,
                observed.questions(presets, UnaryOperator.identity()),
                read.newest(),
                forDump
                        ? Optional.of(new ReadSettings(read.view(), presets, observed.resources()))
                        : Optional.empty(),
                unusable(read));
    }

    /**
     * Returns the cluster of some files or of a request, with what they lack.
     *
     * @param otherwise the time to judge at if no object has a timestamp
     */
    public static SituationInputs observed(
            Dump read, Set<String> wanted, List<Preset> presets, Instant otherwise) {
        OperatorResources resources = OperatorResources.of(read);
        List<Unread> unread = unread(read, wanted);
        unread.addAll(withoutPods(read, unread));
        read.infos().forEach(info -> unread.addAll(unread(info, read, presets, resources)));
        return new SituationInputs(
                read.view(),
                resources,
                read.newest().orElse(otherwise),
                read.everyPod(),
                unread,
                read.budgets(),
                read.only()
                        .map(names -> NamespaceScope.collected(List.copyOf(names)))
                        .orElse(NamespaceScope.ALL));
    }

    /**
     * Reads manifests that users wrote, such as policies.
     *
     * @param namespace the namespace of objects that state none
     * @throws CommandFailed when any file cannot be read to its end
     */
    public static Dump manifests(List<Path> files, String namespace, PrintWriter err)
            throws CommandFailed {
        try {
            Dump read = Dump.ofManifests(readable(files), namespace);
            warn(read, err);
            return read;
        } catch (UnreadableDocumentException e) {
            throw new CommandFailed(ExitCode.DATA, e.getMessage());
        }
    }

    /**
     * Passes each object of some manifests to a sink, whatever its kind.
     *
     * @throws CommandFailed when any file cannot be read to its end
     */
    public static void feed(List<Path> files, ObjectSink sink) throws CommandFailed {
        try {
            DumpReader.readManifests(readable(files), Dump.MAX_BYTES, sink);
        } catch (UnreadableDocumentException e) {
            throw new CommandFailed(ExitCode.DATA, e.getMessage());
        }
    }

    private static List<Path> readable(List<Path> files) {
        return files.stream()
                .map(file -> file.equals(STANDARD_INPUT) ? Path.of("/dev/stdin") : file)
                .toList();
    }

    private static void warn(Dump read, PrintWriter err) {
        List<String> warnings = new ArrayList<>();
        read.unreadable().stream()
                .limit(NAMED)
                .forEach(file -> warnings.add(file + "; the file is skipped"));
        if (read.unreadable().size() > NAMED) {
            warnings.add((read.unreadable().size() - NAMED) + " more files are skipped");
        }
        warnings.addAll(DumpFinding.lines(read.warnings()));
        warnings.forEach(warning -> err.println("holdfast: warning: " + warning));
    }

    /**
     * Returns the gaps of a support bundle, and the namespaces that have a policy and are not in
     * the files.
     */
    private static List<Unread> unread(Dump read, Set<String> wanted) {
        List<Unread> unread = new ArrayList<>();
        for (BundleGap gap : read.gaps()) {
            unread.add(new Unread(gap.cause(), gap.namespace(), true, gap.hidesData()));
        }
        if (read.only().isPresent()) {
            Set<String> absent = new TreeSet<>(wanted);
            read.policies().forEach(policy -> absent.add(policy.namespace()));
            absent.removeAll(read.only().get());
            absent.forEach(name ->
                    unread.add(Unread.ofData("namespace " + name + " is not in the dump", name)));
        }
        return unread;
    }

    /**
     * Returns what an earlier {@code holdfast dump} could not read. It also lacks the settings of
     * presets that were not known then.
     */
    private static List<Unread> unread(
            DumpInfo info, Dump read, List<Preset> presets, OperatorResources resources) {
        List<Unread> unread = new ArrayList<>();
        info.unread()
                .forEach(it ->
                        unread.add(
                                new Unread(
                                        it.cause(), it.namespace(), it.needed(), it.hidesData())));
        if (presets.stream()
                .anyMatch(it ->
                        !info.presets().contains(it.name())
                                && it.sources().findAny().isPresent())) {
            new TreeMap<>(ReadSettings.readers(read.view(), presets, resources))
                    .forEach((namespace, names) ->
                            names.stream()
                                    .filter(name -> !info.presets().contains(name))
                                    .map(name -> "the dump was taken without the preset " + name)
                                    .forEach(cause -> unread.add(Unread.ofData(cause, namespace))));
        }
        return unread;
    }

    private static Optional<String> unusable(Dump read) {
        if (read.view().nodeCount() > 0) {
            return Optional.empty();
        }
        List<String> causes =
                read.gaps().stream()
                        .filter(gap -> gap.resource().equals("nodes"))
                        .map(gap -> gap.cause() + "; ")
                        .limit(1)
                        .toList();
        return Optional.of(
                LoadedQuestions.NO_NODES
                        + String.join("", causes)
                        + (causes.isEmpty()
                                ? LoadedQuestions.HOW_TO_GET_ONE
                                : "save the output of kubectl get nodes -o yaml, and name that file, too"));
    }

    /**
     * Finds workloads whose pods were left out of the files. A status may lag behind single pods,
     * so only a workload without any pod counts.
     */
    private static List<Unread> withoutPods(Dump read, List<Unread> known) {
        ClusterView view = read.view();
        Map<String, Unread> lacking = new TreeMap<>();
        BiConsumer<String, String> lacks =
                (namespace, workload) ->
                        lacking.put(
                                workload,
                                new Unread(
                                        "the file lacks the pods that %s calls Ready; add pods to it"
                                                .formatted(workload),
                                        namespace,
                                        true,
                                        true));
        Set<String> owners = new HashSet<>();
        view.forEachPod(pod ->
                pod.owner()
                        .map(PodState.Owner::name)
                        .or(() -> StatefulSetState.formerOwnerOf(pod))
                        .ifPresent(owner -> owners.add(pod.namespace() + "/" + owner)));
        view.forEachStatefulSet(set -> {
            if (set.replicas() > 0
                    && !owners.contains(set.key())
                    && view.pod(set.namespace(), set.pod(0).name()) == null
                    && view.listed()
                            .about(ListedFact.SetStatus.class, set.key())
                            .anyMatch(status -> status.ready() > 0)) {
                lacks.accept(set.namespace(), "StatefulSet " + set.key());
            }
        });
        read.others()
                .forEach((id, object) -> {
                    if (!view.hasPods(id.namespace())
                            && object.get("status") instanceof Map<?, ?> status
                            && Stream.of("readyReplicas", "readyInstances")
                                    .anyMatch(field ->
                                            status.get(field) instanceof Number ready
                                                    && ready.intValue() > 0)) {
                        lacks.accept(
                                id.namespace(),
                                "%s %s/%s".formatted(id.kind(), id.namespace(), id.name()));
                    }
                });
        Set<String> told =
                known.stream()
                        .filter(Unread::hidesData)
                        .map(Unread::namespace)
                        .collect(Collectors.toCollection(HashSet::new));
        return told.contains("")
                ? List.of()
                : lacking.values().stream().filter(each -> told.add(each.namespace())).toList();
    }
}

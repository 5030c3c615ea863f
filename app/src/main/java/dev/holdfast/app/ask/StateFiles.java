package dev.holdfast.app.ask;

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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads files, folders and archives. Warnings are printed; errors in objects are the caller's. */
final class StateFiles {
    private static final Path STANDARD_INPUT = Path.of("-");

    /** So many files that cannot be read are named. */
    private static final int NAMED = 20;

    private StateFiles() {}

    /**
     * The cluster that stands in them.
     *
     * @param wanted the namespaces of policies that will judge it
     * @param forDump whether it is to be written out
     * @throws CommandFailed when one of these paths itself cannot be read
     */
    static ClusterState state(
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
        return state(read, wanted, presets);
    }

    /** The cluster that stood in files or in a request. */
    static ClusterState state(Dump read, Set<String> wanted, List<Preset> presets) {
        OperatorResources resources = OperatorResources.of(read);
        List<Unread> unread = unread(read, wanted);
        unread.addAll(withoutPods(read, unread));
        read.infos().forEach(info -> unread.addAll(unread(info, read, presets, resources)));
        return new ClusterState(
                read,
                resources,
                Optional.empty(),
                unread,
                read.everyPod(),
                read.budgets(),
                read.only()
                        .map(names -> NamespaceScope.collected(List.copyOf(names)))
                        .orElse(NamespaceScope.ALL),
                unusable(read));
    }

    /**
     * The objects that people wrote.
     *
     * @param namespace of those that state none
     * @throws CommandFailed when any file cannot be read to its end
     */
    static Dump manifests(List<Path> files, String namespace, PrintWriter err)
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
     * Hands out the objects that people wrote, of whatever kind.
     *
     * @throws CommandFailed when any file cannot be read to its end
     */
    static void feed(List<Path> files, ObjectSink sink) throws CommandFailed {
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
                    unread.add(
                            new Unread(
                                    "namespace " + name + " is not in the dump",
                                    name,
                                    true,
                                    true)));
        }
        return unread;
    }

    /** What was not read for a dump. It lacks the settings of presets that were not known then. */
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
                                    .forEach(cause ->
                                            unread.add(new Unread(cause, namespace, true, true))));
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
                ClusterState.NO_NODES
                        + String.join("", causes)
                        + (causes.isEmpty()
                                ? ClusterState.HOW_TO_GET_ONE
                                : "save the output of kubectl get nodes -o yaml, and name that file, too"));
    }

    /**
     * A status may lag behind single pods, so only a workload without any pod tells that they were
     * left out.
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

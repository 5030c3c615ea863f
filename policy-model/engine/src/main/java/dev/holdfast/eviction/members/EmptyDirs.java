package dev.holdfast.eviction.members;

import dev.holdfast.replica.HostData;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.PodMounts;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a pod's emptyDirs that hold data from those that are scratch. Scratch is no obstacle to any
 * eviction or restart, and needs no option.
 *
 * <p>Beside a claim or a hostPath with data, an emptyDir is scratch unless it holds the data
 * directory that a preset names, or its name or mount path suggests data while no disk's does. For
 * example, {@code /tmp} beside the claim {@code data} is scratch, but an emptyDir {@code pgdata}
 * beside the claim {@code logs} is not.
 */
public final class EmptyDirs {

    /** The volumes of CloudNativePG, Istio and Linkerd that never hold a database's data. */
    private static final Pattern ALWAYS_SCRATCH =
            Pattern.compile(
                    "scratch-data|istio-(data|envoy)|linkerd-.*|(workload|credential)-(socket|certs)");

    private static final Pattern DATA = words("[a-z]*data(dir|base)?s?|db|storage");

    private static final Pattern NO_DATA =
            words(
                    "tmp|temp|cache|scratch|run|sockets?|logs?|conf|config|certs?|plugins?|metadata|backups?|snapshots?");

    private EmptyDirs() {}

    private static Pattern words(String alternatives) {
        return Pattern.compile(
                "(?<![a-z])(" + alternatives + ")(?![a-z])", Pattern.CASE_INSENSITIVE);
    }

    /** Returns the sorted names of a pod's emptyDirs that are not scratch. */
    public static List<String> withData(ClusterView view, PodState pod) {
        PodMounts mounts = pod.needs().mounts();
        Set<String> exempt =
                view.facts(pod.namespace())
                        .disks()
                        .withoutData()
                        .getOrDefault(pod.name(), Set.of());
        List<String> candidates =
                mounts.emptyDirs().stream()
                        .filter(name -> !isAlwaysScratch(mounts, name) && !exempt.contains(name))
                        .sorted()
                        .toList();
        if (candidates.isEmpty()) {
            return candidates;
        }
        List<String> disks =
                Stream.concat(
                                pod.claims().stream().map(PodState.Mount::volume),
                                HostData.volumesOf(view, pod).stream().map(HostPathVolume::name))
                        .toList();
        if (disks.isEmpty()) {
            return candidates;
        }
        List<PodMounts.Mount> named = dataDirectories(view, pod);
        // A preset lists the directories of several images, of which a pod uses one.
        if (named.stream().anyMatch(directory -> disks.contains(directory.volume()))) {
            return List.of();
        }
        boolean diskSuggestsData =
                disks.stream()
                        .anyMatch(
                                name -> suggestsData(mounts, name) || isBelowVarLib(mounts, name));
        if (named.isEmpty()) {
            return candidates.stream()
                    .filter(name -> !diskSuggestsData && suggestsData(mounts, name))
                    .toList();
        }
        // An emptyDir further up, such as a home directory, may only make an image writable.
        List<String> holders =
                named.stream()
                        .filter(directory ->
                                !diskSuggestsData
                                        || mounts.pathsOf(directory.volume())
                                                .contains(directory.path()))
                        .map(PodMounts.Mount::volume)
                        .toList();
        return candidates.stream().filter(holders::contains).toList();
    }

    /** Returns the data directories that a preset names, where a pod has them in volumes. */
    static List<PodMounts.Mount> dataDirectories(ClusterView view, PodState pod) {
        return Durability.of(view, pod).dataDirectories().stream()
                .flatMap(directory -> pod.needs().mounts().find(directory).stream())
                .toList();
    }

    private static boolean isAlwaysScratch(PodMounts mounts, String name) {
        List<String> paths = mounts.pathsOf(name);
        return ALWAYS_SCRATCH.matcher(name).matches()
                || (!paths.isEmpty()
                        && paths.stream().allMatch(path -> path.matches("/dev/shm/*")));
    }

    private static boolean suggestsData(PodMounts mounts, String name) {
        return !NO_DATA.matcher(name).find()
                && Stream.concat(Stream.of(name), mounts.pathsOf(name).stream())
                        .anyMatch(
                                text -> DATA.matcher(text).find() && !NO_DATA.matcher(text).find());
    }

    /** That suggests data for a disk, but many emptyDirs there only make an image writable. */
    private static boolean isBelowVarLib(PodMounts mounts, String name) {
        return !NO_DATA.matcher(name).find()
                && mounts.pathsOf(name).stream()
                        .anyMatch(path ->
                                path.startsWith("/var/lib/") && !NO_DATA.matcher(path).find());
    }
}

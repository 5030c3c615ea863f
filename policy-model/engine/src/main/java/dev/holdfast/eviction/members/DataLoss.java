package dev.holdfast.eviction.members;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.Role;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.PodMounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Data of a pod that a {@link DataStep} deletes, or leaves where the pod's successor does not mount
 * it. Evictions, updates, scale-downs, moves, replacements and advice all ask here which data goes,
 * and ask {@link ProvingMembers} whether other members have it.
 *
 * @param name the emptyDir's or the claim's name, the hostPath's path, or the name of the reported
 *     group that is in memory; empty for a container
 */
public record DataLoss(Kind kind, String name) {

    /** Where the data is. */
    public enum Kind {
        /** A report says that the database keeps it in memory. */
        MEMORY,
        /**
         * The member has no volume for it, or only scratch, so it is not meant to outlive a
         * restart.
         */
        CONTAINER,
        EMPTY_DIR,
        HOST_PATH,
        CLAIM
    }

    /** Returns the data that a pod loses in a step. A pod that is no member has only hostPaths. */
    public static List<DataLoss> of(ClusterView view, PodState pod, DataStep step) {
        List<Role> roles = MemberDisks.firstRoles(view, pod).toList();
        return roles.isEmpty()
                ? inHostPaths(view, pod, step).toList()
                : roles.stream()
                        .flatMap(role -> of(view, role, pod, step).stream())
                        .distinct()
                        .toList();
    }

    /**
     * Returns the data that a member loses in a step.
     *
     * @param first the member's first role, which names its data volumes
     */
    public static List<DataLoss> of(ClusterView view, Role first, PodState pod, DataStep step) {
        List<DataLoss> lost = new ArrayList<>();
        for (DataVolume data : DataVolume.of(view, first, pod)) {
            if (losesClaim(view, pod, data, step)) {
                lost.add(new DataLoss(Kind.CLAIM, data.mount().claim()));
            }
        }
        // A policy that takes volumes as always there does not keep a node's disk.
        boolean modelled = !pod.claims().isEmpty() || !first.volume().isAlwaysAvailable();
        if (modelled || step.isDeliberate()) {
            inHostPaths(view, pod, step).forEach(lost::add);
        }
        if (modelled && losesPod(pod, step)) {
            lost.addAll(inPod(view, pod));
        }
        if (!(step instanceof DataStep.Replace)) {
            inMemory(view, pod).forEach(lost::add);
        }
        return lost;
    }

    /** Returns the words for the data's place, such as {@code the hostPath /srv/db}. */
    public String place() {
        return switch (kind) {
            case MEMORY -> "memory";
            case CONTAINER -> "its container";
            case EMPTY_DIR -> "the emptyDir " + name;
            case HOST_PATH -> "the hostPath " + name;
            case CLAIM -> "PVC " + name;
        };
    }

    /** Whether the data is in a volume, and so was meant to outlive a crash of the database. */
    public boolean isInVolume() {
        return kind != Kind.MEMORY && kind != Kind.CONTAINER;
    }

    /** Whether the data outlives a restart of the pod on its node. */
    public boolean isOnDisk() {
        return kind == Kind.CLAIM || kind == Kind.HOST_PATH;
    }

    private static boolean losesClaim(
            ClusterView view, PodState pod, DataVolume data, DataStep step) {
        return switch (step) {
            case DataStep.Stop _, DataStep.Move _ -> data.goesWith(pod);
            case DataStep.NewClaims _ -> true;
            case DataStep.Update(PodState next) ->
                    data.goesWith(pod) || !keeps(pod, next, data.mount());
            case DataStep.Removal(boolean deletesClaims) ->
                    data.goesWith(pod)
                            || (deletesClaims && !data.unbound() && isMadeFor(pod, data));
            case DataStep.Replace(Predicate<String> nodes) ->
                    MemberDisks.liesOn(view, pod, data, nodes);
        };
    }

    /** Whether a claim has the name that a StatefulSet gives to the claim of one pod. */
    static boolean isMadeFor(PodState pod, DataVolume data) {
        return data.mount().claim().equals(data.mount().volume() + "-" + pod.name());
    }

    /**
     * Whether a successor has a claim, and mounts it if the pod is seen to. It may mount the claim
     * at another path, but not give the old path to another volume.
     */
    private static boolean keeps(PodState pod, PodState next, PodState.Mount mount) {
        List<String> before = pod.needs().mounts().pathsOf(mount.volume());
        PodMounts after = next.needs().mounts();
        List<String> volumes =
                next.claims().stream()
                        .filter(its -> its.claim().equals(mount.claim()))
                        .map(PodState.Mount::volume)
                        .toList();
        List<String> paths =
                volumes.stream().flatMap(volume -> after.pathsOf(volume).stream()).toList();
        return !volumes.isEmpty()
                && (before.isEmpty() || !paths.isEmpty())
                && before.stream()
                        .allMatch(path ->
                                paths.contains(path)
                                        || after.paths().values().stream()
                                                .noneMatch(other -> other.contains(path)));
    }

    /** The hostPaths of a pod with claims count only if the step is meant to leave them. */
    private static Stream<DataLoss> inHostPaths(ClusterView view, PodState pod, DataStep step) {
        List<String> paths = HostData.of(view, pod);
        if (paths.isEmpty() || (!pod.claims().isEmpty() && !step.isDeliberate())) {
            return Stream.empty();
        }
        Optional<String> node = DrainedPods.presentOrAwaitedNode(view, pod);
        Predicate<String> isLeft =
                switch (step) {
                    case DataStep.Stop _ ->
                            _ -> node.filter(at -> mayLeave(view, pod, at)).isPresent();
                    case DataStep.Update(PodState next) ->
                            path ->
                                    node.filter(at ->
                                                    mayLeave(view, next, at)
                                                            || !next.needs()
                                                                    .hostPaths()
                                                                    .contains(path))
                                            .isPresent();
                    // Nothing more is lost with a node that is gone.
                    case DataStep.Move _, DataStep.NewClaims _ ->
                            _ -> node.map(view::node).isPresent();
                    // The data stays on the node, as on a claim that is retained.
                    case DataStep.Removal _ -> _ -> false;
                    case DataStep.Replace(Predicate<String> nodes) ->
                            _ -> node.filter(nodes).isPresent();
                };
        return paths.stream().filter(isLeft).map(path -> new DataLoss(Kind.HOST_PATH, path));
    }

    /** Whether a pod's successor may start on another node than this one. */
    private static boolean mayLeave(ClusterView view, PodState pod, String node) {
        return !pod.belongsToNode()
                && Arrays.stream(view.matching(HostData.templateAffinity(view, pod)))
                        .mapToObj(id -> requireNonNull(view.node(id)))
                        .anyMatch(other ->
                                !other.name().equals(node) && HostData.toleratesRoleOf(pod, other));
    }

    private static boolean losesPod(PodState pod, DataStep step) {
        return step instanceof DataStep.Replace(Predicate<String> nodes)
                ? pod.node().filter(nodes).isPresent()
                : !DrainedPods.isStatic(pod);
    }

    private static List<DataLoss> inPod(ClusterView view, PodState pod) {
        boolean hasDisk = !pod.claims().isEmpty() || HostData.hasOnlyHostPaths(view, pod);
        if (pod.claims().isEmpty() && HostData.isStoredOutside(view, pod)) {
            return List.of();
        }
        List<DataLoss> emptyDirs =
                EmptyDirs.withData(view, pod).stream()
                        .map(name -> new DataLoss(Kind.EMPTY_DIR, name))
                        .toList();
        if (hasDisk || !emptyDirs.isEmpty()) {
            return emptyDirs;
        }
        boolean inline = pod.needs().storesInPod() && pod.needs().mounts().emptyDirs().isEmpty();
        return List.of(
                new DataLoss(
                        inline ? Kind.EMPTY_DIR : Kind.CONTAINER,
                        inline ? "(an inline CSI volume)" : ""));
    }

    private static Stream<DataLoss> inMemory(ClusterView view, PodState pod) {
        return view.reportsOf(pod).stream()
                .flatMap(report ->
                        report.groupsOf(pod.name()).stream()
                                .filter(group ->
                                        group.inMemory().orElse(false)
                                                && report.hasDataOn(pod.name(), group)))
                .map(group -> new DataLoss(Kind.MEMORY, group.name()));
    }
}

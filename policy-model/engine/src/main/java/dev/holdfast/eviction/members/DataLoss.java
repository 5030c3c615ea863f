package dev.holdfast.eviction.members;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.Role;
import dev.holdfast.replica.DataPins;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.PodMounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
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
                    data.goesWith(pod)
                            || !keeps(
                                    view,
                                    pod,
                                    data.mount().volume(),
                                    next,
                                    next.claims().stream()
                                            .filter(its -> its.claim().equals(data.mount().claim()))
                                            .map(PodState.Mount::volume)
                                            .toList());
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
     * Whether a successor finds what a pod has in a volume. A preset's data directory must stay
     * what it is. Otherwise the software may be told another path, so the mount may move, but
     * nothing else may take its place.
     *
     * @param names the successor's names for the same disk
     */
    private static boolean keeps(
            ClusterView view, PodState pod, String volume, PodState next, List<String> names) {
        List<PodMounts.Mount> before = pod.needs().mounts().of(volume);
        if (names.isEmpty() || before.isEmpty()) {
            return !names.isEmpty();
        }
        PodMounts after = next.needs().mounts();
        BiPredicate<PodMounts.Mount, PodMounts.Mount> isSame =
                (old, now) -> names.contains(now.volume()) && now.subPath().equals(old.subPath());
        List<PodMounts.Mount> named =
                EmptyDirs.dataDirectories(view, pod).stream()
                        .filter(its -> its.volume().equals(volume))
                        .toList();
        if (!named.isEmpty()) {
            return named.stream()
                    .allMatch(old ->
                            after.find(old.path())
                                    .filter(now -> isSame.test(old, now))
                                    .isPresent());
        }
        Predicate<PodMounts.Mount> isTaken =
                old ->
                        after.mounts().stream().anyMatch(now -> now.path().equals(old.path()))
                                && after.mounts().stream()
                                        .noneMatch(now ->
                                                now.path().equals(old.path())
                                                        && isSame.test(old, now));
        return before.stream().noneMatch(isTaken)
                && before.stream()
                        .anyMatch(old ->
                                after.mounts().stream().anyMatch(now -> isSame.test(old, now)));
    }

    /** Beside a claim, a routine step counts only a hostPath with the preset's data directory. */
    private static Stream<DataLoss> inHostPaths(ClusterView view, PodState pod, DataStep step) {
        List<HostPathVolume> volumes =
                HostData.volumesOf(view, pod).stream()
                        .filter(volume ->
                                pod.claims().isEmpty()
                                        || step.isDeliberate()
                                        || EmptyDirs.dataDirectories(view, pod).stream()
                                                .anyMatch(
                                                        its -> its.volume().equals(volume.name())))
                        .toList();
        if (volumes.isEmpty()) {
            return Stream.empty();
        }
        Optional<String> node = DrainedPods.presentOrAwaitedNode(view, pod);
        Predicate<HostPathVolume> isLeft =
                switch (step) {
                    case DataStep.Stop _ ->
                            _ ->
                                    node.filter(at ->
                                                    mayLeave(
                                                            view,
                                                            pod,
                                                            HostData.templateAffinity(view, pod),
                                                            at))
                                            .isPresent();
                    case DataStep.Update(PodState next) ->
                            volume ->
                                    node.filter(at ->
                                                    mayLeave(view, next, affinityOf(view, next), at)
                                                            || !keeps(
                                                                    view,
                                                                    pod,
                                                                    volume.name(),
                                                                    next,
                                                                    next
                                                                            .needs()
                                                                            .hostVolumes()
                                                                            .stream()
                                                                            .filter(its ->
                                                                                    its.hasData()
                                                                                            && its.path()
                                                                                                    .equals(
                                                                                                            volume
                                                                                                                    .path()))
                                                                            .map(
                                                                                    HostPathVolume
                                                                                            ::name)
                                                                            .toList()))
                                            .isPresent();
                    // Nothing more is lost with a node that is gone.
                    case DataStep.Move _, DataStep.NewClaims _ ->
                            _ -> node.map(view::node).isPresent();
                    // The data stays on the node, as on a claim that is retained.
                    case DataStep.Removal _ -> _ -> false;
                    case DataStep.Replace(Predicate<String> nodes) ->
                            _ -> node.filter(nodes).isPresent();
                };
        return HostPathVolume.paths(volumes.stream().filter(isLeft).toList()).stream()
                .map(path -> new DataLoss(Kind.HOST_PATH, path));
    }

    private static NodeAffinity affinityOf(ClusterView view, PodState next) {
        return next.namedNode()
                .map(NodeAffinity::only)
                .orElseGet(() -> DataPins.without(view, next).constraints().affinity());
    }

    /** Whether a pod's successor may start on another node than this one. */
    private static boolean mayLeave(
            ClusterView view, PodState pod, NodeAffinity affinity, String node) {
        return !pod.belongsToNode()
                && Arrays.stream(view.matching(affinity))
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

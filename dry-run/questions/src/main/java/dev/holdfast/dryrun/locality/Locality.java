package dev.holdfast.dryrun.locality;

import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.move.Primaries;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.vendor.all.StorageOperators;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.replica.CopyPlaces;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.DataDistance;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import dev.holdfast.whatif.WayHome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code holdfast locality}: each pod with a replicated volume, whether its node has
 * a copy of that volume, and if not, whether a restart would bring it to one.
 *
 * @param pods those that a restart would bring to their data come first, in the order to restart
 *     them
 * @param unlabelled the namespaces in which locality must first be switched on with a label, sorted
 */
public record Locality(List<OfPod> pods, List<String> unlabelled) {
    /** Limits the search for better nodes to a few seconds. */
    private static final int MAX_PODS_TIMES_NODES = 500_000;

    /** Where a pod runs, relative to the copies of its volumes. The names appear in JSON. */
    public enum Place {
        remote,
        /** In the zone of a copy. */
        zone,
        unknown,
        /**
         * It does not run: it has no node, has not started on its node, or that node is not Ready.
         */
        pending,
        /** A file server is between the pod and the copies. */
        shared,
        beside;

        /** Whether it is known to lack a copy on its node. */
        public boolean isAway() {
            return this == remote || this == zone;
        }
    }

    /**
     * One pod of the list.
     *
     * @param volumes its replicated volumes
     * @param faulted whether all copies of one of its volumes have failed
     * @param nodeIsDown whether its node is not Ready
     * @param beforeCopy by claim, what must be done before its node takes a copy, as a clause
     * @param toCopy the commands that bring copies of its volumes to its node
     * @param primary whether it is away from its data, and takes the writes of a database with
     *     several pods
     * @param way how it could get to its data; present if it is away from it, and was examined
     */
    public record OfPod(
            PodState pod,
            Place place,
            List<DataVolume> volumes,
            boolean faulted,
            boolean nodeIsDown,
            Map<String, String> beforeCopy,
            List<String> toCopy,
            boolean primary,
            Optional<WayHome> way) {
        /** A copy that is being made. */
        public record Rebuild(String claim, String node) {}

        /**
         * Returns the copy to wait for, if no restart helps now. A volume that lacks a copy follows
         * no pod, and a restart may help once that copy is current.
         */
        public Optional<Rebuild> awaited() {
            if (!(way.orElse(null) instanceof WayHome.NoBetterNode(_, var partner))
                    || partner.isPresent()) {
                return Optional.empty();
            }
            return volumes.stream()
                    .flatMap(data ->
                            data.copies() instanceof Copies.Listed listed
                                    ? listed.copies().stream()
                                            .filter(copy -> copy.state() == Copy.State.Rebuilding)
                                            .map(copy ->
                                                    new Rebuild(data.mount().claim(), copy.node()))
                                    : Stream.empty())
                    .findFirst();
        }

        /**
         * Returns the node with its data that a restart would give it, without any change of
         * labels.
         */
        public Optional<String> home() {
            return way.orElse(null) instanceof WayHome.Restart restart && !restart.needsLabel()
                    ? Optional.of(restart.node())
                    : Optional.empty();
        }
    }

    /**
     * Tries the pods that are away one after the other, because one may make way for the next.
     *
     * @param view with the policies that the cluster has, and no assumed ones
     * @param shown takes the key of a pod
     * @param restarts tests whether a pod is restarted where that helps
     * @param examined for how many pods at most to search what helps. They come first in the list
     */
    public static Locality of(
            ClusterView view,
            Supplier<Databases> judged,
            Predicate<String> shown,
            Predicate<PodState> restarts,
            int examined,
            Instant now) {
        List<OfPod> rest = new ArrayList<>();
        view.forEachPod(pod -> {
            List<DataVolume> volumes =
                    DataVolume.allOf(view, pod).stream()
                            .filter(data ->
                                    isReplicated(data)
                                            || (pod.node().isPresent() && isUnread(data)))
                            .toList();
            if (!volumes.isEmpty()
                    && !pod.finished()
                    && !pod.terminating()
                    && shown.test(pod.key())) {
                Place place = place(view, pod);
                rest.add(
                        new OfPod(
                                pod,
                                place,
                                volumes,
                                VolumeRepair.hasFaulted(view, pod),
                                nodeIsDown(view, pod),
                                beforeCopy(view, pod, volumes),
                                StorageOperators.commandsToFollow(view, pod),
                                place.isAway() && isPrimary(view, judged, pod),
                                Optional.empty()));
            }
        });
        Comparator<OfPod> restartOrder =
                Comparator.comparing(OfPod::primary)
                        .thenComparing(OfPod::pod, Primaries.restartOrder(_ -> false));
        rest.sort(
                Comparator.comparing((OfPod one) -> one.place.isAway() ? Place.remote : one.place)
                        .thenComparing((one, other) ->
                                one.place.isAway() ? restartOrder.compare(one, other) : 0)
                        .thenComparing(one -> one.pod.key()));
        List<OfPod> all =
                takeRestarts(
                        view,
                        judged,
                        rest.subList(0, Math.min(examined, rest.size())),
                        restarts,
                        now);
        all.addAll(rest);
        return new Locality(
                List.copyOf(all),
                all.stream()
                        .filter(one ->
                                one.place != Place.shared && WayHome.needsLabel(view, one.pod))
                        .map(one -> one.pod.namespace())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /**
     * Removes from a list the pods that a restart brings to their data, and returns them. Records
     * for the others why it does not.
     */
    private static List<OfPod> takeRestarts(
            ClusterView view,
            Supplier<Databases> judged,
            List<OfPod> rest,
            Predicate<PodState> restarts,
            Instant now) {
        List<OfPod> taken = new ArrayList<>();
        ClusterView after = view;
        int tries = MAX_PODS_TIMES_NODES / Math.max(100, view.nodeCount());
        for (int before = -1; before < taken.size(); ) {
            before = taken.size();
            for (ListIterator<OfPod> each = rest.listIterator(); each.hasNext() && tries > 0; ) {
                OfPod one = each.next();
                if (one.place.isAway()) {
                    tries--;
                    WayHome way =
                            withoutUnsafePartner(
                                    WayHome.of(after, one.pod, now), one.pod, judged, now);
                    OfPod tried =
                            new OfPod(
                                    one.pod,
                                    one.place,
                                    one.volumes,
                                    one.faulted,
                                    one.nodeIsDown,
                                    one.beforeCopy,
                                    one.toCopy,
                                    one.primary,
                                    Optional.of(way));
                    if (way instanceof WayHome.Restart restart && restarts.test(one.pod)) {
                        after = after.apply(new Change.PodPut(one.pod.runningOn(restart.node())));
                        taken.add(tried);
                        each.remove();
                    } else {
                        each.set(tried);
                    }
                }
            }
        }
        return taken;
    }

    /** Recognizing the databases takes long, so it is not done for single pods. */
    private static boolean isPrimary(ClusterView view, Supplier<Databases> judged, PodState pod) {
        if (view.siblings(pod).isEmpty()
                && view.policiesOf(pod).isEmpty()
                && !Primaries.isLabelled(pod)) {
            return false;
        }
        ClusterView databases = judged.get().view();
        return Optional.ofNullable(databases.pod(pod.namespace(), pod.name()))
                .filter(member -> Primaries.isPrimary(databases, member))
                .isPresent();
    }

    private static boolean isReplicated(DataVolume data) {
        return (data.isListed() && data.copies() instanceof Copies.Listed listed)
                ? listed.wanted() > 1
                        || !NamedPlaces.of(data.affinity()).isOne(NamedPlaces.Kind.Nodes)
                : data.copies() instanceof Copies.Unknown unknown && unknown.silent();
    }

    /**
     * A dump may lack the claim or the volume of a pod that runs. Nothing then says that it is not
     * replicated.
     */
    static boolean isUnread(DataVolume data) {
        return data.claim() == null || (!data.unbound() && data.volume() == null);
    }

    private static Map<String, String> beforeCopy(
            ClusterView view, PodState pod, List<DataVolume> volumes) {
        @Nullable NodeState node = pod.node().map(view::node).orElse(null);
        Map<String, String> steps = new HashMap<>();
        for (DataVolume data : volumes) {
            @Nullable VolumeState volume = data.volume();
            if (node != null && volume != null) {
                CopyPlaces.of(view, volume)
                        .toOpen(List.of(node.name()))
                        .ifPresent(step -> steps.put(data.mount().claim(), step.action()));
            }
        }
        return Map.copyOf(steps);
    }

    private static boolean nodeIsDown(ClusterView view, PodState pod) {
        return pod.node().map(view::node).filter(node -> !node.ready()).isPresent();
    }

    private static Place place(ClusterView view, PodState pod) {
        if (pod.isPending() || pod.starting() || nodeIsDown(view, pod)) {
            return Place.pending;
        }
        if (DataDistance.isUnknown(view, pod) || pod.node().map(view::node).isEmpty()) {
            return Place.unknown;
        }
        return DataDistance.of(view, pod)
                .map(distance ->
                        switch (distance) {
                            case BESIDE -> Place.beside;
                            case ZONE -> Place.zone;
                            case REMOTE -> Place.remote;
                        })
                .orElseGet(() ->
                        DataVolume.allOf(view, pod).stream().anyMatch(DataVolume::isListed)
                                ? Place.shared
                                : Place.unknown);
    }

    /** The commands that switch locality on where it is needed. */
    public List<String> commands() {
        return unlabelled.stream()
                .map(namespace ->
                        ShellCommand.of(
                                "kubectl",
                                "label",
                                "namespace",
                                namespace,
                                WellKnown.LOCALITY + "=" + WellKnown.PREFERRED,
                                Kubectl.FIELD_MANAGER))
                .toList();
    }

    /**
     * A preset may know that two members must not stop together. Of other workloads, only the user
     * knows.
     */
    private static WayHome withoutUnsafePartner(
            WayHome way, PodState pod, Supplier<Databases> judged, Instant now) {
        if (!(way instanceof WayHome.NoBetterNode(var causes, var partner)) || partner.isEmpty()) {
            return way;
        }
        Databases databases = judged.get();
        ClusterView view = databases.view();
        List<PodState> both =
                Stream.of(pod.name(), partner.get())
                        .flatMap(name -> Stream.ofNullable(view.pod(pod.namespace(), name)))
                        .toList();
        boolean known =
                both.stream()
                        .flatMap(one -> view.policiesOf(one).stream())
                        .flatMap(policy ->
                                Stream.ofNullable(databases.known().get(policy.policy().key())))
                        .anyMatch(database -> database.origin() != Databases.Origin.GENERAL);
        return known
                        && Eviction.of(view, both, PodAction.STOP, now).result()
                                == EvictionResult.REFUSED
                ? new WayHome.NoBetterNode(causes, Optional.empty())
                : way;
    }
}

package dev.holdfast.replica;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Domain;
import dev.holdfast.quorum.Assume;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.Topology;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import dev.holdfast.view.storage.AccessModes;
import dev.holdfast.view.storage.CsiMigration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells which nodes a pod can use as far as its volumes are concerned: their node affinities, their
 * CSI drivers, and where their copies are. It does not look at free CPU or memory.
 */
public final class UsableNodes {
    private UsableNodes() {}

    /** The ids of the nodes that match all of these affinities and pass a test, ascending. */
    static int[] matching(RoleContext role, List<NodeAffinity> affinities, IntPredicate test) {
        int[] fewest = role.view().matching(NodeAffinity.ANYWHERE);
        int all = fewest.length;
        List<NodeAffinity> narrowing = new ArrayList<>();
        for (NodeAffinity affinity : affinities) {
            int[] matched = role.view().matching(affinity);
            fewest = matched.length < fewest.length ? matched : fewest;
            if (matched.length < all) {
                narrowing.add(affinity);
            }
        }
        return Arrays.stream(fewest)
                .filter(node -> {
                    @Nullable NodeState state = role.view().node(node);
                    return state != null
                            && test.test(node)
                            && (narrowing.size() < 2
                                    || narrowing.stream().allMatch(each -> each.matches(state)));
                })
                .toArray();
    }

    /**
     * Returns the node affinities of all volumes of a pod that have one. For an unbound claim, that
     * is where its volume can be provisioned.
     */
    public static List<NodeAffinity> volumeAffinities(ClusterView view, PodState pod) {
        List<NodeAffinity> affinities = new ArrayList<>();
        DataVolume.allOf(view, pod).forEach(data -> affinities.add(data.affinity()));
        affinities.removeIf(NodeAffinity::isEmpty);
        return affinities;
    }

    /** Whether a volume of a pod can be attached on one node only. */
    public static boolean volumesFixNode(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .anyMatch(data ->
                        data.isOnOneNode()
                                || (data.copies() instanceof Copies.Listed listed
                                        && listed.traits().pinned()
                                        && listed.serving().count() < 2));
    }

    /** Whether a volume of a pod can be attached or made in one zone only. */
    public static boolean volumesFixZone(ClusterView view, PodState pod) {
        return volumesFixNode(view, pod)
                || volumeAffinities(view, pod).stream()
                        .anyMatch(
                                affinity -> NamedPlaces.of(affinity).isOne(NamedPlaces.Kind.Zones));
    }

    /** Whether all volumes of a pod can be attached or made on a node. */
    public static boolean attaches(ClusterView view, PodState pod, NodeState node) {
        return volumeAffinities(view, pod).stream().allMatch(affinity -> affinity.matches(node))
                && missingDriver(view, pod, node).isEmpty()
                && !ClosingLabels.excludes(view, pod, node)
                && !isCutOff(view, pod, node);
    }

    /**
     * Whether a storage system says that a node cannot reach the copies of one of a pod's volumes.
     */
    public static boolean isCutOff(ClusterView view, PodState pod, NodeState node) {
        // The pods of a shared volume reach its file server over NFS.
        return !node.storageDown().isEmpty()
                && DataVolume.allOf(view, pod).stream()
                        .map(DataVolume::volume)
                        .anyMatch(volume ->
                                volume != null
                                        && volume.access() != AccessModes.MANY_NODES
                                        && node.isCutOffFrom(volume));
    }

    private record Troubled(List<NodeState> nodes) {}

    /**
     * Returns the names of the nodes that {@link #isCutOff are cut off} from a pod's volumes. Most
     * clusters have none.
     */
    public static List<String> cutOff(ClusterView view, PodState pod) {
        @Nullable Troubled known = view.aboutNodes(Troubled.class, Troubled.class);
        if (known == null) {
            known =
                    new Troubled(
                            view.nodes().stream()
                                    .filter(node -> !node.storageDown().isEmpty())
                                    .toList());
            view.keepAboutNodes(Troubled.class, known);
        }
        return known.nodes.stream()
                .filter(node -> isCutOff(view, pod, node))
                .map(NodeState::name)
                .toList();
    }

    /** The drivers of a pod's volumes, and the provisioners of those that are still to be made. */
    public static Set<String> drivers(ClusterView view, PodState pod) {
        Set<String> drivers = new HashSet<>();
        for (PodState.Mount mount : pod.claims()) {
            @Nullable ClaimState claim = view.claim(pod.namespace(), mount.claim());
            if (claim != null) {
                driver(view, claim).ifPresent(drivers::add);
            }
        }
        return drivers;
    }

    /**
     * Returns the driver of a claim's volume, or the provisioner of its StorageClass if it is
     * unbound.
     */
    public static Optional<String> driver(ClusterView view, ClaimState claim) {
        Optional<String> named =
                claim.volume().isPresent()
                        ? claim.volume().map(view::volume).map(VolumeState::driver)
                        : claim.storageClass()
                                .map(view::storageClass)
                                .map(StorageClassState::provisioner);
        return named.map(CsiMigration::driverOf);
    }

    /** The first of a pod's {@link #drivers} that a node does not have. */
    public static Optional<String> missingDriver(ClusterView view, PodState pod, NodeState node) {
        List<String> missing = node.missing().names();
        return missing.isEmpty()
                ? Optional.empty()
                : missing.stream().filter(drivers(view, pod)::contains).findFirst();
    }

    /** Whether the storage system of one of a pod's volumes does not serve on a node. */
    public static boolean lacksStorage(ClusterView view, PodState pod, NodeState node) {
        return missingDriver(view, pod, node).isPresent()
                || isCutOff(view, pod, node)
                || (!node.storageDown().isEmpty()
                        && DataVolume.allOf(view, pod).stream()
                                .map(DataVolume::volume)
                                .filter(Objects::nonNull)
                                .anyMatch(node::lacksStorageOf));
    }

    /** Returns a zone that one of these affinities requires and that has no node at the moment. */
    public static Optional<String> emptyZone(Topology topology, List<NodeAffinity> affinities) {
        Domain zone = topology.domains().getFirst();
        if (topology.labelled() == 0) {
            return Optional.empty();
        }
        return affinities.stream()
                .flatMap(affinity -> affinity.terms().stream())
                .flatMap(term -> term.labels().stream())
                .filter(label -> label.key().equals(zone.key()))
                .filter(label -> label.operator().equals("In") && label.values().size() == 1)
                .map(label -> label.values().getFirst())
                .filter(value -> !topology.hasNodes(0, value))
                .findFirst();
    }

    /**
     * Returns whether a member loses its data if it restarts on another node: it has no claim, or a
     * claim that is unbound or is deleted with the pod. Without a claim it is false for a member
     * that holds no data or has it on network storage, and for a role with {@code volume.copies:
     * 0}.
     */
    public static boolean keepsDataAtHome(RoleContext role, PodState pod) {
        if (pod.claims().isEmpty()) {
            return !role.firstRole(pod).volume().isAlwaysAvailable()
                    && !HostData.isStoredOutside(role.view(), pod)
                    && role.role().replication().data(pod.labels()) > 0;
        }
        return DataVolume.of(role.view(), role.firstRole(pod), pod).stream()
                .anyMatch(data -> data.followsPod() || data.goesWith(pod));
    }

    /** Whether a member may only run where its volumes have a copy. */
    static boolean needsLocalCopy(RoleContext role, PodState pod) {
        return role.firstRole(pod).dataLocality().mode() == DataLocality.Mode.Required
                || !PodLocality.required(role.view(), pod).isEmpty();
    }

    /** Returns a cache key that is equal for pods that can restart on the same nodes. */
    static Object key(RoleContext role, PodState pod, Assume assume) {

        return List.of(
                pod.constraints(),
                volumeAffinities(role.view(), pod),
                drivers(role.view(), pod),
                ClosingLabels.of(role.view(), pod),
                cutOff(role.view(), pod),
                needsLocalCopy(role, pod) ? pod.name() + assume : "",
                role.judgesFailures()
                        ? List.of(
                                NodeSize.key(role.view(), pod),
                                StatefulSetState.namedNode(role.view(), pod))
                        : "");
    }

    /**
     * The Ready and schedulable nodes where a member may restart: its own constraints and its
     * volumes allow it, and they have a current copy where dataLocality is Required. For an answer
     * about failures, they must also be large enough, and be the node that its template names.
     *
     * @param assume how copies count whose state is unknown
     */
    static int[] forRestart(RoleContext role, PodState pod, Assume assume) {
        List<DataVolume> local = PodLocality.required(role.view(), role.firstRole(pod), pod);
        List<NodeAffinity> affinities = new ArrayList<>(volumeAffinities(role.view(), pod));
        affinities.add(DataPins.without(role.view(), pod).constraints().affinity());
        if (role.judgesFailures()) {
            StatefulSetState.namedNode(role.view(), pod)
                    .map(NodeAffinity::only)
                    .ifPresent(affinities::add);
        }
        Set<String> drivers = drivers(role.view(), pod);
        Set<String> closing = ClosingLabels.of(role.view(), pod);
        NodeClasses classes = role.view().classes(role.policy().policy());
        return matching(
                role,
                affinities,
                node -> {
                    NodeClasses.Condition condition = classes.condition(classes.of(node));
                    return condition.schedulable()
                            && !condition.outOfService()
                            && condition.serves(drivers)
                            && (closing.isEmpty()
                                    || !ClosingLabels.anyCloses(
                                            closing, requireNonNull(role.view().node(node))))
                            && (condition.storageDown().isEmpty()
                                    || !isCutOff(
                                            role.view(),
                                            pod,
                                            requireNonNull(role.view().node(node))))
                            && role.isAlive(node)
                            && role.topology().cell(node) != Topology.UNKNOWN
                            && pod.constraints().tolerates(condition.taints())
                            && local.stream().allMatch(each -> isOn(role, each, node, assume))
                            && (!role.judgesFailures()
                                    || NodeSize.holds(
                                            role.view(),
                                            pod,
                                            requireNonNull(role.view().node(node))));
                });
    }

    /**
     * Returns whether a node has a current copy of a volume. Also true if no storage system lists
     * the volume's copies.
     */
    private static boolean isOn(RoleContext role, DataVolume data, int node, Assume assume) {
        @Nullable NodeState state = role.view().node(node);
        @Nullable VolumeState volume = data.volume();
        if (state == null || volume == null) {
            return false;
        }
        return !(volume.copies() instanceof Copies.Listed listed)
                || listed.isLocalTo(role.view(), state.name())
                || (assume == Assume.BEST && listed.hasUnknownCopyOn(state.name()));
    }

    /** Whether some zone has nodes, and none of them is Ready. */
    static boolean isAZoneDown(ClusterView view) {
        return !view.allReady()
                && view.shared(
                        Boolean.class,
                        "a zone is down",
                        () -> {
                            Map<String, Boolean> up = new HashMap<>();
                            for (int id = 0; id < view.nodeBound(); id++) {
                                @Nullable NodeState node = view.node(id);
                                if (node != null) {
                                    up.merge(
                                            node.labels().getOrDefault(Domain.ZONE.key(), ""),
                                            node.ready(),
                                            Boolean::logicalOr);
                                }
                            }
                            return up.containsValue(false);
                        });
    }

    /** Whether the CSINodes of all nodes were read, and none lists a driver. */
    public static boolean isOnNoNode(ClusterView view, String driver) {
        return view.listed().has(ListedFact.VolumeLimits.class)
                && view.nodes().stream()
                        .allMatch(node ->
                                view.listed()
                                        .about(ListedFact.VolumeLimits.class, node.name())
                                        .anyMatch(its -> !its.drivers().contains(driver)));
    }
}

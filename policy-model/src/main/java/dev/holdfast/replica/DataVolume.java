package dev.holdfast.replica;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Volume;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NamedPlaces;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One claim that a pod mounts, and what the view knows of the volume behind it.
 *
 * @param claim the claim, null when it is not in the view
 * @param volume the volume, null when the claim is not bound or the volume is not in the view
 * @param affinity where the volume can be attached, or made while the claim is not bound
 * @param annotation what speaks for a volume of unknown place or for an unbound claim, or could;
 *     null where something else tells the place. {@code volume} has the copies that it declares
 */
public record DataVolume(
        PodState.Mount mount,
        @Nullable ClaimState claim,
        @Nullable VolumeState volume,
        NodeAffinity affinity,
        @Nullable StoredAnnotation annotation) {

    /** The data volumes of a pod: of all claims, or of the templates that the role names. */
    public static List<DataVolume> of(ClusterView view, Role role, PodState pod) {
        return of(view, pod, role.volume().claims());
    }

    private static List<DataVolume> of(ClusterView view, PodState pod, List<String> templates) {
        List<DataVolume> volumes = new ArrayList<>(pod.claims().size());
        for (PodState.Mount mount : pod.claims()) {
            if (templates.isEmpty() || templates.contains(mount.volume())) {
                volumes.add(of(view, pod, mount));
            }
        }
        return volumes;
    }

    /** All volumes of a pod, data or not. */
    public static List<DataVolume> allOf(ClusterView view, PodState pod) {
        return of(view, pod, List.of());
    }

    private static DataVolume of(ClusterView view, PodState pod, PodState.Mount mount) {
        @Nullable ClaimState claim = view.claim(pod.namespace(), mount.claim());
        if (claim == null) {
            return new DataVolume(mount, null, null, NodeAffinity.ANYWHERE, null);
        }
        if (claim.volume().isEmpty()) {
            @Nullable StorageClassState made = storageClass(view, claim);
            // kube-scheduler, too, takes no other node than the selected one until the volume is
            // there.
            NodeAffinity affinity =
                    claim.selectedNode()
                            .map(NodeAffinity::only)
                            .orElse(made == null ? NodeAffinity.ANYWHERE : made.affinity());
            return new DataVolume(
                    mount, claim, null, affinity, StoredAnnotation.of(view, claim, null));
        }
        @Nullable VolumeState volume = view.volume(claim.volume().get());
        if (volume == null) {
            return new DataVolume(mount, claim, null, NodeAffinity.ANYWHERE, null);
        }
        return bound(view, mount, claim, volume);
    }

    /** Returns a volume of the view with the copies that its nodes or an annotation tell. */
    public static VolumeState placed(ClusterView view, VolumeState volume) {
        if (volume.copies() instanceof Listed) {
            return volume;
        }
        @Nullable ClaimState claim = view.boundClaim(volume.name());
        PodState.Mount mount = new PodState.Mount("", claim == null ? "" : claim.name());
        return Objects.requireNonNull(bound(view, mount, claim, volume).volume);
    }

    private static DataVolume bound(
            ClusterView view,
            PodState.Mount mount,
            @Nullable ClaimState claim,
            VolumeState volume) {
        @Nullable String keeper =
                claim == null
                        ? null
                        : view.facts(claim.namespace()).needs().keepers().get(volume.name());
        if (keeper != null && !(volume.copies() instanceof Listed)) {
            VolumeState kept = volume.withCopies(new VolumeState.Copies.Elsewhere(keeper));
            return new DataVolume(mount, claim, kept, volume.affinity(), null);
        }
        // A system that keeps copies on nodes must never be declared to outlive them.
        if (!(volume.copies() instanceof VolumeState.Copies.Unknown unknown) || unknown.silent()) {
            return new DataVolume(mount, claim, volume, volume.affinity(), null);
        }
        if (nodesTellPlace(view, volume)) {
            VolumeState placed = volume.withCopies(new VolumeState.Copies.FromAffinity());
            return new DataVolume(mount, claim, placed, volume.affinity(), null);
        }
        @Nullable StoredAnnotation annotation = StoredAnnotation.of(view, claim, volume);
        VolumeState.@Nullable Copies declared = annotation == null ? null : annotation.copies();
        return new DataVolume(
                mount,
                claim,
                declared == null ? volume : volume.withCopies(declared),
                volume.affinity(),
                annotation);
    }

    /** The nodes on whose own disks a {@link #placed} volume may lie, by its affinity. */
    public static List<NodeState> nodesWithDisk(ClusterView view, VolumeState volume) {
        // The command of a drain may have failed before it wiped anything.
        @Nullable String wiped = volume.attributes().get(WellKnown.WIPED);
        if (wiped != null) {
            @Nullable NodeState node = view.node(wiped);
            return node == null ? List.of() : List.of(node);
        }
        if (!(volume.copies() instanceof VolumeState.Copies.FromAffinity)
                || volume.affinity().isEmpty()) {
            return List.of();
        }
        NamedPlaces places = NamedPlaces.of(volume.affinity());
        boolean local =
                VolumeState.isOnANode(volume.driver()) || places.kind() == NamedPlaces.Kind.Nodes;
        if (!local && places.kind() != NamedPlaces.Kind.Other) {
            return List.of();
        }
        List<NodeState> nodes =
                Arrays.stream(view.matching(volume.affinity()))
                        .mapToObj(id -> Objects.requireNonNull(view.node(id)))
                        .toList();
        // A driver's own key names a node, unless its value is a zone.
        return local
                        || (nodes.size() == 1
                                && !places.values()
                                        .contains(
                                                nodes.getFirst()
                                                        .labels()
                                                        .getOrDefault(Domain.ZONE.key(), "")))
                ? nodes
                : List.of();
    }

    /** Whether a {@link #placed} volume may lose writes with the disks of these nodes. */
    public static boolean liesOnlyOn(
            ClusterView view, VolumeState volume, Predicate<String> nodes) {
        return volume.copies() instanceof Listed listed
                ? listed.withData().anyMatch(nodes)
                        && !isEmpty(view, volume)
                        && listed.proofWithout(view, nodes).isEmpty()
                : nodesWithDisk(view, volume).stream().map(NodeState::name).anyMatch(nodes);
    }

    /**
     * Whether a volume never held data. A Ready pod may be newer than that word of its storage
     * system.
     */
    public static boolean isEmpty(ClusterView view, VolumeState volume) {
        return volume.isUnused()
                && view.usersOf(volume.name()).stream()
                        .noneMatch(pod -> pod.ready() && !pod.supposed());
    }

    /** Whether the nodes show that an affinity names one node, or a zone by a key of its own. */
    private static boolean nodesTellPlace(ClusterView view, VolumeState volume) {
        NamedPlaces places = NamedPlaces.of(volume.affinity());
        if (places.kind() == NamedPlaces.Kind.Nothing) {
            return false;
        }
        int[] matched = view.matching(volume.affinity());
        if (matched.length <= 1) {
            return true;
        }
        @Nullable NodeState node = view.node(matched[0]);
        @Nullable String zone = node == null ? null : node.labels().get(Domain.ZONE.key());
        return places.isOne(NamedPlaces.Kind.Other)
                && !VolumeState.isOnANode(volume.driver())
                && zone != null
                && places.values().contains(zone);
    }

    private static @Nullable StorageClassState storageClass(ClusterView view, ClaimState claim) {
        return claim.storageClass().map(view::storageClass).orElse(null);
    }

    /**
     * The StorageClass that chooses the place of this volume before anybody knows where the pod
     * will run; null when there is none, or the volume can be attached everywhere.
     */
    public @Nullable String placedFirstBy(ClusterView view) {
        @Nullable StorageClassState made = claim == null ? null : storageClass(view, claim);
        boolean everywhere = volume != null && volume.affinity().isEmpty();
        return made == null || !made.immediate() || everywhere ? null : made.name();
    }

    /** Whether the claim waits for a volume, and has none of the StorageClasses that were read. */
    public boolean lacksClass(ClusterView view) {
        return claim != null
                && !claim.hasPlace()
                && view.hasStorageClasses()
                && storageClass(view, claim) == null;
    }

    /** Whether the claim is known and waits for a volume. */
    public boolean unbound() {
        return claim != null && claim.volume().isEmpty();
    }

    /**
     * Whether Kubernetes keeps the claim, and the data, only until the pod goes. Without the claim,
     * its name still tells a generic ephemeral volume.
     */
    public boolean goesWith(PodState pod) {
        return claim == null
                ? mount.claim().equals(pod.name() + "-" + mount.volume())
                : claim.deleted();
    }

    /** Why nobody can tell where the copies are; null when it is known. */
    public @Nullable String unknownCause() {
        if (claim == null) {
            return "claim " + mount.claim() + " is not in the data that was read";
        }
        if (claim.volume().isEmpty()) {
            return null;
        }
        if (volume == null) {
            return "volume " + claim.volume().get() + " is not in the data that was read";
        }
        return switch (volume.copies()) {
            case VolumeState.Copies.Unknown(String cause, _, _) ->
                    // Without its name, the cause stands once for all volumes of a class.
                    (annotation == null
                                    ? "copies of volume " + volume.name()
                                    : "copies of a volume")
                            + ": "
                            + cause
                            + wayOut();
            case VolumeState.Copies.FromAffinity() when volume.affinity().isEmpty() ->
                    "nothing says where volume " + volume.name() + " is stored" + wayOut();
            case VolumeState.Copies.FromAffinity(), VolumeState.Copies.Elsewhere _, Listed _ ->
                    null;
        };
    }

    /** Whether only {@link #annotation} tells where the data is. */
    public boolean isDeclared() {
        return annotation != null
                && annotation.copies() != null
                && copies() != null
                && unknownCause() == null;
    }

    /** What answers about these pods take for granted because of annotations, each once. */
    public static List<String> assumptions(ClusterView view, List<PodState> pods) {
        return pods.stream()
                .flatMap(pod -> allOf(view, pod).stream())
                .filter(DataVolume::isDeclared)
                .map(data -> Objects.requireNonNull(data.annotation).assumption())
                .distinct()
                .toList();
    }

    private String wayOut() {
        return annotation == null ? "" : "; " + annotation.lack();
    }

    /**
     * Where the copies are, or will be by the annotation of an unbound claim's class; else null.
     */
    public VolumeState.@Nullable Copies copies() {
        if (volume != null) {
            return volume.copies();
        }
        VolumeState.@Nullable Copies declared = annotation == null ? null : annotation.copies();
        return declared instanceof VolumeState.Copies.FromAffinity ? null : declared;
    }

    /** Whether the volume is still to be made, and its data will be where the pod runs. */
    public boolean followsPod() {
        return unbound() && copies() == null;
    }

    /** Whether the volume gets its first copies only once a pod has a node. */
    public boolean awaitsCopies() {
        return copies() instanceof VolumeState.Copies.Unknown unknown && unknown.unused();
    }

    /** Whether its storage system attaches it only beside its copy, and cannot move that. */
    public boolean isPinned() {
        return copies() instanceof Listed listed && listed.traits().pinned();
    }

    /** Whether the data is kept outside the nodes, and counts as always there. */
    public boolean isElsewhere() {
        return copies() instanceof VolumeState.Copies.Elsewhere;
    }

    /** Whether the volume is the disk of one node, so that it is lost with that node. */
    public boolean isOnOneNode() {
        return volume != null
                && volume.copies() instanceof VolumeState.Copies.FromAffinity
                && (VolumeState.isOnANode(volume.driver())
                        || NamedPlaces.of(affinity).isOne(NamedPlaces.Kind.Nodes));
    }

    /** Whether it is the disk of a node that is gone, or was declared dead. */
    public boolean hasLostItsNode(ClusterView view) {
        return isOnOneNode()
                && IntStream.of(view.matching(affinity))
                        .mapToObj(view::node)
                        .allMatch(node -> node == null || node.isOutOfService());
    }

    /**
     * Whether a pod gains from a node with a copy: they are listed, and no file server is between.
     */
    public boolean attracts() {
        return copies() instanceof Listed listed && isListed() && listed.traits().share().isEmpty();
    }

    /** Whether a storage system lists the copies. */
    public boolean isListed() {
        return volume != null && volume.copies() instanceof Listed;
    }

    /** The ids of the nodes whose listed copies serve, also those that are asked to move. */
    public IntStream listedOn(ClusterView view) {
        return volume != null && volume.copies() instanceof Listed listed
                ? listed.serving().mapToInt(view::nodeId).filter(node -> node >= 0)
                : IntStream.empty();
    }

    /** How many copies that {@link #counts count} a volume needs to be attached. */
    public static int needed(Volume promise, Listed listed) {
        int wanted = promise.copies() instanceof Amount.Units(int count) ? count : listed.wanted();
        return Math.max(1, usable(promise, listed).of(Math.max(1, wanted)));
    }

    /**
     * Whether a copy helps to attach its volume. A vote without the data only completes a majority.
     */
    public static boolean counts(Volume promise, Listed listed, Copy copy) {
        return copy.serves()
                ? copy.votes() || needed(promise, listed) == 1
                : copy.votes()
                        && usable(promise, listed) == Amount.Word.Majority
                        && needed(promise, listed) > 1;
    }

    private static Amount usable(Volume promise, Listed listed) {
        return promise.usable() == Amount.Word.Auto ? listed.usable() : promise.usable();
    }

    /**
     * Whether a storage system keeps the copies, wherever it may: not a volume of which only the
     * node affinity is known.
     */
    public boolean keptByStorage() {
        return (unknownCause() != null && !isInUnknownZone()) || isListed();
    }

    /** Whether it is on no node, and only its zones are unknown. */
    public boolean isInUnknownZone() {
        return volume != null
                && volume.copies() instanceof VolumeState.Copies.Unknown
                && VolumeState.isCloudService(volume.driver());
    }
}

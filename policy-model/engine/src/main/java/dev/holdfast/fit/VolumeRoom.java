package dev.holdfast.fit;

import dev.holdfast.policy.Domain;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.ListedFact.Capacity;
import dev.holdfast.view.ListedFact.FreeVolume;
import dev.holdfast.view.ListedFacts;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a node can provision and attach the volumes of one pod, as kube-scheduler's <a
 * href="https://kubernetes.io/docs/reference/scheduling/config/#scheduling-plugins">plugins</a>
 * VolumeBinding, VolumeZone and NodeVolumeLimits do. It needs free PersistentVolumes,
 * CSIStorageCapacities and CSINodes, which a dump of a cluster may lack. So it has three results:
 *
 * <ul>
 *   <li>{@link #obstacle}: what certainly keeps the pod from a node.
 *   <li>{@link #unchecked}: what may keep it Pending, and cannot be decided.
 *   <li>{@link #assumed}: what is taken to be fine, since nothing speaks against it.
 * </ul>
 */
final class VolumeRoom {
    private final ClusterView view;
    private final ListedFacts facts;
    private final Neighbours neighbours;
    private final PodState pod;
    private final List<NewClaim> unboundClaims;

    /** The free PersistentVolumes that the dry run has already given to other pods. */
    private final Set<FreeVolume> taken = new HashSet<>();

    private final Map<Capacity, Long> used = new HashMap<>();

    /** An unbound claim of a {@code WaitForFirstConsumer} StorageClass. */
    private record NewClaim(ClaimState claim, StorageClassState storageClass) {
        long size() {
            return claim.request().size();
        }

        boolean needsFreeVolume() {
            return storageClass.provisioner().equals(StorageClassState.NO_PROVISIONER);
        }
    }

    VolumeRoom(ClusterView view, Neighbours neighbours, PodState pod) {
        this.view = view;
        this.facts = view.listed();
        this.neighbours = neighbours;
        this.pod = pod;
        this.unboundClaims = newClaims(pod);
        if (unboundClaims.stream().anyMatch(this::isKnown)) {
            Set<NewClaim> counted = new HashSet<>(unboundClaims);
            for (PlacedPod other :
                    neighbours.arrived(pod).stream()
                            .sorted(Comparator.comparing(it -> it.pod().key()))
                            .toList()) {
                newClaims(other.pod()).stream()
                        .filter(counted::add)
                        .forEach(claim -> take(claim, other.node()));
            }
        }
    }

    private Stream<ClaimState> claims(PodState of) {
        return of.claims().stream()
                .map(PodState.Mount::claim)
                .distinct()
                .flatMap(name -> Stream.ofNullable(view.claim(of.namespace(), name)));
    }

    private List<NewClaim> newClaims(PodState of) {
        return claims(of)
                .filter(claim -> !claim.hasPlace())
                .flatMap(claim ->
                        claim
                                .storageClass()
                                .map(view::storageClass)
                                .filter(storageClass -> !storageClass.immediate())
                                .map(storageClass -> new NewClaim(claim, storageClass))
                                .stream())
                .sorted(Comparator.comparingLong(NewClaim::size))
                .toList();
    }

    private void take(NewClaim claim, NodeState node) {
        free(claim, node, Set.of())
                .ifPresentOrElse(
                        taken::add,
                        () ->
                                capacity(claim, node)
                                        .ifPresent(
                                                room -> used.merge(room, claim.size(), Long::sum)));
    }

    /**
     * Whether it can be decided on which nodes a claim gets its volume. A provisioned volume needs
     * CSIStorageCapacities for that, and a static one needs free PersistentVolumes. If none is
     * free, one may be about to be created, so the lack counts only once the pod is unschedulable.
     */
    private boolean isKnown(NewClaim claim) {
        return claim.needsFreeVolume()
                ? facts.about(FreeVolume.class, claim.storageClass.name()).findAny().isPresent()
                        || (facts.has(ListedFact.Listing.class)
                                && !pod.scheduled().unschedulable().isEmpty())
                : isTracked(claim) && claim.size() > 0 && facts.has(Capacity.class);
    }

    private boolean isTracked(NewClaim claim) {
        return facts.about(ListedFact.TrackedDriver.class, claim.storageClass.provisioner())
                .findAny()
                .isPresent();
    }

    private Optional<FreeVolume> free(NewClaim unbound, NodeState node, Set<FreeVolume> own) {
        ClaimState claim = unbound.claim;
        String reserved =
                facts.about(FreeVolume.class, unbound.storageClass.name())
                        .map(FreeVolume::reservedFor)
                        .filter(claim.key()::equals)
                        .findAny()
                        .orElse("");
        return facts.about(FreeVolume.class, unbound.storageClass.name())
                .filter(volume ->
                        volume.reservedFor().equals(reserved)
                                && volume.affinity().matches(node)
                                && !taken.contains(volume)
                                && !own.contains(volume))
                .filter(volume -> volume.satisfies(claim))
                .min(Comparator.comparingLong(FreeVolume::size).thenComparing(FreeVolume::name));
    }

    private Optional<Capacity> capacity(NewClaim claim, NodeState node) {
        return facts.about(Capacity.class, claim.storageClass.name())
                .filter(room ->
                        room.largest() >= claim.size() && room.nodes().matches(node.labels()))
                .max(Comparator.comparingLong(this::left));
    }

    private long left(Capacity room) {
        return room.total() - used.getOrDefault(room, 0L);
    }

    /** kube-scheduler compares each claim alone with the capacity, so the sum is no obstacle. */
    Optional<String> overbooked(NodeState node) {
        Map<Capacity, Long> own = new HashMap<>();
        for (NewClaim claim : unboundClaims) {
            if (isKnown(claim) && free(claim, node, Set.of()).isEmpty()) {
                capacity(claim, node).ifPresent(room -> own.merge(room, claim.size(), Long::sum));
            }
        }
        return own.entrySet().stream()
                .filter(wanted -> wanted.getValue() > left(wanted.getKey()))
                .map(wanted -> wanted.getKey().storageClass())
                .min(Comparator.naturalOrder());
    }

    Optional<Obstacle> obstacle(NodeState node) {
        if (isOutsideZones(node)) {
            return Optional.of(Obstacle.of(Obstacle.Kind.Volume, ""));
        }
        Set<FreeVolume> own = new HashSet<>();
        for (NewClaim claim : unboundClaims) {
            if (isKnown(claim)
                    && !free(claim, node, own).map(own::add).orElse(false)
                    && capacity(claim, node).isEmpty()) {
                return Optional.of(
                        Obstacle.of(
                                claim.needsFreeVolume()
                                        ? Obstacle.Kind.NoFreeVolume
                                        : Obstacle.Kind.StorageFull,
                                claim.storageClass.name()));
            }
        }
        return facts.about(ListedFact.VolumeLimits.class, node.name())
                .limit(1)
                .flatMap(limits -> limits.most().entrySet().stream())
                .filter(limit -> exceeds(node, limit.getKey(), limit.getValue()))
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder())
                .map(driver -> Obstacle.of(Obstacle.Kind.VolumeLimit, driver));
    }

    private boolean isOutsideZones(NodeState node) {
        @Nullable String zone = node.labels().get(Domain.ZONE.key());
        return zone != null
                && facts.has(ListedFact.VolumeZones.class)
                && claims(pod)
                        .flatMap(claim -> claim.volume().stream())
                        .flatMap(volume -> facts.about(ListedFact.VolumeZones.class, volume))
                        .anyMatch(label -> !label.zones().contains(zone));
    }

    private boolean exceeds(NodeState node, String driver, int most) {
        Set<String> own = volumes(pod, driver).collect(Collectors.toSet());
        if (own.isEmpty()) {
            return false;
        }
        Set<String> attached =
                neighbours.on(node, pod).stream()
                        .flatMap(other -> volumes(other.pod(), driver))
                        .collect(Collectors.toCollection(HashSet::new));
        if (!attached.addAll(own)) {
            return false;
        }
        facts.attachedTo(node.name())
                .filter(each -> each.driver().equals(driver))
                .forEach(each -> attached.add(each.volume()));
        return attached.size() > most;
    }

    /**
     * Returns the names of a pod's volumes of one CSI driver. An unbound claim is represented by
     * its key.
     */
    private Stream<String> volumes(PodState of, String driver) {
        return claims(of)
                .filter(claim -> UsableNodes.driver(view, claim).filter(driver::equals).isPresent())
                .map(claim -> claim.volume().orElseGet(claim::key));
    }

    /** Describes the conditions on the pod's volumes that the facts cannot decide. */
    Stream<String> unchecked() {
        List<String> unchecked = new ArrayList<>();
        for (PodState.Mount mount : pod.claims()) {
            @Nullable ClaimState claim = view.claim(pod.namespace(), mount.claim());
            if (claim != null && claim.volume().isEmpty() && claim.request().chooses()) {
                unchecked.add(PodNeeds.choiceOf(mount.volume()));
            }
        }
        for (NewClaim claim : unboundClaims) {
            boolean volumesListed = claim.needsFreeVolume() && facts.has(ListedFact.Listing.class);
            if (!isKnown(claim) && (isTracked(claim) || volumesListed)) {
                String why =
                        claim.needsFreeVolume()
                                ? "it makes no volumes, and none is free"
                                : "no CSIStorageCapacity tells it";
                unchecked.add(
                        "where StorageClass "
                                + claim.storageClass.name()
                                + " has free space: "
                                + why);
            }
        }
        return unchecked.stream();
    }

    /** Returns what is assumed because some kinds of objects were not read, as sentences. */
    List<String> assumed() {
        List<String> assumed = new ArrayList<>();
        if (claims(pod)
                        .filter(claim ->
                                claim.volume().isEmpty()
                                        || claim.volume()
                                                .map(view::volume)
                                                .filter(VolumeState::isPlanned)
                                                .isPresent())
                        .count()
                > unboundClaims.stream().filter(this::isKnown).count()) {
            assumed.add("The storage has free space for new volumes on the chosen nodes.");
        }
        if (!facts.has(ListedFact.VolumeLimits.class)
                && UsableNodes.drivers(view, pod).stream()
                        .anyMatch(driver -> driver.contains("csi"))) {
            assumed.add("The nodes can attach more volumes.");
        }
        return assumed;
    }
}

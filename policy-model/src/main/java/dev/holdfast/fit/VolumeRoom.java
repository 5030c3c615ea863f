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
 * Whether nodes can make and attach the volumes of one pod, as far as {@link ListedFacts} tell
 * (kube-scheduler, filters of VolumeBinding, VolumeZone and NodeVolumeLimits).
 */
final class VolumeRoom {
    private final ClusterView view;
    private final ListedFacts facts;
    private final Neighbours neighbours;
    private final PodState pod;
    private final List<NewClaim> wanted;

    /** What the pods have taken that were placed before. */
    private final Set<FreeVolume> taken = new HashSet<>();

    private final Map<Capacity, Long> used = new HashMap<>();

    /** A claim whose volume is chosen or made once its pod has a node. */
    private record NewClaim(ClaimState claim, StorageClassState made) {
        long size() {
            return claim.request().size();
        }

        boolean needsFreeVolume() {
            return made.provisioner().equals(StorageClassState.NO_PROVISIONER);
        }
    }

    VolumeRoom(ClusterView view, Neighbours neighbours, PodState pod) {
        this.view = view;
        this.facts = view.listed();
        this.neighbours = neighbours;
        this.pod = pod;
        this.wanted = newClaims(pod);
        if (wanted.stream().anyMatch(this::isKnown)) {
            Set<NewClaim> counted = new HashSet<>(wanted);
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
                                .filter(made -> !made.immediate())
                                .map(made -> new NewClaim(claim, made))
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
     * A provisioner of static volumes may still make one, unless kube-scheduler has already found
     * none.
     */
    private boolean isKnown(NewClaim claim) {
        return claim.needsFreeVolume()
                ? facts.about(FreeVolume.class, claim.made.name()).findAny().isPresent()
                        || (facts.has(ListedFact.Listing.class) && !pod.unschedulable().isEmpty())
                : isTracked(claim) && claim.size() > 0 && facts.has(Capacity.class);
    }

    private boolean isTracked(NewClaim claim) {
        return facts.about(ListedFact.TrackedDriver.class, claim.made.provisioner())
                .findAny()
                .isPresent();
    }

    private Optional<FreeVolume> free(NewClaim wish, NodeState node, Set<FreeVolume> own) {
        ClaimState claim = wish.claim;
        String reserved =
                facts.about(FreeVolume.class, wish.made.name())
                        .map(FreeVolume::reservedFor)
                        .filter(claim.key()::equals)
                        .findAny()
                        .orElse("");
        return facts.about(FreeVolume.class, wish.made.name())
                .filter(volume ->
                        volume.reservedFor().equals(reserved)
                                && volume.affinity().matches(node)
                                && !taken.contains(volume)
                                && !own.contains(volume))
                .filter(volume -> volume.satisfies(claim))
                .min(Comparator.comparingLong(FreeVolume::size).thenComparing(FreeVolume::name));
    }

    private Optional<Capacity> capacity(NewClaim claim, NodeState node) {
        return facts.about(Capacity.class, claim.made.name())
                .filter(room ->
                        room.largest() >= claim.size()
                                && room.nodes().matches(node.labels())
                                && room.total() - used.getOrDefault(room, 0L) >= claim.size())
                .findFirst();
    }

    Optional<Obstacle> obstacle(NodeState node) {
        if (isOutsideZones(node)) {
            return Optional.of(Obstacle.of(Obstacle.Kind.Volume, ""));
        }
        Set<FreeVolume> own = new HashSet<>();
        for (NewClaim claim : wanted) {
            if (isKnown(claim)
                    && !free(claim, node, own).map(own::add).orElse(false)
                    && capacity(claim, node).isEmpty()) {
                return Optional.of(
                        Obstacle.of(
                                claim.needsFreeVolume()
                                        ? Obstacle.Kind.NoFreeVolume
                                        : Obstacle.Kind.StorageFull,
                                claim.made.name()));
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
        Set<String> there =
                neighbours.on(node, pod).stream()
                        .flatMap(other -> volumes(other.pod(), driver))
                        .collect(Collectors.toCollection(HashSet::new));
        if (!there.addAll(own)) {
            return false;
        }
        facts.attachedTo(node.name())
                .filter(each -> each.driver().equals(driver))
                .forEach(each -> there.add(each.volume()));
        return there.size() > most;
    }

    /** The key of a claim stands for a volume that is still to be made. */
    private Stream<String> volumes(PodState of, String driver) {
        return claims(of)
                .filter(claim -> UsableNodes.driver(view, claim).filter(driver::equals).isPresent())
                .map(claim -> claim.volume().orElseGet(claim::key));
    }

    /** What is known to matter, and cannot be told. */
    Stream<String> unchecked() {
        return Stream.concat(
                pod.claims().stream()
                        .filter(mount ->
                                Optional.ofNullable(view.claim(pod.namespace(), mount.claim()))
                                        .filter(claim ->
                                                claim.volume().isEmpty()
                                                        && claim.request().chooses())
                                        .isPresent())
                        .map(mount -> PodNeeds.choiceOf(mount.volume())),
                wanted.stream()
                        .filter(claim ->
                                !isKnown(claim)
                                        && (isTracked(claim)
                                                || (claim.needsFreeVolume()
                                                        && facts.has(ListedFact.Listing.class))))
                        .map(claim ->
                                "where StorageClass %s has room: %s"
                                        .formatted(
                                                claim.made.name(),
                                                claim.needsFreeVolume()
                                                        ? "it makes no volumes, and none is free"
                                                        : "no CSIStorageCapacity tells it")));
    }

    /** What the kinds that were not read would tell, as sentences. */
    List<String> assumed() {
        List<String> assumed = new ArrayList<>();
        if (claims(pod).filter(claim -> claim.volume().isEmpty()).count()
                > wanted.stream().filter(this::isKnown).count()) {
            assumed.add("The storage has room for new volumes on the chosen nodes.");
        }
        if (!facts.has(ListedFact.VolumeLimits.class)
                && UsableNodes.drivers(view, pod).stream()
                        .anyMatch(driver -> driver.contains("csi"))) {
            assumed.add("The nodes can attach more volumes.");
        }
        return assumed;
    }
}

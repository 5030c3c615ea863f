package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.Provisioning;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.ListedFact.FreeVolume;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import dev.holdfast.view.storage.CloudDisks;
import dev.holdfast.view.storage.CsiMigration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts which kind of volume the StorageClass of a new claim provisions: local, zonal,
 * replicated, or on the network. It judges by the class's driver, or else by the volumes that the
 * class has already provisioned.
 *
 * <p>It also binds those claims of a plan whose volumes do not depend on their pod's node. Not
 * thread-safe.
 *
 * <p>A claim without a class gets the newest default StorageClass. One with a {@code selector} or
 * an empty class name gets the smallest matching free PersistentVolume; no match, or a tie, is
 * unknown.
 */
final class NewClaimVolumes {
    /** Kubernetes takes a volume that is reserved for the claim, and else the smallest. */
    private static final Comparator<FreeVolume> BEST_FIRST =
            Comparator.comparing((FreeVolume volume) -> volume.reservedFor().isEmpty())
                    .thenComparingLong(FreeVolume::size);

    /** Where the data of a new volume will be. */
    enum Kind {
        /** On the pod's node, or where an annotation of the class says. */
        WITH_POD,
        /** In the zone of the pod's node. */
        ZONAL,
        /** In the zone of the pod's node, and in another one that the driver chooses. */
        TWO_ZONES,
        /** In all zones of the cluster. */
        ALL_ZONES,
        /** In the data centre of the pod's node, in a cloud without zones. */
        DATA_CENTRE,
        /** Nothing tells where: on a node, in a zone, or outside the cluster. */
        UNKNOWN,
        /** On nodes that the storage system chooses. */
        REPLICATED,
        /** In a system that every node reaches, such as Ceph or NFS. */
        NETWORK
    }

    private final ClusterView before;
    private final Map<String, Kind> kinds = new HashMap<>();
    private final Map<VolumeLayout, Optional<String>> unknownPlaces = new HashMap<>();

    /**
     * @param before the cluster without the plan
     */
    NewClaimVolumes(ClusterView before) {
        this.before = before;
    }

    Kind kindOf(StorageClassState storageClass) {
        return kinds.computeIfAbsent(
                storageClass.name(),
                _ -> byDriver(storageClass).orElseGet(() -> byExamples(storageClass)));
    }

    /** Says why the copies of a class's volumes are not known, as a clause. */
    Optional<String> unknownOf(StorageClassState storageClass) {
        VolumeLayout layout = storageClass.layout();
        if (!layout.unknown().isEmpty()) {
            return Optional.of(
                    "StorageClass %s has %s, which may affect the copies and is not modelled"
                            .formatted(storageClass.name(), Wording.names(layout.unknown())));
        }
        if (layout.has(VolumeLayout.Trait.MAYBE_WITHIN_TOPOLOGY)
                && !storageClass.affinity().isEmpty()) {
            return Optional.of(
                    "StorageClass %s has allowedTopologies, which may or may not confine the copies"
                            .formatted(storageClass.name()));
        }
        return unknownPlaces
                .computeIfAbsent(layout, _ -> layout.rules(before).unknownPlaces())
                .map(cause -> "StorageClass " + storageClass.name() + " " + cause);
    }

    /** Returns the kind of volume if the class's driver tells it. */
    private Optional<Kind> byDriver(StorageClassState storageClass) {
        String driver = CsiMigration.driverOf(storageClass.provisioner());
        if (!storageClass.layout().system().isEmpty()) {
            return Optional.of(Kind.REPLICATED);
        }
        if (storageClass.affinity().isEmpty()
                && (storageClass.layout().has(VolumeLayout.Trait.ON_NETWORK)
                        || VolumeInUse.isSharedFileSystem(driver))) {
            return Optional.of(Kind.NETWORK);
        }
        if (driver.isEmpty() || Provisioning.isLocal(storageClass)) {
            return Optional.of(Kind.WITH_POD);
        }
        return CloudDisks.of(storageClass.provisioner(), storageClass.terms().parameters())
                .filter(_ -> storageClass.stored().isEmpty())
                .map(reach ->
                        switch (reach) {
                            // An old dump has no parameters.
                            case ZONE ->
                                    CloudDisks.replicates(driver) && hasVolumeInZones(storageClass)
                                            ? Kind.TWO_ZONES
                                            : Kind.ZONAL;
                            case TWO_ZONES -> Kind.TWO_ZONES;
                            case ALL_ZONES -> Kind.ALL_ZONES;
                            case DATA_CENTRE ->
                                    placesOf(before, storageClass, Kind.DATA_CENTRE).isEmpty()
                                            ? Kind.ZONAL
                                            : Kind.DATA_CENTRE;
                            case UNKNOWN -> Kind.UNKNOWN;
                        });
    }

    private boolean hasVolumeInZones(StorageClassState storageClass) {
        return storageClass.terms().parameters().isEmpty()
                && volumesOf(storageClass).stream()
                        .map(volume -> NamedPlaces.of(volume.affinity()))
                        .anyMatch(places ->
                                places.kind() == NamedPlaces.Kind.Zones
                                        && places.values().size() > 1);
    }

    private List<VolumeState> volumesOf(StorageClassState storageClass) {
        return before.namespaces().stream()
                .flatMap(namespace -> before.claims(namespace).stream())
                .filter(claim -> claim.storageClass().equals(Optional.of(storageClass.name())))
                .flatMap(claim -> claim.volume().map(before::volume).stream())
                .toList();
    }

    /** Returns the node label that says where a cloud's disk of this kind is. */
    static String labelOf(StorageClassState storageClass, Kind kind) {
        return CloudDisks.dataCentreLabel(storageClass.provisioner())
                .filter(_ -> kind == Kind.DATA_CENTRE)
                .orElse(Domain.ZONE.key());
    }

    /** Returns the zones or data centres in which a class can make a disk, sorted. */
    static List<String> placesOf(ClusterView view, StorageClassState storageClass, Kind kind) {
        String label = labelOf(storageClass, kind);
        return view.nodes().stream()
                .filter(storageClass.affinity()::matches)
                .flatMap(node -> Stream.ofNullable(node.labels().get(label)))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Binds a claim to a cloud's disk that has a copy in each of some zones, or in one data centre.
     */
    static ClusterView inPlaces(
            ClusterView view,
            ClaimState claim,
            StorageClassState storageClass,
            Kind kind,
            List<String> places) {
        String label = labelOf(storageClass, kind);
        NodeAffinity affinity =
                new NodeAffinity(
                        places.stream()
                                .map(place ->
                                        new NodeAffinity.Term(
                                                List.of(
                                                        new NodeAffinity.Requirement(
                                                                label, "In", List.of(place))),
                                                List.of()))
                                .toList());
        return bound(
                view,
                claim,
                VolumeState.planned(claim, storageClass, affinity, new Copies.FromAffinity()));
    }

    /** The volumes that a class has made show what its next one will be. */
    private Kind byExamples(StorageClassState storageClass) {
        List<VolumeState> made = volumesOf(storageClass);
        List<NodeAffinity> examples = made.stream().map(VolumeState::affinity).toList();
        boolean outside =
                storageClass.immediate() && storageClass.stored().equals(WellKnown.STORED_OUTSIDE);
        if ((outside || !examples.isEmpty())
                && storageClass.affinity().isEmpty()
                && examples.stream().allMatch(NodeAffinity::isEmpty)) {
            return Kind.NETWORK;
        }
        if (!storageClass.stored().isEmpty()) {
            return Kind.WITH_POD;
        }
        if (!examples.isEmpty()
                && examples.stream()
                        .allMatch(affinity ->
                                NamedPlaces.of(affinity).isOne(NamedPlaces.Kind.Zones))) {
            return Kind.ZONAL;
        }
        return made.stream()
                        .allMatch(volume ->
                                DataVolume.placed(before, volume).copies()
                                        instanceof Copies.Unknown)
                ? Kind.UNKNOWN
                : Kind.WITH_POD;
    }

    /**
     * Binds the claims of new pods that get a volume on the network, or a free PersistentVolume at
     * once.
     */
    ClusterView boundEarly(ClusterView view, List<PodState> pods, PlanObjections objections) {
        ClusterView after = view;
        Map<String, StorageClassState> classes = new TreeMap<>();
        for (PodState pod : pods) {
            for (DataVolume data : DataVolume.allOf(after, pod)) {
                if (data.claim() != null
                        && !data.claim().hasPlace()
                        && data.claim().request().chooses()) {
                    after = boundToChosen(after, data.claim());
                } else if (data.claim() != null && !data.claim().hasPlace()) {
                    after = boundEarly(after, data.claim());
                    data.claim()
                            .storageClass()
                            .map(view::storageClass)
                            .ifPresent(
                                    storageClass -> classes.put(storageClass.name(), storageClass));
                }
            }
        }
        for (StorageClassState storageClass : classes.values()) {
            after = withQuorum(after, storageClass, objections);
        }
        return after;
    }

    /** Some systems serve nothing without a majority of their nodes, also if nobody asked them. */
    private ClusterView withQuorum(
            ClusterView view, StorageClassState storageClass, PlanObjections objections) {
        String name = storageClass.layout().system();
        Optional<String> assumption = storageClass.layout().rules(view).assumedVoters();
        if (assumption.isEmpty()
                || unknownOf(storageClass).isPresent()
                || view.storageSystems().stream()
                        .anyMatch(system ->
                                system.name().equals(name) && !system.voters().isEmpty())) {
            return view;
        }
        String driver = CsiMigration.driverOf(storageClass.provisioner());
        objections.assume(assumption.get());
        List<StorageSystemState.Voter> voters =
                view.nodes().stream()
                        .filter(node -> !node.missing().names().contains(driver))
                        .map(node ->
                                new StorageSystemState.Voter(
                                        node.name(), StorageSystemState.Voter.State.Up))
                        .toList();
        return view.apply(
                new Change.StorageSystemPut(
                        new StorageSystemState(
                                name,
                                voters,
                                Set.of(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                false,
                                Set.of(),
                                Optional.empty())));
    }

    /**
     * Binds a new claim with a selector, or without a StorageClass, if exactly one PersistentVolume
     * suits it best. Among equals, Kubernetes takes any.
     */
    private ClusterView boundToChosen(ClusterView view, ClaimState claim) {
        if (before.claim(claim.namespace(), claim.name()) != null
                || claim.storageClass()
                        .map(view::storageClass)
                        .filter(made -> !made.immediate())
                        .isPresent()) {
            return view;
        }
        List<FreeVolume> free = freeFor(view, claim);
        return free.isEmpty()
                        || (free.size() > 1 && BEST_FIRST.compare(free.get(0), free.get(1)) == 0)
                ? view
                : view.apply(new Change.ClaimPut(claim.boundTo(free.getFirst().name())));
    }

    /** Returns the PersistentVolumes that a claim may get, the best first. */
    private static List<FreeVolume> freeFor(ClusterView view, ClaimState claim) {
        return view.listed()
                .about(FreeVolume.class, claim.storageClass().orElse(""))
                .filter(volume -> volume.fits(claim) && view.claimOf(volume.name()) == null)
                .sorted(BEST_FIRST.thenComparing(FreeVolume::name))
                .toList();
    }

    private ClusterView boundEarly(ClusterView view, ClaimState claim) {
        @Nullable StorageClassState storageClass =
                claim.storageClass().map(view::storageClass).orElse(null);
        boolean atOnce =
                storageClass == null ? before.hasStorageClasses() : storageClass.immediate();
        if (atOnce && before.claim(claim.namespace(), claim.name()) != null) {
            // It would have its volume by now.
            return view;
        }
        Optional<FreeVolume> free =
                atOnce ? freeFor(view, claim).stream().findFirst() : Optional.empty();
        if (free.isPresent()) {
            return view.apply(new Change.ClaimPut(claim.boundTo(free.get().name())));
        }
        if (storageClass == null || Provisioning.doubt(view, claim, storageClass).isPresent()) {
            return view;
        }
        Kind kind = kindOf(storageClass);
        if (kind == Kind.ALL_ZONES || kind == Kind.DATA_CENTRE) {
            List<String> places = placesOf(view, storageClass, kind);
            return places.size() == 1 || (kind == Kind.ALL_ZONES && !places.isEmpty())
                    ? inPlaces(view, claim, storageClass, kind, places)
                    : view;
        }
        if (kind != Kind.NETWORK) {
            return view;
        }
        return unknownOf(storageClass)
                .map(cause -> withUnknownCopies(view, claim, storageClass, cause))
                .orElseGet(() -> onNetwork(view, claim, storageClass));
    }

    /** Binds a claim to a volume whose copies may be anywhere. */
    static ClusterView withUnknownCopies(
            ClusterView view, ClaimState claim, StorageClassState storageClass, String cause) {
        return bound(
                view,
                claim,
                VolumeState.planned(
                        claim, storageClass, storageClass.affinity(), new Copies.Unknown(cause)));
    }

    /** Binds a claim to a volume that every node reaches. */
    static ClusterView onNetwork(
            ClusterView view, ClaimState claim, StorageClassState storageClass) {
        return bound(
                view,
                claim,
                VolumeState.planned(
                        claim,
                        storageClass,
                        NodeAffinity.ANYWHERE,
                        new Copies.Unknown(
                                "driver "
                                        + storageClass.provisioner()
                                        + " does not say where it keeps the data",
                                false)));
    }

    static ClusterView bound(ClusterView view, ClaimState claim, VolumeState volume) {
        return view.apply(new Change.VolumePut(volume))
                .apply(new Change.ClaimPut(claim.boundTo(volume.name())));
    }
}

package dev.holdfast.cluster;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.vendor.all.Vendors;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The PersistentVolumes of a plan's manifests, with the volumes of storage systems that they name.
 * A chart may bring a Longhorn Volume, a PersistentVolume for it, and a claim for that. Longhorn
 * then places the replicas as for a StorageClass with the Volume's settings, so the claim is
 * planned as a new one of such a class.
 */
final class AppliedVolumes {
    private final Map<String, List<Change>> volumes = new TreeMap<>();
    private final Map<String, String> handles = new TreeMap<>();

    /** The classes that stand for the storage systems' own objects, by their volume handles. */
    private final Map<String, StorageClassState> ordered = new HashMap<>();

    /** Records a PersistentVolume, with the changes that add it to a view. */
    void add(ObjectId id, Map<String, Object> object, List<Change> changes) {
        volumes.put(id.name(), changes);
        handles.put(id.name(), Field.root(object).at("spec").at("csi").at("volumeHandle").text());
    }

    /**
     * Records an object that makes a storage system create a volume, and returns whether it is one.
     */
    boolean addOrder(ObjectId id, Map<String, Object> object, ObjectReader reader) {
        Optional<Map<String, Object>> asClass =
                Vendors.ALL.stream()
                        .flatMap(vendor ->
                                vendor.asStorageClass(id.type(), Field.root(object)).stream())
                        .findFirst();
        if (asClass.flatMap(reader::read).orElse(null)
                instanceof ObservedObject.OfStorageClass(var made)) {
            ordered.put(id.name(), made);
        }
        return asClass.isPresent();
    }

    /**
     * Returns some changes, after those that add the volumes which the cluster does not have yet.
     */
    List<Change> before(List<Change> others, ClusterView view) {
        List<Change> first = new ArrayList<>();
        List<Change> rest = new ArrayList<>(others);
        volumes.forEach((name, changes) -> {
            if (view.volume(name) == null && !planAsNew(name, changes, view, first, rest)) {
                changes.forEach(change ->
                        first.add(
                                change instanceof Change.VolumePut(VolumeState volume)
                                        ? new Change.VolumePut(
                                                stored(volume, view)
                                                        .map(VolumeState::copies)
                                                        .map(volume::withCopies)
                                                        .orElse(volume))
                                        : change));
            }
        });
        first.addAll(rest);
        return first;
    }

    /** Turns the claim of an ordered volume into a new claim, and returns whether there is one. */
    private boolean planAsNew(
            String name,
            List<Change> changes,
            ClusterView view,
            List<Change> first,
            List<Change> rest) {
        @Nullable StorageClassState made = ordered.get(handles.getOrDefault(name, ""));
        if (made == null
                || !(changes.getFirst() instanceof Change.VolumePut(VolumeState volume))
                || !(changes.getLast() instanceof Change.ListedPut(List<ListedFact> facts))
                || !(facts.getFirst() instanceof ListedFact.FreeVolume free)
                || !volume.driver().equals(made.provisioner())
                || !volume.affinity().isEmpty()
                || stored(volume, view).isPresent()) {
            return false;
        }
        for (int i = 0; i < rest.size(); i++) {
            if (rest.get(i) instanceof Change.ClaimPut(ClaimState claim)
                    && view.claim(claim.namespace(), claim.name()) == null
                    && binds(free, claim)) {
                first.add(new Change.StorageClassPut(made));
                rest.set(i, new Change.ClaimPut(newClaim(claim, made)));
                return true;
            }
        }
        return false;
    }

    private static boolean binds(ListedFact.FreeVolume free, ClaimState claim) {
        boolean sameClass =
                claim.storageClass()
                        .map(free.storageClass()::equals)
                        .orElse(claim.request().withoutClass() && free.storageClass().isEmpty());
        return free.satisfies(claim)
                && (free.reservedFor().isEmpty()
                        ? sameClass && claim.volume().equals(Optional.of(free.name()))
                        : free.reservedFor().equals(claim.key())
                                && claim.volume().map(free.name()::equals).orElse(sameClass));
    }

    private static ClaimState newClaim(ClaimState claim, StorageClassState made) {
        return new ClaimState(
                claim.namespace(),
                claim.name(),
                "",
                claim.labels(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(made.name()),
                false,
                0,
                claim.access(),
                false,
                new ClaimState.Request(claim.request().size(), false, claim.request().block()));
    }

    /**
     * A PersistentVolume may name a volume that its storage system has already, as after a restore.
     */
    private Optional<VolumeState> stored(VolumeState volume, ClusterView view) {
        String handle = handles.getOrDefault(volume.name(), "");
        return view.storageSystems().stream()
                .flatMap(system ->
                        Stream.ofNullable(
                                view.volume(
                                        VolumeState.withoutPersistentVolume(
                                                handle, system.name()))))
                .filter(stored -> stored.driver().equals(volume.driver()))
                .findFirst();
    }
}

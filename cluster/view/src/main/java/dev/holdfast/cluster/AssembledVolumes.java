package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.PersistentVolume;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.AffinityCopies;
import dev.holdfast.cluster.storage.CopyIndex;
import dev.holdfast.cluster.storage.CopyRules;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.view.Change;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import dev.holdfast.view.storage.VolumeRetention;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A PersistentVolume does not say which nodes hold the copies (replicas) of its data. Its storage
 * system lists them in separate objects, such as Longhorn's Replicas, which may arrive before or
 * after it. This class joins the two for the view, Holdfast's snapshot of the cluster.
 *
 * <p>Each event takes three steps. It is entered in the {@link CopyIndex} of its storage system,
 * which knows each volume by a key. The volumes with the affected keys are built again. Each one
 * that differs from the view is passed on as a {@link Change}. If no {@link StorageProfile}
 * describes a volume's driver, the copies are inferred from the PersistentVolume alone.
 *
 * <p>The view also gets two kinds of volumes without a PersistentVolume, so that nodes with data do
 * not look empty. One is a volume that only the storage system lists: Longhorn keeps a retained
 * volume when its PersistentVolume is deleted. The other is a stand-in for the unknown volumes of a
 * storage system that cannot be read.
 */
final class AssembledVolumes {
    private final Consumer<Change> changes;

    /** One index for each storage profile. Of several for one driver, the first is used. */
    private final List<CopyIndex> indexes;

    /**
     * The PersistentVolumes whose driver has a profile, by name. Only these are kept, because an
     * event of a storage system never changes any other.
     */
    private final Map<String, PersistentVolume> withProfile = new HashMap<>();

    /** The volumes that have no PersistentVolume, by their names in the view. */
    private final Map<String, Keyed> onlyInStorage = new HashMap<>();

    /**
     * The drivers that a StorageClass or a CSIDriver has named. None is removed, because deleting
     * these objects deletes no data.
     */
    private final Set<String> installed = new HashSet<>();

    private final Function<String, @Nullable VolumeState> published;
    private @Nullable AssembledNodes nodes;

    /** A volume as its storage system knows it: the system's index, and the volume's key there. */
    private record Keyed(CopyIndex index, String key) {}

    /**
     * Starts without volumes.
     *
     * @param published looks up a volume in the view after all changes so far; null if it is absent
     */
    AssembledVolumes(
            List<StorageProfile> profiles,
            Function<String, @Nullable VolumeState> published,
            Consumer<Change> changes) {
        this.published = published;
        this.changes = changes;
        this.indexes = profiles.stream().map(CopyIndex::new).toList();
    }

    /**
     * Sets what translates a storage system's node names. It cannot be a constructor argument,
     * because the nodes also call this class.
     */
    void nodeNames(AssembledNodes names) {
        nodes = names;
    }

    /** Enters a PersistentVolume that was added or changed. */
    void put(PersistentVolume volume) {
        Optional<Keyed> before = removeFromIndex(volume.name());
        @Nullable CopyIndex index = indexOf(volume);
        if (index == null) {
            publish(volume, AffinityCopies.of(volume), volume.retention());
        } else {
            withProfile.put(volume.name(), volume);
            index.add(volume);
            updateStandIn(index);
            publish(index, Set.of(index.keyOf(volume)));
        }
        // If its key has changed, the data under the old key may have no PersistentVolume now.
        before.ifPresent(this::updateOnlyInStorage);
    }

    /**
     * Removes a deleted PersistentVolume. Its data stays in the view under another name while the
     * storage system lists it.
     */
    void remove(String name) {
        Optional<Keyed> before = removeFromIndex(name);
        if (published.apply(name) != null) {
            changes.accept(new Change.VolumeGone(name));
        }
        before.ifPresent(this::updateOnlyInStorage);
        before.map(Keyed::index).ifPresent(this::updateStandIn);
    }

    /** Notes the driver of a StorageClass or a CSIDriver. */
    void installed(String driver) {
        if (installed.add(driver)) {
            indexes.forEach(this::updateStandIn);
        }
    }

    /**
     * Enters what objects of storage systems say now. A deleted object has no facts. A volume
     * changes once, even if several of the objects describe it.
     */
    void put(Map<ObjectId, List<StorageFact>> facts) {
        for (CopyIndex index : indexes) {
            String name = index.profile().name();
            Set<String> touched = new HashSet<>();
            facts.forEach((id, said) -> {
                List<StorageFact> own =
                        said.stream().filter(fact -> fact.profile().equals(name)).toList();
                touched.addAll(index.put(id, own));
            });
            publish(index, touched);
        }
    }

    /** Sets how far a storage system's objects can be believed, and updates its volumes. */
    void trust(StorageProfile profile, CopyIndex.Trust trust) {
        for (CopyIndex index : indexes) {
            if (index.profile().name().equals(profile.name())) {
                publish(index, index.trust(trust));
                updateStandIn(index);
            }
        }
    }

    /**
     * Updates the volumes with a copy on a node whose name in the storage system may now mean
     * another Node.
     */
    void nodeRenamed(StorageProfile profile, String storageName) {
        for (CopyIndex index : indexes) {
            if (index.profile().name().equals(profile.name())) {
                publish(index, index.keysOn(storageName));
            }
        }
    }

    /** Whether a storage system is known to list the copies of a driver's volumes. */
    boolean listsCopiesOf(String driver) {
        return indexes.stream()
                .map(CopyIndex::profile)
                .anyMatch(profile ->
                        profile.copies().isPresent() && profile.drivers().contains(driver));
    }

    /** Returns {@link CopyIndex#disks} for the storage system of a driver. */
    Map<String, Map<String, Copy.State>> disksOf(String driver) {
        return indexes.stream()
                .filter(index -> index.profile().drivers().contains(driver))
                .findFirst()
                .map(CopyIndex::disks)
                .orElse(Map.of());
    }

    /** Returns the storage systems that have a PersistentVolume. */
    List<StorageProfile> usedProfiles() {
        return indexes.stream().filter(CopyIndex::hasVolumes).map(CopyIndex::profile).toList();
    }

    /** Returns the storage systems that have a PersistentVolume, a StorageClass or a CSIDriver. */
    List<StorageProfile> installedProfiles() {
        return indexes.stream()
                .filter(index -> index.hasVolumes() || isInstalled(index))
                .map(CopyIndex::profile)
                .toList();
    }

    private boolean isInstalled(CopyIndex index) {
        return !Collections.disjoint(index.profile().drivers(), installed);
    }

    /**
     * Adds or removes the stand-in volume of a storage system that is installed and cannot be read.
     * A system with PersistentVolumes needs none, because those volumes show that it cannot be
     * read.
     */
    private void updateStandIn(CopyIndex index) {
        StorageProfile profile = index.profile();
        Optional<String> cause =
                index.whyUnread()
                        .filter(_ ->
                                !index.hasVolumes()
                                        && isInstalled(index)
                                        && profile.copies().isPresent());
        VolumeState standIn = profile.unreadVolumes(cause.orElse(""));
        @Nullable VolumeState before = published.apply(standIn.name());
        if (cause.isPresent() && !standIn.equals(before)) {
            changes.accept(new Change.VolumePut(standIn));
        } else if (cause.isEmpty() && before != null) {
            changes.accept(new Change.VolumeGone(standIn.name()));
        }
    }

    /** Returns the storage systems' objects that describe the copies of these volumes. */
    Set<ObjectId> objectsOfCopies(Collection<String> names) {
        Set<ObjectId> objects = new HashSet<>();
        for (String name : names) {
            keyed(name)
                    .or(() -> Optional.ofNullable(onlyInStorage.get(name)))
                    .ifPresent(volume -> objects.addAll(volume.index.objectsOf(volume.key)));
        }
        return objects;
    }

    /**
     * Returns the index and key of a PersistentVolume; empty if it is unknown or has no profile.
     */
    private Optional<Keyed> keyed(String name) {
        @Nullable PersistentVolume volume = withProfile.get(name);
        return volume == null
                ? Optional.empty()
                : Optional.ofNullable(indexOf(volume))
                        .map(index -> new Keyed(index, index.keyOf(volume)));
    }

    /** Takes a PersistentVolume out of its index, and returns where it was. */
    private Optional<Keyed> removeFromIndex(String name) {
        Optional<Keyed> before = keyed(name);
        before.ifPresent(it -> it.index.remove(Objects.requireNonNull(withProfile.remove(name))));
        return before;
    }

    /** Returns the index of the storage system of a volume's driver; null if it has no profile. */
    private @Nullable CopyIndex indexOf(PersistentVolume volume) {
        for (CopyIndex index : indexes) {
            if (index.profile().speaksFor(volume)) {
                return index;
            }
        }
        return null;
    }

    /** Builds the volumes with these keys again, whether or not they have a PersistentVolume. */
    private void publish(CopyIndex index, Set<String> keys) {
        for (String key : keys) {
            for (String name : index.persistentVolumes(key)) {
                PersistentVolume volume = Objects.requireNonNull(withProfile.get(name));
                publish(volume, new Keyed(index, index.keyOf(volume)));
            }
            updateOnlyInStorage(new Keyed(index, key));
        }
    }

    /**
     * Keeps a volume in the view for as long as its storage system lists it and no PersistentVolume
     * refers to it. Several profiles may read the same objects, each for its own drivers. So all of
     * them are searched for a PersistentVolume, and the first one names the volume.
     */
    private void updateOnlyInStorage(Keyed volume) {
        List<CopyIndex> alike =
                indexes.stream().filter(index -> readsSameCopies(index, volume.index)).toList();
        if (alike.isEmpty()) {
            return;
        }
        CopyIndex first = alike.getFirst();
        String name = VolumeState.withoutPersistentVolume(volume.key, first.profile().name());
        if (!volume.key.isEmpty()
                && first.lists(volume.key)
                && alike.stream()
                        .allMatch(index -> index.persistentVolumes(volume.key).isEmpty())) {
            Keyed keyed = new Keyed(first, volume.key);
            onlyInStorage.put(name, keyed);
            publish(
                    PersistentVolume.of(name, first.profile().drivers().getFirst(), volume.key),
                    keyed);
        } else if (onlyInStorage.remove(name) != null) {
            changes.accept(new Change.VolumeGone(name));
        }
    }

    private static boolean readsSameCopies(CopyIndex one, CopyIndex other) {
        Optional<ApiResource> resource = one.profile().copies().map(CopyRules::resource);
        return resource.isPresent()
                && resource.equals(other.profile().copies().map(CopyRules::resource));
    }

    /** Builds a volume with the copies that its storage system lists. */
    private void publish(PersistentVolume volume, Keyed keyed) {
        CopyIndex index = keyed.index;
        publish(
                volume,
                index.copies(
                        volume,
                        keyed.key,
                        name -> nodes == null ? name : nodes.nodeName(index.profile(), name)),
                index.retention(volume, keyed.key));
    }

    private static Map<String, String> attributes(PersistentVolume volume, Copies copies) {
        // Commands of the storage system name the volume by its handle.
        if (volume.handle().equals(volume.name()) || !(copies instanceof Copies.Listed)) {
            return volume.attributes();
        }
        Map<String, String> all = new HashMap<>(volume.attributes());
        all.put(VolumeState.HANDLE, volume.handle());
        return all;
    }

    /** Builds a volume, and passes it on if it differs from the one in the view. */
    private void publish(PersistentVolume volume, Copies copies, VolumeRetention retention) {
        VolumeState state =
                new VolumeState(
                        volume.name(),
                        affinity(volume, copies),
                        copies,
                        volume.driver(),
                        attributes(volume, copies),
                        volume.stored(),
                        volume.access(),
                        volume.storageClass(),
                        retention,
                        volume.created());
        if (!state.equals(published.apply(volume.name()))) {
            changes.accept(new Change.VolumePut(state));
        }
    }

    /**
     * Returns the nodes where a volume can be used. A pinned volume attaches only where its copy
     * is, and its PersistentVolume need not say so. In that case the affinity is made from the
     * copies.
     */
    private static NodeAffinity affinity(PersistentVolume volume, Copies copies) {
        return copies instanceof Copies.Listed listed
                        && listed.traits().pinned()
                        && !NamedPlaces.of(volume.affinity()).isOne(NamedPlaces.Kind.Nodes)
                ? new NodeAffinity(
                        (listed.serving().findAny().isPresent()
                                        ? listed.serving()
                                        : listed.withData())
                                .flatMap(node -> NodeAffinity.only(node).terms().stream())
                                .toList())
                : volume.affinity();
    }
}

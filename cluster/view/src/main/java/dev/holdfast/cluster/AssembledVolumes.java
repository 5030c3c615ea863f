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
import dev.holdfast.view.NamedPlaces;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.VolumeRetention;
import dev.holdfast.view.VolumeState;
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
 * PersistentVolumes, joined with the copies that their storage system lists. A volume that a
 * storage system lists is in the view even without a PersistentVolume, because its data is still on
 * the nodes: Longhorn keeps a retained volume when its PersistentVolume is deleted.
 */
final class AssembledVolumes {
    private final Consumer<Change> changes;
    private final List<CopyIndex> sources;

    /** Those that a storage system speaks for; the others never change but by themselves. */
    private final Map<String, PersistentVolume> listed = new HashMap<>();

    /** The volumes that have no PersistentVolume, by their names in the view. */
    private final Map<String, Keyed> onlyInStorage = new HashMap<>();

    /** The drivers that a StorageClass or a CSIDriver has named. */
    private final Set<String> installed = new HashSet<>();

    private final Function<String, @Nullable VolumeState> published;
    private @Nullable AssembledNodes nodes;

    /** A volume as its storage system knows it. */
    private record Keyed(CopyIndex source, String key) {}

    /**
     * No volumes.
     *
     * @param published the volume of a name as all changes so far left it, or null
     */
    AssembledVolumes(
            List<StorageProfile> profiles,
            Function<String, @Nullable VolumeState> published,
            Consumer<Change> changes) {
        this.published = published;
        this.changes = changes;
        this.sources = profiles.stream().map(CopyIndex::new).toList();
    }

    void nodeNames(AssembledNodes names) {
        nodes = names;
    }

    void put(PersistentVolume volume) {
        Optional<Keyed> before = leave(volume.name());
        @Nullable CopyIndex source = source(volume);
        if (source == null) {
            publish(volume, AffinityCopies.of(volume), volume.retention());
        } else {
            listed.put(volume.name(), volume);
            source.add(volume);
            settleUnread(source);
            publish(source, Set.of(source.keyOf(volume)));
        }
        before.ifPresent(this::settleOnlyInStorage);
    }

    void remove(String name) {
        Optional<Keyed> before = leave(name);
        if (published.apply(name) != null) {
            changes.accept(new Change.VolumeGone(name));
        }
        before.ifPresent(this::settleOnlyInStorage);
        before.map(Keyed::source).ifPresent(this::settleUnread);
    }

    /** Notes the driver of a StorageClass or a CSIDriver. */
    void installed(String driver) {
        if (installed.add(driver)) {
            sources.forEach(this::settleUnread);
        }
    }

    /** Enters what several objects say; a volume that more than one speaks of changes once. */
    void put(Map<ObjectId, List<StorageFact>> facts) {
        for (CopyIndex source : sources) {
            String name = source.profile().name();
            Set<String> touched = new HashSet<>();
            facts.forEach((id, said) -> {
                List<StorageFact> own =
                        said.stream().filter(fact -> fact.profile().equals(name)).toList();
                touched.addAll(source.put(id, own));
            });
            publish(source, touched);
        }
    }

    void trust(StorageProfile profile, CopyIndex.Trust trust) {
        for (CopyIndex source : sources) {
            if (source.profile().name().equals(profile.name())) {
                publish(source, source.trust(trust));
                settleUnread(source);
            }
        }
    }

    void nodeRenamed(StorageProfile profile, String storageName) {
        for (CopyIndex source : sources) {
            if (source.profile().name().equals(profile.name())) {
                publish(source, source.keysOn(storageName));
            }
        }
    }

    /** Whether a storage system is known to list the copies of a driver's volumes. */
    boolean listsCopiesOf(String driver) {
        return sources.stream()
                .map(CopyIndex::profile)
                .anyMatch(profile ->
                        profile.copies().isPresent() && profile.drivers().contains(driver));
    }

    /** As {@link CopyIndex#disks}, for the storage system of a driver. */
    Map<String, Map<String, VolumeState.Copy.State>> disksOf(String driver) {
        return sources.stream()
                .filter(source -> source.profile().drivers().contains(driver))
                .findFirst()
                .map(CopyIndex::disks)
                .orElse(Map.of());
    }

    List<StorageProfile> usedProfiles() {
        return sources.stream().filter(CopyIndex::hasVolumes).map(CopyIndex::profile).toList();
    }

    List<StorageProfile> installedProfiles() {
        return sources.stream()
                .filter(source -> source.hasVolumes() || isInstalled(source))
                .map(CopyIndex::profile)
                .toList();
    }

    private boolean isInstalled(CopyIndex source) {
        return !Collections.disjoint(source.profile().drivers(), installed);
    }

    /** Where a storage system has PersistentVolumes, those show that it cannot be read. */
    private void settleUnread(CopyIndex source) {
        StorageProfile profile = source.profile();
        Optional<String> cause =
                source.whyUnread()
                        .filter(_ ->
                                !source.hasVolumes()
                                        && isInstalled(source)
                                        && profile.copies().isPresent());
        VolumeState standIn = profile.unreadVolumes(cause.orElse(""));
        @Nullable VolumeState before = published.apply(standIn.name());
        if (cause.isPresent() && !standIn.equals(before)) {
            changes.accept(new Change.VolumePut(standIn));
        } else if (cause.isEmpty() && before != null) {
            changes.accept(new Change.VolumeGone(standIn.name()));
        }
    }

    Set<ObjectId> objectsOfCopies(Collection<String> names) {
        Set<ObjectId> objects = new HashSet<>();
        for (String name : names) {
            keyed(name)
                    .or(() -> Optional.ofNullable(onlyInStorage.get(name)))
                    .ifPresent(volume -> objects.addAll(volume.source.objectsOf(volume.key)));
        }
        return objects;
    }

    /** Empty unless a storage system speaks for the PersistentVolume of this name. */
    private Optional<Keyed> keyed(String name) {
        @Nullable PersistentVolume volume = listed.get(name);
        return volume == null
                ? Optional.empty()
                : Optional.ofNullable(source(volume))
                        .map(source -> new Keyed(source, source.keyOf(volume)));
    }

    private Optional<Keyed> leave(String name) {
        Optional<Keyed> before = keyed(name);
        before.ifPresent(it -> it.source.remove(Objects.requireNonNull(listed.remove(name))));
        return before;
    }

    private @Nullable CopyIndex source(PersistentVolume volume) {
        for (CopyIndex source : sources) {
            if (source.profile().speaksFor(volume)) {
                return source;
            }
        }
        return null;
    }

    private void publish(CopyIndex source, Set<String> keys) {
        for (String key : keys) {
            for (String name : source.persistentVolumes(key)) {
                PersistentVolume volume = Objects.requireNonNull(listed.get(name));
                publish(volume, new Keyed(source, source.keyOf(volume)));
            }
            settleOnlyInStorage(new Keyed(source, key));
        }
    }

    /** Several profiles may read the same objects, each for the volumes of its own drivers. */
    private void settleOnlyInStorage(Keyed volume) {
        List<CopyIndex> alike =
                sources.stream().filter(source -> readsSameCopies(source, volume.source)).toList();
        if (alike.isEmpty()) {
            return;
        }
        CopyIndex first = alike.getFirst();
        String name = VolumeState.withoutPersistentVolume(volume.key, first.profile().name());
        if (!volume.key.isEmpty()
                && first.lists(volume.key)
                && alike.stream()
                        .allMatch(source -> source.persistentVolumes(volume.key).isEmpty())) {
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

    private void publish(PersistentVolume volume, Keyed keyed) {
        CopyIndex source = keyed.source;
        publish(
                volume,
                source.copies(
                        volume,
                        keyed.key,
                        name -> nodes == null ? name : nodes.nodeName(source.profile(), name)),
                source.retention(volume, keyed.key));
    }

    private void publish(
            PersistentVolume volume, VolumeState.Copies copies, VolumeRetention retention) {
        VolumeState state =
                new VolumeState(
                        volume.name(),
                        affinity(volume, copies),
                        copies,
                        volume.driver(),
                        volume.attributes(),
                        volume.stored(),
                        volume.access(),
                        volume.storageClass(),
                        retention,
                        volume.created());
        if (!state.equals(published.apply(volume.name()))) {
            changes.accept(new Change.VolumePut(state));
        }
    }

    /** A volume that is pinned to its copy need not say so in its own affinity. */
    private static NodeAffinity affinity(PersistentVolume volume, VolumeState.Copies copies) {
        return copies instanceof VolumeState.Copies.Listed listed
                        && listed.traits().pinned()
                        && !NamedPlaces.of(volume.affinity()).isOne(NamedPlaces.Kind.Nodes)
                ? new NodeAffinity(
                        listed.withData()
                                .flatMap(node -> NodeAffinity.only(node).terms().stream())
                                .toList())
                : volume.affinity();
    }
}

package dev.holdfast.replica;

import dev.holdfast.reason.NodeClosure;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.ClassRules;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.CopyNeeds;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.StorageSystemState.Hosts;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.CsiMigration;
import dev.holdfast.view.storage.DiskSpace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a node can take one more copy of a volume that exists or is planned. Plans, scores,
 * drains, moves and advice all ask here, so none of them counts on a node that another refuses.
 *
 * <p>The arithmetic of a disk is the storage system's own, and comes from its {@link ClassRules}.
 * Copies that are {@linkplain ClusterView#arrivingOn on their way} take their space first.
 */
public final class CopyPlaces {
    private final ClusterView view;
    private final String system;
    private final String driver;
    private final CopyNeeds needs;
    private final ClassRules rules;
    private final long size;
    private final @Nullable VolumeState volume;
    private final Function<NodeState, Optional<List<Long>>> room;
    private final Predicate<NodeState> isOpen;
    private final Optional<StorageSystemState> state;
    private final Optional<Hosts> hosts;
    private final Set<String> served;

    /** The places of the other volumes that follow the same pod. */
    private final List<CopyPlaces> companions;

    private CopyPlaces(
            ClusterView view,
            String driver,
            CopyNeeds needs,
            @Nullable VolumeState volume,
            List<CopyPlaces> companions) {
        this.needs = needs;
        this.companions = companions;
        this.view = view;
        this.system = needs.system();
        this.driver = driver;
        this.rules = needs.layout().rules(view);
        this.size = needs.size();
        this.volume = volume;
        this.room = rules.roomFor(size, needs.used());
        this.isOpen = rules.openNodes();
        this.state =
                view.storageSystems().stream()
                        .filter(each -> each.name().equals(system))
                        .findFirst();
        this.hosts = state.flatMap(StorageSystemState::hosts);
        this.served = hosts.map(its -> its.servedNodes(view)).orElse(Set.of());
    }

    /** Returns the places for one more copy of an existing volume. */
    public static CopyPlaces of(ClusterView view, VolumeState volume) {
        CopyNeeds own = volume.needs();
        String system = volume.copies() instanceof Listed listed ? listed.system() : own.system();
        @Nullable StorageClassState made = view.storageClass(volume.storageClass());
        boolean byClass =
                !own.hasSelectors() && made != null && made.layout().system().equals(system);
        long size = own.size() > 0 ? own.size() : requestOf(view, volume);
        return new CopyPlaces(
                view,
                volume.driver(),
                new CopyNeeds(
                        system,
                        size,
                        own.used(),
                        own.follows(),
                        made != null && byClass ? made.layout() : own.layout(),
                        true),
                volume,
                List.of());
    }

    private static long requestOf(ClusterView view, VolumeState volume) {
        return Optional.ofNullable(view.claimOf(volume.name()))
                .map(key -> key.split("/", 2))
                .map(key -> view.claim(key[0], key[1]))
                .map(claim -> claim.request().size())
                .orElse(0L);
    }

    /** Returns the places for the copies of a new volume of a StorageClass. */
    public static CopyPlaces of(ClusterView view, StorageClassState made, long size) {
        return new CopyPlaces(
                view,
                CsiMigration.driverOf(made.provisioner()),
                new CopyNeeds(made.layout().system(), size, 0, false, made.layout(), true),
                null,
                List.of());
    }

    /** Returns the places where the copy fits together with those of other volumes. */
    CopyPlaces beside(List<CopyPlaces> others) {
        return new CopyPlaces(view, driver, needs, volume, others);
    }

    /** Returns the verdict on a node. Of several causes, it names the one that lasts longest. */
    public CopyVerdict on(NodeState node) {
        if (!node.ready()) {
            return CopyVerdict.NOT_READY;
        }
        if (node.storageDown().contains(driver)
                || node.storageDown().contains(system)
                || (node.storageDown().contains(NodeState.isolated(system))
                        && (volume != null || rules.layout().copies() > 1))
                || (rules.needsDriver() && node.missing().names().contains(driver))) {
            return CopyVerdict.NO_STORAGE;
        }
        if (node.withoutCopies().contains(driver)) {
            return CopyVerdict.NO_DISK;
        }
        if ((state.isPresent() && state.get().closed().contains(node.name()))
                || closure(node) != null) {
            return CopyVerdict.CLOSED;
        }
        CopyVerdict ofDisks = ofDisks(node);
        if (ofDisks.isNo()) {
            return ofDisks;
        }
        if (!isOpen.test(node)) {
            return CopyVerdict.EXCLUDED;
        }
        return served.isEmpty() || served.contains(node.name()) ? ofDisks : CopyVerdict.NOT_SERVED;
    }

    private @Nullable NodeClosure closure(NodeState node) {
        return hosts.isPresent() ? hosts.get().closed().get(node.name()) : null;
    }

    private CopyVerdict ofDisks(NodeState node) {
        @Nullable List<Long> disks = roomOn(node).orElse(null);
        if (disks == null) {
            return CopyVerdict.NOT_READ;
        }
        // A failed copy keeps its space, and is rebuilt in place.
        if (volume != null && volume.takesSpaceOn(node.name())) {
            return CopyVerdict.YES;
        }
        if (disks.isEmpty()) {
            return CopyVerdict.NO_MATCHING_DISK;
        }
        if (Collections.max(disks) >= size) {
            return size > 0 ? CopyVerdict.YES : CopyVerdict.NOT_READ;
        }
        return rules.knowsRoom() ? CopyVerdict.FULL : CopyVerdict.SEEMS_FULL;
    }

    /** Returns the free space of each disk that the volume may use on a node; empty if not read. */
    public Optional<List<Long>> roomOn(NodeState node) {
        Optional<List<Long>> disks = room.apply(node);
        if (disks.isEmpty()
                && view.diskSpace(system, node.name()) instanceof DiskSpace.Largest(long space)) {
            disks = Optional.of(List.of(space));
        }
        List<VolumeState> arriving = view.arrivingOn(node.name());
        return arriving.isEmpty() && companions.isEmpty()
                ? disks
                : disks.map(free -> without(arriving, node, free));
    }

    /**
     * Whether the copy would take further space on a node, which none of the arriving ones stands
     * for.
     */
    private boolean needsSpaceOn(NodeState node, List<VolumeState> arriving) {
        return volume == null
                || (!volume.takesSpaceOn(node.name())
                        && arriving.stream()
                                .noneMatch(other -> other.name().equals(volume.name())));
    }

    /** Gives each other copy that fits the emptiest disk. One that does not fit takes nothing. */
    private List<Long> without(List<VolumeState> arriving, NodeState node, List<Long> disks) {
        List<Long> left = new ArrayList<>(disks);
        List<Long> sizes =
                Stream.concat(
                                arriving.stream()
                                        .filter(other ->
                                                volume == null
                                                        || !other.name().equals(volume.name()))
                                        .map(VolumeState::needs),
                                companions.stream()
                                        .filter(other -> other.needsSpaceOn(node, arriving))
                                        .map(other -> other.needs))
                        .filter(other -> other.system().equals(system) && mayFit(other, node))
                        .map(CopyNeeds::size)
                        .sorted()
                        .toList();
        for (long space : sizes) {
            left.sort(Comparator.reverseOrder());
            if (!left.isEmpty() && left.getFirst() >= space) {
                left.set(0, left.getFirst() - space);
            }
        }
        return left;
    }

    private boolean mayFit(CopyNeeds other, NodeState node) {
        return other.layout()
                .rules(view)
                .roomFor(other.size(), other.used())
                .apply(node)
                .map(disks -> disks.stream().anyMatch(free -> free >= other.size()))
                .orElse(true);
    }

    /**
     * Returns what a person must do before one of some nodes takes a copy. A wiped disk is always
     * named, because nobody has chosen that state. Any other cause is named only if each node has
     * one.
     */
    public Optional<Remedy> toOpen(List<String> nodes) {
        List<Optional<Remedy>> each =
                nodes.stream()
                        .map(name -> Optional.ofNullable(view.node(name)).flatMap(this::remedy))
                        .toList();
        return hosts.<Remedy>flatMap(its -> DisksToAdd.noticed(system, its, nodes::contains))
                .or(() ->
                        !each.isEmpty() && each.stream().allMatch(Optional::isPresent)
                                ? each.getFirst()
                                : Optional.empty());
    }

    private Optional<Remedy> remedy(NodeState node) {
        return switch (on(node)) {
            case YES, NOT_READ, SEEMS_FULL, NOT_READY, NO_STORAGE -> Optional.empty();
            case NO_DISK -> words("give %s a disk in %s", node);
            case NO_MATCHING_DISK ->
                    words(
                            "give %s a disk in %s with the tags and the type that the volume selects",
                            node);
            case FULL -> words("free up space on the disks of %s in %s", node);
            case EXCLUDED ->
                    node.schedulable()
                            ? Optional.empty()
                            : Optional.of(new Remedy.Uncordon(node.name()));
            case NOT_SERVED -> words("wait until %s runs the pod of %s that serves copies", node);
            case CLOSED ->
                    switch (closure(node)) {
                        case OFF -> words("allow scheduling on %s in %s", node);
                        case FULL, BOOKED -> words("free up space on the disks of %s in %s", node);
                        case UNREADY -> words("give %s a disk that is ready in %s", node);
                        case null -> words("let %2$s put new copies on %1$s", node);
                    };
        };
    }

    private Optional<Remedy> words(String ofNodeAndSystem, NodeState node) {
        return Optional.of(new Remedy.InWords(ofNodeAndSystem.formatted(node.name(), system)));
    }
}

package dev.holdfast.cluster.object;

import dev.holdfast.reason.NodeClosure;
import dev.holdfast.view.Copy;
import dev.holdfast.view.CopyNeeds;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.StorageSystemState.Voter;
import dev.holdfast.view.storage.DiskSpace;
import dev.holdfast.view.storage.StorageHabit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One thing that an object of a storage system says, in terms that are the same for all systems.
 * Longhorn, LINSTOR and the others each describe volumes, copies and nodes in their own way. A
 * storage profile, the YAML description of one system, translates its objects into these facts, and
 * one object may yield several.
 */
public sealed interface StorageFact {
    /** Returns the name of the storage profile that read the object. */
    String profile();

    /**
     * Some or all copies of a volume.
     *
     * @param key what the storage system calls the volume, which joins it with its PersistentVolume
     * @param copies by the node names that the storage system uses
     */
    record CopiesOf(String profile, String key, List<ListedCopy> copies) implements StorageFact {
        public CopiesOf {
            copies = List.copyOf(copies);
        }
    }

    /**
     * What the storage system says about a volume as a whole.
     *
     * @param alias a second key, or empty
     * @param wanted how many copies the volume should have, if the object says so
     * @param opaque no node has a whole copy
     * @param elsewhere its data is outside the cluster
     * @param pinned it attaches only beside its copy, which cannot move
     * @param needs what one more copy needs
     * @param unplaced if it has no copies, no disk has ever taken one
     * @param degraded the storage system misses a copy of it
     * @param deleted the storage system is deleting it
     * @param share the node of its file server, if it has one
     * @param attachedTo a node, or empty
     * @param habits the settings of the storage system that this volume overrides
     */
    record VolumeOf(
            String profile,
            String key,
            String alias,
            OptionalInt wanted,
            boolean opaque,
            boolean elsewhere,
            boolean pinned,
            CopyNeeds needs,
            boolean unplaced,
            boolean degraded,
            boolean deleted,
            Optional<String> share,
            String attachedTo,
            Map<StorageHabit, Boolean> habits)
            implements StorageFact {}

    /**
     * The storage on one node, by the node name that the storage system uses.
     *
     * @param isolated it serves only its own copies
     * @param diskless the storage system says that it has no disk there
     */
    record NodeOf(
            String profile,
            String node,
            boolean down,
            boolean isolated,
            boolean diskless,
            Optional<Beat> beat)
            implements StorageFact {}

    /**
     * A node's part in the quorum that the storage system itself needs to serve any volume.
     *
     * @param marked whether the node's object says explicitly that it votes
     */
    record VoteOf(String profile, Voter voter, boolean marked) implements StorageFact {}

    /** The storage system deletes the pods of this kind of owner from a dead node. */
    record DeletesPodsOf(String profile, String owner) implements StorageFact {}

    /** A setting of the storage system is on, so the system shows this behaviour. */
    record Does(String profile, StorageHabit habit) implements StorageFact {}

    /** The storage system counts a disk as full if no more than this percentage is free. */
    record LeastFree(String profile, int percent) implements StorageFact {}

    /**
     * A setting that decides where the storage system puts a copy, as its vendor's package reads
     * it.
     */
    record PlacementSetting(String profile, ListedFact.OfVendor setting) implements StorageFact {}

    /**
     * A node takes no new copies.
     *
     * @param freePercent if its disks are all promised to other copies, the free space of the
     *     fullest
     */
    record Closed(String profile, String node, NodeClosure cause, int freePercent)
            implements StorageFact {}

    /** The free space on the disks of a node. */
    record RoomOf(String profile, String node, DiskSpace space) implements StorageFact {}

    /**
     * Disks of a node have another file system, and take no copy until they are added anew.
     *
     * @param disks their names, sorted
     */
    record ChangedDisks(String profile, String node, List<String> disks) implements StorageFact {}

    /**
     * All disks of a node.
     *
     * @param states by id, the best state that a copy on that disk can have
     */
    record DisksOf(String profile, String node, Map<String, Copy.State> states)
            implements StorageFact {
        public DisksOf {
            states = Map.copyOf(states);
        }
    }

    /**
     * A heartbeat of the storage on a node.
     *
     * @param sign a value that changes while the storage runs
     * @param within how long the value may stay the same
     */
    record Beat(String sign, Duration within) {}
}

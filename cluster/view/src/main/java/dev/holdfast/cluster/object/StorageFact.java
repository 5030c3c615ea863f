package dev.holdfast.cluster.object;

import dev.holdfast.reason.NodeClosure;
import dev.holdfast.view.StorageHabit;
import dev.holdfast.view.StorageSystemState.Voter;
import dev.holdfast.view.VolumeState.Copy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** What one object of a storage system says. */
public sealed interface StorageFact {
    /** The profile that read it. */
    String profile();

    /**
     * Copies of a volume.
     *
     * @param key the volume's key, as the join of its profile gives it
     * @param copies by the node names that the storage system uses
     */
    record CopiesOf(String profile, String key, List<ListedCopy> copies) implements StorageFact {
        public CopiesOf {
            copies = List.copyOf(copies);
        }
    }

    /**
     * A volume.
     *
     * @param alias a second key, or empty
     * @param wanted how many copies there are to be, where it says so
     * @param opaque no node has a whole copy
     * @param elsewhere its data is outside the cluster
     * @param pinned it attaches only beside its copy, which cannot move
     * @param unplaced if it has no copies, no disk has ever taken one
     * @param deleted the storage system is deleting it
     * @param share the node of its file server, if it has one
     * @param attachedTo a node, or empty
     * @param habits those in which it differs from the settings
     */
    record VolumeOf(
            String profile,
            String key,
            String alias,
            OptionalInt wanted,
            boolean opaque,
            boolean elsewhere,
            boolean pinned,
            boolean unplaced,
            boolean deleted,
            Optional<String> share,
            String attachedTo,
            Map<StorageHabit, Boolean> habits)
            implements StorageFact {}

    /**
     * The storage on one node, by the node name that the storage system uses.
     *
     * @param diskless the storage system says that it has no disk there
     */
    record NodeOf(String profile, String node, boolean down, boolean diskless, Optional<Beat> beat)
            implements StorageFact {}

    /**
     * A node in the storage system's own quorum.
     *
     * @param marked whether it shows that it has a vote
     */
    record VoteOf(String profile, Voter voter, boolean marked) implements StorageFact {}

    /** The storage system deletes the pods of this kind of owner from a dead node. */
    record DeletesPodsOf(String profile, String owner) implements StorageFact {}

    /** A setting is on. */
    record Does(String profile, StorageHabit habit) implements StorageFact {}

    /** A disk with no more free space than this is full. */
    record LeastFree(String profile, int percent) implements StorageFact {}

    /**
     * A node takes no new copies.
     *
     * @param freePercent of the fullest of its booked disks
     * @param changedDisks the names of its disks that must be added anew
     */
    record Closed(
            String profile,
            String node,
            NodeClosure cause,
            int freePercent,
            List<String> changedDisks)
            implements StorageFact {}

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

    /** The last sign of life, which is to change within some time. */
    record Beat(String sign, Duration within) {}
}

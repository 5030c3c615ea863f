package dev.holdfast.view.storage;

/**
 * A behaviour of a storage system that depends on one of its settings. Longhorn, for example,
 * protects its pod on each node with a PodDisruptionBudget, and its setting {@code
 * node-drain-policy} says when it removes that budget so that a drain can go on.
 */
public enum StorageHabit {
    /** The system removes its pod's PodDisruptionBudget, whichever copies are on the node. */
    LIFTS_ALWAYS,
    /** The system removes that budget even if the node has the last copy of a detached volume. */
    LIFTS_DETACHED,
    /** As {@code LIFTS_DETACHED}, for a volume that is pinned to its node. */
    LIFTS_PINNED,
    /** The system detaches a volume that a person has attached, once its node is cordoned. */
    DETACHES_MANUAL,
    /** The system moves a volume's last copy away from a cordoned node. */
    MOVES_LAST,
    /**
     * The system moves all copies away from a cordoned node, and keeps the budget until it is done.
     */
    MOVES_ALL,
    /** The system also rebuilds the copies of a volume that is not attached. */
    REBUILDS_DETACHED,
    /** The system makes no new copy of an existing volume, neither to rebuild nor to move one. */
    REBUILDS_NOTHING,
    /** The system may put several copies of one volume on one node. */
    SHARES_NODES
}

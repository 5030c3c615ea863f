package dev.holdfast.eviction.members;

import java.util.function.Predicate;

/** What is done to the pods that {@link Eviction} judges. */
public sealed interface PodAction {
    /**
     * An eviction, as the eviction webhook sees it. A database may stop if its pause is accepted.
     */
    PodAction EVICT = Plain.EVICT;

    /** An eviction for a move or an autoscaler. No pause is accepted, since no node comes back. */
    PodAction MOVE = Plain.MOVE;

    /** A deletion after which the owner starts the pod again, on its node if that takes it. */
    PodAction RESTART = Plain.RESTART;

    /** The pods stop at once, as the victims of a preemption do. Only their own groups count. */
    PodAction STOP = Plain.STOP;

    /** A drain of nodes that come back. The copies of volumes on those nodes are not judged. */
    PodAction DRAIN = Plain.DRAIN;

    /** The pods never come back, as in a scale-down. */
    PodAction REMOVE = Plain.REMOVE;

    /** The actions that need no further facts. */
    enum Plain implements PodAction {
        EVICT,
        MOVE,
        RESTART,
        STOP,
        DRAIN,
        REMOVE
    }

    /** A drain after which the disks of the nodes with these names are lost. */
    record Replace(Predicate<String> nodes) implements PodAction {}

    /** A step of which only the data is judged, whatever stops meanwhile. */
    record OnlyData(DataStep step) implements PodAction {}
}

package dev.holdfast.view;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a storage system does with a new volume of one StorageClass, given its settings and disks in
 * a view. The reader of the class attaches these rules to its {@link VolumeLayout}. The defaults
 * describe a system of which only the class is known.
 */
public interface ClassRules {
    /** The rules of a system that has none of its own. */
    Source NONE = (_, declared) -> () -> declared;

    /** Makes the rules for a view. It is a constant, so that equal classes have equal layouts. */
    interface Source {
        ClassRules in(ClusterView view, VolumeLayout declared);
    }

    /**
     * Why the system makes no volume.
     *
     * @param certain false if something that was not read may prevent it
     * @param because a clause
     */
    record Refusal(boolean certain, String because) {}

    /** Returns the layout by the class alone. */
    VolumeLayout declared();

    /** Returns the layout with the system's settings filled in where the class says nothing. */
    default VolumeLayout layout() {
        return declared();
    }

    /** Says why a claim gets no volume, however much room there is. */
    default Optional<Refusal> refusal(ClaimState claim) {
        return Optional.empty();
    }

    /** Says why no pod can use a volume of the class, as a clause. */
    default Optional<String> whyNeverAttached() {
        return Optional.empty();
    }

    /** Says what no node or disk has of what the class selects by; empty if they were not read. */
    default Optional<String> unmatchedSelector() {
        return Optional.empty();
    }

    /** Says why the places of copies are not known, as words that follow the class's name. */
    default Optional<String> unknownPlaces() {
        return Optional.empty();
    }

    /** Names the number of copies, if it is a default that was not read. */
    default Optional<String> assumedCount() {
        return Optional.empty();
    }

    /** If a majority of the system's nodes must run: a sentence that assumes which they are. */
    default Optional<String> assumedVoters() {
        return Optional.empty();
    }

    /** Whether a volume is made although some of its copies have no disk. */
    default boolean startsDegraded() {
        return false;
    }

    /** Returns the label that, when true, keeps the copies and their use from a node. */
    default Optional<String> closingLabel() {
        return Optional.empty();
    }

    /** Returns a test for the nodes that are open to new copies, whatever room they have. */
    default Predicate<NodeState> openNodes() {
        return _ -> true;
    }

    /** Whether only a node with the CSI driver counts as one that takes copies. */
    default boolean needsDriver() {
        return true;
    }

    /** Whether the disks were read, so that a lack of room is a fact. */
    default boolean knowsRoom() {
        return false;
    }

    /**
     * Returns a function that gives the room on each disk of a node that a volume may use, or empty
     * if those disks were not read.
     *
     * @param size what a disk must promise to the copy, in thousandths of a byte
     * @param used what the copy fills at once
     */
    default Function<NodeState, Optional<List<Long>>> roomFor(long size, long used) {
        return _ -> Optional.empty();
    }

    /** Whether a volume gets a copy on each node that its pod moves to. */
    default boolean followsPod() {
        return false;
    }

    /** Names a disk that takes copies. */
    default String disk() {
        return "schedulable disk";
    }

    /** Says which rule allows only so many copies on the nodes that have room, as a clause. */
    default String whyOnly(int copies, List<NodeState> hosts) {
        return "its rules allow only " + copies + " on these nodes";
    }

    /** Says how to get a copy beside the pod, if the class does not wait for the pod. */
    default Optional<String> wayBesidePod() {
        return Optional.empty();
    }
}

package dev.holdfast.eviction.members;

import dev.holdfast.view.PodState;
import java.util.function.Predicate;

/**
 * Something that is done to a pod, and that may delete its data or leave it behind. {@link
 * DataLoss} says which data goes in a step, and {@link ProvingMembers} whether other members have
 * it.
 */
public sealed interface DataStep {

    /** An eviction or a restart: the successor starts wherever kube-scheduler puts it. */
    record Stop() implements DataStep {}

    /** The pod stops, so that its successor starts on another node with the same claims. */
    record Move() implements DataStep {}

    /** The pod stops, and its successor starts on another node with new claims. */
    record NewClaims() implements DataStep {}

    /** The pod stops, and a pod of another template takes its place. */
    record Update(PodState successor) implements DataStep {}

    /** A scale-down removes the pod, and may delete the claims that its StatefulSet made for it. */
    record Removal(boolean deletesClaims) implements DataStep {}

    /** The disks of the nodes with these names are destroyed, wherever the pod runs. */
    record Replace(Predicate<String> nodes) implements DataStep {}

    /**
     * Whether a person's command takes the data on purpose. Such a command queries the database,
     * takes {@code --trust}, and doubts a member for its first day. The other steps are routine:
     * that doubt would stop each rolling update.
     */
    default boolean isDeliberate() {
        return this instanceof Move || this instanceof NewClaims || this instanceof Replace;
    }
}

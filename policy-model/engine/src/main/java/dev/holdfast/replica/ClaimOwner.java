package dev.holdfast.replica;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The StatefulSet and the pod that a PersistentVolumeClaim was created for. Kubernetes records this
 * only in the claim's name: {@code data-db-2} comes from the template {@code data} of StatefulSet
 * {@code db}, for pod {@code db-2}. The claim outlives a scale-down, so that pod may no longer be
 * wanted.
 *
 * @param index the pod's ordinal minus the StatefulSet's first ordinal; may be negative
 */
public record ClaimOwner(StatefulSetState statefulSet, int index) {
    /** Finds the owner of a claim by its name. Returns empty if no StatefulSet of the view fits. */
    public static Optional<ClaimOwner> of(ClusterView view, String namespace, String claim) {
        int last = claim.lastIndexOf('-');
        String digits = claim.substring(last + 1);
        if (digits.isEmpty()
                || digits.length() > 9
                || !digits.chars().allMatch(Character::isDigit)) {
            return Optional.empty();
        }
        for (int dash = claim.indexOf('-'); dash < last; dash = claim.indexOf('-', dash + 1)) {
            @Nullable StatefulSetState set = view.owner(namespace, claim.substring(dash + 1, last));
            if (set != null) {
                ClaimOwner owner =
                        new ClaimOwner(set, Integer.parseInt(digits) - set.firstOrdinal());
                if (owner.pod().claims().stream().anyMatch(mount -> mount.claim().equals(claim))) {
                    return Optional.of(owner);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the pod as the StatefulSet would create it. */
    public PodState pod() {
        return statefulSet.pod(index);
    }

    /** Returns whether the pod's ordinal is within the StatefulSet's replicas. */
    public boolean isWanted() {
        return index >= 0 && index < statefulSet.replicas();
    }
}

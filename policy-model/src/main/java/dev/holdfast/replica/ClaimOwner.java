package dev.holdfast.replica;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The StatefulSet and the member that a claim was made for, whether that member is still wanted or
 * not. Such a claim is called TEMPLATE-STATEFULSET-ORDINAL.
 *
 * @param index of the member, from the first ordinal; may be negative
 */
public record ClaimOwner(StatefulSetState statefulSet, int index) {
    /** Empty for a claim of no StatefulSet that the view has. */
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

    /** The member as the StatefulSet would make it. */
    public PodState pod() {
        return statefulSet.pod(index);
    }

    /** Whether the StatefulSet is to have this member. */
    public boolean isWanted() {
        return index >= 0 && index < statefulSet.replicas();
    }
}

package dev.holdfast.eviction;

import dev.holdfast.policy.DataPlacementPolicy;
import java.util.Set;

/**
 * The user who asks the API server to delete a pod or to scale a StatefulSet. A database's operator
 * and the StatefulSet controller may do some things that a person may not.
 *
 * @param user the user name in the AdmissionReview
 * @param operators the users that Holdfast's configuration names as operators of all databases
 */
public record EvictionCaller(String user, Set<String> operators) {
    /** The user of the StatefulSet controller with {@code --use-service-account-credentials}. */
    public static final String STATEFULSET_CONTROLLER =
            "system:serviceaccount:kube-system:statefulset-controller";

    /** The user of all controllers without that flag. */
    public static final String CONTROLLER_MANAGER = "system:kube-controller-manager";

    /** Somebody who is nobody's operator. */
    public static final EvictionCaller PERSON = new EvictionCaller("", Set.of());

    public EvictionCaller {
        operators = Set.copyOf(operators);
    }

    /** Whether the caller is the StatefulSet controller, under either of its user names. */
    public boolean isStatefulSetController() {
        return user.equals(STATEFULSET_CONTROLLER) || user.equals(CONTROLLER_MANAGER);
    }

    /** Whether a policy, or the installation, names this user as an operator. */
    public boolean operates(DataPlacementPolicy policy) {
        return operators.contains(user) || policy.operators().contains(user);
    }
}

package dev.holdfast.eviction;

import dev.holdfast.policy.DataPlacementPolicy;
import java.util.Set;

/**
 * Who asks the API server to take members away.
 *
 * @param user as the API server names it
 * @param operators the users that the installation names as operators of all policies
 */
public record EvictionCaller(String user, Set<String> operators) {
    /** The StatefulSet controller, where kube-controller-manager gives it an account. */
    public static final String STATEFULSET_CONTROLLER =
            "system:serviceaccount:kube-system:statefulset-controller";

    /** The user of all controllers where it does not. */
    public static final String CONTROLLER_MANAGER = "system:kube-controller-manager";

    /** Somebody who is nobody's operator. */
    public static final EvictionCaller PERSON = new EvictionCaller("", Set.of());

    public EvictionCaller {
        operators = Set.copyOf(operators);
    }

    /** Whether it has one of the two names of the StatefulSet controller. */
    public boolean isStatefulSetController() {
        return user.equals(STATEFULSET_CONTROLLER) || user.equals(CONTROLLER_MANAGER);
    }

    /** Whether a policy, or the installation, names this user as an operator. */
    public boolean operates(DataPlacementPolicy policy) {
        return operators.contains(user) || policy.operators().contains(user);
    }
}

package dev.holdfast.guard;

import dev.holdfast.eviction.OperatorKind;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.util.Optional;

/**
 * What owns members, as the API server has it now. Pods are deleted moments after their owner was
 * changed, which no view has seen yet. Calls may block.
 */
public interface MemberOwners {
    /**
     * A StatefulSet.
     *
     * @param deleted it has a deletion timestamp
     * @param resource what owns it; empty unless that is of a known operator and may be read
     */
    record Owner(
            StatefulSetState statefulSet,
            boolean deleted,
            Optional<OperatorKind.Resource> resource) {}

    /** Empty when there is no StatefulSet of that name. */
    Optional<Owner> statefulSet(String namespace, String name) throws IOException;

    /** Whether a namespace is being deleted; false if it may not be read. */
    boolean isDeleted(String namespace) throws IOException;
}

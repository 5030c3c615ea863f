package dev.holdfast.extender;

import dev.holdfast.view.ClusterView;
import java.util.Set;

/** The nodes that a pod must leave alone, because another scheduler has cleared their room. */
@FunctionalInterface
public interface ClosedNodes {
    /** Where there is no other scheduler. */
    ClosedNodes NONE = (_, _, _) -> Set.of();

    /**
     * Their names. It must not block.
     *
     * @param body of the call. The extender itself does not read what the pod requests
     * @param victims the UIDs of the pods that it would preempt
     */
    Set<String> of(ClusterView view, byte[] body, Set<String> victims);
}

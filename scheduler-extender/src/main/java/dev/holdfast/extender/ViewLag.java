package dev.holdfast.extender;

import dev.holdfast.view.PodState;

/** How a watched view catches up with kube-scheduler. */
public interface ViewLag {
    /** Whether the view is about to know more of a pod's volumes. It does not block. */
    boolean isBehind(PodState pod);

    /** Waits a short time for that. Afterwards the view is not behind for this pod any more. */
    void await(PodState pod);
}

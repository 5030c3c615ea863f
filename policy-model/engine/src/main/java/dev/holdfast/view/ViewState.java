package dev.holdfast.view;

import java.util.Optional;

/**
 * What the watches can say about the cluster right now: a usable view, or the reason why there is
 * none.
 */
public sealed interface ViewState {
    /** The view is complete and fresh. */
    record Ready(ClusterView view) implements ViewState {}

    /**
     * The first lists have not all arrived, so nothing can be said about any pod.
     *
     * @param reason a text that does not vary while the cause stays the same
     */
    record Incomplete(String reason) implements ViewState {}

    /**
     * The view was complete once, but a watch has been interrupted for too long.
     *
     * @param reason a text that does not vary while the cause stays the same
     * @param policies the view, if its policies are still fresh although other parts are not
     */
    record Stale(String reason, Optional<ClusterView> policies) implements ViewState {}
}

package dev.holdfast.extender;

/**
 * What {@code filter} answers while Holdfast's view of the cluster is stale, or lacks a node or the
 * pod's policy. The values are those of a webhook's {@code failurePolicy}.
 */
public enum FailurePolicy {
    /** Members wait: an unknown node is refused, and a stale view gives an error. */
    Fail,
    /**
     * Members are scheduled by their own constraints alone: an unknown node passes, and a stale
     * view refuses nothing.
     */
    Ignore
}

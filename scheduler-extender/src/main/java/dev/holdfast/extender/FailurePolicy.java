package dev.holdfast.extender;

/** What to do where the truth is unknown, as in the API of admission webhooks. */
public enum FailurePolicy {
    /** Members wait: unknown nodes are refused, and a view that is too old answers an error. */
    Fail,
    /**
     * Members go on with what native constraints say: unknown nodes pass, a view that is too old
     * refuses nothing.
     */
    Ignore
}

package dev.holdfast.admission;

import java.util.Locale;

/** How a call ended, for metrics and logs. */
public enum WebhookOutcome {
    /** Allowed as it is. */
    ALLOWED,
    /** Allowed, with a patch. */
    PATCHED,
    /** Allowed by a person's annotation although the policy says no. */
    EXEMPTED,
    /** Denied. */
    DENIED,
    /** Holdfast does not know the cluster well enough; the webhook's failurePolicy decides. */
    NOT_READY,
    /** The body was not what the protocol says. */
    BAD_REQUEST;

    /** The value of the metrics' label {@code outcome}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package dev.holdfast.admission;

import java.util.Locale;

/** A body that is no AdmissionReview for this webhook. */
final class BadReview extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int LONGEST = 300;

    private final Kind kind;

    BadReview(Kind kind, String message) {
        super(message.length() > LONGEST ? message.substring(0, LONGEST) + "..." : message);
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }

    /** What is wrong, for metrics. */
    enum Kind {
        /** No JSON, too deep, or a key that is there twice. */
        JSON,
        /** Another version or kind than AdmissionReview of admission.k8s.io/v1. */
        VERSION,
        /** A part of the request is missing or has a wrong type. */
        REQUEST,
        /** A request that the webhook's rules should not send to this webhook. */
        RULES;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}

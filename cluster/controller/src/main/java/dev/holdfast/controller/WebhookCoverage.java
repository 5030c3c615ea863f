package dev.holdfast.controller;

import java.util.Optional;

/** Whether the API server asks Holdfast about new pods of a policy. */
public enum WebhookCoverage {
    /** It does. */
    COVERED,
    /** It is to, and does not. */
    MISSING,
    /** It tries to, and gets no answer. */
    UNREACHABLE,
    /** Nobody knows: it refuses the request by which Holdfast would find out. */
    UNPROVEN,
    /** It is not to: Holdfast prepares no pods in that namespace. */
    EXCLUDED,
    /** This instance has only begun to lead, and has not looked yet. */
    UNDECIDED;

    /** How the webhooks of one policy stand. */
    public record State(WebhookCoverage coverage, Optional<WebhookRefusal> refusal) {}

    public State with(Optional<WebhookRefusal> refusal) {
        return new State(this, refusal);
    }
}

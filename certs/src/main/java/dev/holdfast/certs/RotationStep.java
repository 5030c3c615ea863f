package dev.holdfast.certs;

/** What the leader must do next with the Secret of the certificate authority. */
public sealed interface RotationStep {
    /** Store this authority, provided that the Secret has not changed since it was read. */
    record Write(Authority authority, String why) implements RotationStep {}

    /** A rotation or a repair is due, but is not safe yet. */
    record Wait(String why) implements RotationStep {}

    /** The authority needs no change. */
    record Nothing() implements RotationStep {}
}

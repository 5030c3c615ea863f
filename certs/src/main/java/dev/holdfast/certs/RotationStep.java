package dev.holdfast.certs;

/** What is to be done for the authority now. */
public sealed interface RotationStep {
    /** This is to be stored, on condition that nobody has stored anything since it was read. */
    record Write(Authority authority, String why) implements RotationStep {}

    /** Something is wrong or due, and cannot be done yet. */
    record Wait(String why) implements RotationStep {}

    /** Everything is as it should be. */
    record Nothing() implements RotationStep {}
}

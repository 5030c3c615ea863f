package dev.holdfast.e2e.twin;

/** What Holdfast does in the namespace of a {@link Trial}. Each mode but the first has locality. */
enum Mode {
    Off,
    Locality,
    /** Locality with that value, and no policy. */
    Required,
    Warn,
    Enforce
}

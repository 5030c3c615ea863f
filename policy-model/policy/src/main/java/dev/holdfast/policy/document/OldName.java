package dev.holdfast.policy.document;

/**
 * A deprecated field or value of a policy. Stored policies may have it, so it keeps its meaning and
 * its place in the schema for good. {@code docs/how-to/upgrade-and-remove.md} lists each.
 */
public enum OldName {
    /** A field of a role. {@link PolicyDecoder} reads it as {@code dataLocality}. */
    CONVERGE("converge", "rename it to dataLocality, which wins if both are set"),
    /** A field of {@code replication}. Its meaning is wider than that of its successor. */
    VOTES("votes", "select the members without a vote by nonVoting"),
    /** A value of {@code replication.by}. Its meaning is wider, too. */
    BY_ANNOTATION("Annotation", "use by: Labels, or by: Any where groups overlap");

    private final String old;
    private final String advice;

    OldName(String old, String advice) {
        this.old = old;
        this.advice = advice;
    }

    /** Returns the deprecated name. */
    public String old() {
        return old;
    }

    /** Returns the warning for a policy that uses it. */
    public String warning() {
        return old + " is deprecated; " + advice;
    }
}

package dev.holdfast.policy;

/** What must hold after a voluntary eviction. */
@Doc("What must hold after a voluntary eviction.")
public record Disruption(
        @Doc(
                        "`Quorum`: every replica group can still be read and written. `Survive`: every goal still holds as well.")
                @Schema.Default("\"Quorum\"")
                Keep keep,
        @Doc(
                        "How long a member counts as not yet back after it turned Ready, for databases whose readiness does"
                                + " not mean caught up; for example `30s`, `5m`.")
                @Schema.Default("\"0s\"")
                @Schema.Matches(Durations.PATTERN)
                String settle) {
    /** Quorum, settled at once. */
    public static final Disruption DEFAULT = new Disruption(Keep.Quorum, "0s");

    /** What an eviction keeps. */
    @Doc("What an eviction keeps.")
    public enum Keep {
        Quorum,
        Survive
    }

    /** {@link #settle} in seconds. */
    public long settleSeconds() {
        return Durations.seconds(settle);
    }
}

package dev.holdfast.policy;

/** What must hold after a voluntary eviction. */
@Doc("When a member (database pod) may be evicted, for example by a drain.")
public record Disruption(
        @Doc(
                        "`Quorum`: all data must stay readable and writable without the member."
                                + " `Survive`: the database must also still tolerate every failure"
                                + " in `survive`.")
                @Schema.Default("\"Quorum\"")
                Keep keep,
        @Doc(
                        "For databases that are Ready before they have resynced. After a member"
                                + " turns Ready, eviction checks count it as down for this long,"
                                + " for example `5m`.")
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

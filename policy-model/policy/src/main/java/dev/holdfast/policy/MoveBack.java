package dev.holdfast.policy;

/** When the leader may move members to nodes where a failing goal holds again. */
@Doc("When members are moved, and how often.")
public record MoveBack(
        @Doc(
                        "How long the nodes that a member may get must have been Ready, uncordoned and without a taint"
                                + " that keeps it away; for example `30s`, `5m`.")
                @Schema.Default("\"5m\"")
                @Schema.Matches(Durations.PATTERN)
                String after,
        @Doc("The most moves of this policy's members in any 60 minutes.")
                @Schema.Default("12")
                @Schema.Range(min = 1, max = MoveBack.MOST_PER_HOUR)
                int maxPerHour) {
    /** The status lists each move of the last hour. */
    public static final int MOST_PER_HOUR = 120;

    /** {@link #after} in seconds. */
    public long afterSeconds() {
        return Durations.seconds(after);
    }
}

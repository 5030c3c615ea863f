package dev.holdfast.policy;

/** When the leader may move members to nodes where a failing goal holds again. */
@Doc(
        "Limits when and how often Holdfast evicts members (database pods) to move them to safer"
                + " nodes, for example after a zone outage.")
public record MoveBack(
        @Doc(
                        "How long the target nodes must have been Ready, uncordoned and free of"
                                + " taints that exclude the member, for example `30s`.")
                @Schema.Default("\"5m\"")
                @Schema.Matches(Durations.PATTERN)
                String after,
        @Doc("The maximum number of moves for this policy in any 60 minutes.")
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

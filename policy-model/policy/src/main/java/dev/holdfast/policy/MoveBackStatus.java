package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;

/** What a new leader must know of the moves before its time: {@code status.moveBack}. */
@Doc("The moves that `spec.moveBack` has made.")
public record MoveBackStatus(
        @Doc("Those of the last hour, and the last one; the oldest first.")
                @Schema.Size(max = MoveBack.MOST_PER_HOUR)
                List<MoveStatus> moves,
        @Doc(
                        "How many moves gained nothing since the goals last held or the spec changed. After three, no member is moved.")
                @Schema.Default("0")
                int misses) {
    /** Nothing was moved. */
    public static final MoveBackStatus NONE = new MoveBackStatus(List.of(), 0);

    public MoveBackStatus {
        moves = List.copyOf(moves);
    }

    /** One move. It is written before the eviction. */
    @Doc("One move.")
    public record MoveStatus(
            @Doc("The name of the evicted pod.") @Schema.Required @Schema.Size(min = 1, max = 253)
                    String pod,
            @Doc("Its uid.") @Schema.Required @Schema.Size(max = 64) String uid,
            @Doc("The node that it left.") @Schema.Required @Schema.Size(min = 1, max = 253)
                    String from,
            @Doc("When the move began, RFC 3339.") @Schema.Required @Schema.Size(min = 1, max = 64)
                    String at,
            @Doc("The generation of the spec at that time.") @Schema.Default("0") long generation,
            @Doc("Whether its next pod improved a goal. Absent until all members are back.")
                    Optional<Boolean> gained) {}
}

package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;

/** What a new leader must know of the moves before its time: {@code status.moveBack}. */
@Doc(
        "The members that Holdfast evicted to move them to safer nodes, because `spec.moveBack` is"
                + " set.")
public record MoveBackStatus(
        @Doc(
                        "The moves of the last day, oldest first, up to 120. The latest move is always listed.")
                @Schema.Size(max = MoveBack.MOST_PER_HOUR)
                List<MoveStatus> moves,
        @Doc(
                        "How many moves improved no goal since all goals were last met or the spec"
                                + " changed. After three, Holdfast stops moving members.")
                @Schema.Default("0")
                int misses) {
    /** Nothing was moved. */
    public static final MoveBackStatus NONE = new MoveBackStatus(List.of(), 0);

    public MoveBackStatus {
        moves = List.copyOf(moves);
    }

    /** One move. It is written before the eviction. */
    @Doc("One eviction that `spec.moveBack` caused.")
    public record MoveStatus(
            @Doc("The name of the evicted pod.") @Schema.Required @Schema.Size(min = 1, max = 253)
                    String pod,
            @Doc("The evicted pod's uid.") @Schema.Required @Schema.Size(max = 64) String uid,
            @Doc("The node that the pod left.") @Schema.Required @Schema.Size(min = 1, max = 253)
                    String from,
            @Doc("When the move began, RFC 3339.") @Schema.Required @Schema.Size(min = 1, max = 64)
                    String at,
            @Doc("The generation of the spec at that time.") @Schema.Default("0") long generation,
            @Doc(
                            "Whether the replacement pod's placement improved a goal. Absent until"
                                    + " all members are back.")
                    Optional<Boolean> gained) {}
}

package dev.holdfast.move;

import dev.holdfast.view.PodState;

/** Whether a member should be evicted so that its next pod runs elsewhere. */
public sealed interface MoveAnswer permits Move, StayReason {
    /** The member as it runs now. */
    PodState pod();
}

package dev.holdfast.controller.move;

import dev.holdfast.move.StayReason;

/**
 * Whether a member of a policy is moving, or why none is. The names are the reasons of the policy's
 * condition about moves.
 */
enum MoveState {
    Moving(Kind.PROGRESSING),
    WaitingForMembers(Kind.PROGRESSING),
    WaitingForNodes(Kind.PROGRESSING),
    WaitingForDrain(Kind.PROGRESSING),
    WaitingForRollout(Kind.PROGRESSING),
    WaitingForTurn(Kind.PROGRESSING),
    WaitingForWindow(Kind.PROGRESSING),
    Announced(Kind.PROGRESSING),
    HourlyLimit(Kind.PROGRESSING),
    DailyLimit(Kind.PROGRESSING),
    BackingOff(Kind.PROGRESSING),
    NothingToMove(Kind.IDLE),
    NoGain(Kind.IDLE),
    OptedOut(Kind.IDLE),
    NeedsPerson(Kind.BLOCKED),
    NotEnforced(Kind.BLOCKED),
    NotReady(Kind.BLOCKED),
    VolumeCannotFollow(Kind.BLOCKED),
    DeletesData(Kind.BLOCKED),
    ChangesRack(Kind.BLOCKED),
    NoController(Kind.BLOCKED),
    NotModelled(Kind.BLOCKED),
    MayNotGain(Kind.BLOCKED),
    Outage(Kind.BLOCKED),
    NoRoom(Kind.BLOCKED),
    EvictionRefused(Kind.BLOCKED),
    TooMuchWork(Kind.BLOCKED),
    GaveUp(Kind.BLOCKED),
    ApiError(Kind.BLOCKED);

    enum Kind {
        /** A move is under way, or waits for something that ends by itself. */
        PROGRESSING,
        /** No move would help. */
        IDLE,
        /** A move may help, and Holdfast cannot make it. */
        BLOCKED
    }

    final Kind kind;

    MoveState(Kind kind) {
        this.kind = kind;
    }

    static MoveState of(StayReason.Cause cause) {
        return switch (cause) {
            case NO_GAIN -> NoGain;
            case NOT_RUNNING -> WaitingForMembers;
            case TOO_MUCH_WORK -> TooMuchWork;
            case VOLUME_CANNOT_FOLLOW, VOLUME_IN_USE -> VolumeCannotFollow;
            case DELETES_DATA -> DeletesData;
            case CHANGES_RACK -> ChangesRack;
            case NO_CONTROLLER, OPERATOR_AWAY -> NoController;
            case NOT_ENFORCED -> NotEnforced;
            case NOT_MODELLED -> NotModelled;
            case MAY_NOT_GAIN -> MayNotGain;
            case OUTAGE -> Outage;
            case NO_ROOM -> NoRoom;
            case EVICTION_REFUSED -> EvictionRefused;
        };
    }
}

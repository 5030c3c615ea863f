package dev.holdfast.status;

/**
 * Something odd about a role. The policy's status has it as a condition of this type.
 *
 * @param text a clause for people
 */
public record RoleCondition(Type type, String text) {
    /** What is odd, spelt as the status spells it. */
    public enum Type {
        NoMembers,
        Stopped,
        AnyWithoutRack,
        DataLost,
        GroupUnknown,
        VolumeBoundBeforeMember,
        RackMismatch,
        GroupLargerThanFactor,
        PodWithoutData
    }

    /** As answers in JSON have it: {@code Type: text}. */
    public String labelled() {
        return type + ": " + text;
    }
}

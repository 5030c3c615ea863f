package dev.holdfast.move;

import dev.holdfast.reason.Reason;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import java.util.List;

/**
 * Why a member is not moved.
 *
 * @param better the nodes where it would bring a failing goal nearer, by name; with new volumes if
 *     its own cannot follow
 * @param reasons why its eviction is refused; empty for other causes
 */
public record StayReason(PodState pod, Cause cause, List<String> better, List<Reason> reasons)
        implements MoveAnswer {
    public StayReason {
        better = List.copyOf(better);
        reasons = List.copyOf(reasons);
    }

    /** The causes, from those that tell least to those that are nearest to a move. */
    public enum Cause {
        /** No node improves a failing goal without harm to another goal. */
        NO_GAIN,
        /** It is down, so kube-scheduler or its node has the next step. */
        NOT_RUNNING,
        /** The search was not carried to its end. */
        TOO_MUCH_WORK,
        /** Only with new volumes would it gain. */
        VOLUME_CANNOT_FOLLOW,
        DELETES_DATA,
        CHANGES_RACK,
        /** Nothing makes its next pod on another node. */
        NO_CONTROLLER,
        /** The operator that makes its next pod is down or paused. */
        OPERATOR_AWAY,
        /** Its policy only warns, or its scheduler does not ask Holdfast. */
        NOT_ENFORCED,
        /** It asks something of a node that Holdfast does not follow. */
        NOT_MODELLED,
        /** Another pod keeps its volume on its node. */
        VOLUME_IN_USE,
        /** The policy also allows a node that gains nothing, or none that gains. */
        MAY_NOT_GAIN,
        /** The database would stop until it is back. */
        OUTAGE,
        /** No better node takes it now: they are full, cordoned or tainted. */
        NO_ROOM,
        EVICTION_REFUSED
    }

    /** For people: a clause that begins with the member's name. */
    public String text() {
        String there = Wording.names(better);
        return pod.name()
                + switch (cause) {
                    case NO_GAIN -> " would not make the database safer on another node";
                    case NOT_RUNNING -> " is not running";
                    case TOO_MUCH_WORK -> " was not checked, since its policy has too many members";
                    case VOLUME_CANNOT_FOLLOW -> " has a volume that cannot follow it to " + there;
                    case DELETES_DATA -> " would lose its data on the way to " + there;
                    case CHANGES_RACK -> " would change its rack on " + there;
                    case NO_CONTROLLER -> " has no controller that recreates it on another node";
                    case OPERATOR_AWAY ->
                            " would stay down, because its operator is paused or has no Ready pod";
                    case NOT_ENFORCED ->
                            " may get any node: its policy is not enforced, or its scheduler does not ask Holdfast";
                    case NOT_MODELLED ->
                            " may not start on %s; not checked: %s"
                                    .formatted(there, String.join(", ", pod.needs().notModelled()));
                    case MAY_NOT_GAIN -> " may get a node that is no better, and not " + there;
                    case VOLUME_IN_USE -> " has a volume that another pod uses on its node";
                    case OUTAGE -> " cannot move without an outage";
                    case NO_ROOM ->
                            " cannot start on %s: full, cordoned or tainted".formatted(there);
                    case EVICTION_REFUSED ->
                            " may not be evicted now"
                                    + (reasons.isEmpty()
                                            ? ""
                                            : ": " + reasons.getFirst().message());
                };
    }
}

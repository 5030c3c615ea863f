package dev.holdfast.dryrun.drain;

import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.stream.Stream;

/**
 * How a node that may not be drained at once can still be emptied after it is cordoned. The storage
 * system may move the last copies of volumes away from it, and its database pods may leave one
 * after the other.
 *
 * @param moves the copies that the storage system would move, as changes to the view
 * @param turns the members that would leave one after the other
 * @param holds the PodDisruptionBudgets that would keep those members from leaving
 */
public record DrainSteps(List<Change> moves, MembersInTurn turns, List<BudgetHold> holds) {
    /** Returns whether the node may be drained after these steps. */
    boolean help() {
        return turns.frees() && holds.isEmpty() && !changes().isEmpty();
    }

    /** Returns the changes to the view that these steps make. */
    public List<Change> changes() {
        return Stream.concat(moves.stream(), turns.moved().stream().map(Change.PodPut::new))
                .toList();
    }

    /** Returns a sentence that says what must happen before the node goes. */
    public String how(String node) {
        return node
                + (turns.moved().isEmpty()
                        ? " is drained once its cordon has made the storage system move the last copies from it."
                        : " is drained once these members have left it in turn, and run elsewhere: "
                                + Wording.names(turns.moved().stream().map(PodState::key).toList())
                                + ".");
    }
}

package dev.holdfast.dryrun.drain;

import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.stream.Stream;

/**
 * What may let a node go after its cordon: a storage system moves the last copies from it, and its
 * members leave in turn.
 *
 * @param holds the budgets that keep those members
 */
public record DrainSteps(List<Change> moves, MembersInTurn turns, List<BudgetHold> holds) {
    /** Whether the data lets the node go after them. */
    boolean help() {
        return turns.frees() && holds.isEmpty() && !changes().isEmpty();
    }

    /** What the cluster is like after them. */
    public List<Change> changes() {
        return Stream.concat(moves.stream(), turns.moved().stream().map(Change.PodPut::new))
                .toList();
    }

    /** A sentence about what happens first. */
    public String how(String node) {
        return node
                + (turns.moved().isEmpty()
                        ? " goes once its cordon has made the storage system move the last copies from it."
                        : " goes once these members have left it in turn, and run elsewhere: "
                                + Wording.names(turns.moved().stream().map(PodState::key).toList())
                                + ".");
    }
}

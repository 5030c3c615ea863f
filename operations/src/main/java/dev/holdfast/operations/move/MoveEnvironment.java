package dev.holdfast.operations.move;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.move.check.MoveDecision;

/** What a command needs besides the member: the cluster as a whole, and the user. */
public interface MoveEnvironment {
    /** The cluster as it is now. */
    Questions read() throws CommandFailed;

    /**
     * Shows what is to be done, and fails if a permission or a part of the cluster is missing for
     * it.
     */
    void review(Questions cluster, MoveDecision.Go go) throws CommandFailed;

    /** Returns only if the user agrees that data is deleted. */
    void confirm(MoveDecision.Go go) throws CommandFailed;
}

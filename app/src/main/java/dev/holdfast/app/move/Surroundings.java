package dev.holdfast.app.move;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.move.check.Decision;

/** What a command needs besides the member: the cluster as a whole, and the user. */
interface Surroundings {
    /** The cluster as it is now. */
    Questions read() throws CommandFailed;

    /**
     * Shows what is to be done, and fails if a right or a part of the cluster is missing for it.
     */
    void review(Questions cluster, Decision.Go go) throws CommandFailed;

    /** Returns only if the user agrees that data is deleted. */
    void confirm(Decision.Go go) throws CommandFailed;
}

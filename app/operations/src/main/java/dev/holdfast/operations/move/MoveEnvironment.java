package dev.holdfast.operations.move;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.operations.drain.EvictionGate;

/**
 * What {@code move} and {@code park} need besides the pod itself: the state of the whole cluster,
 * and the user's confirmation. Tests replace it with a simulation.
 */
public interface MoveEnvironment {
    /** Reads the cluster again. */
    Questions read() throws CommandFailed;

    /** Returns the one gate of this command. */
    EvictionGate gate();

    /**
     * Shows what is to be done, and fails if a permission or a part of the cluster is missing for
     * it.
     */
    void review(Questions cluster, MoveDecision.Go go) throws CommandFailed;

    /** Returns only if the user agrees that data is deleted. */
    void confirm(MoveDecision.Go go) throws CommandFailed;
}

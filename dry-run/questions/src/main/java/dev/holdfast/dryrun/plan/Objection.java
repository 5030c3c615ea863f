package dev.holdfast.dryrun.plan;

import dev.holdfast.reason.ToDo;
import java.util.Optional;

/**
 * One thing that speaks against a plan's yes.
 *
 * @param certain whether it makes the answer no, and not only unknown
 * @param asBefore whether the cluster has it without the manifest, too
 * @param cause a clause for people, on which no verdict depends
 */
record Objection(
        boolean certain, About about, boolean asBefore, String cause, Optional<ToDo> toDo) {
    /** The two questions that a plan answers apart. */
    enum About {
        PODS,
        DATA
    }

    boolean isAboutPods() {
        return about == About.PODS;
    }

    /** Returns this objection as one that the manifest has not caused, if that applies. */
    Objection asBeforeIf(boolean applies) {
        return new Objection(certain, about, asBefore || applies, cause, toDo);
    }

    Objection asDoubt() {
        return new Objection(false, about, asBefore, cause, toDo);
    }
}

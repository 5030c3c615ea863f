package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.EvictionGate;
import java.util.Optional;

/**
 * The requests that {@code move}, {@code park} and {@code unpark} make about one pod of a database,
 * its claims, and the annotations on its StatefulSet. Tests replace it with a simulation.
 */
public interface MemberApi extends EvictionGate.Evictor, EvictionGate.ClaimDeleter {
    /**
     * The member's pod as it is now.
     *
     * @param gated whether it has the scheduling gate of a parked member
     * @param waitsFor why it has no node or does not start, in Kubernetes' words; may be empty
     * @param crash present if one of its containers has crashed, and is not ready
     */
    record Pod(
            String uid,
            Optional<String> node,
            boolean ready,
            boolean gated,
            boolean terminating,
            String waitsFor,
            Optional<ContainerCrash> crash) {}

    /** A claim as it is now. */
    record Claim(String uid, boolean terminating) {}

    /**
     * What the annotations of the StatefulSet say about this member.
     *
     * @param parked whether it is to stay Pending
     * @param progress present while a move of it is unfinished
     */
    record Notes(boolean parked, Optional<MoveProgress> progress) {
        static final Notes NONE = new Notes(false, Optional.empty());
    }

    PodName name();

    Optional<Pod> pod() throws CommandFailed;

    Optional<Claim> claim(String name) throws CommandFailed;

    /** Reads the StatefulSet's annotations. Empty if the pod has no StatefulSet. */
    Optional<Notes> notes() throws CommandFailed;

    /** Writes the annotations in one request, and leaves those about other members as they are. */
    void write(Notes notes) throws CommandFailed;

    /** Deletes the gated pod of this uid, if it is still there and the user may. */
    void deleteGated(String uid) throws CommandFailed;
}

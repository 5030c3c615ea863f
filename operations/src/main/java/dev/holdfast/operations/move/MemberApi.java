package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.exit.CommandFailed;
import java.util.Optional;

/** One member in a running cluster: its pod, its claims, and what its StatefulSet notes of it. */
public interface MemberApi {
    /**
     * Its pod as it is now.
     *
     * @param gated whether it has the scheduling gate of a parked member
     * @param waitsFor why it has no node or does not start, in Kubernetes' words; may be empty
     */
    record Pod(
            String uid,
            Optional<String> node,
            boolean ready,
            boolean gated,
            boolean terminating,
            String waitsFor) {}

    /** A claim as it is now. */
    record Claim(String uid, boolean terminating) {}

    /** What the annotations of its StatefulSet say about this member. */
    record Notes(boolean parked, Optional<MoveProgress> progress) {
        static final Notes NONE = new Notes(false, Optional.empty());
    }

    PodName name();

    Optional<Pod> pod() throws CommandFailed;

    Optional<Claim> claim(String name) throws CommandFailed;

    /** Empty if it has no StatefulSet. */
    Optional<Notes> notes() throws CommandFailed;

    /** Writes them at once, and leaves what is noted of other members as it is. */
    void write(Notes notes) throws CommandFailed;

    /** Evicts the pod of this uid, if it is still there. Returns why that is refused for now. */
    Optional<String> evict(String uid) throws CommandFailed;

    /** Deletes the gated pod of this uid, if it is still there and the user may. */
    void deleteGated(String uid) throws CommandFailed;

    /** Deletes the claim of this uid, and no later one of its name. */
    void deleteClaim(String name, String uid) throws CommandFailed;
}

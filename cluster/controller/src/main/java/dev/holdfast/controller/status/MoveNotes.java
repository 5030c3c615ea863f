package dev.holdfast.controller.status;

import dev.holdfast.move.Move;
import dev.holdfast.move.Primaries;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition.Status;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.RemotePods;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Passes the state of moves from the task that moves members to {@link PolicyStatuses}, the only
 * writer of a policy's status. The task leaves a note here, and acts once that note is stored in
 * the status. The keys are {@code namespace/name} of policies. Thread-safe.
 */
public final class MoveNotes {
    /** Type of the condition that says what {@code spec.moveBack} does. */
    public static final String CONDITION = "MovingBack";

    private final Map<String, Note> notes = new ConcurrentHashMap<>();
    private final Set<String> unread = ConcurrentHashMap.newKeySet();
    private final Map<String, PolicyStatus> stored = new ConcurrentHashMap<>();

    /**
     * What a status is to say.
     *
     * @param moving whether a move is under way, or will be without anybody's help
     * @param reason in CamelCase
     * @param planned what the move is for that Holdfast makes now, or will make by itself
     * @param command with which a person can do what Holdfast does not
     */
    public record Note(
            boolean moving,
            String reason,
            String message,
            MoveBackStatus history,
            Optional<Move.Aim> planned,
            Optional<String> command) {}

    /** Leaves a note in place of the last. */
    public void put(String policy, Note note) {
        if (!note.equals(notes.put(policy, note))) {
            unread.add(policy);
        }
    }

    /** Takes the note back. */
    public void remove(String policy) {
        notes.remove(policy);
    }

    /** The last note. */
    public Optional<Note> of(String policy) {
        return Optional.ofNullable(notes.get(policy));
    }

    /** Whether Holdfast will move a member of a policy by itself, to improve a failing goal. */
    public boolean plansForGoal(String policy) {
        return of(policy).flatMap(Note::planned).equals(Optional.of(Move.Aim.GOAL));
    }

    /**
     * Whether a pod is remote against its user's wish, and is a primary or in a database for which
     * Holdfast plans no move.
     */
    public boolean leavesRemote(ClusterView view, PodState pod) {
        List<PolicyMembers> policies = view.policiesOf(pod);
        return RemotePods.isRemote(view, pod)
                && (PodLocality.of(view, pod) != DataLocality.Mode.Off
                        || policies.stream().anyMatch(policy -> !policy.policy().generated()))
                && (Primaries.isPrimary(view, pod)
                        || policies.stream()
                                .allMatch(policy ->
                                        of(policy.policy().key())
                                                .flatMap(Note::planned)
                                                .isEmpty()));
    }

    /** A status with what it is to say of moves. Without a note, that stays as it stands. */
    PolicyStatus addTo(
            PolicyStatus status,
            DataPlacementPolicy policy,
            Optional<PolicyStatus> before,
            Instant now) {
        if (policy.spec().moveBack().isEmpty()) {
            return status;
        }
        Conditions added = new Conditions(before, policy.generation(), now);
        Optional<Note> note = of(policy.key());
        note.ifPresentOrElse(
                present ->
                        added.add(
                                CONDITION,
                                present.moving ? Status.True : Status.False,
                                present.reason,
                                present.message),
                () -> added.keep(CONDITION));
        return status.with(
                Stream.concat(status.conditions().stream(), added.all().stream()).toList(),
                note.map(Note::history)
                        .or(() -> before.flatMap(PolicyStatus::moveBack))
                        .filter(history -> !history.equals(MoveBackStatus.NONE)));
    }

    /** The policies whose notes have changed since the last call. */
    List<String> takeUnread() {
        List<String> policies = new ArrayList<>(unread);
        policies.forEach(unread::remove);
        return policies;
    }

    /** The status that stands in the cluster; empty while this leader does not know it. */
    public Optional<PolicyStatus> stored(String policy) {
        return Optional.ofNullable(stored.get(policy));
    }

    /** Tells the status that stands in the cluster, or that it is not known. */
    public void stored(String policy, Optional<PolicyStatus> status) {
        status.ifPresentOrElse(known -> stored.put(policy, known), () -> stored.remove(policy));
    }

    /** Another instance leads, and may write other statuses. */
    public void clear() {
        stored.clear();
        notes.clear();
        unread.clear();
    }
}

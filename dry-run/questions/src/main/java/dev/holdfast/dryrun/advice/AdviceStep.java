package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.Suggestion.Kind;
import dev.holdfast.reason.Remedy;
import java.util.Optional;

/**
 * One step of a suggestion, such as "move db-1 from n1 to n7".
 *
 * @param subject the member, node or role that the step changes
 * @param from the node that a member runs on; empty when it runs nowhere
 * @param to the node, the zone or the value that the subject gets
 * @param note a remark, such as the target's zone; may be empty
 * @param command the shell command that does the step or prepares it
 * @param onlyPrepares whether the step is still to be done after its command
 * @param caution a sentence that says why there is no command, or what to know before running it
 */
public record AdviceStep(
        Action action,
        String subject,
        String from,
        String to,
        String note,
        Optional<String> command,
        boolean onlyPrepares,
        Optional<String> caution) {
    /** Creates a step without a command. */
    AdviceStep(Action action, String subject, String from, String to, String note) {
        this(action, subject, from, to, note, Optional.empty(), false, Optional.empty());
    }

    AdviceStep by(String line) {
        return new AdviceStep(action, subject, from, to, note, Optional.of(line), false, caution);
    }

    AdviceStep preparedBy(String line) {
        return new AdviceStep(action, subject, from, to, note, Optional.of(line), true, caution);
    }

    /**
     * Returns this step with what must be done before its node takes a copy of a volume.
     *
     * @param advice a sentence that names the remedy
     */
    AdviceStep after(Remedy remedy, String advice) {
        Optional<String> line = remedy.command();
        return new AdviceStep(
                action,
                subject,
                from,
                to,
                note,
                line,
                line.isPresent(),
                Optional.of(
                        line.isEmpty()
                                ? advice
                                : advice
                                        + " The command for the disk does not "
                                        + (action == Action.AddCopy
                                                ? "add the copy."
                                                : "replace the member.")));
    }

    /** Whether to run its command is all that the step takes. */
    public boolean isDoneByCommand() {
        return command.isPresent() && !onlyPrepares;
    }

    AdviceStep but(String sentence) {
        return new AdviceStep(
                action, subject, from, to, note, command, onlyPrepares, Optional.of(sentence));
    }

    /** Whether it changes the policy. */
    public boolean editsPolicy() {
        return action == Action.RaiseFactor
                || action == Action.CorrectPolicy
                || action == Action.LowerQuorum;
    }

    /** What a step does. */
    public enum Action {
        /** A member that is not Ready is made Ready where it is. */
        RestoreMember(Kind.Restore),
        /** A member that a report names as behind catches up. */
        CatchUp(Kind.Restore),
        /** A node that is not Ready is brought back. */
        RestoreNode(Kind.Restore),
        /** A member that is parked may start again. */
        Unpark(Kind.Restore),
        /** A node takes pods again. */
        Uncordon(Kind.Restore),
        /** The pod template no longer asks for a node label: {@code to} is its key. */
        Unpin(Kind.Move),
        /** A member starts on a node, or moves to another with its volumes. */
        Move(Kind.Move),
        /** A member starts on another node with new, empty volumes; the others fill it. */
        Rebuild(Kind.Move),
        /** The storage system keeps one more copy of a volume: the subject is its claim. */
        AddCopy(Kind.Move),
        /** A StatefulSet makes its next pod. */
        AddMember(Kind.AddMembers),
        /** A node that does not exist yet. */
        AddNode(Kind.AddNodes),
        /** The declared size of a replica group. */
        RaiseFactor(Kind.AddMembers),
        /** A field of the policy says what the database does. */
        CorrectPolicy(Kind.CorrectPolicy),
        /** More standbys acknowledge each write. */
        AddSynchronous(Kind.AddMembers),
        /** Reads and writes need fewer members. */
        LowerQuorum(Kind.LowerQuorum);

        private final Kind kind;

        Action(Kind kind) {
            this.kind = kind;
        }

        /** What sort of change a step like this makes. */
        Kind kind() {
            return kind;
        }
    }

    /** The step as a clause. */
    public String text() {
        String clause =
                switch (action) {
                    case RestoreMember -> "repair " + subject + " on " + to;
                    case CatchUp -> "wait until " + subject + " has caught up";
                    case RestoreNode -> "bring node " + subject + " back";
                    case Unpark -> "unpark " + subject;
                    case Uncordon -> "uncordon " + subject;
                    case Unpin ->
                            "remove "
                                    + to
                                    + " from the nodeSelector or node affinity of the pod template";
                    case Move ->
                            from.isEmpty()
                                    ? "start " + subject + " on " + to
                                    : "move " + subject + " from " + from + " to " + to;
                    case Rebuild ->
                            "replace "
                                    + subject
                                    + " by an empty member on "
                                    + to
                                    + (isDoneByCommand()
                                            ? ""
                                            : ", as the manual of the database says");
                    case AddCopy ->
                            "have the storage system keep a copy of PVC " + subject + " on " + to;
                    case AddMember -> "add member " + subject + " on " + to;
                    case AddNode -> "add a node in " + to;
                    case RaiseFactor ->
                            caution.isPresent()
                                    ? "have the database keep " + to + " copies"
                                    : "set factor " + to + " in the policy and the database";
                    case CorrectPolicy ->
                            "set replication " + to + " in the policy, if the database works so";
                    case AddSynchronous -> "have the database keep " + to + " synchronous standbys";
                    case LowerQuorum -> "set quorum " + to + " in the policy";
                };
        return note.isEmpty() ? clause : clause + " (" + note + ")";
    }
}

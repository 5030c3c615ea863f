package dev.holdfast.dryrun.advice;

import java.util.List;

/**
 * A sequence of steps that makes a failing goal hold, and breaks no goal that held before. It was
 * tried on a copy of the cluster's view.
 *
 * @param holds the indexes of the role's goals that hold after the steps and did not before
 * @param margin how many members that goal then has to spare under its worst failure
 */
public record Suggestion(List<AdviceStep> steps, List<Integer> holds, int margin) {
    public Suggestion {
        steps = List.copyOf(steps);
        holds = List.copyOf(holds);
    }

    /** The kinds of change, from the least disruptive to the most. */
    public enum Kind {
        /** Get back what is down. */
        Restore,
        /** Run members, or keep copies of their volumes, elsewhere. */
        Move,
        /** Say in the policy what the database does. */
        CorrectPolicy,
        /** Run more members. */
        AddMembers,
        /** Get a node, and use it. */
        AddNodes,
        /** Ask for less. */
        LowerQuorum
    }

    /** The kind of the step that disturbs most. */
    public Kind kind() {
        return steps.stream()
                .map(step -> step.action().kind())
                .max(Kind::compareTo)
                .orElse(Kind.Restore);
    }

    /**
     * Returns the guarantees that the user would lose. Empty for changes that only cost room and
     * work.
     */
    public List<String> givesUp() {
        return kind() == Kind.LowerQuorum
                ? List.of(
                        "reads may be stale, and a write may exist on one node only. Not possible"
                                + " with etcd, MongoDB and others that elect a leader by majority")
                : List.of();
    }

    /** The steps as one sentence without a full stop. */
    public String text() {
        List<String> unparked =
                steps.stream()
                        .filter(step -> step.action() == AdviceStep.Action.Unpark)
                        .map(AdviceStep::subject)
                        .toList();
        // Several start at once, so nobody can say which gets which node.
        return String.join(
                ", ",
                steps.stream()
                        .filter(step ->
                                unparked.size() < 2
                                        || step.action() != AdviceStep.Action.Move
                                        || !unparked.contains(step.subject()))
                        .map(AdviceStep::text)
                        .toList());
    }

    /** The commands of its steps, in their order. Some steps have none. */
    public List<String> commands() {
        return steps.stream().flatMap(step -> step.command().stream()).toList();
    }

    /** What to know about its steps, in whole sentences. */
    public List<String> cautions() {
        return steps.stream().flatMap(step -> step.caution().stream()).distinct().toList();
    }
}

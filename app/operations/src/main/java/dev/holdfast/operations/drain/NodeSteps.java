package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.operations.drain.NodeStep.Stage;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@link NodeStep}s of one {@link Wave}, and the failures so far. After a failure no further
 * command starts, but the nodes that are already down are still brought back.
 */
final class NodeSteps {

    private static final int NAMED_FAILURES = 3;

    private final DrainContext context;
    private final List<NodeStep> steps = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private int exitCode = ExitCode.NO;

    NodeSteps(DrainContext context) {
        this.context = context;
    }

    NodeStep add(DrainNode node) {
        steps.add(new NodeStep(context, node));
        return steps.getLast();
    }

    List<NodeStep> all() {
        return List.copyOf(steps);
    }

    boolean areOver() {
        return steps.stream().allMatch(step -> step.stage == Stage.OVER);
    }

    void fail(String failure) {
        failures.add(failure);
    }

    /** Records a failure whose exit code the drain will end with. */
    void fail(CommandFailed failure) {
        failures.add(String.valueOf(failure.getMessage()));
        exitCode = failure.exitCode();
    }

    boolean haveFailed() {
        return !failures.isEmpty();
    }

    CommandFailed failure() {
        int more = failures.size() - NAMED_FAILURES;
        return new CommandFailed(
                exitCode,
                String.join("; ", failures.stream().limit(NAMED_FAILURES).toList())
                        + (more > 0 ? "; " + more + " more nodes failed" : ""));
    }

    /** Says why a node is not empty yet, or records a failure once the timeout is over. */
    void tell(NodeStep step, String why) {
        if (context.isOver(step.since, context.options().timeout())) {
            failures.add(
                    "%s was not drained within %s: %s"
                            .formatted(
                                    step.name,
                                    DrainProgress.text(context.options().timeout()),
                                    why));
        } else if (step.obstacle.isPresent() || context.isOver(step.since, Wave.QUIET)) {
            context.progress()
                    .waiting(
                            List.of(step.name),
                            "Waiting for " + step.name + ": " + why,
                            step.since.plus(context.options().timeout()));
        }
    }

    void giveUp(NodeStep step, String failure) {
        failures.add(failure);
        context.progress()
                .say(Event.note, List.of(step.name), "No further command starts: " + failure);
        step.enter(Stage.OVER);
    }

    List<String> goingDown() {
        return names(in(Stage.EVICTING, Stage.EMPTY, Stage.RUNNING, Stage.RETURNING));
    }

    List<NodeStep> in(Stage... stages) {
        List<Stage> wanted = List.of(stages);
        return steps.stream().filter(step -> wanted.contains(step.stage)).toList();
    }

    static List<String> names(List<NodeStep> some) {
        return some.stream().map(step -> step.name).sorted().toList();
    }
}

package dev.holdfast.app.drain;

import static dev.holdfast.app.drain.Steps.names;

import dev.holdfast.app.drain.Mark.Phase;
import dev.holdfast.app.drain.Progress.Event;
import dev.holdfast.app.drain.Step.Stage;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.dryrun.waves.Workloads;
import dev.holdfast.status.Wording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Takes the nodes of one wave from their cordon to their uncordon. Each node goes on as soon as it
 * can: a budget may let the pods of one node go only when another node is back.
 */
final class Wave {
    /** Shorter waits are not told. */
    static final Duration QUIET = Duration.ofSeconds(2);

    /** A command that runs for longer is told of. */
    private static final Duration SLOW = Duration.ofMinutes(1);

    private final Context context;
    private final Cluster cluster;
    private final Options options;
    private final Marks marks;
    private final Progress progress;
    private final Permit permit;
    private final Steps steps;
    private final Evictions evictions;

    Wave(Context context, Permit permit, Workloads workloads) {
        this.context = context;
        this.cluster = context.cluster();
        this.options = context.options();
        this.marks = context.marks();
        this.progress = context.progress();
        this.permit = permit;
        this.steps = new Steps(context);
        this.evictions = new Evictions(context, permit, workloads, steps);
    }

    /**
     * Returns when all nodes are back.
     *
     * @param members by node, those that are to wait for its zone and rack; a key for each node to
     *     cordon
     * @param commanded nodes whose command an earlier drain has run
     * @throws CommandFailed when one is not. The others are then as far as they can come without a
     *     new command
     */
    void run(NavigableMap<String, List<String>> members, List<Node> commanded)
            throws CommandFailed {
        AtOnce.each(members.entrySet(), each -> marks.begin(each.getKey(), each.getValue()))
                .forEach(node -> node.ifPresent(steps::add));
        progress.about(
                Event.cordoned,
                names(steps.all().stream().filter(step -> step.node.hasOurCordon()).toList()),
                "Cordoned %s");
        commanded.forEach(node -> steps.add(node).returns());
        while (true) {
            evictions.advance();
            start();
            collect();
            watch();
            uncordon();
            if (steps.haveFailed()) {
                putBack();
            }
            if (steps.areOver()) {
                break;
            }
            cluster.pause(Context.TICK);
        }
        if (steps.haveFailed()) {
            throw steps.failure();
        }
    }

    private void start() throws CommandFailed {
        List<Step> next =
                steps.in(Stage.EMPTY).stream()
                        .filter(Step::isDetached)
                        .limit(options.parallel() - steps.in(Stage.RUNNING).size())
                        .toList();
        if (next.isEmpty() || steps.haveFailed()) {
            // The wait for a turn has no limit of its own.
            steps.in(Stage.EMPTY).forEach(step -> step.enter(Stage.EMPTY));
            return;
        }
        // Copies of volumes, members of DaemonSets and pods that came back go only now.
        List<Occupant> late =
                next.stream()
                        .flatMap(step -> cluster.pods(step.name).stream())
                        .filter(pod -> !pod.stays() && !pod.terminating())
                        .toList();
        Optional<String> refusal = permit.refusal(steps.goingDown(), late);
        if (refusal.isPresent()) {
            steps.in(Stage.EMPTY).forEach(step -> step.obstacle = refusal);
            steps.tell(next.getFirst(), refusal.get());
            return;
        }
        progress.about(
                Event.note,
                late.stream().map(Occupant::node).distinct().toList(),
                "These pods came in spite of the cordon, and stay on %s: "
                        + Wording.names(late.stream().map(Occupant::key).sorted().toList()));
        List<Optional<Node>> written = AtOnce.each(names(next), marks::running);
        List<Step> started = new ArrayList<>();
        for (int i = 0; i < next.size(); i++) {
            Step step = next.get(i);
            step.node = written.get(i).orElse(step.node);
            if (written.get(i).flatMap(Node::mark).isEmpty() && step.node.mark().isPresent()) {
                progress.about(
                        Event.note, List.of(step.name), "%s is gone, so its command is not run");
                step.enter(Stage.OVER);
            } else if (!step.node.unschedulable() || step.node.mark().isEmpty()) {
                steps.fail(
                        "somebody uncordoned "
                                + step.name
                                + " or removed its mark, so its command was not run");
            } else {
                started.add(step);
            }
        }
        if (!options.command().isEmpty()) {
            progress.about(Event.command, names(started), "Running the command for %s");
        }
        for (Step step : started) {
            step.command =
                    options.command().isEmpty()
                            ? Optional.empty()
                            : Optional.of(context.commands().start(step.name));
            step.enter(Stage.RUNNING);
        }
    }

    private void collect() throws CommandFailed {
        List<String> ended = new ArrayList<>();
        List<Step> slow = new ArrayList<>();
        for (Step step : steps.in(Stage.RUNNING)) {
            Optional<Commands.Ending> ending =
                    step.command.isPresent()
                            ? step.command.get().ending()
                            : Optional.of(new Commands.Ending(Optional.empty(), false));
            if (ending.isEmpty()) {
                if (context.isOver(step.since, options.timeout())) {
                    step.command.ifPresent(Commands.Started::kill);
                    steps.giveUp(
                            step,
                            "the command for %s did not end within %s, and was stopped"
                                    .formatted(step.name, Progress.text(options.timeout())));
                    marks.enter(step.name, Phase.Evicting);
                } else if (context.isOver(step.since, SLOW)) {
                    slow.add(step);
                }
            } else if (ending.get().failure().isPresent()) {
                steps.giveUp(
                        step, "the command for " + step.name + " " + ending.get().failure().get());
                if (!ending.get().interrupted()) {
                    marks.enter(step.name, Phase.Evicting);
                }
            } else {
                step.returns();
                ended.add(step.name);
            }
        }
        if (!slow.isEmpty()) {
            progress.waiting(
                    names(slow),
                    "Waiting up to %s for the command for %s"
                            .formatted(
                                    Progress.text(options.timeout()), Wording.names(names(slow))));
        }
        AtOnce.each(ended, name -> marks.enter(name, Phase.Returning));
    }

    private void watch() throws CommandFailed {
        Map<Return.State, List<Step>> by = new TreeMap<>();
        for (Step step : steps.in(Stage.RETURNING)) {
            Return.State state = step.comeback.orElseThrow().state();
            Optional<String> lacks = Return.lacks(state);
            // A node that stays up gets all of --restart-wait, and the time to show its Lease.
            Duration limit =
                    state == Return.State.STILL_UP && options.timeToGoDown().isPresent()
                            ? options.restartWait().plus(options.timeout()).plus(Return.SILENCE)
                            : options.timeout();
            if (lacks.isEmpty()) {
                step.enter(Stage.BACK);
            } else if (context.isOver(step.since, limit)) {
                steps.giveUp(
                        step,
                        "%s did not come back within %s: it %s"
                                .formatted(
                                        step.name, Progress.text(options.timeout()), lacks.get()));
                continue;
            } else if (!context.isOver(step.since, QUIET)) {
                continue;
            }
            by.computeIfAbsent(state, _ -> new ArrayList<>()).add(step);
        }
        by.forEach((state, some) ->
                Return.tell(
                        context,
                        state,
                        names(some),
                        some.stream()
                                .map(step -> step.since)
                                .min(Comparator.naturalOrder())
                                .orElseThrow()
                                .plus(
                                        state == Return.State.STILL_UP
                                                ? options.timeToGoDown().orElse(options.timeout())
                                                : options.timeout())));
    }

    /** Together if they can: all members that wait for the zone would start on its first node. */
    private void uncordon() throws CommandFailed {
        List<Step> back = steps.in(Stage.BACK);
        List<Step> others = steps.in(Stage.EVICTING, Stage.EMPTY, Stage.RUNNING, Stage.RETURNING);
        if (back.isEmpty()
                || (others.stream().anyMatch(step -> step.obstacle.isEmpty())
                        && back.stream()
                                .noneMatch(step -> context.isOver(step.since, context.grace())))) {
            return;
        }
        // A drain that slept may have lost its nodes to another.
        context.journal().confirm();
        List<Node> after =
                AtOnce.each(names(back), marks::finish).stream().flatMap(Optional::stream).toList();
        back.forEach(step -> step.enter(Stage.OVER));
        progress.about(
                Event.uncordoned,
                after.stream().filter(node -> !node.unschedulable()).map(Node::name).toList(),
                "Uncordoned %s");
        progress.about(
                Event.note,
                after.stream().filter(Node::unschedulable).map(Node::name).toList(),
                "Left cordoned, because somebody else did that: %s");
    }

    /** After a failure no command starts. A node that never had one can serve again. */
    private void putBack() throws CommandFailed {
        List<Step> waiting = steps.in(Stage.EVICTING, Stage.EMPTY);
        List<String> untouched =
                names(
                        waiting.stream()
                                .filter(step -> step.node.mark().filter(Mark::tried).isEmpty())
                                .toList());
        waiting.forEach(step -> step.enter(Stage.OVER));
        if (!untouched.isEmpty()) {
            context.journal().confirm();
        }
        List<Node> after =
                AtOnce.each(untouched, marks::putBack).stream().flatMap(Optional::stream).toList();
        progress.about(
                Event.uncordoned,
                after.stream().filter(node -> !node.unschedulable()).map(Node::name).toList(),
                "Uncordoned without running the command: %s");
    }
}

package dev.holdfast.app.drain;

import dev.holdfast.app.drain.Mark.Phase;
import dev.holdfast.app.drain.Progress.Event;
import dev.holdfast.app.drain.Step.Stage;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.dryrun.waves.Workloads;
import dev.holdfast.status.Wording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
    private final LastPods lastPods;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private int exitCode = ExitCode.NO;

    Wave(Context context, Permit permit, Workloads workloads) {
        this.context = context;
        this.cluster = context.cluster();
        this.options = context.options();
        this.marks = context.marks();
        this.progress = context.progress();
        this.permit = permit;
        this.lastPods = new LastPods(cluster, workloads);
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
                .forEach(node -> node.map(it -> new Step(context, it)).ifPresent(steps::add));
        progress.about(
                Event.cordoned,
                names(steps.stream().filter(step -> step.node.hasOurCordon()).toList()),
                "Cordoned %s");
        for (Node node : commanded) {
            steps.add(new Step(context, node));
            steps.getLast().returns();
        }
        while (true) {
            evict();
            start();
            collect();
            watch();
            uncordon();
            if (!failures.isEmpty()) {
                putBack();
            }
            if (in(Stage.OVER).size() == steps.size()) {
                break;
            }
            cluster.pause(Context.TICK);
        }
        if (!failures.isEmpty()) {
            throw new CommandFailed(exitCode, summary());
        }
    }

    private String summary() {
        return String.join("; ", failures.stream().limit(3).toList())
                + (failures.size() > 3 ? "; " + (failures.size() - 3) + " more nodes failed" : "");
    }

    private void evict() throws CommandFailed {
        List<Occupant> due = new ArrayList<>();
        List<Step> empty = new ArrayList<>();
        List<Step> asking = new ArrayList<>();
        List<Step> evicting = in(Stage.EVICTING);
        Map<String, List<Occupant>> pods = leaving(evicting);
        for (Step step : evicting) {
            List<Occupant> left = pods.getOrDefault(step.name, List.of());
            List<Occupant> staying =
                    left.stream()
                            .filter(pod -> !pod.terminating() && !step.evicted.contains(pod.uid()))
                            .toList();
            List<String> lacking = Occupant.lackingFlags(staying, options);
            if (left.isEmpty() || (staying.isEmpty() && step.isDeadAndReplaced())) {
                step.empties();
                empty.add(step);
            } else if (!lacking.isEmpty()) {
                failures.add(lacking.getFirst());
            } else if (staying.isEmpty()) {
                step.obstacle = Optional.empty();
                tell(
                        step,
                        "these pods are terminating: "
                                + Wording.names(left.stream().map(Occupant::key).sorted().toList())
                                + (cluster.nodes().getOrDefault(step.name, step.node).ready()
                                        ? ""
                                        : ". The node is not Ready, so no kubelet ends them. Repair it, leave it out, or give --replace"));
            } else if (!cluster.now().isBefore(step.nextEviction)) {
                due.addAll(staying);
                asking.add(step);
            }
        }
        progress.about(Event.evicted, names(empty), "Evicted the pods of %s");
        if (!due.isEmpty() && failures.isEmpty()) {
            evict(asking, due);
        }
    }

    /** Only a list says that a node is empty: the watch may be behind. */
    private Map<String, List<Occupant>> leaving(List<Step> some) throws CommandFailed {
        Map<String, List<Occupant>> pods = new HashMap<>();
        some.forEach(step -> pods.put(step.name, step.leaving(cluster.pods(step.name))));
        List<Step> unsure =
                some.stream()
                        .filter(step -> pods.getOrDefault(step.name, List.of()).isEmpty())
                        .toList();
        AtOnce.each(unsure, step -> Map.entry(step.name, step.leaving(cluster.readPods(step.name))))
                .forEach(each -> pods.put(each.getKey(), each.getValue()));
        return pods;
    }

    private void evict(List<Step> asking, List<Occupant> all) throws CommandFailed {
        List<Occupant> kept =
                lastPods.among(
                        all,
                        steps.stream()
                                .flatMap(step -> step.evicted.stream())
                                .collect(Collectors.toSet()));
        List<Occupant> due = all.stream().filter(pod -> !kept.contains(pod)).toList();
        Optional<String> refusal =
                due.isEmpty() ? Optional.empty() : permit.refusal(goingDown(), due);
        Map<String, Step> byName = new HashMap<>();
        for (Step step : asking) {
            byName.put(step.name, step);
            step.obstacle =
                    refusal.or(() ->
                            kept.stream()
                                    .filter(pod -> pod.node().equals(step.name))
                                    .findFirst()
                                    .map(LastPods::why));
        }
        if (refusal.isEmpty()) {
            List<Optional<String>> answers;
            try {
                answers = AtOnce.each(due, cluster::evict);
            } catch (CommandFailed e) {
                // The commands of other nodes must not be left behind half done.
                failures.add(String.valueOf(e.getMessage()));
                exitCode = e.exitCode();
                return;
            }
            for (int i = 0; i < due.size(); i++) {
                Occupant pod = due.get(i);
                Step step = Objects.requireNonNull(byName.get(pod.node()));
                if (answers.get(i).isEmpty()) {
                    step.evicted.add(pod.uid());
                } else if (step.obstacle.isEmpty()) {
                    step.obstacle = answers.get(i).map(why -> pod.key() + " may not go: " + why);
                }
            }
        }
        for (Step step : asking) {
            step.nextEviction = cluster.now().plus(context.retry(step.since));
            step.obstacle.ifPresent(why -> tell(step, why));
            if (step.obstacle.isPresent() && context.isOver(step.since, context.grace())) {
                release(step);
            }
        }
    }

    /** The next pod may wait for a member that waits for this very node. */
    private void release(Step step) throws CommandFailed {
        if (!step.node.hold().members().isEmpty()) {
            step.node = marks.hold(step.name, List.of()).orElse(step.node);
        }
    }

    /** Says why a node is not empty, or gives up on it. */
    private void tell(Step step, String why) {
        if (context.isOver(step.since, options.timeout())) {
            failures.add(
                    "%s was not drained within %s: %s"
                            .formatted(step.name, Progress.text(options.timeout()), why));
        } else if (step.obstacle.isPresent() || context.isOver(step.since, QUIET)) {
            progress.waiting(
                    List.of(step.name),
                    "Waiting for " + step.name + ": " + why,
                    step.since.plus(options.timeout()));
        }
    }

    private void start() throws CommandFailed {
        List<Step> next =
                in(Stage.EMPTY).stream()
                        .filter(Step::isDetached)
                        .limit(options.parallel() - in(Stage.RUNNING).size())
                        .toList();
        if (next.isEmpty() || !failures.isEmpty()) {
            // The wait for a turn has no limit of its own.
            in(Stage.EMPTY).forEach(step -> step.enter(Stage.EMPTY));
            return;
        }
        // Copies of volumes, members of DaemonSets and pods that came back go only now.
        List<Occupant> late =
                next.stream()
                        .flatMap(step -> cluster.pods(step.name).stream())
                        .filter(pod -> !pod.stays() && !pod.terminating())
                        .toList();
        Optional<String> refusal = permit.refusal(goingDown(), late);
        if (refusal.isPresent()) {
            in(Stage.EMPTY).forEach(step -> step.obstacle = refusal);
            tell(next.getFirst(), refusal.get());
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
                failures.add(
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
        for (Step step : in(Stage.RUNNING)) {
            Optional<Commands.Ending> ending =
                    step.command.isPresent()
                            ? step.command.get().ending()
                            : Optional.of(new Commands.Ending(Optional.empty(), false));
            if (ending.isEmpty()) {
                if (context.isOver(step.since, options.timeout())) {
                    step.command.ifPresent(Commands.Started::kill);
                    giveUp(
                            step,
                            "the command for %s did not end within %s, and was stopped"
                                    .formatted(step.name, Progress.text(options.timeout())));
                    marks.enter(step.name, Phase.Evicting);
                } else if (context.isOver(step.since, SLOW)) {
                    slow.add(step);
                }
            } else if (ending.get().failure().isPresent()) {
                giveUp(step, "the command for " + step.name + " " + ending.get().failure().get());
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
        for (Step step : in(Stage.RETURNING)) {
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
                giveUp(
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
        List<Step> back = in(Stage.BACK);
        List<Step> others = in(Stage.EVICTING, Stage.EMPTY, Stage.RUNNING, Stage.RETURNING);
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
        List<Step> waiting = in(Stage.EVICTING, Stage.EMPTY);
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

    private void giveUp(Step step, String failure) {
        failures.add(failure);
        progress.say(Event.note, List.of(step.name), "No further command starts: " + failure);
        step.enter(Stage.OVER);
    }

    private List<String> goingDown() {
        return names(in(Stage.EVICTING, Stage.EMPTY, Stage.RUNNING, Stage.RETURNING));
    }

    private List<Step> in(Stage... stages) {
        List<Stage> wanted = List.of(stages);
        return steps.stream().filter(step -> wanted.contains(step.stage)).toList();
    }

    private static List<String> names(List<Step> some) {
        return some.stream().map(step -> step.name).sorted().toList();
    }
}

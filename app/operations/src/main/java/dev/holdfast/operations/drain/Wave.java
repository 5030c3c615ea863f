package dev.holdfast.operations.drain;

import static dev.holdfast.operations.drain.NodeSteps.names;
import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.drain.ReplacedCopies;
import dev.holdfast.dryrun.waves.StatelessWorkloads;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainAnnotation.Phase;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.operations.drain.NodeStep.Stage;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Takes one set of nodes from their cordon to their uncordon: evicts their pods, runs the user's
 * command for each, and waits until each is back.
 *
 * <p>Each node advances as soon as it can, since a PodDisruptionBudget may let the pods of one node
 * go only when another node is back. {@link #run} is a loop that moves every {@link NodeStep} on as
 * far as possible.
 */
final class Wave {
    /** A wait is printed only once it has lasted this long. */
    static final Duration QUIET = Duration.ofSeconds(2);

    /** A running command is mentioned once it has lasted this long. */
    private static final Duration SLOW = Duration.ofMinutes(1);

    /**
     * How often a storage system that cannot be watched is asked whether it has noticed a wiped
     * disk.
     */
    private static final Duration STORAGE_POLL = Duration.ofSeconds(5);

    private static final Set<String> TAINTS_OF_OUTAGE =
            Set.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");

    private final DrainContext context;
    private final DrainCluster cluster;
    private final DrainOptions options;
    private final NodeWrites marks;
    private final DrainProgress progress;
    private final WaveApproval approval;
    private final NodeSteps steps;
    private final WaveEvictions evictions;
    private final NodeRetirement replicas;
    private Instant nextRemoval = Instant.MIN;
    private final Set<String> announced = new HashSet<>();
    private Instant storagePolled = Instant.EPOCH;
    private boolean restartIsMissing;

    Wave(
            DrainContext context,
            NodeRetirement replicas,
            WaveApproval approval,
            StatelessWorkloads workloads) {
        this.replicas = replicas;
        this.context = context;
        this.cluster = context.cluster();
        this.options = context.options();
        this.marks = context.marks();
        this.progress = context.progress();
        this.approval = approval;
        this.steps = new NodeSteps(context);
        this.evictions = new WaveEvictions(context, approval, workloads, steps);
    }

    /**
     * Returns when all nodes are back.
     *
     * @param members has a key for each node to cordon. The values are its database pods that the
     *     extender is to keep in the node's zone and rack, so that the drain does not change their
     *     spread
     * @param commanded nodes whose command an earlier drain has run
     * @throws CommandFailed if a node is not back. The others are then as far as they can come
     *     without a new command
     */
    void run(NavigableMap<String, List<String>> members, List<DrainNode> commanded)
            throws CommandFailed {
        ParallelRequests.each(
                        members.entrySet(), each -> marks.begin(each.getKey(), each.getValue()))
                .forEach(node -> node.ifPresent(steps::add));
        progress.about(
                Event.cordoned,
                names(steps.all().stream().filter(step -> step.node.hasOurCordon()).toList()),
                "Cordoned %s");
        commanded.forEach(node -> steps.add(node).returns());
        while (true) {
            evictions.advance();
            startCommands();
            collectCommands();
            watchReturns();
            updateWipedCopies();
            uncordon();
            if (steps.haveFailed()) {
                putBack();
            }
            if (steps.areOver()) {
                break;
            }
            cluster.awaitChange(DrainContext.TICK);
        }
        if (steps.haveFailed()) {
            throw restartIsMissing
                    ? steps.failure().followedBy(NodeReturn.IF_NOT_RESTARTED)
                    : steps.failure();
        }
    }

    /**
     * Starts the user's command for the empty nodes, up to {@code --parallel}, if that is still
     * safe.
     */
    private void startCommands() throws CommandFailed {
        List<NodeStep> next =
                steps.in(Stage.EMPTY).stream()
                        .filter(NodeStep::isDetached)
                        .limit(options.parallel() - steps.in(Stage.RUNNING).size())
                        .toList();
        if (next.isEmpty() || steps.haveFailed()) {
            // Restart the timeout of the waiting nodes: waiting for a turn under --parallel has no
            // limit.
            steps.in(Stage.EMPTY).forEach(step -> step.enter(Stage.EMPTY));
            return;
        }
        if (cluster.now().isBefore(nextRemoval)) {
            return;
        }
        Instant start = cluster.now();
        next = without(replicas.close(stillCordoned(next)), next, start);
        if (next.isEmpty()) {
            return;
        }
        // The command takes down what no eviction could: the node's volume copies, its DaemonSet
        // pods, and pods that were scheduled in spite of the cordon. So the data is judged again.
        List<PodState> returnedPods =
                next.stream()
                        .flatMap(step -> cluster.pods(step.name).stream())
                        .filter(pod -> !DrainedPods.staysOnNode(pod) && !pod.terminating())
                        .toList();
        Optional<String> refusal = approval.decide(steps.goingDown(), returnedPods).refusal();
        if (refusal.isPresent()) {
            steps.in(Stage.EMPTY).forEach(step -> step.obstacle = refusal);
            steps.tell(next.getFirst(), refusal.get());
            return;
        }
        if (options.replaces()) {
            ReplacedCopies copies =
                    approval.replacedCopies(steps.goingDown())
                            .orElse(new ReplacedCopies(List.of()));
            announce(next, copies);
            next = without(replicas.remove(stillCordoned(next), copies), next, start);
        }
        if (!next.isEmpty()) {
            start(next, returnedPods);
        }
    }

    /** Leaves out the nodes that are gone or were uncordoned. Their commands will not run. */
    private List<String> stillCordoned(List<NodeStep> some) {
        return names(some).stream()
                .filter(name ->
                        Optional.ofNullable(cluster.nodes().get(name))
                                .filter(node -> node.unschedulable() && node.isInWave())
                                .isPresent())
                .toList();
    }

    /** Says what holds some nodes up, and returns the others. */
    private List<NodeStep> without(
            Map<String, String> obstacles, List<NodeStep> some, Instant asked) {
        for (NodeStep step : some) {
            if (obstacles.containsKey(step.name)) {
                steps.tell(step, requireNonNull(obstacles.get(step.name)));
                nextRemoval =
                        cluster.now().plus(context.retry(step.since)).plus(context.since(asked));
            }
        }
        return some.stream().filter(step -> !obstacles.containsKey(step.name)).toList();
    }

    /** Says once for each node which copies of volumes go with it, before any is deleted. */
    private void announce(List<NodeStep> next, ReplacedCopies copies) {
        List<String> nodes = names(next).stream().filter(announced::add).toList();
        if (!nodes.isEmpty()) {
            progress.replacing(nodes, copies.on(nodes));
        }
    }

    /** Starts the commands of nodes that were approved just now. */
    private void start(List<NodeStep> next, List<PodState> returnedPods) throws CommandFailed {
        progress.about(
                Event.note,
                returnedPods.stream().map(pod -> pod.node().orElseThrow()).distinct().toList(),
                "These pods were scheduled in spite of the cordon, and stay on %s: "
                        + Wording.names(
                                returnedPods.stream().map(PodState::key).sorted().toList()));
        List<Optional<DrainNode>> written = ParallelRequests.each(names(next), marks::running);
        List<NodeStep> started = new ArrayList<>();
        for (int i = 0; i < next.size(); i++) {
            NodeStep step = next.get(i);
            step.node = written.get(i).orElse(step.node);
            if (written.get(i).flatMap(DrainNode::mark).isEmpty() && step.node.mark().isPresent()) {
                progress.about(
                        Event.note, List.of(step.name), "%s is gone, so its command is not run");
                step.enter(Stage.OVER);
            } else if (!step.node.unschedulable() || step.node.mark().isEmpty()) {
                steps.fail(
                        "somebody uncordoned "
                                + step.name
                                + " or removed its drain annotation, so its command was not run");
            } else {
                started.add(step);
            }
        }
        if (options.replaces() && !started.isEmpty()) {

            context.memory().wiping(names(started));
        }
        if (!options.command().isEmpty()) {
            progress.about(Event.command, names(started), "Running the command for %s");
        }
        for (NodeStep step : started) {
            step.command =
                    options.command().isEmpty()
                            ? Optional.empty()
                            : Optional.of(context.commands().start(step.name));
            step.enter(Stage.RUNNING);
        }
    }

    /** Handles the commands that have ended or have timed out. */
    private void collectCommands() throws CommandFailed {
        List<String> ended = new ArrayList<>();
        List<NodeStep> slow = new ArrayList<>();
        for (NodeStep step : steps.in(Stage.RUNNING)) {
            Optional<NodeCommands.Ending> ending =
                    step.command.isPresent()
                            ? step.command.get().ending()
                            : Optional.of(new NodeCommands.Ending(Optional.empty(), false));
            if (ending.isEmpty()) {
                if (context.isOver(step.since, options.timeout())) {
                    step.command.ifPresent(NodeCommands.Started::kill);
                    steps.giveUp(
                            step,
                            "the command for %s did not end within %s, and was stopped"
                                    .formatted(step.name, DrainProgress.text(options.timeout())));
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
                                    DrainProgress.text(options.timeout()),
                                    Wording.names(names(slow))));
        }
        ParallelRequests.each(ended, name -> marks.enter(name, Phase.Returning));
    }

    /**
     * Checks which nodes are back after their command, and gives up on those that take too long.
     */
    private void watchReturns() throws CommandFailed {
        Map<NodeReturn.State, List<NodeStep>> by = new TreeMap<>();
        for (NodeStep step : steps.in(Stage.RETURNING)) {
            NodeReturn.State state = step.comeback.orElseThrow().state();
            if (state == NodeReturn.State.STAYED_UP && options.requiresRestart()) {
                restartIsMissing = true;
                steps.giveUp(
                        step,
                        "%s did not go down within %s after its command, and may still reboot"
                                .formatted(step.name, DrainProgress.text(options.restartWait())));
                continue;
            }
            Optional<String> lacks = NodeReturn.lacks(state);
            // A node that stays up gets all of --restart-wait, and time for its kubelet to prove by
            // a heartbeat that it runs.
            Duration limit =
                    state == NodeReturn.State.STILL_UP && options.timeToGoDown().isPresent()
                            ? options.restartWait().plus(options.timeout()).plus(NodeReturn.SILENCE)
                            : options.timeout();
            if (lacks.isEmpty()) {
                step.enter(Stage.BACK);
            } else if (context.isOver(step.since, limit)) {
                steps.giveUp(
                        step,
                        "%s did not come back within %s: it %s"
                                .formatted(
                                        step.name,
                                        DrainProgress.text(options.timeout()),
                                        lacks.get()));
                continue;
            } else if (!context.isOver(step.since, QUIET)) {
                continue;
            }
            by.computeIfAbsent(state, _ -> new ArrayList<>()).add(step);
        }
        by.forEach((state, some) ->
                NodeReturn.tell(
                        context,
                        state,
                        names(some),
                        some.stream()
                                .map(step -> step.since)
                                .min(Comparator.naturalOrder())
                                .orElseThrow()
                                .plus(
                                        state == NodeReturn.State.STILL_UP
                                                ? options.timeToGoDown().orElse(options.timeout())
                                                : options.timeout())));
    }

    /**
     * Updates the record of the volume copies that {@code --replace} has erased. They count as lost
     * until they are rebuilt, whatever their storage system says.
     */
    private void updateWipedCopies() throws CommandFailed {
        context.memory().returned(names(steps.in(Stage.BACK))::contains);
        if (context.isOver(storagePolled, STORAGE_POLL)) {
            storagePolled = cluster.now();
            context.memory().refreshAndUpdate();
        } else {
            context.memory().update();
        }
    }

    /**
     * Uncordons the nodes that are back, together if possible. Otherwise all pods that wait for
     * their zone would start on its first node.
     */
    private void uncordon() throws CommandFailed {
        List<NodeStep> back = steps.in(Stage.BACK);
        List<NodeStep> others =
                steps.in(Stage.EVICTING, Stage.EMPTY, Stage.RUNNING, Stage.RETURNING);
        if (back.isEmpty()
                || back.stream().anyMatch(this::isAboutToLoseTaint)
                || (others.stream().anyMatch(step -> step.obstacle.isEmpty())
                        && back.stream()
                                .noneMatch(step -> context.isOver(step.since, context.grace())))) {
            return;
        }
        // A drain that slept may have lost its nodes to another.
        context.journal().confirm();
        List<DrainNode> after =
                ParallelRequests.each(names(back), marks::finish).stream()
                        .flatMap(Optional::stream)
                        .toList();
        back.forEach(step -> step.enter(Stage.OVER));
        progress.about(
                Event.uncordoned,
                after.stream().filter(node -> !node.unschedulable()).map(DrainNode::name).toList(),
                "Uncordoned %s");
        progress.about(
                Event.note,
                after.stream().filter(DrainNode::unschedulable).map(DrainNode::name).toList(),
                "Left cordoned, because somebody else did that: %s");
        replicas.reopen();
    }

    /**
     * Kubernetes removes these taints a moment after the node turns Ready. An earlier uncordon
     * would make kube-scheduler try the waiting pods, fail, and back off.
     */
    private boolean isAboutToLoseTaint(NodeStep step) {
        return !context.isOver(step.since, QUIET)
                && Stream.ofNullable(cluster.view().node(step.name))
                        .flatMap(node -> node.taints().stream())
                        .anyMatch(taint ->
                                taint.effect().equals("NoSchedule")
                                        && TAINTS_OF_OUTAGE.contains(taint.key()));
    }

    /** Uncordons the nodes whose command never ran. After a failure it will not run. */
    private void putBack() throws CommandFailed {
        List<NodeStep> waiting = steps.in(Stage.EVICTING, Stage.EMPTY);
        List<String> untouched =
                names(
                        waiting.stream()
                                .filter(step ->
                                        step.node.mark().filter(DrainAnnotation::tried).isEmpty())
                                .toList());
        waiting.forEach(step -> step.enter(Stage.OVER));
        if (!untouched.isEmpty()) {
            context.journal().confirm();
        }
        List<DrainNode> after =
                ParallelRequests.each(untouched, marks::putBack).stream()
                        .flatMap(Optional::stream)
                        .toList();
        progress.about(
                Event.uncordoned,
                after.stream().filter(node -> !node.unschedulable()).map(DrainNode::name).toList(),
                "Uncordoned without running the command: %s");
        if (!untouched.isEmpty()) {
            replicas.reopen();
        }
    }
}

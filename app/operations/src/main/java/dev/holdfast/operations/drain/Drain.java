package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.waves.StatelessWorkloads;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The main loop of {@code holdfast drain}. It first finishes the wave of an earlier drain that was
 * stopped. Then it repeats: plan the next wave from the present state, take it through a {@link
 * Wave}, and wait until the databases have recovered and are placed no worse than before.
 */
final class Drain {
    private final DrainContext context;
    private final DrainCluster cluster;
    private final DrainOptions options;
    private final DrainProgress progress;
    private final NavigableSet<String> selected;
    private final NavigableSet<String> remaining = new TreeSet<>();

    /** The warnings that were given before the first node was cordoned. */
    private final Set<String> earlyWarnings = new TreeSet<>();

    private final DrainHistory history;
    private final NodeWaits waits;
    private final NodeRetirement replicas;
    private final UnusedDisks disks;
    private final Instant start;
    private int finished;

    /** Prepares a drain. The caller must hold the journal's Lease. */
    Drain(DrainContext context, NodeRetirement replicas, List<String> nodes) throws CommandFailed {
        this.context = context;
        this.cluster = context.cluster();
        this.options = context.options();
        this.progress = context.progress();
        this.selected = new TreeSet<>(nodes);
        this.start = cluster.now();
        // The watch may be behind the last writes of the drain before.
        Map<String, DrainNode> known = new HashMap<>(cluster.nodes());
        ParallelRequests.each(
                        known.values().stream()
                                .filter(node -> node.mark().isPresent())
                                .map(DrainNode::name)
                                .toList(),
                        cluster::read)
                .forEach(node -> node.ifPresent(it -> known.put(it.name(), it)));
        this.history = new DrainHistory(options, known, context.journal().entries(), start);
        this.waits = new NodeWaits(context);
        this.replicas = replicas;
        this.disks = new UnusedDisks(context);
        selected.addAll(history.leftInWave());
    }

    /**
     * Returns when all nodes are done.
     *
     * @throws CommandFailed when it stops before; it names the nodes that are still cordoned
     */
    void run() throws CommandFailed {
        context.marks().survey();
        List<String> leftPods;
        try {
            Questions first = resume();
            DrainForecast.tell(context, first, remaining, earlyWarnings);
            leftPods = new LeftPods(waves(first), start).lines();
            record(List.of(), List.of());
            ParallelRequests.each(selected, context.marks()::clear);
            context.journal().write(history.kept(selected));
        } catch (CommandFailed e) {
            throw e.followedBy(context.memory().lines()).followedBy(context.marks().farewell());
        } catch (RuntimeException e) {
            // Whoever meets a bug must still learn which nodes are cordoned.
            context.marks().farewell().forEach(line -> progress.say(Event.note, List.of(), line));
            throw e;
        }
        context.memory().lines().forEach(line -> progress.say(Event.note, List.of(), line));
        leftPods.forEach(line -> progress.say(Event.note, List.of(), line));
        List<String> foreign = context.marks().cordonedByOthers();
        progress.say(
                Event.done,
                List.copyOf(selected),
                "Done: %s in %s, after %s.%s%s"
                        .formatted(
                                Wording.count(finished, "node"),
                                Wording.count(progress.waves(), "wave"),
                                DrainProgress.text(context.since(start)),
                                disks.reminder(),
                                foreign.isEmpty()
                                        ? ""
                                        : " Still cordoned by somebody else: "
                                                + String.join(", ", foreign)));
    }

    /**
     * Checks the flags, takes over from an earlier drain, and returns the state from which to plan.
     */
    private Questions resume() throws CommandFailed {
        selected.stream().filter(name -> !history.isDone(name)).forEach(remaining::add);
        Questions first = context.look(about(List.of()));
        context.memory().resume(history, options.replaces());
        List<String> lacking =
                KubectlFlags.lacking(
                        cluster.view(),
                        remaining.stream().flatMap(node -> cluster.pods(node).stream()).toList(),
                        options);
        if (!lacking.isEmpty()) {
            DrainForecast.tell(context, first, remaining, earlyWarnings);
            throw CommandFailed.ofLines(ExitCode.NO, lacking);
        }
        replicas.prepare();
        replicas.reopen();
        EarlierDrain earlier = new EarlierDrain(context, history);
        earlier.announce(selected);
        List<DrainNode> open = earlier.openWave(remaining);
        open.stream()
                .filter(history::wasInterrupted)
                .map(DrainNode::name)
                .forEach(disks::noteInterrupted);
        if (history.own().isPresent()
                || cluster.nodes().values().stream().anyMatch(node -> node.mark().isPresent())) {
            // What an earlier drain has left may have been waited for.
            first = context.look(about(List.of()));
        }
        earlyWarnings.addAll(
                new StatelessWorkloads(first.situation(), first.databases())
                        .risks(Set.copyOf(remaining)));
        earlyWarnings.forEach(risk -> progress.say(Event.note, List.of(), "Warning: " + risk));
        return finishOpenWave(first, open);
    }

    /**
     * Finishes the wave in which an earlier drain stopped, and waits for its members.
     *
     * @param open the nodes of that wave that are not back yet
     */
    private Questions finishOpenWave(Questions first, List<DrainNode> open) throws CommandFailed {
        List<DrainJournal.Entry> adopted = history.adopted(selected);
        List<RoleBaseline> before =
                new ArrayList<>(
                        adopted.stream().flatMap(entry -> entry.before().stream()).toList());
        NavigableSet<String> wave =
                new TreeSet<>(adopted.stream().flatMap(entry -> entry.wave().stream()).toList());
        List<String> names = open.stream().map(DrainNode::name).toList();
        if (!wave.containsAll(names)) {
            before.addAll(
                    RoleBaseline.of(
                            first,
                            names.stream()
                                    .filter(name -> !wave.contains(name))
                                    .collect(Collectors.toSet())));
            wave.addAll(names);
        }
        if (wave.isEmpty()) {
            return first;
        }
        BegunNodes.requireNoDataLeft(
                first,
                options,
                open.stream().filter(node -> !history.hasRun(node)).map(DrainNode::name).toList());
        record(List.copyOf(wave), before);
        if (!open.isEmpty()) {
            progress.wave(names, " (goes on where it stopped)");
            new Wave(
                            context,
                            replicas,
                            new WaveApproval(context, first, List.of()),
                            new StatelessWorkloads(first.situation(), first.databases()))
                    .run(
                            members(
                                    first,
                                    open.stream()
                                            .filter(node -> !history.hasRun(node))
                                            .map(DrainNode::name)
                                            .toList(),
                                    open.stream()
                                            .anyMatch(node -> !node.hold().members().isEmpty())),
                            open.stream().filter(history::hasRun).toList());
            waits.awaitStatus(first, names);
            finish(names);
            disks.awaitReports(first.situation().view());
        }
        // PlacementRepair may have left its annotation on any node.
        cluster.nodes().values().stream()
                .filter(node -> !node.isInWave() && !node.hold().members().isEmpty())
                .forEach(node -> wave.add(node.name()));
        return options.has(Flag.SKIP_RECOVERY)
                ? recover(List.copyOf(wave), List.of(), VolumeBaseline.NONE)
                : recover(
                        List.copyOf(wave),
                        before,
                        VolumeBaseline.during(first.situation().view(), wave, options.replaces()));
    }

    /**
     * Takes one wave after the other, until no node remains, and returns the state after the last.
     */
    private Questions waves(Questions first) throws CommandFailed {
        Questions state = first;
        BlockedNodes blocked = new BlockedNodes(context, selected, remaining);
        while (true) {
            ClusterView view = state.situation().view();
            List<String> gone = remaining.stream().filter(name -> view.nodeId(name) < 0).toList();
            progress.about(Event.note, gone, "Deleted meanwhile: %s");
            gone.forEach(remaining::remove);
            if (options.replaces()) {
                disks.check(
                        view, selected.stream().filter(name -> !remaining.contains(name)).toList());
            }
            if (remaining.isEmpty()) {
                return state;
            }
            NextWave next = NextWave.of(context, state, List.copyOf(remaining));
            blocked.observe(next);
            if (next.nodes().isEmpty()) {
                blocked.await(next, view);
                state = context.look(about(List.of()));
            } else {
                state = wave(state, next);
                blocked.reset();
            }
        }
    }

    /** Takes one wave, and returns the state after its databases have recovered. */
    private Questions wave(Questions state, NextWave next) throws CommandFailed {
        List<String> nodes = next.nodes();
        WaveApproval approval =
                new WaveApproval(context, state, next.prepared().isPresent() ? List.of() : nodes);
        List<RoleBaseline> before = RoleBaseline.of(state, Set.copyOf(nodes));
        Map<String, Long> open = waits.openNodes();
        record(nodes, before);
        int after = remaining.size() - nodes.size();
        progress.wave(
                nodes,
                after == 0 ? " (the last)" : " (" + Wording.count(after, "node") + " after it)");
        next.prepared().ifPresent(it -> progress.say(Event.note, nodes, it.how(nodes.getFirst())));
        next.warnings().stream()
                .filter(warning -> !earlyWarnings.contains(warning))
                .forEach(warning -> progress.say(Event.note, nodes, "Warning: " + warning));
        new Wave(
                        context,
                        replicas,
                        approval,
                        new StatelessWorkloads(state.situation(), state.databases()))
                .run(
                        members(
                                state,
                                nodes,
                                next.prepared().stream()
                                        .allMatch(it -> it.turns().moved().isEmpty())),
                        List.of());
        waits.awaitStatus(state, nodes);
        finish(nodes);
        if (options.replaces()) {
            waits.awaitReplacements(open);
        }
        return recover(
                nodes, before, VolumeBaseline.before(state.situation().view(), Set.copyOf(nodes)));
    }

    private void finish(List<String> nodes) {
        nodes.forEach(remaining::remove);
        finished += nodes.size();
        progress.say(
                Event.note,
                nodes,
                "%d of %d done".formatted(selected.size() - remaining.size(), selected.size()));
    }

    /**
     * Returns, by node, the pods that are to stay in that node's zone and rack while it is down.
     * Only those of an enforced policy can be held there.
     *
     * @param wait false if they leave in turn, so that each must run again before the node is empty
     */
    private static NavigableMap<String, List<String>> members(
            Questions state, List<String> nodes, boolean wait) {
        NavigableMap<String, List<String>> members = new TreeMap<>();
        ClusterView view = state.databases().view();
        for (String node : nodes) {
            members.put(
                    node,
                    view.podsOn(node).stream()
                            .filter(pod ->
                                    wait
                                            && !DrainedPods.staysOnNode(pod)
                                            && !GuardedRoles.enforcing(view, pod).isEmpty())
                            .map(PodState::key)
                            .sorted()
                            .toList());
        }
        return members;
    }

    /**
     * Waits for the databases and volumes of a wave, restores their spread, and returns the state
     * after that.
     */
    private Questions recover(List<String> nodes, List<RoleBaseline> before, VolumeBaseline volumes)
            throws CommandFailed {
        Predicate<PodState> about = about(before);
        Questions state = new WaveRecovery(context, before, volumes, about).await(nodes);
        for (RoleBaseline role : before) {
            state = new PlacementRepair(context, role, about).run(state);
        }
        WaveRecovery.tellResult(progress, nodes, before, state.databases().view());
        record(List.of(), List.of());
        return state;
    }

    /**
     * Returns a test for the pods whose databases {@code --ask} asks: those on the remaining nodes,
     * and the members of the last wave.
     */
    private Predicate<PodState> about(List<RoleBaseline> before) {
        Set<String> members = new HashSet<>();
        before.forEach(role ->
                role.places().keySet().forEach(name -> members.add(role.namespace() + "/" + name)));
        return pod ->
                members.contains(pod.key()) || pod.node().filter(remaining::contains).isPresent();
    }

    /**
     * Writes the current wave into the journal, with the databases as they were before it. An empty
     * wave means that none is open.
     */
    private void record(List<String> wave, List<RoleBaseline> before) throws CommandFailed {
        List<DrainJournal.Entry> entries = new ArrayList<>(history.kept(selected));
        entries.add(
                new DrainJournal.Entry(
                        options.run(),
                        cluster.now(),
                        history.newest(),
                        wave,
                        before,
                        remaining.isEmpty() && wave.isEmpty()));
        context.journal().write(entries);
    }
}

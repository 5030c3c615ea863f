package dev.holdfast.operations.drain;

import dev.holdfast.cluster.object.DrainLease;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.volume.WipedNode;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.PodRef;
import dev.holdfast.operations.longhorn.LonghornApi;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.NodeState.Drained;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.PodMounts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose time passes only in pauses. Its pods start again where the engine and their
 * volumes allow it, and the command reboots its node five seconds after it has ended.
 */
final class FakeCluster implements DrainCluster, DrainJournal, NodeCommands {
    /** Ends a drain as a kill does: nothing is cleaned up. */
    static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    final SmallCluster state;
    final Map<String, DrainNode> nodes = new ConcurrentHashMap<>();

    /** The nodes for which the command was started, in order. */
    final List<String> commands = new ArrayList<>();

    final List<String> reboots = new ArrayList<>();
    final List<String> evictions = new ArrayList<>();

    final Set<String> silent = new HashSet<>();
    List<Entry> entries = List.of();
    Optional<List<WipedNode>> wiped = Optional.of(List.of());
    List<Preset> presets = List.of();
    Function<PodState, Optional<String>> guard = _ -> Optional.empty();
    Function<String, Optional<Ending>> command =
            node -> {
                after(5, () -> reboot(node));
                return ends(0);
            };

    /** Whether the scheduler takes the first node that it may, and not the emptiest zone. */
    boolean stubborn;

    /** Whether it follows Holdfast's scores. */
    boolean scores;

    /** Whether another drain holds the journal. */
    boolean takenOver;

    /** The pods whose eviction a webhook forbids. */
    final Set<String> forbidden = new HashSet<>();

    /** The pods that start again on their node at once. */
    final Set<String> tolerant = new HashSet<>();

    /** Is called with what a drain writes to the journal. */
    Consumer<List<Entry>> onWrite = _ -> {};

    /** Is called when a drain reads members and copies again. */
    Consumer<AffectedData> onConfirm = _ -> {};

    /** Is called for each second that passes. */
    Runnable onSecond = () -> {};

    DisruptionBudgets budgets = DisruptionBudgets.NONE;

    /** Null without Longhorn. */
    @Nullable LonghornApi longhorn;

    /** How many more writes succeed. */
    int writes = Integer.MAX_VALUE;

    /** The most zones that had a member down at one time. */
    int zonesDown;

    private final Map<String, String> zoneOf = new HashMap<>();
    private final TreeMap<Instant, List<Runnable>> timers = new TreeMap<>();
    private Instant now = Answers.NOW;
    private int uids;

    FakeCluster(SmallCluster state) {
        this.state = state;
        state.view().nodes().forEach(node -> add(node.name()));
        for (PodState pod : all()) {
            state.change(
                    pod.name(),
                    it -> {
                        it.uid = "uid-" + uids++;
                        it.readySince = now.getEpochSecond() - 3600;
                    });
            pod.node().ifPresent(node -> zoneOf.put(pod.name(), node.substring(0, 1)));
        }
    }

    static Optional<Ending> ends(int code) {
        return Optional.of(
                new Ending(
                        code == 0 ? Optional.empty() : Optional.of("failed with exit code " + code),
                        false));
    }

    void add(String name) {
        put(
                new DrainNode(
                        name,
                        name.substring(0, 1),
                        now,
                        new DrainNode.Life("uid-" + uids++, "boot", "t"),
                        true,
                        0,
                        0,
                        false,
                        false,
                        Optional.empty(),
                        Drained.NOBODY));
    }

    void delete(String name) {
        nodes.remove(name);
        state.put(new Change.NodeGone(name));
    }

    private void put(DrainNode node) {
        nodes.put(node.name(), node);
        NodeState next =
                NodeState.ready(node.name(), SmallCluster.labels(node.name())).with(node.hold());
        next = node.ready() ? next : next.notReady(now.getEpochSecond());
        state.put(new Change.NodePut(node.unschedulable() ? next.cordonedAt(0) : next));
    }

    DrainNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private void set(String name, String boot, boolean ready, boolean cordoned, boolean byOthers) {
        DrainNode was = node(name);
        put(
                new DrainNode(
                        name,
                        was.zone(),
                        was.created(),
                        new DrainNode.Life(was.life().uid(), boot, "t"),
                        ready,
                        was.outages(),
                        was.attached(),
                        cordoned,
                        byOthers,
                        was.mark(),
                        was.hold()));
    }

    void cordon(String name) {
        set(name, node(name).life().boot(), node(name).ready(), true, true);
    }

    void uncordon(String name) {
        set(name, node(name).life().boot(), node(name).ready(), false, false);
    }

    void power(String name, boolean on) {
        DrainNode was = node(name);
        set(
                name,
                on ? "boot-" + uids++ : was.life().boot(),
                on,
                was.unschedulable(),
                was.othersCordon());
    }

    /** Fails the test if the node takes pods. */
    void reboot(String name) {
        if (!node(name).unschedulable()
                || !pods(name).stream().allMatch(DrainedPods::staysOnNode)) {
            throw new AssertionError(name + " went down while it was in use");
        }
        reboots.add(name);
        power(name, false);
        after(10, () -> power(name, true));
    }

    void after(int seconds, Runnable event) {
        timers.computeIfAbsent(now.plusSeconds(seconds), _ -> new ArrayList<>()).add(event);
    }

    List<String> cordoned() {
        return nodes.values().stream()
                .filter(DrainNode::unschedulable)
                .map(DrainNode::name)
                .sorted()
                .toList();
    }

    /** For example {@code abc}: the zones of the members, in the order of their names. */
    String zones() {
        return all().stream()
                .map(pod -> pod.node().orElse("-").substring(0, 1))
                .collect(Collectors.joining());
    }

    Duration elapsed() {
        return Duration.between(Answers.NOW, now);
    }

    private List<PodState> all() {
        return state.view().pods("ns").stream()
                .sorted(Comparator.comparing(PodState::name))
                .toList();
    }

    @Override
    public synchronized Instant now() {
        return now;
    }

    @Override
    public synchronized void pause(Duration time) {
        Instant end = now.plus(Collections.max(List.of(time, Duration.ofSeconds(1))));
        while (now.getEpochSecond() < end.getEpochSecond()) {
            now = now.plusSeconds(1);
            onSecond.run();
        }
        now = end;
        if (elapsed().toDays() > 400) {
            throw new AssertionError("the drain hangs");
        }
        while (!timers.isEmpty() && !timers.firstKey().isAfter(now)) {
            timers.pollFirstEntry().getValue().forEach(Runnable::run);
        }
        all().stream().filter(PodState::isPending).forEach(this::schedule);
    }

    private void schedule(PodState pod) {
        ClusterView view = state.view();
        PlacementDecision decision = Placement.decide(view, pod, now);
        Comparator<String> byScore =
                (one, other) ->
                        scores
                                ? decision.scorer().compare(view.nodeId(other), view.nodeId(one))
                                : 0;
        Comparator<String> emptiest =
                Comparator.comparingLong((String node) ->
                                zones().chars().filter(zone -> zone == node.charAt(0)).count())
                        .thenComparingInt(node -> pods(node).size());
        view.nodes().stream()
                .filter(node ->
                        node.ready()
                                && node.schedulable()
                                && UsableNodes.attaches(view, pod, node)
                                && pod.constraints().affinity().matches(node))
                .map(NodeState::name)
                .filter(node ->
                        !(decision instanceof PlacementDecision.ScoresAndRefusals)
                                || decision.objections().refusal(view.nodeId(node)).isEmpty())
                .min(stubborn ? Comparator.<String>reverseOrder() : byScore.thenComparing(emptiest))
                .ifPresent(node -> {
                    zoneOf.put(pod.name(), node.substring(0, 1));
                    state.change(pod.name(), it -> it.node = Optional.of(node));
                    after(
                            3,
                            () ->
                                    state.change(
                                            pod.name(),
                                            it -> {
                                                it.ready = it.node.isPresent();
                                                it.readySince = now.getEpochSecond();
                                            }));
                });
    }

    @Override
    public synchronized Questions look(Predicate<PodState> about) {
        return new Questions(
                new Situation(state.view(), presets, PresetResources.NONE, now, true, List.of())
                        .with(budgets));
    }

    @Override
    public Map<String, DrainNode> nodes() {
        return nodes;
    }

    @Override
    public synchronized ClusterView view() {
        return state.view();
    }

    @Override
    public void awaitChange(Duration limit) {
        pause(limit);
    }

    @Override
    public void confirm(AffectedData affected) {
        onConfirm.accept(affected);
    }

    @Override
    public void expire() {}

    /** Puts a member's data into an emptyDir, and leaves only its logs on its claims. */
    void giveEmptyDir(String name) {
        state.change(
                name,
                pod -> {
                    pod.needs = pod.needs.with(new PodMounts(Set.of("data"), List.of()));
                    pod.claims =
                            pod.claims.stream()
                                    .map(mount -> new PodState.Mount("logs", mount.claim()))
                                    .toList();
                });
    }

    @Override
    public Optional<DrainNode> read(String node) {
        return Optional.ofNullable(nodes.get(node));
    }

    @Override
    public List<PodState> readPods(String node) {
        return pods(node);
    }

    @Override
    public synchronized Optional<String> heartbeat(String node) {
        return Optional.of(
                (silent.contains(node)
                                ? Answers.NOW.minusSeconds(25)
                                : now.minusSeconds(now.getEpochSecond() % 10)
                                        .truncatedTo(ChronoUnit.SECONDS))
                        .toString());
    }

    synchronized void count() {
        if (writes-- <= 0) {
            throw new Crash();
        }
    }

    @Override
    public synchronized Optional<DrainNode> change(String name, UnaryOperator<DrainNode> change) {
        count();
        read(name).map(change).ifPresent(this::put);
        return read(name);
    }

    @Override
    public synchronized Optional<String> evict(PodRef ref) throws CommandFailed {
        count();
        PodState pod = state.view().pod(ref.namespace(), ref.name());
        if (pod == null || !pod.uid().equals(ref.uid())) {
            return Optional.empty();
        }

        if (forbidden.contains(pod.name())) {
            throw new CommandFailed(ExitCode.UNAVAILABLE, pod.key() + " cannot be evicted");
        }
        Optional<String> refusal = guard.apply(pod);
        if (refusal.isEmpty() && !pod.namespace().equals("ns")) {
            evictions.add(pod.name());
            state.put(new Change.PodGone(pod.namespace(), pod.name()));
        } else if (refusal.isEmpty() && !node(pod.node().orElseThrow()).ready()) {
            evictions.add(pod.name());
            state.change(pod.name(), it -> it.terminating = true);
        } else if (refusal.isEmpty()) {
            evictions.add(pod.name());
            state.change(
                    pod.name(),
                    it -> {
                        it.uid = "uid-" + uids++;
                        it.node = it.node.filter(_ -> tolerant.contains(pod.name()));
                        it.ready = false;
                        it.created = now.getEpochSecond();
                    });
            if (pod.owner().isEmpty()) {
                state.put(new Change.PodGone("ns", pod.name()));
            }
            long zones =
                    all().stream()
                            .filter(each -> !each.ready())
                            .map(each -> zoneOf.get(each.name()))
                            .distinct()
                            .count();
            zonesDown = Math.max(zonesDown, (int) zones);
        }
        return refusal;
    }

    @Override
    public List<Entry> entries() {
        return entries;
    }

    @Override
    public synchronized void write(List<Entry> next) {
        count();
        entries = LeaseJournal.decode(DrainLease.encode(next));
        onWrite.accept(entries);
    }

    @Override
    public Optional<List<WipedNode>> wiped() {
        return wiped;
    }

    @Override
    public synchronized void remember(List<WipedNode> next) {
        count();
        wiped = DrainLease.decode(DrainLease.encode(next), WipedNode[].class);
    }

    @Override
    public void confirm() throws CommandFailed {
        if (takenOver) {
            throw new CommandFailed(ExitCode.NO, "another drain has taken over");
        }
    }

    @Override
    public Started start(String node) {
        count();
        commands.add(node);
        Optional<Ending> ending = command.apply(node);
        return new Started() {
            @Override
            public Optional<Ending> ending() {
                return ending;
            }

            @Override
            public void kill() {
                commands.add("killed " + node);
            }
        };
    }

    /** Sets how many volumes are attached to a node. */
    void attach(String name, int volumes) {
        DrainNode was = node(name);
        put(
                new DrainNode(
                        name,
                        was.zone(),
                        was.created(),
                        was.life(),
                        was.ready(),
                        was.outages(),
                        volumes,
                        was.unschedulable(),
                        was.othersCordon(),
                        was.mark(),
                        was.hold()));
    }
}

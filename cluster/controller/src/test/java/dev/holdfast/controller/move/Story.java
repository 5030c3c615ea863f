package dev.holdfast.controller.move;

import static java.util.Objects.requireNonNull;

import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.controller.event.MoveEventWriter;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.controller.status.MoveNotes.Note;
import dev.holdfast.placement.NodeFilter;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.VolumeState;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A cluster with one policy, a leader that moves its members, and stand-ins for the API server, the
 * status writer, a StatefulSet controller and kube-scheduler. A node's first letter is its zone.
 */
final class Story implements MoveApi {
    static final String KEY = "db/db";
    private static final Instant START = Instant.parse("2026-01-02T03:00:00Z");
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final long CPU = 1_000;
    private static final long MEMBERS_OF_A_NODE = 4;

    final List<String> events = new ArrayList<>();
    final List<Eviction> evictions = new ArrayList<>();

    /** The Events about pods, with their times. */
    final List<PodEvent> podEvents = new ArrayList<>();

    /** Nodes that pods of other namespaces fill. */
    final Set<String> full = new HashSet<>();

    /** The pods of an operator, which the view lacks. */
    List<PodState> operator = List.of();

    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    ClusterView view = ClusterView.EMPTY;
    String name = "db";
    long seconds;
    Schedulers schedulers = Schedulers.of("");
    int requests;
    boolean drains;
    boolean rollsOut;
    boolean hooksWork = true;
    boolean writesStatus = true;
    boolean schedules = true;
    boolean losesReply;
    boolean writesEvents = true;

    /** A webhook denies each real eviction, as Strimzi's Drain Cleaner does. */
    boolean denies;

    /** Counts for the next leader. */
    Optional<MoveWindow> window = Optional.empty();

    Function<PodState, Optional<String>> budget = _ -> Optional.empty();

    /** Whether {@link #scheduler} gets the nodes with the best scores first. */
    boolean followsScores;

    /** Chooses among the nodes that the policy allows. */
    Function<List<String>, String> scheduler = List::getFirst;

    /** Told before each eviction. */
    Consumer<PodState> beforeEviction = _ -> {};

    Optional<MoveBackStatus> stored = Optional.empty();
    private MoveNotes notes = new MoveNotes();
    private MovesBack leader = started();
    private ClusterView told = ClusterView.EMPTY;
    private long generation;
    private int uids;

    record Eviction(String pod, long second) {}

    record PodEvent(MoveEventWriter.Kind kind, String pod, long second) {}

    Story(String... nodes) {
        for (String name : nodes) {
            put(new Change.NodePut(healthy(name)));
        }
    }

    private MovesBack started() {
        return new MovesBack(
                this,
                PresetResources.NONE,
                notes,
                new MoveTimes(window, 1),
                this::write,
                registry,
                () -> schedulers,
                () -> true,
                () -> seconds * 1_000_000_000,
                this::now);
    }

    private boolean write(MoveEventWriter.Event event) {
        if (writesEvents && event.podUid().isPresent()) {
            podEvents.add(new PodEvent(event.kind(), event.name(), seconds));
        } else if (writesEvents) {
            events.add(
                    (event.kind() == MoveEventWriter.Kind.MoveMissed ? "missed: " : "")
                            + event.note());
        }
        return writesEvents;
    }

    /** Another process leads, which knows nothing but the status. */
    void restart() {
        notes = new MoveNotes();
        registry = new SimpleMeterRegistry();
        leader = started();
        told = ClusterView.EMPTY;
    }

    /** This instance follows for a moment, and then leads. */
    void reelect() {
        leader.standBy(view);
        notes.clear();
    }

    Instant now() {
        return START.plusSeconds(seconds);
    }

    void put(Change change) {
        view = view.apply(change);
    }

    /** With this start of a spec, and one role. */
    void policy(String spec, String role) {
        String text =
                """
                {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy,
                 metadata: {name: %s, namespace: db, generation: %d},
                 spec: {%s, selector: {matchLabels: {app: db}}, roles: [{%s}]}}
                """
                        .formatted(name, ++generation, spec, role);
        DecodedPolicy decoded = PolicyDecoder.decode(new YAMLMapper().readValue(text, Map.class));
        put(new Change.PolicyPut(((DecodedPolicy.Ok) decoded).policy()));
    }

    /** Makes the policy one that the leader has generated. */
    void generated() {
        put(
                new Change.PolicyPut(
                        members()
                                .policy()
                                .withGeneratedState(
                                        new GeneratedState(
                                                "etcd",
                                                "",
                                                List.of(),
                                                Optional.empty(),
                                                List.of(),
                                                List.of()))));
    }

    void edit(String name, Consumer<PodState.Fields> change) {
        put(new Change.PodPut(requireNonNull(view.pod("db", name)).with(change)));
    }

    PolicyMembers members() {
        return requireNonNull(view.policy("db", name));
    }

    /** A member whose volume every node can attach. */
    void member(String name, String shard, String node) {
        put(
                new Change.VolumePut(
                        new VolumeState(
                                name, NodeAffinity.ANYWHERE, new Copies.Elsewhere("a filer"), "")));
        put(
                new Change.ClaimPut(
                        new ClaimState(
                                "db", name, Map.of(), Optional.of(name), Optional.empty(), false)));
        PodState pod =
                PodState.pending("db", name)
                        .with(fields -> {
                            fields.uid = "uid-" + uids++;
                            fields.labels = Map.of("app", "db", "shard", shard);
                            fields.owner = Optional.of(new PodState.Owner("StatefulSet", "db"));
                            fields.claims = List.of(new PodState.Mount("data", name));
                            fields.needs =
                                    new PodNeeds(Map.of("cpu", CPU), List.of(), List.of(), false);
                        });
        put(new Change.PodPut(pod.runningOn(node)));
    }

    /** Gives a member's volume current copies on these nodes, and on no others. */
    void copies(String member, List<String> nodes) {
        List<Copy> copies = nodes.stream().map(node -> new Copy(node, Copy.State.Current)).toList();
        put(
                new Change.VolumePut(
                        requireNonNull(view.volume(member))
                                .withCopies(
                                        new Copies.Listed(
                                                copies,
                                                copies.size(),
                                                Amount.Word.One,
                                                "storage"))));
    }

    /** Gives the namespace the locality label. */
    void prefersCopies() {
        put(new Change.LocalityPut("db", Optional.of(DataLocality.Mode.Preferred)));
    }

    /** Members db-0, db-1 and so on. */
    void members(List<String> nodes) {
        IntStream.range(0, nodes.size()).forEach(i -> member("db-" + i, "one", nodes.get(i)));
    }

    List<PodState> pods() {
        return view.pods("db").stream().sorted(Comparator.comparing(PodState::name)).toList();
    }

    List<NodeState> nodes() {
        return IntStream.range(0, view.nodeBound())
                .mapToObj(id -> requireNonNull(view.node(id)))
                .toList();
    }

    static NodeState healthy(String name) {
        return new NodeState(
                name,
                Map.of(ZONE, name.substring(0, 1)),
                true,
                0,
                true,
                List.of(),
                Map.of("cpu", MEMBERS_OF_A_NODE * CPU),
                List.of());
    }

    /** Changes the nodes whose names begin so. */
    void change(String prefix, UnaryOperator<NodeState> how) {
        nodes().stream()
                .filter(node -> node.name().startsWith(prefix))
                .forEach(node -> put(new Change.NodePut(how.apply(node))));
    }

    /** The nodes are dead and fenced, so their pods are recreated. */
    void lose(String prefix) {
        change(prefix, node -> node.notReady(1));
        pods().stream()
                .filter(pod -> pod.node().filter(node -> node.startsWith(prefix)).isPresent())
                .forEach(this::remake);
    }

    void heal(String prefix) {
        change(prefix, node -> healthy(node.name()));
    }

    void remake(PodState pod) {
        put(
                new Change.PodPut(
                        pod.madeAnew()
                                .with(fields -> {
                                    fields.uid = "uid-" + uids++;
                                    fields.created = now().getEpochSecond();
                                })));
    }

    boolean holds() {
        return Survival.goals(view, members(), 0).stream()
                .allMatch(goal -> goal.result() == Result.HOLD);
    }

    Note note() {
        return notes.of(KEY).orElseThrow();
    }

    /** Lets time pass in steps of five seconds. */
    void run(long duration) {
        for (long end = seconds + duration; seconds < end; seconds += 5) {
            writeStatus();
            if (!told.equals(view)) {
                leader.changed(new Changed(told, view, Set.of(), Set.of("db"), Set.of()));
                told = view;
            }
            leader.lead(view);
            pods().forEach(this::start);
        }
    }

    private void writeStatus() {
        if (writesStatus) {
            stored = notes.of(KEY).map(Note::history).or(() -> stored);
        }
        Condition.Status hooks = hooksWork ? Condition.Status.True : Condition.Status.False;
        Optional<String> none = Optional.empty();
        List<Condition> conditions =
                List.of(
                        new Condition("AdmissionReady", hooks, Optional.empty(), "", "", ""),
                        new Condition("Ready", hooks, Optional.empty(), "", "", ""));
        notes.stored(
                KEY,
                Optional.of(
                        new PolicyStatus(
                                generation,
                                none,
                                Optional.empty(),
                                none,
                                none,
                                none,
                                none,
                                List.of(),
                                conditions,
                                List.of(),
                                stored)));
    }

    /** A pod takes one step to get a node, and one more to turn Ready. */
    private void start(PodState pod) {
        if (pod.isPending() && schedules) {
            int[] offered =
                    nodes().stream()
                            .filter(node ->
                                    node.ready() && node.schedulable() && hasRoom(node.name()))
                            .mapToInt(node -> view.nodeId(node.name()))
                            .toArray();
            byte[] verdicts = new byte[offered.length];
            PlacementDecision decision = Placement.decide(view, pod, now());
            decision.objections().verdicts(offered, verdicts);
            List<String> allowed =
                    IntStream.range(0, offered.length)
                            .filter(i -> verdicts[i] == NodeFilter.ALLOWED)
                            .mapToObj(i -> offered[i])
                            .sorted((one, other) ->
                                    followsScores ? decision.scorer().compare(other, one) : 0)
                            .map(id -> requireNonNull(view.node(id)).name())
                            .toList();
            if (!allowed.isEmpty()) {
                put(
                        new Change.PodPut(
                                pod.with(fields ->
                                        fields.node = Optional.of(scheduler.apply(allowed)))));
            }
        } else if (pod.node().isPresent() && !pod.ready()) {
            put(
                    new Change.PodPut(
                            pod.with(fields -> {
                                fields.ready = true;
                                fields.readySince = now().getEpochSecond();
                            })));
        }
    }

    private long used(String node) {
        return full.contains(node)
                ? MEMBERS_OF_A_NODE
                : pods().stream().filter(pod -> pod.node().equals(Optional.of(node))).count();
    }

    private boolean hasRoom(String node) {
        return used(node) < MEMBERS_OF_A_NODE;
    }

    @Override
    public List<PodState> podsWith(Map<String, String> labels) {
        requests++;
        return operator;
    }

    @Override
    public List<PodState> podsOn(String node) {
        requests++;
        return full.contains(node)
                ? List.of(
                        PodState.pending("other", "large")
                                .runningOn(node)
                                .with(pod ->
                                        pod.needs =
                                                new PodNeeds(
                                                        Map.of("cpu", MEMBERS_OF_A_NODE * CPU),
                                                        List.of(),
                                                        List.of(),
                                                        false)))
                : List.of();
    }

    @Override
    public boolean rollsOut(String namespace, String statefulSet) {
        requests++;
        return rollsOut;
    }

    @Override
    public boolean drains(Instant now) {
        requests++;
        return drains;
    }

    @Override
    public Optional<String> evict(PodState pod, boolean dryRun) {
        requests++;
        Optional<String> refusal = budget.apply(pod);
        if (refusal.isEmpty() && !dryRun) {
            beforeEviction.accept(pod);
            evictions.add(new Eviction(pod.name(), seconds));
            if (denies) {
                return Optional.of(
                        "admission webhook \"cleaner.example.org\" denied the request: the operator rolls it");
            }
            remake(pod);
            if (losesReply) {
                throw new KubernetesClientException("timeout");
            }
        }
        return refusal;
    }
}

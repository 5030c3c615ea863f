package dev.holdfast.dryrun.drain;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.eviction.storage.JointDrain;
import dev.holdfast.eviction.storage.NodeDrain;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.eviction.volume.CopyMoves;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copy;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.Simulation;
import dev.holdfast.whatif.Successors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether some nodes may be drained or replaced now. {@code drain-check}, {@code waves},
 * {@code plan --drain} and {@code drain} all ask here, so they agree.
 *
 * <p>It checks, in the order of {@link Kind}: the databases and volume copies on the nodes, what
 * could not be read, and whether the evicted pods can start again. Creating an instance looks at
 * every volume, so reuse it for many nodes. Not thread-safe.
 */
public final class DrainAssessor {
    private final Situation situation;
    private final Databases databases;
    private final ClusterView view;
    private final boolean replace;
    private final Function<ClusterView, StorageDrain> storageDrains;
    private final StorageDrain storage;
    private final NodePods pods;
    private final UnknownNodes unknown;
    private final BudgetHolds holds;

    private final Simulation.Surroundings surroundings;
    private final Successors successors;
    private final StoppedApplications applications;
    private final Map<List<String>, SortedMap<String, PodOutcome>> simulated = new HashMap<>();
    private @Nullable JointDrain none;
    private @Nullable Set<String> givingUpCopies;
    private @Nullable List<VolumeRepair> rebuilding;

    /**
     * Whether all pods of some nodes may be evicted at once, now.
     *
     * @param answer with the reasons of all kinds
     */
    public record Verdict(Kind kind, EvictionAnswer answer) {}

    /** Why the nodes may not go. The first kind that applies is reported. */
    public enum Kind {
        /** A database or a volume would suffer, or may. */
        DATA_AT_RISK,
        /** Something about these nodes was not read. */
        NODES_UNREAD,
        /** Something was not read that may concern any node. */
        CLUSTER_UNREAD,
        /** The data is safe, but an evicted pod would not start again. */
        POD_STAYS_PENDING,
        ALLOWED
    }

    /**
     * Creates an assessor that considers all volumes.
     *
     * @param replace whether the nodes never come back, so that the data on their disks is lost
     */
    public DrainAssessor(Situation situation, Databases databases, boolean replace) {
        this(situation, databases, replace, StorageDrain::ofEverything);
    }

    /**
     * Creates an assessor that considers only some volumes.
     *
     * @param storageDrains returns the judge for the volume copies of a view
     */
    public DrainAssessor(
            Situation situation,
            Databases databases,
            boolean replace,
            Function<ClusterView, StorageDrain> storageDrains) {
        this.situation = situation;
        this.databases = databases;
        this.view = databases.view();
        this.replace = replace;
        this.storageDrains = storageDrains;
        this.storage = storageDrains.apply(view);
        this.pods = new NodePods(databases);
        this.unknown = new UnknownNodes(situation, databases);
        this.holds = new BudgetHolds(situation, databases);

        this.surroundings = situation.surroundings(view);
        this.applications = new StoppedApplications(situation, view, this::simulated);
        this.successors = new Successors(view, surroundings.getsNewNode());
    }

    /** Assesses the drain of some nodes together. */
    public Assessment of(List<String> nodes) {
        return of(
                nodes,
                nodes.stream().flatMap(node -> pods.members(node).stream()).toList(),
                _ -> true);
    }

    /**
     * Assesses the drain of some nodes, for a part of their pods.
     *
     * @param members the only members whose data is judged
     * @param about tests whether a pod's eviction is judged
     */
    public Assessment of(List<String> nodes, List<PodState> members, Predicate<PodState> about) {
        return new Assessment(nodes, members, about);
    }

    /**
     * Returns the drain of no node, as the start of a search that adds one node after the other.
     */
    public JointDrain none() {
        if (none == null) {
            none = JointDrain.none(view, storage, situation.now(), replace);
        }
        return none;
    }

    public StoppedApplications applications() {
        return applications;
    }

    public BudgetHolds holds() {
        return holds;
    }

    /**
     * Returns the replicated volumes of which a current copy is destroyed with a node, sorted by
     * name. There is none unless nodes are replaced.
     */
    public List<VolumeRepair> destroyedWith(String node) {
        return replace ? holds.operators().storage().withCurrentCopyOn(node).toList() : List.of();
    }

    /** Returns why an evicted pod would not start again, whether somebody accepts that or not. */
    Optional<Reason> staysPending(PodState pod) {
        return successors
                .staysPending(pod)
                .filter(_ ->
                        !replace
                                || !(HostData.isOnNode(view, pod)
                                        || DataVolume.allOf(view, pod).stream()
                                                .anyMatch(DataVolume::isOnOneNode)));
    }

    /** Simulates the drain of some nodes. That looks at every node for each of their members. */
    public SortedMap<String, PodOutcome> simulated(List<String> nodes) {
        return simulated.computeIfAbsent(
                nodes,
                _ ->
                        Simulation.ofDrain(
                                view,
                                nodes.stream()
                                        .map(node -> requireNonNull(view.node(node), node))
                                        .toList(),
                                surroundings,
                                situation.now()));
    }

    /** Returns what is worth saying of the pods of some drained nodes. */
    public DrainOutcomes outcomes(List<String> nodes) {
        return outcomes(simulated(nodes));
    }

    /** Returns what is worth saying of the outcomes of a simulated drain. */
    public DrainOutcomes outcomes(SortedMap<String, PodOutcome> simulated) {
        SortedMap<String, PodOutcome> notable = new TreeMap<>(simulated);
        notable.values()
                .removeIf(outcome ->
                        outcome instanceof PodOutcome.Starts
                                || outcome.equals(
                                        new PodOutcome.NotRecreated(Recreation.WITH_NODE)));
        List<PodState> evicted =
                notable.keySet().stream()
                        .map(key -> key.split("/", 2))
                        .flatMap(key -> Stream.ofNullable(view.pod(key[0], key[1])))
                        .toList();
        return new DrainOutcomes(
                notable,
                keys(evicted, pod -> !view.policiesOf(pod).isEmpty()),
                keys(evicted, pod -> staysPending(pod).isPresent()));
    }

    private static Set<String> keys(List<PodState> pods, Predicate<PodState> test) {
        return pods.stream().filter(test).map(PodState::key).collect(Collectors.toSet());
    }

    private List<VolumeRepair> rebuilding() {
        if (rebuilding == null) {
            List<VolumeRepair> found = new ArrayList<>();
            view.forEachVolume(volume ->
                    VolumeRepair.of(view, volume)
                            .filter(VolumeRepair::isRebuilding)
                            .ifPresent(found::add));
            rebuilding = found;
        }
        return rebuilding;
    }

    StorageDrain copies() {
        return storage;
    }

    /** The findings about one set of nodes. Each is computed when it is first asked for. */
    public final class Assessment {
        private final List<String> nodes;
        private final List<PodState> members;
        private final Predicate<PodState> about;
        private @Nullable Verdict verdict;
        private @Nullable DrainSteps steps;

        private Assessment(List<String> nodes, List<PodState> members, Predicate<PodState> about) {
            this.about = about;
            this.nodes = nodes;
            this.members = members;
        }

        public Verdict verdict() {
            if (verdict == null) {
                verdict =
                        given(
                                nodes.size() == 1 && replace
                                        ? none().with(nodes, members).answer()
                                        : NodeDrain.together(
                                                view,
                                                its ->
                                                        its == view
                                                                ? storage
                                                                : storageDrains.apply(its),
                                                nodes,
                                                members,
                                                situation.now(),
                                                replace));
            }
            return verdict;
        }

        /** Returns the verdict for a search that judges the data itself, with {@link #none}. */
        public Verdict ifDataIsSafe() {
            return given(EvictionAnswer.ALLOWED);
        }

        private Verdict given(EvictionAnswer data) {
            List<Verdict> parts =
                    List.of(
                            new Verdict(
                                    Kind.DATA_AT_RISK,
                                    data.withReasons(this::withoutUncordonOfOwn)
                                            .and(lastCopies(data))),
                            new Verdict(
                                    Kind.NODES_UNREAD,
                                    unknown.onlyOf(nodes)
                                            .and(
                                                    data.allowed()
                                                            ? ofUnreadObjects()
                                                            : EvictionAnswer.ALLOWED)),
                            new Verdict(Kind.CLUSTER_UNREAD, unknown.of(List.of())),
                            new Verdict(
                                    Kind.POD_STAYS_PENDING, ofSuccessors().and(ofOutages(data))));
            return new Verdict(
                    parts.stream()
                            .filter(part -> !part.answer.allowed())
                            .findFirst()
                            .map(Verdict::kind)
                            .orElse(Kind.ALLOWED),
                    EvictionAnswer.ofAll(parts.stream().map(Verdict::answer).toList()));
        }

        private EvictionAnswer ofUnreadObjects() {
            return new UnreadMembers(view, situation.now())
                    .of(
                            members,
                            nodes.stream()
                                    .flatMap(node -> storage.neededBy(node).stream())
                                    .toList(),
                            replace);
        }

        /** The drain itself cordons its nodes, so to uncordon one of them is no way out. */
        private Reason withoutUncordonOfOwn(Reason reason) {
            return new Reason(
                    reason.code(),
                    reason.message(),
                    reason.field(),
                    reason.remedies().stream()
                            .map(remedy ->
                                    remedy instanceof Remedy.Uncordon(String node)
                                                    && nodes.contains(node)
                                            ? new Remedy.InWords(
                                                    "drain the nodes one after the other, and uncordon each before the next")
                                            : remedy)
                            .distinct()
                            .toList());
        }

        /**
         * Warns of the volumes that have lost a copy already, and would be left with one. For
         * replaced nodes, {@link #redundancyWarnings} covers those volumes.
         */
        private EvictionAnswer lastCopies(EvictionAnswer data) {
            List<VolumeRepair> volumes =
                    replace || !data.allowed()
                            ? List.of()
                            : rebuilding().stream()
                                    .filter(volume ->
                                            volume.listed().serving().anyMatch(nodes::contains)
                                                    && volume.listed()
                                                                    .serving()
                                                                    .filter(host ->
                                                                            !nodes.contains(host)
                                                                                    && volume.listed()
                                                                                            .runs(
                                                                                                    view,
                                                                                                    host))
                                                                    .count()
                                                            == 1)
                                    .toList();
            List<String> claims = volumes.stream().map(VolumeRepair::subject).sorted().toList();
            List<String> targets =
                    volumes.stream()
                            .flatMap(volume -> volume.listed().copies().stream())
                            .filter(copy -> copy.state() == Copy.State.Rebuilding)
                            .map(Copy::node)
                            .distinct()
                            .sorted()
                            .toList();
            return claims.isEmpty()
                    ? EvictionAnswer.ALLOWED
                    : EvictionAnswer.warning(
                            List.of(
                                    "%s would have only one current copy until its rebuild ends on %s"
                                            .formatted(
                                                    Wording.names(claims),
                                                    Wording.names(targets))));
        }

        private EvictionAnswer ofSuccessors() {
            return EvictionAnswer.ofAll(
                    concernedPods().stream()
                            .flatMap(pod ->
                                    staysPending(pod)
                                            .map(why ->
                                                    situation.mayBeDown(view, pod)
                                                            ? EvictionAnswer.warning(
                                                                    List.of(why.message()))
                                                            : new EvictionAnswer(
                                                                    EvictionResult.REFUSED,
                                                                    List.of(why),
                                                                    List.of()))
                                            .stream())
                            .toList());
        }

        private EvictionAnswer ofOutages(EvictionAnswer data) {
            return !data.allowed() || data.outages().isEmpty()
                    ? EvictionAnswer.ALLOWED
                    : EvictionAnswer.ofAll(
                            members.stream()
                                    .filter(about)
                                    .filter(pod -> staysPending(pod).isEmpty())
                                    .map(pod -> applications.of(pod, nodes))
                                    .toList());
        }

        private List<PodState> concernedPods() {
            return nodes.stream().flatMap(node -> pods.on(node).stream()).filter(about).toList();
        }

        /**
         * Returns whether {@code holdfast drain} can get past {@link Kind#DATA_AT_RISK} by taking
         * pods or nodes one after the other.
         */
        boolean mayGoInSteps() {
            return nodes.size() == 1
                    ? ofSuccessors().allowed() && steps().help()
                    : LostCopy.lastOf(lostCopies(), replace).isEmpty()
                            && nodes.stream()
                                    .map(node -> of(List.of(node)))
                                    .allMatch(one ->
                                            one.verdict().kind == Kind.ALLOWED
                                                    || one.mayGoInSteps());
        }

        /**
         * Returns the copies of volumes that go with the nodes; absent unless they are replaced.
         */
        public Optional<ReplacedCopies> replacedCopies() {
            return replace
                    ? none().replacedCopies(nodes)
                            .map(volumes ->
                                    new ReplacedCopies(
                                            volumes,
                                            none().replacedImages(nodes),
                                            none().replacedHostPaths(nodes)))
                    : Optional.empty();
        }

        /**
         * Returns warnings about the volumes that keep only one copy, or lose several. There is
         * none unless the nodes are replaced.
         */
        public List<String> redundancyWarnings() {
            return replace
                    ? new DestroyedCopies(holds.operators().storage(), nodes).warnings()
                    : List.of();
        }

        /** Returns a warning for each database whose replica group loses disks on several nodes. */
        List<String> sharedDiskWarnings() {
            return replace && nodes.size() > 1
                    ? none().with(nodes, members).sharedDisks().stream()
                            .map(disks ->
                                    disks.text()
                                            + "; holdfast drain and holdfast waves replace such nodes in different waves")
                            .toList()
                    : List.of();
        }

        /** Returns the PodDisruptionBudgets that would hold up the evictions, the worst first. */
        public List<BudgetHold> budgets() {
            return holds.ofDrain(concernedPods());
        }

        /** The copies that nothing would rebuild, also if the nodes went one after the other. */
        public List<LostCopy> lostCopies() {
            Set<String> all = Set.copyOf(nodes);
            return nodes.stream()
                    .flatMap(node ->
                            holds.operators()
                                    .storage()
                                    .volumesOn(node)
                                    .flatMap(volume ->
                                            volume
                                                    .obstacleWithout(node, all::contains, replace)
                                                    .map(why -> new LostCopy(node, volume, why))
                                                    .stream()))
                    .toList();
        }

        /**
         * Returns what could free a single node after it is cordoned. The new places of moved
         * copies are a guess.
         */
        public DrainSteps steps() {
            if (givingUpCopies == null) {
                givingUpCopies = CopyMoves.nodesThatGiveUpCopies(view);
            }
            if (steps == null) {
                steps =
                        steps(
                                Collections.disjoint(givingUpCopies, nodes)
                                        ? List.of()
                                        : CopyMoves.afterCordon(view, Set.copyOf(nodes)));
            }
            return steps;
        }

        /**
         * Returns the members that may leave a single node ahead of the others, judged by the
         * copies that exist now.
         */
        public List<PodState> firstInTurn() {
            return steps(List.of()).turns().turns().stream().findFirst().orElse(List.of());
        }

        private DrainSteps steps(List<Change> moves) {
            if (nodes.size() > 1 || !unknown.of(nodes).and(ofUnreadObjects()).allowed()) {
                return new DrainSteps(List.of(), MembersInTurn.NO_HELP, List.of());
            }
            MembersInTurn turns =
                    MembersInTurn.of(situation, databases.with(moves), nodes.getFirst(), replace);
            Set<String> leaving =
                    turns.moved().stream().map(PodState::key).collect(Collectors.toSet());
            return new DrainSteps(
                    moves,
                    turns,
                    of(nodes, members, pod -> leaving.contains(pod.key())).budgets().stream()
                            .filter(hold -> !hold.ends())
                            .toList());
        }
    }
}

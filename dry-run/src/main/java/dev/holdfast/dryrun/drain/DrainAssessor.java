package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.CopyMoves;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.JointDrain;
import dev.holdfast.eviction.NodeDrain;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Says whether some nodes may go. {@code drain-check}, {@code waves}, {@code plan --drain} and
 * {@code drain} all ask here. Making one looks at every volume. For one thread.
 */
public final class DrainAssessor {
    private final Situation situation;
    private final Databases databases;
    private final ClusterView view;
    private final boolean replace;
    private final Function<ClusterView, StorageDrain> asked;
    private final StorageDrain copies;
    private final NodePods pods;
    private final UnknownNodes unknown;
    private final BudgetHolds holds;
    private @Nullable JointDrain none;
    private @Nullable Set<String> givingUpCopies;

    /** What the data allows. */
    public enum Verdict {
        NOW,
        AFTER_STEPS,
        BLOCKED,
        UNKNOWN
    }

    /**
     * @param replace whether the nodes never come back, so that the data on their disks is lost
     */
    public DrainAssessor(Situation situation, Databases databases, boolean replace) {
        this(situation, databases, replace, StorageDrain::ofEverything);
    }

    /**
     * @param asked says which copies of a view matter
     */
    public DrainAssessor(
            Situation situation,
            Databases databases,
            boolean replace,
            Function<ClusterView, StorageDrain> asked) {
        this.situation = situation;
        this.databases = databases;
        this.view = databases.view();
        this.replace = replace;
        this.asked = asked;
        this.copies = asked.apply(view);
        this.pods = new NodePods(databases);
        this.unknown = new UnknownNodes(situation, databases);
        this.holds = new BudgetHolds(situation, databases);
    }

    /** About nodes of the view that go together. */
    public Assessment of(List<String> nodes) {
        return of(nodes, nodes.stream().flatMap(node -> pods.members(node).stream()).toList());
    }

    /** The same for only these of their members. */
    public Assessment of(List<String> nodes, List<PodState> members) {
        return new Assessment(nodes, members);
    }

    /** The drain of no node, for a search that adds one after the other. */
    public JointDrain none() {
        if (none == null) {
            none = JointDrain.none(view, copies, situation.now(), replace);
        }
        return none;
    }

    public BudgetHolds holds() {
        return holds;
    }

    StorageDrain copies() {
        return copies;
    }

    /** Each part is found when it is first asked for. */
    public final class Assessment {
        private final List<String> nodes;
        private final List<PodState> members;
        private @Nullable EvictionAnswer data;
        private @Nullable DrainSteps steps;

        private Assessment(List<String> nodes, List<PodState> members) {
            this.nodes = nodes;
            this.members = members;
        }

        /** Several nodes may go after steps if each may go alone. */
        public Verdict verdict() {
            if (answer().allowed()) {
                return Verdict.NOW;
            }
            boolean helps =
                    nodes.size() == 1
                            ? steps().help()
                            : LostCopy.lastOf(lostCopies(), replace).isEmpty()
                                    && nodes.stream()
                                            .allMatch(node ->
                                                    of(List.of(node))
                                                                    .verdict()
                                                                    .compareTo(Verdict.AFTER_STEPS)
                                                            <= 0);
            if (helps) {
                return Verdict.AFTER_STEPS;
            }
            return answer().result() == EvictionResult.REFUSED ? Verdict.BLOCKED : Verdict.UNKNOWN;
        }

        /** Whether all their pods may be evicted at once, now. */
        public EvictionAnswer answer() {
            return data().and(unknown.of(nodes));
        }

        /** That answer by what was read. */
        public EvictionAnswer data() {
            if (data == null) {
                data =
                        nodes.size() == 1 && replace
                                ? none().with(nodes, members).answer()
                                : NodeDrain.together(
                                        view,
                                        its -> its == view ? copies : asked.apply(its),
                                        nodes,
                                        members,
                                        situation.now(),
                                        replace);
            }
            return data;
        }

        /** Unknown if something was not read that concerns these nodes, and not all. */
        public EvictionAnswer unread() {
            return unknown.onlyOf(nodes);
        }

        /** What holds up the eviction of those of their pods that pass a test, the worst first. */
        public List<BudgetHold> budgets(Predicate<PodState> about) {
            return holds.ofDrain(
                    nodes.stream().flatMap(node -> pods.on(node).stream()).filter(about).toList());
        }

        /** The copies that nothing would rebuild, also if the nodes went one after the other. */
        public List<LostCopy> lostCopies() {
            Set<String> all = Set.copyOf(nodes);
            return nodes.stream()
                    .flatMap(node ->
                            holds.operators()
                                    .storage()
                                    .on(node)
                                    .flatMap(volume ->
                                            volume
                                                    .obstacleWithout(node, all::contains, replace)
                                                    .map(why -> new LostCopy(node, volume, why))
                                                    .stream()))
                    .toList();
        }

        /** What a cordon of the only node sets going. The places of moved copies are a guess. */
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
         * The member that may leave the only node ahead of the others, by the copies that there
         * are.
         */
        public Optional<PodState> firstInTurn() {
            return steps(List.of()).turns().moved().stream().findFirst();
        }

        private DrainSteps steps(List<Change> moves) {
            if (nodes.size() > 1 || !unknown.of(nodes).allowed()) {
                return new DrainSteps(List.of(), MembersInTurn.NO_HELP, List.of());
            }
            MembersInTurn turns =
                    MembersInTurn.of(situation, databases.with(moves), nodes.getFirst(), replace);
            Set<String> leaving =
                    turns.moved().stream().map(PodState::key).collect(Collectors.toSet());
            return new DrainSteps(
                    moves,
                    turns,
                    budgets(pod -> leaving.contains(pod.key())).stream()
                            .filter(hold -> !hold.ends())
                            .toList());
        }
    }
}

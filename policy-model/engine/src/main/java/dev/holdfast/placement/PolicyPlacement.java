package dev.holdfast.placement;

import dev.holdfast.placement.PlaceValue.GoalValue;
import dev.holdfast.policy.Goal;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Topology;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the best nodes for a member under one policy. A node is better if the database survives
 * more of the policy's goals, such as the loss of a zone, with the member there. The constructor
 * does all the work:
 *
 * <ol>
 *   <li>It sorts the nodes into {@linkplain InterchangeableNodes kinds} that are equally good. Most
 *       kinds are a node class: nodes with equal zone, rack, taints and conditions.
 *   <li>It picks one example node of each kind that {@link Exclusions} do not rule out.
 *   <li>It evaluates the goals with the member on each example, with {@link RoleValue}.
 *   <li>It ranks the kinds by the results.
 * </ol>
 *
 * <p>{@link #verdict} then refuses the nodes below a rank, and {@link #score(int)} orders them.
 */
final class PolicyPlacement {
    private static final byte FEASIBLE = Exclusions.FEASIBLE;

    /** The verdict of a kind that was not checked yet. */
    private static final byte NOT_JUDGED = -1;

    /** The cluster, with the {@link ExpectedNodes} that an autoscaler may add. */
    private final ClusterView view;

    /** Ids from this one on are of nodes that are only expected. */
    private final int firstExpectedId;

    private final PolicyMembers policy;
    private final List<RoleValue> roles = new ArrayList<>();
    private final boolean severalGroups;
    private final NodeClasses classes;
    private final VolumeRules volumes;
    private final Exclusions exclusions;
    private final InterchangeableNodes interchangeable;
    private final Kind[] kinds;
    private final Optional<Supplier<Peers.Ranking>> ranking;
    private final Optional<Instant> drainedUntil;
    private final Optional<VolumeInUse> inUse;

    /** The id of the node of {@link #inUse}; -1 for none. */
    private final int volumeNode;

    private boolean tooMuchWork;

    /** The nodes that may get another answer than the rest of their class. */
    private final BitSet exceptions;

    /** The number of different ranks among the feasible kinds. */
    private int ranks;

    /** The kind of all nodes that are infeasible whatever the other members do. */
    private static final Kind EXCLUDED = new Kind();

    /** The result for a set of interchangeable nodes, found with one example node. */
    private static final class Kind {
        private int example = -1;
        private @Nullable PlaceValue value;
        private boolean storageDown;

        /** The verdict of {@link Exclusions}. */
        private byte excluded = NOT_JUDGED;

        /** A greater rank is better for the goals. Kinds with equal values have equal ranks. */
        private int rank = -1;

        private NodeScore score = NodeScore.EXCLUDED;
    }

    /**
     * @param expected nodes that an autoscaler may add, and that the pod can wait for
     * @param roleIndices the roles whose rules the pod is placed by; not empty
     * @param now seconds since the epoch
     * @param maxWork in the unit of {@link WorkLimit}
     */
    PolicyPlacement(
            ClusterView real,
            List<NodeState> expected,
            PolicyMembers policy,
            List<Integer> roleIndices,
            PodState pod,
            long now,
            long maxWork) {
        this.view = expected.isEmpty() ? real : real.withNodes(expected);
        this.firstExpectedId = real.nodeBound();
        this.policy = policy;
        BitSet lost = PodNodes.lost(view, policy.policy(), now);
        PodNodes nodes = new PodNodes(view, policy.policy(), lost, now);
        this.classes = nodes.classes();
        for (int index : roleIndices) {
            RoleContext role = RoleContext.placing(view, policy, index, lost);
            for (OtherMembers others : OtherMembers.of(role, nodes, pod)) {
                roles.add(new RoleValue(role, nodes, pod, others));
            }
        }
        this.severalGroups = roles.size() > roleIndices.size();
        RoleContext first = roles.getFirst().role();
        this.volumes = new VolumeRules(first, pod, lost);
        OptionalInt requiredCell = DrainedMember.requiredCell(view, policy, pod, now);
        this.drainedUntil =
                view.drainedFrom(pod, now)
                        .filter(_ -> requiredCell.isPresent())
                        .map(node -> Instant.ofEpochSecond(node.drained().until()));
        this.exclusions = new Exclusions(view, roles, nodes, lost, volumes, pod, requiredCell);
        this.interchangeable = new InterchangeableNodes(classes, roles, pod);
        this.exceptions = exclusions.exceptions();
        interchangeable.occupied().forEach(exceptions::set);
        this.inUse = VolumeInUse.of(view, pod).stream().findFirst();
        this.volumeNode = inUse.map(used -> view.nodeId(used.node().name())).orElse(-1);
        inUse.ifPresent(_ -> exceptions.set(volumeNode));
        this.kinds = new Kind[interchangeable.count()];
        findExamples(true);
        // Two pending members that are tied to one zone must not both wait for the other.
        if (Arrays.stream(kinds).allMatch(kind -> kind.example < 0)
                && OtherMembers.onlyPlace(first, nodes, pod, Set.of()) != null) {
            findExamples(false);
        }
        for (Kind kind : kinds) {
            if (kind.example >= 0 && !tooMuchWork) {
                kind.value = value(kind.example, maxWork);
            }
        }
        rank();
        score();
        this.ranking = MemberRanking.of(roles.getFirst(), pod, enforced());
    }

    // --- nodes that are alike

    /** Finds one feasible node of each kind. */
    private void findExamples(boolean countsPending) {
        Arrays.setAll(kinds, _ -> new Kind());
        @Nullable BitSet matched = exclusions.matched();
        if (matched != null) {
            matched.stream().forEach(node -> example(node, countsPending));
            return;
        }
        interchangeable.occupied().forEach(node -> example(node, countsPending));
        for (int nodeClass = 0; nodeClass < classes.count(); nodeClass++) {
            int[] nodes =
                    exclusions.ofClass(nodeClass) == FEASIBLE
                            ? classes.nodes(nodeClass)
                            : new int[0];
            for (int i = 0; i < nodes.length && kinds[nodeClass].excluded == NOT_JUDGED; i++) {
                example(nodes[i], countsPending);
            }
        }
    }

    private void example(int node, boolean countsPending) {
        Kind kind = kind(node);
        if (kind != EXCLUDED && kind.excluded == NOT_JUDGED) {
            kind.excluded = exclusions.ofAlike(node, countsPending);
            @Nullable NodeState state = view.node(node);
            if (kind.excluded == FEASIBLE && state != null) {
                kind.example = node;
                kind.storageDown = volumes.lacksStorage(state);
            }
        }
    }

    private Kind kind(int node) {
        int nodeClass = classes.of(node);
        return exclusions.of(node, nodeClass) == FEASIBLE
                ? kinds[interchangeable.of(node, nodeClass)]
                : EXCLUDED;
    }

    // --- the value of places

    /** Returns the work that was done, in the unit of {@link WorkLimit}. */
    long work() {
        long work = 0;
        for (RoleValue role : roles) {
            work += role.work();
        }
        return work;
    }

    /** Estimates the further work that the scores need. */
    long rankingWork() {
        return ranking.map(peers -> peers.get().work()).orElse(0L);
    }

    /** Evaluates the goals with the pod on a node. Returns null if that exceeds the limit. */
    private @Nullable PlaceValue value(int node, long maxWork) {
        boolean split = false;
        boolean away = false;
        List<GoalValue> goals = new ArrayList<>();
        for (RoleValue role : roles) {
            split |= role.splitsRack(node);
            away |= role.isAwayFromRack(node);
            goals.addAll(role.goals(node, maxWork - work()));
        }
        tooMuchWork = work() > maxWork;
        if (tooMuchWork) {
            return null;
        }
        if (severalGroups) {
            // The order of the goals decides, not the names of the groups.
            List<Goal> order =
                    roles.stream().flatMap(role -> role.role().role().survive().stream()).toList();
            goals.sort(Comparator.comparingInt(value -> order.indexOf(value.goal())));
        }
        return new PlaceValue(split, goals, away);
    }

    private void rank() {
        List<PlaceValue> values = new ArrayList<>();
        for (Kind kind : kinds) {
            int at = kind.value == null ? 0 : Collections.binarySearch(values, kind.value);
            if (kind.value != null && at < 0) {
                values.add(~at, kind.value);
            }
        }
        ranks = values.size();
        for (Kind kind : kinds) {
            kind.rank = kind.value == null ? -1 : Collections.binarySearch(values, kind.value);
        }
    }

    private void score() {
        int weight = roles.getFirst().role().role().dataLocality().weight();
        for (Kind kind : kinds) {
            if (kind.value != null && !kind.storageDown) {
                kind.score =
                        new NodeScore(
                                (kind.rank + 1.0) / ranks,
                                Math.clamp(kind.value.leastMargin(), -1, 1),
                                MemberRanking.peers(roles, kind.example),
                                NodeScore.Nearness.NONE,
                                weight);
            }
        }
    }

    // --- answers

    /**
     * Returns the best rank among the offered nodes, or -1 if none is feasible.
     *
     * @param offered ids
     * @param allowed one for each; others than {@link #FEASIBLE} do not count
     */
    int bestOf(int[] offered, byte[] allowed) {
        int best = -1;
        for (int i = 0; i < allowed.length; i++) {
            if (allowed[i] == FEASIBLE && !kind(offered[i]).storageDown) {
                best = Math.max(best, kind(offered[i]).rank);
            }
        }
        return best;
    }

    /** Returns the best rank among the nodes that are Ready and schedulable, or -1. */
    int bestAvailable() {
        int best = -1;
        for (Kind kind : kinds) {
            if (kind.example >= 0 && !kind.storageDown && isAvailable(kind.example)) {
                best = Math.max(best, kind.rank);
            }
        }
        return best;
    }

    /** Whether some feasible node is Ready and schedulable, but not among the best. */
    boolean hasLesserPlace() {
        int best = best();
        return Arrays.stream(kinds)
                .anyMatch(kind ->
                        kind.example >= 0
                                && !kind.storageDown
                                && kind.rank < best
                                && isAvailable(kind.example));
    }

    /** Until when a drain holds the pod for the zone and the rack that it had. */
    Optional<Instant> drainedUntil() {
        return drainedUntil;
    }

    long maxWaitSeconds() {
        return policy.policy().spec().maxWaitSeconds();
    }

    /**
     * Returns the rank that a node needs. If the work limit cut the search short, a node that keeps
     * all goals is good enough. Without such a node, no node reaches the result.
     */
    int best() {
        return tooMuchWork && !keepsAllGoals(ranks - 1) ? ranks : ranks - 1;
    }

    private boolean keepsAllGoals(int rank) {
        return Arrays.stream(kinds)
                .anyMatch(kind -> kind.rank == rank && kind.value != null && kind.value.keepsAll());
    }

    /** Whether kube-scheduler may offer a node now, as far as its state says. */
    boolean isAvailable(int node) {
        @Nullable NodeState state = view.node(node);
        return state != null && !isExpected(node) && state.ready() && state.schedulable();
    }

    /** Whether a node is not there, and only stands for those that may come. */
    boolean isExpected(int node) {
        return node >= firstExpectedId;
    }

    /**
     * The verdict on a node: 0, or the number of the first reason against it.
     *
     * @param minRank the least rank that is allowed
     */
    byte verdict(int node, int minRank) {
        if (inUse.isPresent() && node == volumeNode) {
            return exclusions.ofRequired(node, false);
        }
        Kind kind = kind(node);
        if (kind.excluded != FEASIBLE) {
            return kind == EXCLUDED ? exclusions.of(node, classes.of(node)) : kind.excluded;
        }
        if (kind.storageDown) {
            return Exclusions.number(ReasonCode.STORAGE_DOWN);
        }
        if (kind.rank >= minRank) {
            return FEASIBLE;
        }
        if (kind.value == null || minRank == ranks) {
            return Exclusions.number(ReasonCode.TOO_MUCH_WORK);
        }
        return Exclusions.number(
                kind.value.split() ? ReasonCode.RACK_ELSEWHERE : ReasonCode.BETTER_ELSEWHERE);
    }

    /**
     * The verdicts on many nodes.
     *
     * @param into gets them where it is 0
     */
    void verdicts(int[] nodes, int minRank, byte[] into) {
        int[] ofClass = new int[classes.count()];
        IntUnaryOperator verdict = node -> verdict(node, minRank);
        for (int i = 0; i < into.length; i++) {
            into[i] = into[i] == FEASIBLE ? oncePerClass(verdict, nodes[i], ofClass) : into[i];
        }
    }

    /**
     * Computes an answer once for all ordinary nodes of a class. The cache {@code ofClass} stores
     * it plus 1, so that 0 means not computed.
     */
    private byte oncePerClass(IntUnaryOperator answer, int node, int[] ofClass) {
        int nodeClass = classes.of(node);
        if (nodeClass < 0 || exceptions.get(node)) {
            return (byte) answer.applyAsInt(node);
        }
        if (ofClass[nodeClass] == 0) {
            ofClass[nodeClass] = answer.applyAsInt(node) + 1;
        }
        return (byte) (ofClass[nodeClass] - 1);
    }

    /** How good a node is. */
    NodeScore score(int node) {
        NodeScore ofKind = kind(node).score;
        NodeScore usual =
                ranking.isPresent() ? ranking.get().get().nodes().addTo(ofKind, node) : ofKind;
        return inUse.isPresent() ? usual.given(inUse.get(), view, node) : usual;
    }

    /** The volume in use, if this policy keeps the pod from its node. */
    Optional<VolumeInUse> refusedVolume() {
        return inUse.filter(_ -> enforced() && verdict(volumeNode, best()) != FEASIBLE);
    }

    /** Scores the first {@code count} of some nodes. */
    NodeScore[] scores(int[] nodes, int count) {
        NodeScore[] scores = new NodeScore[count];
        int[] lastOfClass = new int[classes.count()];
        Arrays.fill(lastOfClass, -1);
        for (int i = 0; i < count; i++) {
            int nodeClass = exceptions.get(nodes[i]) ? -1 : classes.of(nodes[i]);
            int last = nodeClass < 0 ? -1 : lastOfClass[nodeClass];
            boolean same =
                    last >= 0
                            && (ranking.isEmpty()
                                    || ranking.get().get().nodes().areAlike(nodes[i], nodes[last]));
            scores[i] = same ? scores[last] : score(nodes[i]);
            if (nodeClass >= 0) {
                lastOfClass[nodeClass] = i;
            }
        }
        return scores;
    }

    /** Returns how the goals stand with the pod on a node, or null for an infeasible node. */
    @Nullable PlaceValue valueOf(int node) {
        return kind(node).value;
    }

    /** Returns one node of each best kind. Existing nodes come before expected ones. */
    int[] bestNodes() {
        int best = best();
        return Arrays.stream(kinds)
                .filter(kind -> kind.example >= 0 && kind.rank == best)
                .sorted(Comparator.comparing(kind -> isExpected(kind.example)))
                .mapToInt(kind -> kind.example)
                .toArray();
    }

    ClusterView view() {
        return view;
    }

    Optional<String> missingDriver(NodeState node) {
        return volumes.missingDriver(node);
    }

    int[] dataNodes() {
        return volumes.dataNodes();
    }

    /**
     * Whether a preset made this policy for a question only. It is not stored, so the extender does
     * not know it.
     */
    boolean isOnlySuggested() {
        return policy.policy().generated()
                && policy.policy().kept().isEmpty()
                && !policy.isEnforced();
    }

    boolean enforced() {
        return policy.isEnforced() && !roles.getFirst().role().role().onlyWarns();
    }

    Topology topology() {
        return roles.getFirst().role().topology();
    }

    /** Returns the path of the policy's field that causes a refusal, or an empty text. */
    String field(ReasonCode code) {
        int index = policy.policy().spec().roles().indexOf(roles.getFirst().role().role());
        String role = "spec.roles[" + index;
        return switch (code) {
            case DOMAIN_LABEL_MISSING -> "spec.domains";
            case SPREAD -> role + "].spread";
            case NO_CURRENT_COPY, COPY_NOT_CURRENT, COPIES_UNKNOWN -> role + "].dataLocality";
            case COPIES_OUTSIDE -> role + "].volume.within";
            case BETTER_ELSEWHERE -> role + "].survive";
            case RACK_ELSEWHERE, GROUP_UNKNOWN -> role + "].replication";
            default -> "";
        };
    }
}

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
 * What one policy says about every node for one pod. Nodes that are alike, by domains, condition
 * and what the replica group has there, are judged once.
 */
final class PolicyPlacement {
    private static final byte PLACE = Exclusions.PLACE;

    /** Nobody asked yet what excludes the nodes of a kind. */
    private static final byte NOT_JUDGED = -1;

    /** The cluster, and the nodes that are only expected. */
    private final ClusterView view;

    /** Ids from this one on are of nodes that are only expected. */
    private final int realBound;

    private final PolicyMembers policy;
    private final List<RoleValue> roles = new ArrayList<>();
    private final boolean severalGroups;
    private final NodeClasses classes;
    private final VolumeRules volumes;
    private final Exclusions exclusions;
    private final InterchangeableNodes alike;
    private final Kind[] kinds;
    private final Optional<Supplier<NodeRanking>> ranking;
    private final Optional<Instant> drainedUntil;
    private final Optional<VolumeInUse> inUse;

    /** The id of the node of {@link #inUse}; -1 for none. */
    private final int volumeNode;

    private boolean tooMuchWork;

    /** The nodes that may get another answer than the rest of their class. */
    private final BitSet exceptions;

    /** How many different values the places have. */
    private int ranks;

    /** The kind of the nodes that are excluded by themselves. */
    private static final Kind EXCLUDED = new Kind();

    /** Nodes that are alike: one of them, what it is worth, whether its storage is down. */
    private static final class Kind {
        private int example = -1;
        private @Nullable PlaceValue value;
        private boolean storageDown;

        /** What excludes it. */
        private byte excluded = NOT_JUDGED;

        /** The greater, the more the place is worth; equal for equal values. */
        private int rank = -1;

        private NodeScore score = NodeScore.EXCLUDED;
    }

    /**
     * @param expected nodes that may come: places that the pod can wait for
     * @param roleIndices the roles whose rules the pod is placed by; not empty
     * @param now seconds since the epoch
     * @param mostWork how many members may be looked at
     */
    PolicyPlacement(
            ClusterView real,
            List<NodeState> expected,
            PolicyMembers policy,
            List<Integer> roleIndices,
            PodState pod,
            long now,
            long mostWork) {
        this.view = expected.isEmpty() ? real : real.withNodes(expected);
        this.realBound = real.nodeBound();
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
        OptionalInt home = DrainedMember.home(view, policy, pod, now);
        this.drainedUntil =
                view.drainedFrom(pod, now)
                        .filter(_ -> home.isPresent())
                        .map(node -> Instant.ofEpochSecond(node.drained().until()));
        this.exclusions = new Exclusions(view, roles, nodes, lost, volumes, pod, home);
        this.alike = new InterchangeableNodes(classes, roles, pod);
        this.exceptions = exclusions.exceptions();
        alike.occupied().forEach(exceptions::set);
        this.inUse = VolumeInUse.of(view, pod).stream().findFirst();
        this.volumeNode = inUse.map(used -> view.nodeId(used.node().name())).orElse(-1);
        inUse.ifPresent(_ -> exceptions.set(volumeNode));
        this.kinds = new Kind[alike.count()];
        findExamples(true);
        // Members that are tied to the same room of a Required spread must not keep each other out.
        if (Arrays.stream(kinds).allMatch(kind -> kind.example < 0)
                && OtherMembers.onlyPlace(first, nodes, pod, Set.of()) != null) {
            findExamples(false);
        }
        for (Kind kind : kinds) {
            if (kind.example >= 0 && !tooMuchWork) {
                kind.value = value(kind.example, mostWork);
            }
        }
        rank();
        score();
        this.ranking = MemberRanking.of(roles.getFirst(), pod, enforced());
    }

    // --- nodes that are alike

    /** Finds a place of each kind; of a class whose nodes are all alike the first is enough. */
    private void findExamples(boolean keepRoom) {
        Arrays.setAll(kinds, _ -> new Kind());
        @Nullable BitSet matched = exclusions.matched();
        if (matched != null) {
            matched.stream().forEach(node -> example(node, keepRoom));
            return;
        }
        alike.occupied().forEach(node -> example(node, keepRoom));
        for (int nodeClass = 0; nodeClass < classes.count(); nodeClass++) {
            int[] nodes =
                    exclusions.ofClass(nodeClass) == PLACE ? classes.nodes(nodeClass) : new int[0];
            for (int i = 0; i < nodes.length && kinds[nodeClass].excluded == NOT_JUDGED; i++) {
                example(nodes[i], keepRoom);
            }
        }
    }

    private void example(int node, boolean keepRoom) {
        Kind kind = kind(node);
        if (kind != EXCLUDED && kind.excluded == NOT_JUDGED) {
            kind.excluded = exclusions.ofAlike(node, keepRoom);
            @Nullable NodeState state = view.node(node);
            if (kind.excluded == PLACE && state != null) {
                kind.example = node;
                kind.storageDown = volumes.lacksStorage(state);
            }
        }
    }

    private Kind kind(int node) {
        int nodeClass = classes.of(node);
        return exclusions.of(node, nodeClass) == PLACE
                ? kinds[alike.of(node, nodeClass)]
                : EXCLUDED;
    }

    // --- the value of places

    /** How many members were looked at. */
    long work() {
        long work = 0;
        for (RoleValue role : roles) {
            work += role.work();
        }
        return work;
    }

    /** Null when it would take too much work. */
    private @Nullable PlaceValue value(int node, long mostWork) {
        boolean split = false;
        boolean away = false;
        List<GoalValue> goals = new ArrayList<>();
        for (RoleValue role : roles) {
            split |= role.splitsRack(node);
            away |= role.isAwayFromRack(node);
            goals.addAll(role.goals(node, mostWork - work()));
        }
        tooMuchWork = work() > mostWork;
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
                                MemberRanking.crowd(roles, kind.example),
                                NodeScore.Nearness.NONE,
                                weight);
            }
        }
    }

    // --- answers

    /**
     * The rank of the best place among the nodes that a pod is offered; -1 when none is a place.
     *
     * @param offered ids
     * @param allowed one for each; others than {@link #PLACE} do not count
     */
    int bestOf(int[] offered, byte[] allowed) {
        int best = -1;
        for (int i = 0; i < allowed.length; i++) {
            if (allowed[i] == PLACE && !kind(offered[i]).storageDown) {
                best = Math.max(best, kind(offered[i]).rank);
            }
        }
        return best;
    }

    /** The rank of the best place that is Ready and schedulable; -1 when there is none. */
    int bestAvailable() {
        int best = -1;
        for (Kind kind : kinds) {
            if (kind.example >= 0 && !kind.storageDown && isAvailable(kind.example)) {
                best = Math.max(best, kind.rank);
            }
        }
        return best;
    }

    /** Whether a place that is Ready and schedulable is not among the best. */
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
     * The rank of the best place of all. Where not all places were judged, a place that keeps all
     * goals will do; without one the best is unknown, and no place has its rank.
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
        return node >= realBound;
    }

    /**
     * The verdict on a node: 0, or the number of the first reason against it.
     *
     * @param least the least rank that is allowed
     */
    byte verdict(int node, int least) {
        if (inUse.isPresent() && node == volumeNode) {
            return exclusions.ofRequired(node, false);
        }
        Kind kind = kind(node);
        if (kind.excluded != PLACE) {
            return kind == EXCLUDED ? exclusions.of(node, classes.of(node)) : kind.excluded;
        }
        if (kind.storageDown) {
            return Exclusions.number(ReasonCode.STORAGE_DOWN);
        }
        if (kind.rank >= least) {
            return PLACE;
        }
        if (kind.value == null || least == ranks) {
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
    void verdicts(int[] nodes, int least, byte[] into) {
        int[] ofClass = new int[classes.count()];
        IntUnaryOperator verdict = node -> verdict(node, least);
        for (int i = 0; i < into.length; i++) {
            into[i] = into[i] == PLACE ? oncePerClass(verdict, nodes[i], ofClass) : into[i];
        }
    }

    /** In {@code ofClass}, each answer is kept plus 1, so that 0 means none yet. */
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
        NodeScore usual = ranking.isPresent() ? ranking.get().get().addTo(ofKind, node) : ofKind;
        return inUse.isPresent() ? usual.given(inUse.get(), view, node) : usual;
    }

    /** The volume in use, if this policy keeps the pod from its node. */
    Optional<VolumeInUse> refusedVolume() {
        return inUse.filter(_ -> enforced() && verdict(volumeNode, best()) != PLACE);
    }

    /** The scores of the first of many nodes. */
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
                                    || ranking.get().get().areAlike(nodes[i], nodes[last]));
            scores[i] = same ? scores[last] : score(nodes[i]);
            if (nodeClass >= 0) {
                lastOfClass[nodeClass] = i;
            }
        }
        return scores;
    }

    /** What a place is worth; null for a node that is none. */
    @Nullable PlaceValue valueOf(int node) {
        return kind(node).value;
    }

    /** One node of each kind that has the best value; those that are there come first. */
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

    /** Whether only a question has this policy, so that the extender does not. */
    boolean isAssumed() {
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

    /** The spread that is full, or the domain whose label is missing, and so on: for people. */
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

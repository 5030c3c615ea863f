package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.MisplacedDisk;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.Obstacle.Kind;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.LocalityLimits;
import dev.holdfast.placement.LocalityScorer;
import dev.holdfast.placement.NodeFilter;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.placement.nodes.Lazy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataPins;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * On which nodes a pod may run: Kubernetes must have nothing against the node ({@link NodeFit}),
 * and the pod's policies must allow it ({@link Placement}). {@code why}, {@code plan}, {@code
 * drain-check} and the advice all ask here. A pod that has a node stands for its {@link Successor},
 * and a pending pod's {@linkplain DataPins pins} do not count. For one thread, and only until the
 * room changes.
 */
public final class PodPlaces {
    private final ClusterView view;
    private final NodeFit room;
    private final PodState pod;
    private final Instant now;

    /** For the pod before it has waited. */
    private final PlacementDecision decision;

    private final List<OfNode> nodes;
    private final List<VolumeInUse> inUse;

    /** The nodes that the policies allow because kube-scheduler offers no better ones. */
    private final Lazy<Predicate<OfNode>> bestOffered = new Lazy<>(this::bestOffered);

    /** Whether only the refusals count by which the pod would not start. */
    private boolean onlyStart;

    /** The answer for one node. It is found when it is asked for: advice needs few of them. */
    public final class OfNode {
        private final NodeState node;
        private final int id;
        private boolean checked;
        private Optional<Obstacle> obstacle = Optional.empty();

        private OfNode(NodeState node, int id) {
            this.node = node;
            this.id = id;
        }

        /** The node. */
        public NodeState node() {
            return node;
        }

        /** Its id in the view. */
        public int id() {
            return id;
        }

        /** What Kubernetes has against it. */
        public Optional<Obstacle> obstacle() {
            if (!checked) {
                obstacle = PodPlaces.this.obstacle(node);
                checked = true;
            }
            return obstacle;
        }

        /** Whether the policies allow it, enforced or not. */
        public boolean allowedByPolicy() {
            return decision.objections().refusal(id).isEmpty()
                    || bestOffered.get().test(this)
                    || (onlyStart
                            && obstacle().isEmpty()
                            && !UsableNodes.lacksStorage(view, pod, node));
        }

        /** Whether the pod may run there. */
        public boolean allowed() {
            return allowedByPolicy() && obstacle().isEmpty();
        }
    }

    private PodPlaces(
            ClusterView view,
            NodeFit room,
            PodState pod,
            Instant now,
            PlacementDecision decision,
            List<VolumeInUse> inUse) {
        this.view = view;
        this.room = room;
        this.pod = pod;
        this.now = now;
        this.decision = decision;
        this.inUse = inUse;
        this.nodes =
                view.nodeIdsByName().stream()
                        .map(id -> new OfNode(requireNonNull(view.node(id)), id))
                        .toList();
    }

    private Predicate<OfNode> bestOffered() {
        if (!Placement.takesLesserNode(view, pod, now)) {
            return _ -> false;
        }
        NodeFilter strict = Placement.beforeWait(view, pod, now).objections();
        Predicate<OfNode> best =
                one -> strict.refusal(one.id).isEmpty() && one.obstacle().isEmpty();
        // Only where none of the best nodes takes the pod must all others be checked.
        if (nodes.stream().anyMatch(best)) {
            return best;
        }
        Set<String> lesser = Set.copyOf(allowedOfOffered(pod));
        return one -> lesser.contains(one.node.name());
    }

    /**
     * kube-scheduler would bind the pod away from a volume in use, but it would not start there.
     */
    private Optional<Obstacle> obstacle(NodeState node) {
        for (VolumeInUse used : inUse) {
            if ((used.alone() || !used.node().name().equals(node.name())) && !pod.isParked()) {
                return Optional.of(Obstacle.of(Kind.VolumeInUse, used.user().name()));
            }
        }
        return room.obstacle(pod, node);
    }

    /** The answer in a view as it is. */
    public static PodPlaces of(ClusterView view, PodState pod, Instant now) {
        return of(view, new NodeFit(view), pod, now);
    }

    /** The same with the room that is left after other pods were placed. */
    public static PodPlaces of(ClusterView view, NodeFit room, PodState pod, Instant now) {
        PodState waiting =
                pod.isPending()
                        ? DataPins.without(view, pod).reservedOn(Optional.empty())
                        : Successor.of(view, pod);
        boolean known = waiting.equals(view.pod(pod.namespace(), pod.name()));
        ClusterView with =
                known ? view : view.apply(new Change.PodPut(Successor.asCreated(waiting, now)));
        return new PodPlaces(
                with,
                room,
                waiting,
                now,
                Placement.beforeWait(with, waiting, now),
                VolumeInUse.of(view, pod));
    }

    /** What is good for the pod's database, where the extender has no policy for it. */
    public PodPlaces byPolicies() {
        return !(decision.scorer() instanceof LocalityScorer)
                ? this
                : new PodPlaces(view, room, pod, now, Placement.byPolicies(view, pod, now), inUse);
    }

    /**
     * For a workload of which nothing is known: what an assumed policy says against a node is no
     * reason.
     */
    public PodPlaces withoutGuesses() {
        PodPlaces plain = new PodPlaces(view, room, pod, now, decision, inUse);
        plain.onlyStart = !(decision instanceof PlacementDecision.ScoresAndRefusals);
        return plain;
    }

    /** Orders nodes from the worst to the best. */
    public Comparator<OfNode> byScore() {
        return (one, other) -> decision.scorer().compare(one.id, other.id);
    }

    /** By the id of a node, its score among those that kube-scheduler would offer; else 0. */
    public int[] scores() {
        int[] offered =
                nodes.stream()
                        .filter(one -> one.obstacle().isEmpty())
                        .mapToInt(OfNode::id)
                        .toArray();
        byte[] points = new byte[offered.length];
        decision.scorer().scores(offered, points);
        int[] scores = new int[view.nodeBound()];
        for (int i = 0; i < offered.length; i++) {
            scores[offered[i]] = points[i];
        }
        return scores;
    }

    /** After maxWait a policy allows the best of the nodes that kube-scheduler offers. */
    private List<String> allowedOfOffered(PodState asked) {
        List<OfNode> offered = nodes.stream().filter(one -> one.obstacle().isEmpty()).toList();
        byte[] verdicts = new byte[offered.size()];
        Placement.decide(view, asked, now)
                .objections()
                .verdicts(offered.stream().mapToInt(OfNode::id).toArray(), verdicts);
        return IntStream.range(0, verdicts.length)
                .filter(i -> verdicts[i] == NodeFilter.ALLOWED)
                .mapToObj(i -> offered.get(i).node.name())
                .toList();
    }

    /** What the policies say, whatever Kubernetes does. */
    public PlacementDecision decision() {
        return decision;
    }

    /** Every node, sorted by name. */
    public List<OfNode> nodes() {
        return nodes;
    }

    /** Why the policies refuse a node; empty if they allow it. */
    public List<Reason> reasons(OfNode node) {
        return node.allowedByPolicy() ? List.of() : decision.objections().reasons(node.id);
    }

    /** The code of the reason against a node. It costs much less than {@link #reasons}. */
    public Optional<ReasonCode> refusal(OfNode node) {
        return node.allowedByPolicy() ? Optional.empty() : decision.objections().refusal(node.id);
    }

    /** The names of the nodes where the pod may run once it has waited for maxWait, sorted. */
    public List<String> afterWait() {
        return allowedOfOffered(pod.with(fields -> fields.created = 1));
    }

    /** The nodes that kube-scheduler may choose: a policy that only warns keeps it from none. */
    public Stream<OfNode> possible() {
        return nodes.stream().filter(this::isPossible);
    }

    /**
     * Returns the {@link #possible} nodes that pass a test and share the best score, sorted by
     * name. Nodes with a lower score are not checked, which saves most of the work in a large
     * cluster.
     */
    public List<NodeState> bestPossible(Predicate<NodeState> test) {
        List<OfNode> best = new ArrayList<>();
        for (OfNode one : nodes.stream().sorted(byScore().reversed()).toList()) {
            if (!best.isEmpty() && byScore().compare(one, best.getFirst()) < 0) {
                break;
            }
            if (isPossible(one) && test.test(one.node)) {
                best.add(one);
            }
        }
        return best.stream().map(OfNode::node).toList();
    }

    private boolean isPossible(OfNode one) {
        return isOffered(one) && one.obstacle().isEmpty();
    }

    /** Whether the extender leaves a node to kube-scheduler. */
    boolean isOffered(OfNode one) {
        return !(decision instanceof PlacementDecision.ScoresAndRefusals) || one.allowedByPolicy();
    }

    /**
     * The best node where the pod may run. Of equals it is the first by name, so that advice does
     * not change as other pods come and go.
     */
    public Optional<NodeState> best() {
        @Nullable OfNode best = null;
        for (OfNode one : nodes) {
            if ((best == null || decision.scorer().compare(one.id, best.id) > 0) && one.allowed()) {
                best = one;
            }
        }
        return Optional.ofNullable(best).map(OfNode::node);
    }

    /** The node that it would probably get; empty if it stays pending. */
    public Optional<NodeState> likely() {
        LikelyNode choice = new LikelyNode(view, room, pod, this);
        return choice.among(OfNode::allowed).or(() -> choice.among(this::isPossible));
    }

    /**
     * The nodes of which Kubernetes would take the pod if they were not cordoned, the best first.
     */
    public List<OfNode> cordoned() {
        return nodes.stream()
                .filter(one ->
                        !one.node.schedulable()
                                && one.obstacle().isPresent()
                                && hardest(one).kind() == Kind.Cordoned)
                .sorted(
                        Comparator.comparing((OfNode one) -> !one.allowedByPolicy())
                                .thenComparing(byScore().reversed()))
                .toList();
    }

    /** The message of a reason in words that name no node, so that it is the same for many. */
    public String message(OfNode node, Reason reason) {
        return switch (reason.code()) {
            case NODE_LOST -> "the node is down for good";
            case NOT_FOR_POD ->
                    pod.namedNode()
                            .filter(named -> !named.equals(node.node.name()))
                            .map(named -> Obstacle.of(Obstacle.Kind.NodeAffinity, named).message())
                            .orElse(reason.message());
            case DOMAIN_LABEL_MISSING -> "the node has no label " + missingLabel(node.node);
            default -> reason.message();
        };
    }

    private String missingLabel(NodeState node) {
        List<PolicyMembers> own = view.policiesOf(pod);
        // No policy selects a pod that initializes a member.
        return (own.isEmpty() ? view.policies(pod.namespace()) : own)
                .stream()
                        .flatMap(policy ->
                                view.topology(policy.policy()).missingLabel(node).stream())
                        .findFirst()
                        .orElse("");
    }

    /**
     * The least that gives the pod a node; empty if it has one.
     *
     * @param given names of nodes that are to stay as they are
     */
    public Optional<ToDo> toDo(Set<String> given) {
        if (nodes.stream().anyMatch(OfNode::allowed)) {
            return Optional.empty();
        }
        if (pod.isParked()) {
            return Optional.of(
                    ToDo.of(
                            "unpark " + pod.name(),
                            Unparking.of(view, pod).command().stream().toArray(String[]::new)));
        }
        Optional<ToDo> ofClass = VolumeObstacles.ofClass(view, pod);
        if (ofClass.isPresent()) {
            return ofClass;
        }
        PodFixes fixes = new PodFixes(view, room, pod, now);
        Optional<ToDo> ofNodes =
                nodes.stream()
                        .filter(one ->
                                !given.contains(one.node.name())
                                        && one.obstacle().isPresent()
                                        && (one.allowedByPolicy()
                                                || hardest(one).kind() == Kind.Taint))
                        .sorted(Comparator.comparing((OfNode one) -> hardest(one).kind()))
                        .limit(PodFixes.MAX_NODES)
                        .flatMap(one -> fixes.on(one.node).stream())
                        .findFirst();
        // To relax a spread constraint would leave two members in one place.
        boolean bySpread =
                nodes.stream()
                        .anyMatch(one ->
                                one.obstacle()
                                        .filter(it -> it.kind() == Kind.TopologySpread)
                                        .isPresent());
        return MisplacedDisk.besideWhom(view, pod)
                .filter(_ -> bySpread || ofNodes.isEmpty())
                .map(other -> ToDo.of(MisplacedDisk.advice(pod, other)))
                .or(() -> ofNodes)
                .or(this::byLimits)
                .or(this::byPolicy)
                .or(() -> VolumeObstacles.of(view, pod))
                .or(() -> fixes.lastResort(given))
                .or(() ->
                        Optional.of(
                                ToDo.of(
                                        "read why each node is excluded; Holdfast knows no change that gives "
                                                + pod.name()
                                                + " a node")));
    }

    /** Returns the answer for one node of the view. */
    OfNode on(NodeState node) {
        return new OfNode(node, view.nodeId(node.name()));
    }

    /** To uncordon a node does not help if something else is in the way, too. */
    Obstacle hardest(OfNode one) {
        Obstacle first = one.obstacle().orElseThrow();
        return first.kind() == Kind.Cordoned
                ? obstacle(WhatIf.uncordoned(one.node)).orElse(first)
                : first;
    }

    private Optional<ToDo> byLimits() {
        return Optional.of(new LocalityLimits(view, pod))
                .filter(limits ->
                        !limits.isEmpty()
                                && nodes.stream().anyMatch(one -> one.obstacle().isEmpty()))
                .map(LocalityLimits::wayOut);
    }

    /** What the policy says of a node that Kubernetes would take. */
    private Optional<ToDo> byPolicy() {
        return nodes.stream()
                .filter(one -> one.obstacle().isEmpty())
                .flatMap(one -> reasons(one).stream())
                .flatMap(reason -> reason.remedies().stream())
                .findFirst()
                .map(ToDo::of);
    }
}

package dev.holdfast.replica;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Spread;
import dev.holdfast.quorum.Failover;
import dev.holdfast.quorum.ReplicaGroup;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The inputs from which the replica groups of one role are built: the cluster, the policy, the
 * role's members, and which nodes count as alive. A role is a part of a policy with its own pods
 * and rules, such as Kafka's brokers.
 *
 * <p>There is one factory for each kind of question: {@link #now}, {@link #disrupting} and {@link
 * #placing}. An instance caches its results, so use it on one thread and for one question.
 */
public final class RoleContext {
    /** The most node failures that are tried to tell how many a group survives. */
    public static final int MOST_NODES = 4;

    private final ClusterView view;
    private final PolicyMembers policy;
    private final RoleMembers members;
    private final Topology topology;
    private final IntPredicate alive;
    private final Purpose purpose;
    private final int mostNodesLost;
    private final List<Failover.Cap> caps = new ArrayList<>();
    private final boolean failover;
    private final Map<Object, NodeAlternatives> reached = new HashMap<>();
    private final IdentityHashMap<Goal, ReplicaGroup.Question> questions = new IdentityHashMap<>(4);

    private final Map<List<Object>, StorageQuorum> quorums = new HashMap<>();
    private final int roleIndex;
    private @Nullable JoiningMembers joining;
    private @Nullable RoleHealth health;

    private enum Purpose {
        STATE,
        DISRUPTION,
        PLACEMENT
    }

    private RoleContext(
            ClusterView view,
            PolicyMembers policy,
            int roleIndex,
            IntPredicate alive,
            Purpose purpose) {
        this.view = view;
        this.policy = policy;
        this.roleIndex = roleIndex;
        this.members = policy.roles().get(roleIndex);
        this.topology = view.topology(policy.policy());
        this.alive = alive;
        this.purpose = purpose;
        boolean fill = false;
        for (Spread spread : role().spread()) {
            int domain = domain(spread.domain()).orElse(-1);
            if (spread.mode() == Spread.Mode.Required
                    && domain >= 0
                    && !topology.isUnlabelled(domain)) {
                caps.add(new Failover.Cap(domain, spread.max()));
                // Restarted members fill nodes where only so many may be on one.
                fill |= domain == topology.labelled();
            }
        }
        boolean restarts = false;
        int most = MOST_NODES;
        for (Goal goal : role().survive()) {
            most = Math.max(most, lose(goal)[topology.labelled()]);
            restarts |= goal.afterFailover();
        }
        // The node of an evicted member may be lost besides.
        this.mostNodesLost = most + 1 + (fill ? members.all().size() : 0);
        this.failover = restarts;
    }

    /** Returns the context for judging a role's current state. The Ready nodes count as alive. */
    public static RoleContext now(ClusterView view, PolicyMembers policy, int roleIndex) {
        return new RoleContext(view, policy, roleIndex, ready(view), Purpose.STATE);
    }

    /**
     * Returns the context for judging an eviction or a scale-down. The Ready nodes count as alive.
     *
     * <p>A goal about a domain whose label no node has would refuse every eviction for ever. So a
     * generated policy ignores that domain, and a domain with {@code onMissing: Alone} counts nodes
     * instead.
     */
    public static RoleContext disrupting(ClusterView view, PolicyMembers policy, int roleIndex) {
        return new RoleContext(view, policy, roleIndex, ready(view), Purpose.DISRUPTION);
    }

    private static IntPredicate ready(ClusterView view) {
        return node -> {
            @Nullable NodeState state = view.node(node);
            return state != null && state.ready();
        };
    }

    /**
     * Returns the context for choosing a pod's node. A placement lasts, so nodes that are only
     * NotReady count as alive, and so do zones without a node.
     *
     * @param lost the ids of the nodes that will not come back
     */
    public static RoleContext placing(
            ClusterView view, PolicyMembers policy, int roleIndex, BitSet lost) {
        return new RoleContext(view, policy, roleIndex, node -> !lost.get(node), Purpose.PLACEMENT);
    }

    public ClusterView view() {
        return view;
    }

    public PolicyMembers policy() {
        return policy;
    }

    public RoleMembers members() {
        return members;
    }

    /** The role's position in its policy. */
    public int roleIndex() {
        return roleIndex;
    }

    /**
     * Returns the members that hold no data yet. Placement ignores them, because it plans for the
     * time when all members do.
     */
    JoiningMembers joining() {
        if (joining == null) {
            joining = placing() ? JoiningMembers.NONE : JoiningMembers.of(this);
        }
        return joining;
    }

    /**
     * Returns what presets know about the role's health now. Placement ignores it, because a
     * placement outlasts any such state.
     */
    public RoleHealth health() {
        if (health == null) {
            DatabaseFacts facts =
                    placing() ? DatabaseFacts.NONE : view.facts(policy.policy().namespace());
            health = new RoleHealth(this, facts.signs());
        }
        return health;
    }

    /**
     * Returns a storage system's own quorum without some nodes. The result is shared by all groups
     * of the role.
     */
    StorageQuorum quorum(StorageSystemState system, Set<String> lost) {
        return quorums.computeIfAbsent(
                List.of(system.name(), Set.copyOf(lost)),
                _ -> StorageQuorum.of(this, system, lost));
    }

    /**
     * Whether a member is down and does not count: it is new, or others have taken its data over.
     */
    public boolean holdsNothing(PodState pod) {
        return !pod.ready() && (joining().isNew(pod) || health().isOut(pod));
    }

    public Role role() {
        return members.role();
    }

    /** The domains of the policy's nodes. */
    public Topology topology() {
        return topology;
    }

    /**
     * Returns the role's Required spread rules, each as a domain and the most members that one of
     * its values may have.
     */
    public List<Failover.Cap> caps() {
        return caps;
    }

    /**
     * Returns whether the context is for an answer about failures, and decides neither a placement
     * nor a disruption.
     */
    boolean judgesFailures() {
        return purpose == Purpose.STATE;
    }

    /** Returns whether the context is for choosing a pod's node. */
    boolean placing() {
        return purpose == Purpose.PLACEMENT;
    }

    /** Whether some goal is judged after a failover. */
    boolean failover() {
        return failover;
    }

    /** The position of a domain by its name; empty when the policy does not declare it. */
    public Optional<Integer> domain(String name) {
        return policy.policy().spec().domainIndex(name);
    }

    /**
     * Returns the role whose {@code volume} and {@code dataLocality} apply to a pod: the first one
     * that selects it.
     */
    public Role firstRole(PodState pod) {
        return policy.roles().size() == 1 ? role() : policy.firstRoleOf(pod, role());
    }

    /** Whether a member serves, as far as its pod, its health and its node are concerned. */
    public boolean isUp(PodState pod) {
        return pod.ready()
                && !pod.terminating()
                && pod.node().filter(node -> isAlive(view.nodeId(node))).isPresent()
                && health().whyDown(pod).isEmpty();
    }

    /** Whether a node is there and alive. */
    public boolean isAlive(int node) {
        return node >= 0 && view.node(node) != null && alive.test(node);
    }

    /** Returns the first domain that a question loses and whose label no node has. */
    public Optional<Domain> unlabelled(ReplicaGroup.Question question) {
        for (int domain = 0; domain < topology.labelled(); domain++) {
            if (question.lose()[domain] > 0 && topology.isUnlabelled(domain)) {
                return Optional.of(topology.domains().get(domain));
            }
        }
        return Optional.empty();
    }

    /**
     * Translates a goal of the policy, such as "lose one zone and keep writes", into the terms of
     * the quorum arithmetic.
     */
    public ReplicaGroup.Question question(Goal goal) {
        return questions.computeIfAbsent(goal, this::newQuestion);
    }

    private ReplicaGroup.Question newQuestion(Goal goal) {
        return new ReplicaGroup.Question(lose(goal), goal.keep(), goal.afterFailover());
    }

    /** How many values of each domain a goal loses. */
    private int[] lose(Goal goal) {
        int[] lose = new int[topology.domains().size()];
        Arrays.setAll(lose, at -> goal.lose().getOrDefault(topology.domains().get(at).name(), 0));
        for (int at = 0; at < topology.labelled(); at++) {
            if (leavesOut(at)) {
                lose[topology.labelled()] += isAlone(at) ? lose[at] : 0;
                lose[at] = 0;
            }
        }
        return lose;
    }

    /** Whether questions do not ask for the loss of this domain, because no node has its label. */
    public boolean leavesOut(int domain) {
        return purpose == Purpose.DISRUPTION
                && topology.isUnlabelled(domain)
                && (isAlone(domain) || policy.policy().generated());
    }

    private boolean isAlone(int domain) {
        return topology.domains().get(domain).onMissing() == Domain.OnMissing.Alone;
    }

    /**
     * Returns a set of nodes in shortened form, and caches it.
     *
     * @param key equal for equal sets
     */
    NodeAlternatives reach(Object key, Supplier<int[]> nodes) {
        return reached.computeIfAbsent(
                key, _ -> NodeAlternatives.of(topology, nodes.get(), mostNodesLost));
    }

    /**
     * Works like {@link #reach} for a set that depends only on the nodes. The view caches it for
     * all roles, so that each need not look at a whole zone.
     */
    NodeAlternatives sharedReach(Object key, Supplier<int[]> nodes) {
        return placing()
                ? reach(key, nodes)
                : reached.computeIfAbsent(key, _ -> shared(key, nodes));
    }

    private NodeAlternatives shared(Object key, Supplier<int[]> nodes) {
        Object question = List.of(key, policy.policy().spec().domains(), mostNodesLost);
        @Nullable NodeAlternatives reach = view.aboutNodes(NodeAlternatives.class, question);
        if (reach == null) {
            reach = NodeAlternatives.of(topology, nodes.get(), mostNodesLost);
            // Without a whole cell there are few nodes, which are found again fast.
            if (reach.cells().length > 0) {
                view.keepAboutNodes(question, reach);
            }
        }
        return reach;
    }
}

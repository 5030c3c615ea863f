package dev.holdfast.status;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.GroupBuilder;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Members that cannot start on another node, because their own does not answer and nobody can tell
 * whether they still run there. So Kubernetes keeps their pods and leaves their volumes attached,
 * and a StatefulSet makes no new ones, until the node is back, is deleted, or is fenced: somebody
 * says by a taint that it is off (KEP-2268).
 *
 * @param nodes sorted by name
 * @param regained what works again for all data of a policy (by key) once all these nodes are
 *     fenced, and does not now; that there is room for the members is taken for granted
 * @param awaited the advice for each database whose other members wait for a member on these nodes
 */
public record HeldMembers(
        List<OfNode> nodes,
        Map<String, List<Operation>> regained,
        List<Remedy.ReviveMember> awaited) {
    /** What somebody must know before they type {@link #commands}. */
    public static final String WARNING =
            "To start them elsewhere, fence the node. Only do this if its machine is off and stays"
                    + " off. If it still runs, two pods write to the same volume and destroy the"
                    + " data. What pods of the node keep in emptyDir volumes is lost.";

    public HeldMembers {
        nodes = List.copyOf(nodes);
        regained = Map.copyOf(regained);
        awaited = List.copyOf(awaited);
    }

    /**
     * What one node holds up, as {@code namespace/name}.
     *
     * @param movable members that start on other nodes once it is fenced, as far as is known
     * @param empty those of them that start without their data, since no volume keeps it
     * @param bound members whose data is on this node only
     * @param stranded members whose volumes other nodes could attach, but none of those takes pods
     */
    public record OfNode(
            String node,
            Set<String> movable,
            Set<String> empty,
            Set<String> bound,
            Set<String> stranded) {
        private OfNode(String node) {
            this(node, new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        }

        /** What to type to fence it. */
        public String command() {
            return Kubectl.fence(node);
        }
    }

    /** The members of these policies that are held up now. */
    public static HeldMembers of(ClusterView view, Collection<PolicyMembers> policies) {
        Map<String, OfNode> nodes = new TreeMap<>();
        Map<String, List<Operation>> regained = new TreeMap<>();
        List<Remedy.ReviveMember> awaited = new ArrayList<>();
        for (PolicyMembers policy : view.allReady() ? List.<PolicyMembers>of() : policies) {
            add(view, policy, nodes, regained);
            AwaitedMember.among(view, policy.members()).ifPresent(awaited::add);
        }
        return new HeldMembers(List.copyOf(nodes.values()), regained, awaited);
    }

    private static void add(
            ClusterView view,
            PolicyMembers policy,
            Map<String, OfNode> nodes,
            Map<String, List<Operation>> regained) {
        boolean fenceable = false;
        boolean anyHeld =
                policy.roles().stream()
                        .flatMap(role -> role.all().values().stream())
                        .anyMatch(pod -> isHeld(view, pod));
        boolean othersHaveData = anyHeld && keepsData(view, policy);
        for (int role = 0; role < policy.roles().size(); role++) {
            RoleContext context = RoleContext.now(view, policy, role);
            for (PodState pod : context.members().all().values()) {
                if (isHeld(view, pod)) {
                    OfNode node = nodes.computeIfAbsent(pod.node().orElseThrow(), OfNode::new);
                    switch (HeldMember.of(context, pod, othersHaveData)) {
                        case Movable -> node.movable.add(pod.key());
                        case StartsEmpty -> {
                            node.movable.add(pod.key());
                            node.empty.add(pod.key());
                        }
                        case DataOnlyThere -> node.bound.add(pod.key());
                        case Stranded -> node.stranded.add(pod.key());
                    }
                    fenceable |= node.movable.contains(pod.key());
                }
            }
        }
        if (fenceable) {
            List<Operation> again =
                    Stream.of(Operation.Read, Operation.Write)
                            .filter(operation -> regains(view, policy, operation))
                            .toList();
            regained.put(policy.policy().key(), again);
        }
    }

    /** Whether all data of a policy is known to have a copy on the nodes that answer. */
    static boolean keepsData(ClusterView view, PolicyMembers policy) {
        return result(view, policy, Operation.Data, _ -> false) == Result.HOLD;
    }

    private static boolean isHeld(ClusterView view, PodState pod) {
        return pod.node().map(name -> view.node(name)).filter(NodeState::isSilent).isPresent();
    }

    private static boolean regains(ClusterView view, PolicyMembers policy, Operation operation) {
        return result(view, policy, operation, _ -> false) != Result.HOLD
                && result(view, policy, operation, pod -> isHeld(view, pod)) == Result.HOLD;
    }

    /** Whether an operation works for all data after some members that are down have restarted. */
    private static Result result(
            ClusterView view,
            PolicyMembers policy,
            Operation operation,
            Predicate<PodState> restarts) {
        Result worst = Result.HOLD;
        for (int role = 0; role < policy.roles().size(); role++) {
            RoleContext context = RoleContext.now(view, policy, role);
            RoleGroups groups = RoleGroups.of(context);
            int[] nothing = new int[context.topology().domains().size()];
            Question question = new Question(nothing, List.of(operation), true);
            BiConsumer<GroupBuilder, PodState> add =
                    (builder, pod) -> add(builder, context, pod, restarts);
            List<GroupBounds> all = new ArrayList<>();
            for (List<PodState> pods : groups.declared().values()) {
                all.add(Survival.bounds(context, pods, groups.missing(), add));
            }
            for (ReportedGroup group : groups.reported()) {
                all.add(
                        group.bounds(builder ->
                                group.members().forEach(pod -> add.accept(builder, pod))));
            }
            for (GroupBounds group : all) {
                Result result = groups.role().certain(group.result(question));
                worst = Result.worse(worst, group.isLargerThanDeclared() ? Result.UNKNOWN : result);
            }
            if (!groups.ungrouped().isEmpty()) {
                worst = Result.worse(worst, Result.UNKNOWN);
            }
        }
        return worst;
    }

    private static void add(
            GroupBuilder group, RoleContext context, PodState pod, Predicate<PodState> restarts) {
        if (pod.isParked() || context.isUp(pod)) {
            group.addNow(pod);
        } else if (restarts.test(pod)) {
            group.addRestarting(pod);
        } else {
            group.addEvicted(pod);
        }
    }

    // --- for people

    /** Which nodes hold whom up. */
    public String problem() {
        Set<String> movable = all(OfNode::movable);
        Set<String> bound = all(OfNode::bound);
        Set<String> stranded = all(OfNode::stranded);
        String silent = nodes.size() == 1 ? "Node %s does not answer." : "Nodes %s do not answer.";
        String held =
                " Kubernetes does not start %s on another node, since %s may still run."
                        .formatted(Wording.names(movable), movable.size() == 1 ? "it" : "they");
        return silent.formatted(Wording.names(nodes.stream().map(OfNode::node).toList()))
                + (movable.isEmpty() ? "" : held)
                + (bound.isEmpty()
                        ? ""
                        : " The data of " + Wording.names(bound) + " is only there.")
                + (stranded.isEmpty()
                        ? ""
                        : " No other node can take "
                                + Wording.names(stranded)
                                + ": add or uncordon a node that the pod and its volumes allow.");
    }

    /** What to type for each node that is off; empty where that would start nobody. */
    public List<String> commands() {
        return nodes.stream().filter(node -> !node.movable.isEmpty()).map(OfNode::command).toList();
    }

    /** Whether the data of some member is only on one of the nodes. */
    public boolean haveOnlyData() {
        return !all(OfNode::bound).isEmpty();
    }

    /** What that brings back. */
    public String effect() {
        StringBuilder again = new StringBuilder();
        new TreeMap<>(regained)
                .forEach((policy, operations) -> again.append(regainedText(policy, operations)));
        Set<String> empty = all(OfNode::empty);
        String refill =
                empty.isEmpty()
                        ? ""
                        : " No volume keeps the data of "
                                + Wording.names(empty)
                                + ": the other members must copy it again.";
        return "Then %s may start on another node%s.%s Before you use the node again, remove the taint."
                .formatted(Wording.names(all(OfNode::movable)), again, refill);
    }

    private static String regainedText(String policy, List<Operation> operations) {
        if (operations.isEmpty()) {
            return "";
        }
        List<String> done = operations.stream().map(HeldMembers::participle).toList();
        return ", and all data of %s can be %s again".formatted(policy, String.join(" and ", done));
    }

    private static String participle(Operation operation) {
        return operation == Operation.Read ? "read" : "written";
    }

    private Set<String> all(Function<OfNode, Set<String>> which) {
        return nodes.stream()
                .flatMap(node -> which.apply(node).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}

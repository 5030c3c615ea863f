package dev.holdfast.placement.member;

import dev.holdfast.placement.member.OtherMembers.Placed;
import dev.holdfast.placement.member.OtherMembers.Spot;
import dev.holdfast.policy.Domain;
import dev.holdfast.quorum.Failover;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes up the nodes that an autoscaler may add in the zones that a policy lists. If such a node
 * would be best, the member waits for it instead of crowding an existing zone.
 *
 * <p>These nodes exist in one placement decision only. "Zone" here means a value of the policy's
 * outermost failure domain.
 */
public final class ExpectedNodes {

    private final List<Domain> domains;
    private final PodState pod;

    private final ZoneLabels known;

    /** Learns the labels of a new node from the nodes that exist. */
    public ExpectedNodes(ClusterView view, PolicyMembers policy, PodState pod) {
        this.domains = policy.policy().spec().domains();
        this.pod = pod;
        this.known = ZoneLabels.of(view, domains.getFirst().key());
    }

    /**
     * Returns made-up nodes for each listed zone in which the member has no usable node. For
     * example, a policy lists the zones a, b and c, and c is scaled to zero: the result has two
     * nodes in c.
     */
    public static List<NodeState> of(
            ClusterView view, PolicyMembers policy, InitializedMember placed, long now) {
        List<String> listed = listed(policy);
        if (listed.isEmpty() || view.topology(policy.policy()).isUnlabelled(0)) {
            return List.of();
        }
        PodState pod = placed.member();
        Topology topology = view.topology(policy.policy());
        BitSet lost = PodNodes.lost(view, policy.policy(), now);
        PodNodes alive = new PodNodes(view, policy.policy(), lost, now);
        // A node is unusable if it is lost, or has as many members as the policy allows.
        BitSet unusable = (BitSet) lost.clone();
        for (int role : placed.roles()) {
            addFullNodes(RoleContext.placing(view, policy, role, lost), alive, pod, unusable);
        }
        Set<String> usable =
                zones(topology, new PodNodes(view, policy.policy(), unusable, now).cellsOf(pod));
        if (usable.containsAll(listed)) {
            return List.of();
        }
        Set<String> withNodes = zones(topology, alive.allCells());
        ExpectedNodes expected = new ExpectedNodes(view, policy, pod);
        List<NodeState> nodes = new ArrayList<>();
        for (String zone : listed) {
            List<NodeState> inZone = usable.contains(zone) ? List.of() : expected.in(zone);
            // A zone without any node gets new ones even if this pod cannot use them, because other
            // members can.
            if (!inZone.isEmpty() && (!withNodes.contains(zone) || suits(view, pod, inZone))) {
                nodes.addAll(inZone);
            }
        }
        return nodes;
    }

    /** The zones that a policy lists. */
    public static List<String> listed(PolicyMembers policy) {
        List<Domain> domains = policy.policy().spec().domains();
        return domains.size() > 1 ? domains.getFirst().values() : List.of();
    }

    /** Adds the nodes that hold as many members as a Required spread over nodes allows. */
    private static void addFullNodes(
            RoleContext role, PodNodes nodes, PodState pod, BitSet unusable) {
        for (Failover.Cap cap : role.caps()) {
            if (role.topology().isNode(cap.domain())) {
                OtherMembers.of(role, nodes, pod)
                        .forEach(group -> addFullNodes(group, cap.max(), unusable));
            }
        }
    }

    private static void addFullNodes(OtherMembers group, int maxPerNode, BitSet unusable) {
        Map<Integer, Integer> members = new HashMap<>();
        for (Placed other : group.placed()) {
            if (other.spot() instanceof Spot.OnNode(int node)
                    && members.merge(node, 1, Integer::sum) >= maxPerNode) {
                unusable.set(node);
            }
        }
    }

    /** Returns the zones of some cells. A cell is a zone, or a rack in a zone if racks count. */
    private static Set<String> zones(Topology topology, int[] cells) {
        return Arrays.stream(cells)
                .mapToObj(cell -> topology.name(0, topology.valueOfCell(0, cell)))
                .collect(Collectors.toSet());
    }

    private static boolean suits(ClusterView view, PodState pod, List<NodeState> nodes) {
        NodeState node = nodes.getFirst();
        return pod.constraints().affinity().matches(node)
                && UsableNodes.volumeAffinities(view, pod).stream()
                        .allMatch(each -> each.matches(node));
    }

    /**
     * Makes up two nodes in a zone, so that two members that wait for it do not count as on one
     * node.
     */
    public List<NodeState> in(String zone) {
        return List.of(node(zone, "1"), node(zone, "2"));
    }

    /**
     * A node with the labels that the pod asks for, as far as a new node in this zone can have
     * them.
     *
     * @param suffix tells it from others of the zone
     */
    public NodeState node(String zone, String suffix) {
        // No real node has a space in its name.
        String name = "new " + zone + " " + suffix;
        Map<String, String> fixedLabels = new HashMap<>();
        known.keys().forEach(key -> fixedLabels.put(key, zone));
        fixedLabels.put(Domain.NODE.key(), name);
        NodeAffinity affinity = pod.constraints().affinity();
        for (NodeAffinity.Term term : affinity.terms()) {
            NodeState node = labelled(name, askedBy(term), fixedLabels);
            if (affinity.matches(node)) {
                return node;
            }
        }
        return labelled(name, Map.of(), fixedLabels);
    }

    private NodeState labelled(
            String name, Map<String, String> wantedLabels, Map<String, String> fixedLabels) {
        Map<String, String> labels = new HashMap<>(known.region());
        domains.forEach(domain -> labels.put(domain.key(), "new node"));
        labels.putAll(wantedLabels);
        labels.putAll(fixedLabels);
        return NodeState.ready(name, labels);
    }

    /** For each label that a term needs, a value that meets all that it asks of that label. */
    private static Map<String, String> askedBy(NodeAffinity.Term term) {
        Map<String, String> labels = new HashMap<>();
        for (NodeAffinity.Requirement requirement : term.labels()) {
            String key = requirement.key();
            for (String value : candidates(requirement)) {
                if (term.labels().stream()
                        .allMatch(each -> !each.key().equals(key) || each.matches(value))) {
                    labels.putIfAbsent(key, value);
                }
            }
        }
        return labels;
    }

    private static List<String> candidates(NodeAffinity.Requirement requirement) {
        return switch (requirement.operator()) {
            case "In" -> requirement.values();
            case "Exists" -> List.of("new node");
            case "Gt", "Lt" ->
                    requirement.values().stream()
                            .filter(value -> value.matches("-?[0-9]{1,18}"))
                            .map(Long::parseLong)
                            .flatMap(bound -> Stream.of(bound + 1, bound - 1))
                            .map(String::valueOf)
                            .toList();
            default -> List.of();
        };
    }
}

package dev.holdfast.placement;

import dev.holdfast.policy.Domain;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * In which zones new nodes would let waiting members start. Members are asked about one after the
 * other, and each counts as on its new node from then on, so that three members of one group ask
 * for three zones. For one thread.
 */
public final class WantedNodes {
    /** Zones with nodes that are tried for one member, besides the listed ones. */
    private static final int MOST_ZONES = 16;

    private final long now;
    private final Set<String> awaited = new HashSet<>();
    private ClusterView view;

    /** A value of a policy's outermost domain, as the label that nodes there have. */
    public record Zone(String key, String value) {}

    public WantedNodes(ClusterView view, Instant now) {
        this.view = view;
        this.now = now.getEpochSecond();
    }

    /**
     * The zone where a new node would be among the best places of a pod. Empty if no new node would
     * be, if a node that will do is starting, or if no policy refuses the pod any node.
     *
     * @param asked the zone where a node was asked for before; it is kept while it is among the
     *     best
     */
    public Optional<Zone> of(PodState pod, Optional<Zone> asked) {
        for (PolicyMembers policy : view.policies(pod.namespace())) {
            InitializedMember as = Placement.placedAs(view, policy, pod);
            boolean hasZones = policy.policy().spec().domains().size() > 1;
            if (policy.enforcesAny(as.roles()) && hasZones) {
                return of(policy, as, asked);
            }
        }
        return Optional.empty();
    }

    private Optional<Zone> of(PolicyMembers policy, InitializedMember as, Optional<Zone> asked) {
        String key = policy.policy().spec().domains().getFirst().key();
        PolicyPlacement asItIs = placement(policy, as, ExpectedNodes.of(view, policy, as, now));
        List<String> zones = bestZones(policy, as, asItIs);
        Optional<String> kept =
                asked.filter(zone -> zone.key.equals(key)).map(Zone::value).filter(zones::contains);
        for (NodeState node : starting(policy, asItIs)) {
            if (kept.isEmpty() || kept.get().equals(node.labels().get(key))) {
                reserve(as.member(), node);
                return Optional.empty();
            }
        }
        Optional<String> zone = kept.or(() -> zones.stream().findFirst());
        if (zone.isPresent()) {
            PodState member = as.member();
            NodeState node =
                    new ExpectedNodes(view, policy, member).node(zone.get(), "for " + member.key());
            view = view.withNodes(List.of(node));
            reserve(member, node);
        }
        return zone.map(value -> new Zone(key, value));
    }

    /** Tries new nodes in the zones of the best places, and then in the listed ones. */
    private List<String> bestZones(
            PolicyMembers policy, InitializedMember as, PolicyPlacement asItIs) {
        Domain domain = policy.policy().spec().domains().getFirst();
        Set<String> zones = new LinkedHashSet<>();
        for (int id : asItIs.bestNodes()) {
            @Nullable NodeState node = asItIs.view().node(id);
            String zone = node == null ? "" : node.labels().getOrDefault(domain.key(), "");
            if (!zone.isEmpty() && zones.size() < MOST_ZONES) {
                zones.add(zone);
            }
        }
        zones.addAll(ExpectedNodes.listed(policy));
        ExpectedNodes expected = new ExpectedNodes(view, policy, as.member());
        PolicyPlacement withNew =
                placement(
                        policy,
                        as,
                        zones.stream().flatMap(zone -> expected.in(zone).stream()).toList());
        zones.removeIf(zone ->
                !isBest(withNew, withNew.view().nodeId(expected.in(zone).getLast().name())));
        return List.copyOf(zones);
    }

    /** The best places that no other member waits for, and whose kubelet says: not Ready yet. */
    private List<NodeState> starting(PolicyMembers policy, PolicyPlacement placement) {
        List<NodeState> starting = new ArrayList<>();
        NodeClasses classes = view.classes(policy.policy());
        for (int nodeClass = 0; nodeClass < classes.count(); nodeClass++) {
            NodeClasses.Condition condition = classes.condition(nodeClass);
            if (condition.ready() || !condition.schedulable()) {
                continue;
            }
            for (int id : classes.nodes(nodeClass)) {
                @Nullable NodeState node = view.node(id);
                if (node != null
                        && !node.isSilent()
                        && !awaited.contains(node.name())
                        && isBest(placement, id)) {
                    starting.add(node);
                }
            }
        }
        return starting;
    }

    private static boolean isBest(PolicyPlacement placement, int node) {
        return placement.verdict(node, placement.best()) == PlacementDecision.ALLOWED;
    }

    private PolicyPlacement placement(
            PolicyMembers policy, InitializedMember as, List<NodeState> expected) {
        return new PolicyPlacement(
                view, expected, policy, as.roles(), as.member(), now, Placement.MOST_WORK);
    }

    private void reserve(PodState member, NodeState node) {
        awaited.add(node.name());
        view = view.apply(new Change.PodPut(member.reservedOn(Optional.of(node.name()))));
    }
}

package dev.holdfast.autoscaling;

import dev.holdfast.placement.PolicyPlacement;
import dev.holdfast.placement.WorkLimit;
import dev.holdfast.placement.member.ExpectedNodes;
import dev.holdfast.placement.member.InitializedMember;
import dev.holdfast.placement.member.MemberToPlace;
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
 * Tells in which zone an autoscaler should add a node for a pending member. Each member that was
 * asked about counts as on its new node afterwards, so three members of one group get three zones.
 * For one thread.
 */
public final class WantedNodes {
    /**
     * Limits the existing zones that are tried for one member, besides the zones that the policy
     * lists.
     */
    private static final int MAX_ZONES = 16;

    private final long now;
    private final Set<String> awaited = new HashSet<>();
    private ClusterView view;

    /** A zone, as the label that its nodes have. */
    public record Zone(String key, String value) {}

    public WantedNodes(ClusterView view, Instant now) {
        this.view = view;
        this.now = now.getEpochSecond();
    }

    /**
     * Returns the zone in which a new node would be among the best for a pod. It is empty if a new
     * node would not help, if a suitable node is starting already, or if no policy is enforced.
     *
     * @param previousZone the zone where a node was asked for before; it is kept while it is among
     *     the best
     */
    public Optional<Zone> of(PodState pod, Optional<Zone> previousZone) {
        for (PolicyMembers policy : view.candidatePolicies(pod)) {
            InitializedMember placed = InitializedMember.placing(view, policy, pod);
            boolean hasZones = policy.policy().spec().domains().size() > 1;
            if (policy.enforcesAny(placed.roles()) && hasZones) {
                return of(policy, placed, previousZone);
            }
        }
        return Optional.empty();
    }

    private Optional<Zone> of(
            PolicyMembers policy, InitializedMember placed, Optional<Zone> previousZone) {
        String key = policy.policy().spec().domains().getFirst().key();
        PolicyPlacement current =
                placement(policy, placed, ExpectedNodes.of(view, policy, placed, now));
        List<String> zones = bestZones(policy, placed, current);
        Optional<String> kept =
                previousZone
                        .filter(zone -> zone.key.equals(key))
                        .map(Zone::value)
                        .filter(zones::contains);
        for (NodeState node : starting(policy, current)) {
            if (kept.isEmpty() || kept.get().equals(node.labels().get(key))) {
                reserve(placed.member(), node);
                return Optional.empty();
            }
        }
        Optional<String> zone = kept.or(() -> zones.stream().findFirst());
        if (zone.isPresent()) {
            PodState member = placed.member();
            NodeState node =
                    new ExpectedNodes(view, policy, member).node(zone.get(), "for " + member.key());
            view = view.withNodes(List.of(node));
            reserve(member, node);
        }
        return zone.map(value -> new Zone(key, value));
    }

    /** Tries new nodes in the zones of the best places, and then in the listed ones. */
    private List<String> bestZones(
            PolicyMembers policy, InitializedMember placed, PolicyPlacement current) {
        Domain domain = policy.policy().spec().domains().getFirst();
        Set<String> zones = new LinkedHashSet<>();
        for (int id : current.places().bestNodes()) {
            @Nullable NodeState node = current.member().view().node(id);
            String zone = node == null ? "" : node.labels().getOrDefault(domain.key(), "");
            if (!zone.isEmpty() && zones.size() < MAX_ZONES) {
                zones.add(zone);
            }
        }
        zones.addAll(ExpectedNodes.listed(policy));
        ExpectedNodes expected = new ExpectedNodes(view, policy, placed.member());
        PolicyPlacement withNew =
                placement(
                        policy,
                        placed,
                        zones.stream().flatMap(zone -> expected.in(zone).stream()).toList());
        zones.removeIf(zone ->
                !isBest(
                        withNew,
                        withNew.member().view().nodeId(expected.in(zone).getLast().name())));
        return List.copyOf(zones);
    }

    /** Returns the best nodes that are still starting, and that no other member waits for. */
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
        return placement.refusal(node, placement.places().best()).isEmpty();
    }

    private PolicyPlacement placement(
            PolicyMembers policy, InitializedMember placed, List<NodeState> expected) {
        return PolicyPlacement.of(
                MemberToPlace.of(view, policy, placed, expected, now), WorkLimit.FULL);
    }

    private void reserve(PodState member, NodeState node) {
        awaited.add(node.name());
        view = view.apply(new Change.PodPut(member.reservedOn(Optional.of(node.name()))));
    }
}

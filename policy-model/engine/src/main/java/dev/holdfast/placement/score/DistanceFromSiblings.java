package dev.holdfast.placement.score;

import dev.holdfast.placement.member.OwnGroup;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.placement.siblings.SiblingNodes;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Spread;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * Prefers the nodes with fewer pods that the pod should stay apart from, and then the zones and
 * racks with fewer.
 */
final class DistanceFromSiblings implements Criterion<DistanceFromSiblings.Near> {
    /** How many siblings are on a node, and in its zone or rack. Fewer are better. */
    record Near(int onNode, int around) implements Comparable<Near> {
        @Override
        public int compareTo(Near other) {
            return onNode == other.onNode
                    ? Integer.compare(other.around, around)
                    : Integer.compare(other.onNode, onNode);
        }
    }

    @Override
    public Measure<Near> measure(ScoredPod pod) {
        // At the highest weight, only the copies count.
        if (pod.weight() == 100) {
            return Measure.always(none());
        }
        SiblingNodes siblings = pod.siblings().nodes().get();
        List<OwnGroup> groups = pod.member().map(its -> its.facts().groups()).orElse(List.of());
        List<NodeTrait> reads =
                new ArrayList<>(List.of(pod.nodeSite(), new NodeTrait.Holds(siblings.onNodes())));
        pod.member()
                .ifPresent(its ->
                        reads.addAll(List.of(its.facts().nodeClass(), its.facts().contents())));
        return new Measure<>(
                reads,
                node -> {
                    Near members = members(groups, node);
                    return new Near(
                            members.onNode + siblings.onNodes().getOrDefault(node, 0),
                            members.around + siblings.inZoneOf(node));
                });
    }

    @Override
    public Optional<Preference> reason(Near value, Near other) {
        return value.compareTo(other) > 0 ? Optional.of(Preference.APART) : Optional.empty();
    }

    @Override
    public OptionalInt lead(ScoredPod pod) {
        return OptionalInt.of(
                pod.midRollout().isPresent() ? Points.ROLLOUT_LEAD : Points.USUAL_LEAD);
    }

    @Override
    public Near none() {
        return new Near(0, 0);
    }

    /**
     * Counts the other members for each spread that is only preferred. A required one is a filter.
     */
    static Near members(List<OwnGroup> groups, int node) {
        return members(groups, node, spread -> spread.mode() != Spread.Mode.Required, _ -> true);
    }

    /** Counts the other members that pass a test, for each of some spreads. */
    static Near members(
            List<OwnGroup> groups,
            int node,
            Predicate<Spread> spreads,
            Predicate<PodState> counts) {
        int onNode = 0;
        int around = 0;
        for (OwnGroup group : groups) {
            for (Spread spread : group.context().role().spread()) {
                int domain = group.context().domain(spread.domain()).orElse(-1);
                int count =
                        !spreads.test(spread) || domain < 0 ? 0 : group.peers(domain, node, counts);
                if (spread.domain().equals(Domain.NODE_NAME)) {
                    onNode += count;
                } else {
                    around += count;
                }
            }
        }
        return new Near(onNode, around);
    }
}

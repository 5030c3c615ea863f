package dev.holdfast.placement;

import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import java.util.List;
import java.util.Optional;

/**
 * Refuses the nodes that a pod's {@link LocalityLimits} exclude, and then those that its enforced
 * policies refuse.
 */
record LocalityFilter(LocalityLimits limits, NodeFilter policies) implements NodeFilter {
    @Override
    public void verdicts(int[] nodes, byte[] into) {
        policies.verdicts(nodes, into);
        for (int i = 0; i < into.length; i++) {
            into[i] = limits.refusal(nodes[i]).map(Exclusions::number).orElse(into[i]);
        }
    }

    @Override
    public Optional<ReasonCode> refusal(int node) {
        return limits.refusal(node).or(() -> policies.refusal(node));
    }

    @Override
    public List<Reason> reasons(int node) {
        return limits.reason(node).map(List::of).orElseGet(() -> policies.reasons(node));
    }

    @Override
    public Optional<VolumeInUse> refusedVolume() {
        return limits.refusedVolume().or(policies::refusedVolume);
    }

    @Override
    public Optional<PlacementHold> hold() {
        return policies.hold();
    }
}

package dev.holdfast.placement;

import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A decision with {@link LocalityLimits} on top. Of a policy that only warns, the scores remain.
 */
record LimitedDecision(PlacementDecision inner, LocalityLimits limits)
        implements PlacementDecision {
    @Override
    public boolean applies() {
        return inner.applies();
    }

    @Override
    public Optional<LocalityDecision> locality() {
        return inner.locality();
    }

    @Override
    public boolean hasScores() {
        return inner.hasScores();
    }

    @Override
    public boolean enforced() {
        return true;
    }

    @Override
    public void verdicts(int[] nodes, byte[] into) {
        Arrays.fill(into, (byte) ALLOWED);
        if (inner.enforced()) {
            inner.verdicts(nodes, into);
        }
        for (int i = 0; i < into.length; i++) {
            into[i] = limits.refusal(nodes[i]).map(Exclusions::number).orElse(into[i]);
        }
    }

    @Override
    public Optional<ReasonCode> refusal(int node) {
        return limits.refusal(node).or(() -> inner.refusal(node).filter(_ -> inner.enforced()));
    }

    @Override
    public List<Reason> reasons(int node) {
        return limits.reason(node)
                .map(List::of)
                .orElseGet(() -> inner.enforced() ? inner.reasons(node) : List.of());
    }

    @Override
    public Optional<VolumeInUse> refusedVolume() {
        return limits.refusedVolume().or(inner::refusedVolume);
    }

    @Override
    public Optional<PlacementHold> hold() {
        return inner.hold();
    }

    @Override
    public int compare(int node, int other) {
        return inner.compare(node, other);
    }

    @Override
    public void scores(int[] nodes, byte[] into) {
        // The best of the nodes that pass get the top score, as after a call of filter.
        int[] passing =
                IntStream.range(0, into.length)
                        .filter(i -> limits.refusal(nodes[i]).isEmpty())
                        .toArray();
        byte[] scores = new byte[passing.length];
        inner.scores(Arrays.stream(passing).map(i -> nodes[i]).toArray(), scores);
        Arrays.fill(into, (byte) 0);
        for (int i = 0; i < passing.length; i++) {
            into[passing[i]] = scores[i];
        }
    }

    @Override
    public Set<Preference> preferences(int node, int other) {
        return inner.preferences(node, other);
    }

    @Override
    public List<String> passed(int node) {
        return inner.passed(node);
    }

    @Override
    public int[] dataNodes() {
        return inner.dataNodes();
    }
}

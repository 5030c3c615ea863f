package dev.holdfast.extender;

import dev.holdfast.placement.NodeFilter;
import dev.holdfast.placement.NodeScorer;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.ReasonCode;

/** A decision that a test states for one node at a time. */
interface NodeByNode extends NodeScorer, NodeFilter {
    boolean enforced();

    default PlacementDecision asDecision() {
        return enforced()
                ? new PlacementDecision.ScoresAndRefusals(this, this)
                : new PlacementDecision.ScoresOnly(this, this);
    }

    int score(int node);

    @Override
    default int compare(int node, int other) {
        return score(node) - score(other);
    }

    @Override
    default void verdicts(int[] nodes, byte[] into) {
        for (int i = 0; i < into.length; i++) {
            into[i] = refusal(nodes[i]).map(ReasonCode::number).orElse(ALLOWED).byteValue();
        }
    }

    @Override
    default void scores(int[] nodes, byte[] into) {
        for (int i = 0; i < into.length; i++) {
            into[i] = (byte) score(nodes[i]);
        }
    }

    @Override
    default int[] dataNodes() {
        return new int[0];
    }

    @Override
    default long work() {
        return 0;
    }
}

package dev.holdfast.placement;

import dev.holdfast.placement.goals.PlaceValue;
import dev.holdfast.placement.score.NodeScore;
import dev.holdfast.placement.score.Points;
import dev.holdfast.placement.score.Preference;
import dev.holdfast.reason.ReasonCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Scores the nodes for a member. With several policies, a node gets the lowest of their scores.
 *
 * @param refused tests the nodes that {@link LocalityLimits} refuse, which get no points
 */
record PolicyScorer(List<PolicyPlacement> policies, IntPredicate refused) implements NodeScorer {
    /** Scores no node. */
    static final PolicyScorer NONE = new PolicyScorer(List.of(), _ -> false);

    private NodeScore score(int node) {
        NodeScore lowest = policies.isEmpty() ? NodeScore.ZERO : policies.getFirst().score(node);
        for (int i = 1; i < policies.size(); i++) {
            NodeScore score = policies.get(i).score(node);
            lowest = score.compareTo(lowest) < 0 ? score : lowest;
        }
        return lowest;
    }

    @Override
    public void scores(int[] nodes, byte[] into) {
        Points.of(nodes, node -> refused.test(node) ? NodeScore.ZERO : score(node), into);
    }

    @Override
    public int compare(int node, int other) {
        return score(node).compareTo(score(other));
    }

    @Override
    public Set<Preference> preferences(int node, int other) {
        return score(node).over(score(other));
    }

    @Override
    public boolean isOfPolicy() {
        return !policies.isEmpty();
    }

    @Override
    public long work() {
        return policies.stream()
                .mapToLong(policy -> policy.work() + policy.scored().get().work())
                .sum();
    }

    @Override
    public List<String> goalResults(int node) {
        List<String> sentences = new ArrayList<>();
        for (PolicyPlacement policy : policies) {
            policy.places()
                    .valueOf(node)
                    .filter(_ -> !policy.member().isExpected(node))
                    .ifPresent(
                            value -> value.goals().forEach(goal -> sentences.add(sentence(goal))));
        }
        if (policies.size() > 1) {
            sentences.add(ReasonCode.POLICIES_OVERLAP.text() + "; the stricter rules hold");
        }
        return sentences;
    }

    private static String sentence(PlaceValue.GoalValue goal) {
        return switch (goal.result()) {
            case HOLD -> goal.goal().text() + ": tolerated, with a margin of " + goal.margin();
            case FAIL -> goal.goal().text() + ": not tolerated, " + -goal.margin() + " short";
            case UNKNOWN -> goal.goal().text() + ": unknown";
        };
    }

    @Override
    public int[] dataNodes() {
        return policies.isEmpty() ? new int[0] : policies.getFirst().member().volumes().dataNodes();
    }
}

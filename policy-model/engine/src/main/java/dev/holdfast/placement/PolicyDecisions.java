package dev.holdfast.placement;

import dev.holdfast.placement.PlaceValue.GoalValue;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Combines the verdicts and scores of all policies that cover a pod. A node must pass every policy,
 * and gets the lowest of their scores.
 *
 * @param waitIsOver tells whether the pod has waited long enough for a better node. It looks at all
 *     members, so it is computed on demand
 * @param unscored tests the nodes that locality refuses
 */
record PolicyDecisions(
        ClusterView view,
        PodState pod,
        List<PolicyPlacement> policies,
        BooleanSupplier waitIsOver,
        IntPredicate unscored)
        implements NodeScorer, NodeFilter {
    /** Allows all nodes, and scores none. */
    static final PolicyDecisions NONE =
            new PolicyDecisions(
                    ClusterView.EMPTY,
                    PodState.pending("", ""),
                    List.of(),
                    () -> false,
                    _ -> false);

    PolicyDecisions beforeWait() {
        return new PolicyDecisions(view, pod, policies, () -> false, unscored);
    }

    PolicyDecisions withoutScoresFor(IntPredicate nodes) {
        return new PolicyDecisions(view, pod, policies, waitIsOver, nodes);
    }

    PlacementDecision asDecision() {
        if (policies.isEmpty()) {
            return new PlacementDecision.Unconcerned();
        }
        return enforced()
                ? new PlacementDecision.ScoresAndRefusals(this, this)
                : new PlacementDecision.ScoresOnly(this, this);
    }

    long workDone() {
        return policies.stream().mapToLong(PolicyPlacement::work).sum();
    }

    @Override
    public long work() {
        return workDone() + policies.stream().mapToLong(PolicyPlacement::rankingWork).sum();
    }

    boolean waited() {
        return waitIsOver.getAsBoolean();
    }

    @Override
    public boolean isOfPolicy() {
        return !policies.isEmpty();
    }

    boolean enforced() {
        return policies.stream().anyMatch(PolicyPlacement::enforced);
    }

    @Override
    public void verdicts(int[] nodes, byte[] into) {
        Arrays.fill(into, (byte) ALLOWED);
        policies.forEach(policy -> policy.verdicts(nodes, policy.best(), into));
        boolean hasBest =
                policies.size() == 1
                        && IntStream.range(0, into.length).anyMatch(i -> into[i] == ALLOWED);
        if (!hasBest && waited()) {
            Arrays.fill(into, (byte) ALLOWED);
            policies.forEach(policy -> policy.verdicts(nodes, Integer.MIN_VALUE, into));
            policies.forEach(policy -> policy.verdicts(nodes, policy.bestOf(nodes, into), into));
        }
    }

    @Override
    public Optional<ReasonCode> refusal(int node) {

        for (PolicyPlacement policy : policies) {
            byte verdict = policy.verdict(node, policy.best());
            if (verdict != ALLOWED && waited()) {
                verdict = policy.verdict(node, policy.bestAvailable());
            }
            if (verdict != ALLOWED) {
                return Optional.of(ReasonCode.of(verdict));
            }
            if (!policy.isAvailable(node) && waited()) {
                return Optional.of(ReasonCode.BETTER_ELSEWHERE);
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<VolumeInUse> refusedVolume() {
        return policies.stream().flatMap(policy -> policy.refusedVolume().stream()).findFirst();
    }

    @Override
    public Optional<PlacementHold> hold() {
        return policies.stream()
                .filter(PolicyPlacement::enforced)
                .flatMap(policy -> hold(policy).stream())
                .findFirst();
    }

    /** Only kube-scheduler knows which nodes are full, and it has told where the pod is refused. */
    private Optional<PlacementHold> hold(PolicyPlacement policy) {
        if (policy.drainedUntil().isPresent() && (pod.refused() || policy.bestAvailable() < 0)) {
            return Optional.of(
                    new PlacementHold(pod, PlacementHold.Cause.DRAIN, policy.drainedUntil()));
        }
        if (policy.hasLesserPlace()
                && (pod.refused() || policy.bestAvailable() < policy.best())
                && !waited()) {
            long wait = policy.maxWaitSeconds();
            return Optional.of(
                    new PlacementHold(
                            pod,
                            PlacementHold.Cause.BETTER_PLACE,
                            wait == Long.MAX_VALUE || pod.schedulableSince() == 0
                                    ? Optional.empty()
                                    : Optional.of(
                                            Instant.ofEpochSecond(pod.schedulableSince() + wait))));
        }
        return pod.refused() && (policy.bestAvailable() < 0 || !waited())
                ? Optional.of(new PlacementHold(pod, PlacementHold.Cause.RULE, Optional.empty()))
                : Optional.empty();
    }

    @Override
    public int compare(int node, int other) {
        return score(node).compareTo(score(other));
    }

    private NodeScore score(int node) {
        return policies.stream()
                .map(policy -> policy.score(node))
                .min(Comparator.naturalOrder())
                .orElse(NodeScore.EXCLUDED);
    }

    @Override
    public void scores(int[] nodes, byte[] into) {
        NodeScore.points(
                policies.size() == 1
                        ? policies.getFirst().scores(nodes, into.length)
                        : Arrays.stream(nodes, 0, into.length)
                                .mapToObj(this::score)
                                .toArray(NodeScore[]::new),
                i -> unscored.test(nodes[i]),
                into);
    }

    @Override
    public Set<Preference> preferences(int node, int other) {
        return score(node).over(score(other));
    }

    @Override
    public List<Reason> reasons(int node) {
        Optional<ReasonCode> refusal = refusal(node);
        if (refusal.isEmpty()) {
            return List.of();
        }
        PolicyPlacement by =
                policies.stream()
                        .filter(policy -> policy.verdict(node, policy.best()) != ALLOWED)
                        .findFirst()
                        .orElse(policies.getFirst());
        return List.of(RefusalExplanation.of(view, by, node, refusal.get()));
    }

    @Override
    public List<String> goalResults(int node) {
        List<String> sentences = new ArrayList<>();
        for (PolicyPlacement policy : policies) {
            @Nullable PlaceValue value = view.node(node) == null ? null : policy.valueOf(node);
            if (value != null) {
                value.goals().forEach(goal -> sentences.add(sentence(goal)));
            }
        }
        if (policies.size() > 1) {
            sentences.add(ReasonCode.POLICIES_OVERLAP.text() + "; the stricter rules hold");
        }
        return sentences;
    }

    private static String sentence(GoalValue goal) {
        return switch (goal.result()) {
            case HOLD -> goal.goal().text() + ": holds, " + goal.margin() + " to spare";
            case FAIL -> goal.goal().text() + ": fails, " + -goal.margin() + " short";
            case UNKNOWN -> goal.goal().text() + ": unknown";
        };
    }

    @Override
    public int[] dataNodes() {
        return policies.isEmpty() ? new int[0] : policies.getFirst().dataNodes();
    }
}

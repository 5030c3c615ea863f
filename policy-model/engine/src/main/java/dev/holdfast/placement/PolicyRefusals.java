package dev.holdfast.placement;

import dev.holdfast.placement.goals.RankedPlaces;
import dev.holdfast.placement.member.DrainedMember;
import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Combines the refusals of all policies that cover a pod: a node must pass each. A pod first gets
 * only the nodes where the goals turn out best. Once its wait is over, it gets the best of those
 * that kube-scheduler offers.
 *
 * <p>The old pods of a rolling update may fill the best nodes until the new pod is Ready. So if
 * none of those is offered, the pod gets the best node that would be allowed with the old pods
 * counted.
 *
 * @param waitIsOver tells whether the pod has waited long enough for a better node. It looks at all
 *     members, so it is computed on demand
 */
record PolicyRefusals(
        ClusterView view, PodState pod, List<PolicyPlacement> policies, BooleanSupplier waitIsOver)
        implements NodeFilter {
    /** Allows all nodes. */
    static final PolicyRefusals NONE =
            new PolicyRefusals(ClusterView.EMPTY, PodState.pending("", ""), List.of(), () -> false);

    PolicyRefusals beforeWait() {
        return new PolicyRefusals(view, pod, policies, () -> false);
    }

    long work() {
        return policies.stream().mapToLong(PolicyPlacement::work).sum();
    }

    boolean waited() {
        return waitIsOver.getAsBoolean();
    }

    /** Whether a rolling update is about to remove other members of the pod's replica groups. */
    boolean isRolling() {
        return policies.stream().anyMatch(policy -> policy.midRollout().isPresent());
    }

    boolean enforced() {
        return policies.stream().anyMatch(policy -> policy.member().isEnforced());
    }

    @Override
    public void verdicts(int[] nodes, byte[] into) {
        Arrays.fill(into, (byte) ALLOWED);
        policies.forEach(policy -> policy.verdicts(nodes, policy.places().best(), into));
        boolean hasBest = IntStream.range(0, into.length).anyMatch(i -> into[i] == ALLOWED);
        if ((!hasBest || policies.size() > 1) && waited()) {
            allowBestOffered(nodes, into, _ -> RankedPlaces.NO_RANK);
        } else if (!hasBest && isRolling()) {
            allowBestOffered(nodes, into, RankedPlaces::best);
        }
    }

    /**
     * Allows the best of the offered nodes that reach a rank.
     *
     * @param minRank gives that rank, among the places with all pods counted
     */
    private void allowBestOffered(int[] nodes, byte[] into, ToIntFunction<RankedPlaces> minRank) {
        Arrays.fill(into, (byte) ALLOWED);
        for (PolicyPlacement policy : policies) {
            PolicyPlacement withAllPods = policy.withAllPods();
            withAllPods.verdicts(nodes, minRank.applyAsInt(withAllPods.places()), into);
        }
        policies.forEach(policy -> policy.verdicts(nodes, policy.bestOf(nodes, into), into));
    }

    @Override
    public Optional<ReasonCode> refusal(int node) {
        for (PolicyPlacement policy : policies) {
            Optional<ReasonCode> refusal = policy.refusal(node, policy.places().best());
            if (refusal.isPresent() && waited()) {
                refusal = policy.refusal(node, policy.places().bestAvailable());
            }
            if (refusal.isPresent()) {
                return refusal;
            }
            if (!policy.member().isAvailable(node) && waited()) {
                return Optional.of(ReasonCode.BETTER_ELSEWHERE);
            }
        }
        return Optional.empty();
    }

    @Override
    public List<Reason> reasons(int node) {
        Optional<ReasonCode> refusal = refusal(node);
        if (refusal.isEmpty()) {
            return List.of();
        }
        PolicyPlacement by =
                policies.stream()
                        .filter(policy -> policy.refusal(node, policy.places().best()).isPresent())
                        .findFirst()
                        .orElse(policies.getFirst());
        return List.of(RefusalExplanation.of(view, by, node, refusal.get()));
    }

    @Override
    public Optional<VolumeInUse> refusedVolume() {
        return policies.stream().flatMap(policy -> policy.refusedVolume().stream()).findFirst();
    }

    @Override
    public Optional<PlacementHold> hold() {
        return policies.stream()
                .filter(policy -> policy.member().isEnforced())
                .map(PolicyPlacement::withAllPods)
                .flatMap(policy -> hold(policy.member(), policy.places()).stream())
                .findFirst();
    }

    /** Only kube-scheduler knows which nodes are full, and it has told where the pod is refused. */
    private Optional<PlacementHold> hold(MemberToPlace member, RankedPlaces places) {
        boolean hasNoNode = places.bestAvailable() == RankedPlaces.NO_RANK;
        Optional<Instant> drainedUntil = DrainedMember.heldUntil(member);
        if (drainedUntil.isPresent() && (pod.scheduled().refused() || hasNoNode)) {
            return Optional.of(new PlacementHold(pod, PlacementHold.Cause.DRAIN, drainedUntil));
        }
        if (places.hasLesserPlace()
                && (pod.scheduled().refused() || places.bestAvailable() < places.best())
                && !waited()) {
            long wait = member.policy().policy().spec().maxWaitSeconds();
            return Optional.of(
                    new PlacementHold(
                            pod,
                            PlacementHold.Cause.BETTER_PLACE,
                            wait == Long.MAX_VALUE || pod.schedulableSince() == 0
                                    ? Optional.empty()
                                    : Optional.of(
                                            Instant.ofEpochSecond(pod.schedulableSince() + wait))));
        }
        return pod.scheduled().refused() && (hasNoNode || !waited())
                ? Optional.of(new PlacementHold(pod, PlacementHold.Cause.RULE, Optional.empty()))
                : Optional.empty();
    }
}

package dev.holdfast.placement;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Where a pod may run: the policies' answer for every node. */
public final class Placement {
    /** Members looked at for a policy before no more places are judged: some tenths of a second. */
    static final long MOST_WORK = 20_000_000;

    /** The same for some milliseconds. */
    private static final long LITTLE_WORK = MOST_WORK / 100;

    private Placement() {}

    private record MemoKey(PodState pod, long second, long mostWork) {}

    /**
     * What the policies say about every node for a pod. Asked again about the same pod, view and
     * second, it is the same decision; several threads may ask it.
     *
     * @param pod the pod to be placed, which may be newer than the view
     * @param now compared with the pod's age and the time since when nodes are NotReady
     */
    public static PlacementDecision decide(ClusterView view, PodState pod, Instant now) {
        return chosen(remembered(view, new MemoKey(pod, now.getEpochSecond(), MOST_WORK)));
    }

    /** The same as if the pod had still to wait, however old or needed it is. */
    public static PlacementDecision beforeWait(ClusterView view, PodState pod, Instant now) {
        return chosen(waiting(view, pod, now));
    }

    /**
     * As {@link #beforeWait}, but a policy that is only assumed speaks also where locality is on.
     * For advice.
     */
    public static PlacementDecision byPolicies(ClusterView view, PodState pod, Instant now) {
        PolicyDecisions decided = waiting(view, pod, now);
        return decided.applies() ? decided : chosen(decided);
    }

    private static PolicyDecisions waiting(ClusterView view, PodState pod, Instant now) {
        return new PolicyDecisions(
                view,
                pod,
                remembered(view, new MemoKey(pod, now.getEpochSecond(), MOST_WORK)).policies(),
                () -> false);
    }

    /** Whether the pod takes the best node that is offered, and waits for no better one. */
    public static boolean hasWaited(ClusterView view, PodState pod, Instant now) {
        return remembered(view, new MemoKey(pod, now.getEpochSecond(), MOST_WORK)).waited();
    }

    /**
     * The same as {@link #decide} for a thread that others wait for; empty if it takes more than
     * milliseconds.
     */
    public static Optional<PlacementDecision> ifQuick(ClusterView view, PodState pod, Instant now) {
        var decision = remembered(view, new MemoKey(pod, now.getEpochSecond(), LITTLE_WORK));
        boolean whole = decision.policies().stream().allMatch(one -> one.work() <= LITTLE_WORK);
        return whole ? Optional.of(chosen(decision)) : Optional.empty();
    }

    /** As {@link PlacementDecision#dataNodes}, without the work of a decision. */
    public static int[] dataNodes(ClusterView view, PodState pod) {
        for (PolicyMembers policy : view.policies(pod.namespace())) {
            InitializedMember as = placedAs(view, policy, pod);
            if (!as.roles().isEmpty()) {
                BitSet lost = new BitSet();
                RoleContext first = RoleContext.placing(view, policy, as.roles().getFirst(), lost);
                return new VolumeRules(first, as.member(), lost).dataNodes();
            }
        }
        return new int[0];
    }

    /** Chooses the rules as the extender has them, for every caller. */
    private static PlacementDecision chosen(PolicyDecisions decided) {
        ClusterView view = decided.view();
        PodState pod = decided.pod();
        PlacementDecision scores =
                decided.policies().stream().allMatch(PolicyPlacement::isAssumed)
                                && PodLocality.of(view, pod) != DataLocality.Mode.Off
                        ? new LocalityDecision(view, pod)
                        : decided;
        LocalityLimits limits = new LocalityLimits(view, pod);
        return limits.isEmpty() ? scores : new LimitedDecision(scores, limits);
    }

    private static PolicyDecisions remembered(ClusterView view, MemoKey key) {
        return view.remembered(PolicyDecisions.class, key, asked -> decided(view, asked));
    }

    private static PolicyDecisions decided(ClusterView view, MemoKey asked) {
        PodState pod = asked.pod;
        List<PolicyPlacement> policies = new ArrayList<>();
        List<PolicyMembers> covering = new ArrayList<>();
        for (PolicyMembers policy : view.policies(pod.namespace())) {
            InitializedMember as = placedAs(view, policy, pod);
            if (!as.roles().isEmpty()) {
                List<NodeState> expected = ExpectedNodes.of(view, policy, as, asked.second);
                policies.add(
                        new PolicyPlacement(
                                view,
                                expected,
                                policy,
                                as.roles(),
                                as.member(),
                                asked.second,
                                asked.mostWork));
                covering.add(policy);
            }
        }
        return new PolicyDecisions(
                view,
                pod,
                List.copyOf(policies),
                new Once<>(() ->
                        covering.stream().anyMatch(policy -> waitIsOver(view, policy, asked)))
                        ::get);
    }

    private static boolean waitIsOver(ClusterView view, PolicyMembers policy, MemoKey asked) {
        long created = asked.pod.created();
        return (created > 0 && asked.second - created > policy.policy().spec().maxWaitSeconds())
                || NeededMember.skipsWait(view, policy, asked.pod);
    }

    /** By which rules of a policy a pod is placed; without roles if by none. */
    static InitializedMember placedAs(ClusterView view, PolicyMembers policy, PodState pod) {
        List<Integer> roles = policy.rolesOf(pod);
        InitializedMember as =
                roles.isEmpty()
                        ? InitializedMember.of(view, policy, pod)
                        : new InitializedMember(pod, roles);
        List<Integer> enforced =
                as.roles().stream().filter(role -> policy.enforcesAny(List.of(role))).toList();
        // A role that only warns must not decide what an enforced one refuses.
        return enforced.isEmpty() ? as : new InitializedMember(as.member(), enforced);
    }
}

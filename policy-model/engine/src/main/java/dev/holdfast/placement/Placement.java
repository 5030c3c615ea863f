package dev.holdfast.placement;

import dev.holdfast.placement.goals.PlaceValue;
import dev.holdfast.placement.goals.RankedPlaces;
import dev.holdfast.placement.member.ExpectedNodes;
import dev.holdfast.placement.member.InitializedMember;
import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.placement.member.NeededMember;
import dev.holdfast.placement.member.OwnVolumes;
import dev.holdfast.placement.nodes.Lazy;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Decides where a pod may run, and which nodes are best for it. The extender, the guard and the dry
 * run all ask here, so they agree.
 */
public final class Placement {
    private Placement() {}

    /**
     * The view remembers the last decision, because filter and prioritize ask about the same pod.
     */
    private record MemoKey(PodState pod, long second, WorkLimit limit) {}

    /**
     * Decides about all nodes for a pod.
     *
     * @param pod the pod to be placed, which may be newer than the view
     * @param now is compared with the pod's age, and with the time since when nodes are NotReady
     */
    public static PlacementDecision decide(ClusterView view, PodState pod, Instant now) {
        return decide(WorkLimit.FULL, view, pod, now).orElseThrow();
    }

    /**
     * Decides about all nodes for a pod, or returns empty if that needs more work than the limit
     * allows. Scores are computed on demand, so check {@link NodeScorer#work} before you ask for
     * them.
     */
    public static Optional<PlacementDecision> decide(
            WorkLimit limit, ClusterView view, PodState pod, Instant now) {
        PolicyRefusals policies = askPolicies(limit, view, pod, now);
        return limit.allows(policies.work())
                ? Optional.of(withLocality(policies))
                : Optional.empty();
    }

    /** Decides as if the pod were new, so that it still waits for one of the best nodes. */
    public static PlacementDecision beforeWait(ClusterView view, PodState pod, Instant now) {
        return withLocality(askPolicies(WorkLimit.FULL, view, pod, now).beforeWait());
    }

    /**
     * Decides for advice what is good for a new pod's database. Unlike in the extender, a policy
     * that a preset only suggests comes before locality.
     */
    public static PlacementDecision byPolicies(ClusterView view, PodState pod, Instant now) {
        PolicyRefusals policies = askPolicies(WorkLimit.FULL, view, pod, now).beforeWait();
        return policies.policies().isEmpty() ? withLocality(policies) : ofPolicies(policies);
    }

    /**
     * Whether the pod may get a lesser node when kube-scheduler offers none of the best: its wait
     * is over, or it is part of a rolling update.
     */
    public static boolean takesLesserNode(ClusterView view, PodState pod, Instant now) {
        PolicyRefusals policies = askPolicies(WorkLimit.FULL, view, pod, now);
        return policies.isRolling() || policies.waited();
    }

    /**
     * Evaluates the goals of one policy with a member on a node, also on one that it would be
     * refused. The old pods of a rolling update count. Empty if that takes too much work.
     *
     * @param policyKey {@code namespace/name} of a policy in which the pod has a role
     */
    public static Optional<PlaceValue> valueAt(
            ClusterView view, String policyKey, PodState pod, String node, Instant now) {
        PolicyMembers policy = view.policy(policyKey).orElseThrow();
        MemberToPlace member =
                MemberToPlace.of(
                        view,
                        policy,
                        InitializedMember.placing(view, policy, pod),
                        List.of(),
                        now.getEpochSecond());
        return RankedPlaces.valueAt(member, view.nodeId(node), WorkLimit.FULL.units);
    }

    /** Returns the {@link NodeScorer#dataNodes} of a member, without the work of a decision. */
    public static int[] dataNodes(ClusterView view, PodState pod) {
        for (PolicyMembers policy : view.candidatePolicies(pod)) {
            InitializedMember placed = InitializedMember.placing(view, policy, pod);
            if (!placed.roles().isEmpty()) {
                BitSet lost = new BitSet();
                RoleContext first =
                        RoleContext.placing(view, policy, placed.roles().getFirst(), lost);
                return new OwnVolumes(first, placed.member(), lost).dataNodes();
            }
        }
        return new int[0];
    }

    /** Scores a pod without a stored policy by its volumes, and adds the refusals of locality. */
    private static PlacementDecision withLocality(PolicyRefusals policies) {
        ClusterView view = policies.view();
        PodState pod = policies.pod();
        LocalityLimits limits = new LocalityLimits(view, pod);
        boolean byVolumes =
                policies.policies().stream().allMatch(PolicyPlacement::isOnlySuggested)
                        && PodLocality.of(view, pod) != DataLocality.Mode.Off;
        if (limits.isEmpty()) {
            return byVolumes
                    ? new PlacementDecision.ScoresOnly(
                            new LocalityScorer(view, pod, _ -> false), PolicyRefusals.NONE)
                    : ofPolicies(policies);
        }
        return new PlacementDecision.ScoresAndRefusals(
                byVolumes
                        ? new LocalityScorer(view, pod, limits::refuses)
                        : new PolicyScorer(policies.policies(), limits::refuses),
                limits.before(policies.enforced() ? policies : PolicyRefusals.NONE));
    }

    private static PlacementDecision ofPolicies(PolicyRefusals policies) {
        if (policies.policies().isEmpty()) {
            return new PlacementDecision.Unconcerned();
        }
        NodeScorer scorer = new PolicyScorer(policies.policies(), _ -> false);
        return policies.enforced()
                ? new PlacementDecision.ScoresAndRefusals(scorer, policies)
                : new PlacementDecision.ScoresOnly(scorer, policies);
    }

    private static PolicyRefusals askPolicies(
            WorkLimit limit, ClusterView view, PodState pod, Instant now) {
        return view.remembered(
                PolicyRefusals.class,
                new MemoKey(pod, now.getEpochSecond(), limit),
                key -> evaluatePolicies(view, key));
    }

    private static PolicyRefusals evaluatePolicies(ClusterView view, MemoKey key) {
        PodState pod = key.pod;
        List<PolicyPlacement> policies = new ArrayList<>();
        List<PolicyMembers> covering = new ArrayList<>();
        for (PolicyMembers policy : view.candidatePolicies(pod)) {
            InitializedMember placed = InitializedMember.placing(view, policy, pod);
            if (!placed.roles().isEmpty()) {
                List<NodeState> expected = ExpectedNodes.of(view, policy, placed, key.second);
                MemberToPlace member = MemberToPlace.of(view, policy, placed, expected, key.second);
                policies.add(PolicyPlacement.of(member, key.limit));
                covering.add(policy);
            }
        }
        return new PolicyRefusals(
                view,
                pod,
                List.copyOf(policies),
                new Lazy<>(() ->
                        covering.stream().anyMatch(policy -> waitIsOver(view, policy, key)))
                        ::get);
    }

    private static boolean waitIsOver(ClusterView view, PolicyMembers policy, MemoKey key) {
        long since = key.pod.schedulableSince();
        return (since > 0 && key.second - since > policy.policy().spec().maxWaitSeconds())
                || KnownInitializer.isCanary(key.pod)
                || NeededMember.skipsWait(view, policy, key.pod);
    }
}

package dev.holdfast.eviction.members;

import dev.holdfast.eviction.Exemption;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.replica.HostData;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.database.AcceptedRisks;
import dev.holdfast.view.rules.NamedPlaces;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a database may stay down while a node is drained, because a person has accepted
 * that.
 *
 * <p>For example, a single PostgreSQL pod on a local disk cannot start elsewhere, so its node could
 * never be drained. The person accepts the pause with an annotation or an option of the drain. That
 * consent counts only if the pod really returns with its data.
 */
public final class AcceptedPauses {
    private AcceptedPauses() {}

    /**
     * Whether the pod runs again with its data once its node is back. A node that an autoscaler
     * removes never comes back.
     */
    static boolean endsWithReturn(GroupState state, PodState pod) {
        ClusterView view = state.context().view();
        // The pod of a hostPath would start on another node without its data.
        boolean mayStartElsewhereEmpty =
                HostData.isOnlyStorage(view, pod)
                        && view.matching(pod.constraints().affinity()).length > 1;
        boolean losesItsNode =
                state.replaced().isPresent()
                        && NamedPlaces.of(pod.constraints().affinity()).kind()
                                == NamedPlaces.Kind.Nodes;
        return !mayStartElsewhereEmpty
                && !losesItsNode
                && state.storage()
                        .or(pod::node)
                        .map(view::node)
                        .filter(NodeState::isChosenByAutoscaler)
                        .isEmpty();
    }

    /**
     * Whether the pod's pause is accepted, and either the pod returns with its data, or its node is
     * replaced and the loss of its data is accepted.
     */
    static boolean isAccepted(GroupState state, PodState pod) {
        AcceptedRisks accepted = state.context().view().facts(pod.namespace()).accepted();
        return accepted.pause().contains(pod.name())
                && (endsWithReturn(state, pod)
                        || (state.replaced().isPresent()
                                && accepted.lossWithNode().contains(pod.name())));
    }

    /**
     * Whether a person accepts that a member is down, by an option, an annotation or an {@link
     * Exemption}.
     */
    public static boolean mayBeDown(ClusterView view, PodState member, Instant now) {
        return view.facts(member.namespace()).accepted().pause().contains(member.name())
                || Exemption.holdsFor(member, now);
    }

    /** Whether a role has one copy of its data, and the pause of all its members is accepted. */
    public static boolean areAccepted(ClusterView view, PolicyMembers policy, String role) {
        Set<String> accepted = view.facts(policy.policy().namespace()).accepted().pause();
        return policy.roles().stream()
                .anyMatch(its ->
                        its.role().name().equals(role)
                                && its.role().replication().factor() == 1
                                && !its.all().isEmpty()
                                && its.all().values().stream()
                                        .map(PodState::name)
                                        .allMatch(accepted::contains));
    }

    /**
     * The name by which a drain accepts the loss of a pod's data. The next pod of a Deployment has
     * another name.
     */
    public static String nameForLoss(PodState pod) {
        return pod.deployment().map(name -> pod.namespace() + "/" + name).orElse(pod.key());
    }

    /**
     * Returns the advice on how to accept a pod's pause. An operator may recreate the workload
     * without the annotation, so the operator's resource is named if there is one.
     */
    public static RiskRemedy.AcceptPause remedy(ClusterView view, PodState pod) {
        Map<String, String> resources = view.facts(pod.namespace()).accepted().resources();
        String object =
                view.policiesOf(pod).stream()
                        .flatMap(policy -> Stream.ofNullable(resources.get(policy.policy().key())))
                        .findFirst()
                        .orElseGet(pod::workload);
        return new RiskRemedy.AcceptPause(
                pod.namespace(), pod.name(), object, !GuardedRoles.enforcing(view, pod).isEmpty());
    }
}

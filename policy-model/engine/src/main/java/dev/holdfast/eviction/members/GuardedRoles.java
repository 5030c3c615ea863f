package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tells what Holdfast's webhooks and its extender refuse. Commands judge every role, but these act
 * only on enforced roles. Whoever must predict their answer asks here.
 */
public final class GuardedRoles {
    private GuardedRoles() {}

    /** Predicts the eviction webhook's answer about a pod of an enforced policy. */
    public static EvictionAnswer of(ClusterView view, PodState pod, PodAction action, Instant now) {
        return ofEnforcedRoles(
                view, enforcing(view, pod), state -> Eviction.of(state, pod, action, now));
    }

    /** The policies that may refuse to let a pod go: those that enforce one of its roles. */
    public static List<PolicyMembers> enforcing(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream().filter(policy -> policy.enforces(pod)).toList();
    }

    /**
     * Returns the answer that a webhook acts on. An objection of a role that only warns becomes a
     * warning.
     */
    public static EvictionAnswer ofEnforcedRoles(
            ClusterView view,
            Collection<PolicyMembers> policies,
            Function<ClusterView, EvictionAnswer> ask) {
        EvictionAnswer ofAll = ask.apply(view);
        if (ofAll.allowed()
                || policies.stream()
                        .flatMap(members -> members.policy().spec().roles().stream())
                        .noneMatch(Role::onlyWarns)) {
            return ofAll;
        }
        EvictionAnswer enforced = ask.apply(view.withoutWarningRoles(policies));
        List<String> warnings =
                Stream.concat(
                                ofAll.losses().stream(),
                                ofAll.reasons().stream().map(Reason::toString))
                        .toList();
        return enforced.allowed()
                ? enforced.and(
                        new EvictionAnswer(
                                EvictionResult.ALLOWED, List.of(), ofAll.outages(), warnings))
                : enforced;
    }

    /** Whether the enforced policies let kube-scheduler preempt these pods together. */
    public static boolean mayPreempt(ClusterView view, Collection<PodState> victims, Instant now) {
        List<PodState> members =
                victims.stream().filter(pod -> !enforcing(view, pod).isEmpty()).toList();
        List<PolicyMembers> policies =
                members.stream().flatMap(pod -> enforcing(view, pod).stream()).toList();
        return members.isEmpty()
                || (policies.stream().noneMatch(view::awaitsFacts)
                        && ofEnforcedRoles(
                                        view,
                                        policies,
                                        state -> Eviction.of(state, members, PodAction.STOP, now))
                                .allowed());
    }
}

package dev.holdfast.guard;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.guard.MemberOwners.Owner;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a StatefulSet may get fewer replicas. This needs no ledger, because the
 * StatefulSet itself says which members are leaving. Calls may block.
 */
public final class ScaleDowns {
    private final CurrentState current;
    private final MemberOwners owners;

    public ScaleDowns(CurrentState current, MemberOwners owners) {
        this.current = current;
        this.owners = owners;
    }

    /**
     * Decides a change of a StatefulSet that removes pods.
     *
     * @param edit what the caller makes of the stored StatefulSet
     * @throws IOException when the API server does not answer; then nothing may be allowed
     */
    public Verdict judge(
            ClusterView view,
            String namespace,
            String name,
            UnaryOperator<StatefulSetState> edit,
            EvictionCaller caller,
            Instant now)
            throws IOException {
        @Nullable StatefulSetState seen = view.owner(namespace, name);
        if (seen == null
                || GuardedRoles.enforcing(view, seen.pod(0)).stream().anyMatch(view::awaitsFacts)) {
            return new Verdict.Refused(
                    List.of(
                            Reason.of(
                                    ReasonCode.EVICTION_UNKNOWN,
                                    "StatefulSet " + name + " is not known yet",
                                    "try again")));
        }
        List<PodState> members =
                ScaleDown.leaving(view, seen, 0).stream()
                        .filter(pod -> !GuardedRoles.enforcing(view, pod).isEmpty())
                        .toList();
        Optional<Owner> owner =
                members.isEmpty() ? Optional.empty() : owners.statefulSet(namespace, name);
        if (owner.isEmpty() || owner.get().deleted()) {
            return new Verdict.NotAsked();
        }
        StatefulSetState stored = owner.get().statefulSet();
        ScaleDown.Request request =
                new ScaleDown.Request(edit.apply(stored), owner.get().resource(), caller);
        List<PodState> leaving = members.stream().filter(request.after()::scalesAway).toList();
        return leaving.isEmpty()
                ? new Verdict.NotAsked()
                : judge(view.apply(new Change.StatefulSetPut(stored)), request, leaving, now);
    }

    private Verdict judge(
            ClusterView view, ScaleDown.Request request, List<PodState> leaving, Instant now)
            throws IOException {
        LatestView read = new LatestView(current, view, List.of(), now, now);
        List<PolicyMembers> policies = GuardedRoles.enforcing(view, leaving.getFirst());
        for (PolicyMembers policy : policies) {
            read.readAll(policy);
            read.readReports(policy.members());
            read.refreshFacts(read.view(), policy.policy().key());
        }
        EvictionAnswer answer =
                GuardedRoles.ofEnforcedRoles(
                        read.view(), policies, roles -> ScaleDown.of(roles, request, leaving, now));
        Verdict verdict = new Verdict.Allowed(leaving.getFirst(), "", answer.warnings());
        if (!answer.allowed()) {
            // Each pod that leaves needs an exemption.
            for (PodState pod : leaving) {
                Optional<Exemption> exemption =
                        current.pod(pod.namespace(), pod.name()).flatMap(CurrentPod::exemption);
                verdict = Verdict.refusedUnless(exemption, pod, answer.reasons(), now);
                if (verdict instanceof Verdict.Refused) {
                    return verdict;
                }
            }
        }
        return verdict;
    }
}

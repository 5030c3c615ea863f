package dev.holdfast.eviction;

import dev.holdfast.eviction.GroupEviction.Back;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether members may be evicted or restarted, one by one or several together. Members that have
 * not settled since they turned Ready count as down; {@code now} is compared with the times in the
 * view.
 */
public final class Eviction {
    private Eviction() {}

    /**
     * Whether a pod may be evicted. A member that is down already may, unless the last copy of some
     * data goes with it.
     */
    public static EvictionAnswer of(ClusterView view, PodState pod, Instant now) {
        return of(view, pod, now, Back.ELSEWHERE);
    }

    /** The same for a drain, in which a member may stay down if its pause is accepted. */
    public static EvictionAnswer ofDrain(ClusterView view, PodState pod, Instant now) {
        return of(view, pod, now, Back.AFTER_EVICTION);
    }

    private static EvictionAnswer of(ClusterView view, PodState pod, Instant now, Back back) {
        ClusterView then = view.at(now);
        EvictionAnswer own =
                together(then, List.of(pod), now, NodeDrain.isStatic(pod) ? Back.HERE : back);
        return own.allowed() && !view.facts(pod.namespace()).needs().found().isEmpty()
                ? own.and(NeededDatabases.onSameNode(then, pod, now))
                : own;
    }

    /**
     * Whether a pod may be deleted that its owner starts again at once. It counts as evicted if its
     * node would not take it back.
     */
    public static EvictionAnswer restart(ClusterView view, PodState pod, Instant now) {
        @Nullable NodeState node = pod.node().map(view::node).orElse(null);
        boolean takesItBack =
                node != null && node.schedulable() && pod.constraints().tolerates(node.taints());
        return together(view, List.of(pod), now, takesItBack ? Back.HERE : Back.ELSEWHERE);
    }

    /** Whether these pods may go at the same time, as the victims of one preemption do. */
    public static EvictionAnswer together(
            ClusterView view, Collection<PodState> pods, Instant now) {
        return together(view, pods, now, Back.ELSEWHERE);
    }

    static EvictionAnswer together(
            ClusterView view, Collection<PodState> pods, Instant now, Back back) {
        return together(view, pods, now, back, Optional.empty());
    }

    /**
     * @param replaced tests the names of the nodes whose disks are lost
     */
    static EvictionAnswer together(
            ClusterView view,
            Collection<PodState> pods,
            Instant now,
            Back back,
            Optional<Predicate<String>> replaced) {
        EvictionFindings findings = new EvictionFindings();
        Consumer<GroupState> judge =
                group -> new GroupEviction(group.replacing(replaced), back, findings).remove(pods);
        Map<List<Object>, JudgedGroups> roles = new HashMap<>();
        List<PodState> notCovered = new ArrayList<>();
        List<PodState> voters = pods.stream().filter(ControlPlane::isVoter).toList();
        if (!voters.isEmpty()) {
            ControlPlane.judge(view, voters, replaced.isPresent(), findings);
        }
        for (PodState pod : pods) {
            if (voters.contains(pod)) {
                continue;
            }
            boolean covered = false;
            for (PolicyMembers policy : view.policiesOf(pod)) {
                for (int role : policy.rolesOf(pod)) {
                    covered = true;
                    roles.computeIfAbsent(
                                    List.of(policy.policy().key(), role),
                                    _ ->
                                            new JudgedGroups(
                                                    view,
                                                    policy,
                                                    role,
                                                    now,
                                                    Optional.empty(),
                                                    findings,
                                                    judge))
                            .of(pod);
                }
            }
            if (!covered) {
                notCovered.add(pod);
            }
        }
        if (pods.size() == 1) {
            findings.offerExemption(pods.iterator().next());
        }
        if (notCovered.isEmpty()) {
            return findings.answer().about(view, pods);
        }
        String names = notCovered.stream().map(PodState::key).collect(Collectors.joining(", "));
        return findings.answerWithoutPolicy(
                        "no policy covers " + names,
                        UnknownRemedies.ofPolicy(view, notCovered.getFirst()))
                .about(view, pods);
    }

    /** Whether the enforced policies let kube-scheduler preempt these pods together. */
    public static boolean mayPreempt(ClusterView view, Collection<PodState> victims, Instant now) {
        List<PodState> members =
                victims.stream().filter(pod -> !enforcing(view, pod).isEmpty()).toList();
        List<PolicyMembers> policies =
                members.stream().flatMap(pod -> enforcing(view, pod).stream()).toList();
        return members.isEmpty()
                || (policies.stream().noneMatch(view::awaitsFacts)
                        && ofEnforcedRoles(view, policies, state -> together(state, members, now))
                                .allowed());
    }

    /**
     * The answer that is carried out. What roles that only warn have against it becomes a warning.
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

    /** The policies that may refuse to let a pod go: those that enforce one of its roles. */
    public static List<PolicyMembers> enforcing(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream().filter(policy -> policy.enforces(pod)).toList();
    }
}

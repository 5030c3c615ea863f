package dev.holdfast.eviction;

import dev.holdfast.eviction.GroupEviction.Back;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Reason;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Unread;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /**
     * Whether a pod could be evicted from its node if an autoscaler first added a node with the
     * same labels.
     */
    public static boolean mayMoveToNewNode(
            ClusterView view, PodState pod, NodeState node, Instant now) {
        // No real node has a space in its name.
        String name = "new " + node.name();
        return !UsableNodes.volumesFixNode(view, pod)
                && of(
                                view.withNodes(
                                        List.of(NodeState.ready(name, node.labelsFor(name)))),
                                pod,
                                now)
                        .allowed();
    }

    /**
     * Predicts the guard's answer to a drain: {@link #ofDrain}, with the pod's exemption applied.
     */
    public static EvictionAnswer withExemption(ClusterView view, PodState pod, Instant now) {
        EvictionAnswer answer = ofDrain(view, pod, now);
        return Exemption.holdsFor(pod, now) && Unread.about(view, pod).isEmpty()
                ? Exemption.overruling(answer)
                : answer;
    }

    private static EvictionAnswer of(ClusterView view, PodState pod, Instant now, Back back) {
        ClusterView then = view.at(now);
        EvictionAnswer own =
                together(then, List.of(pod), now, NodeDrain.isStatic(pod) ? Back.HERE : back)
                        .and(EvictionAnswer.ofUnread(Unread.about(view, pod)));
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
        boolean takesItBack = node != null && NodeFit.isOpenTo(pod, node);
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
                group -> remove(group.replacing(replaced), pods, back, now, findings);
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

    /** The guard applies an {@link Exemption} itself. A drain must know beforehand that it will. */
    private static void remove(
            GroupState group,
            Collection<PodState> pods,
            Back back,
            Instant now,
            EvictionFindings findings) {
        Optional<PodState> exempted =
                back == Back.AFTER_DRAIN || group.replaced().isPresent()
                        ? onlyExempted(group, pods, now)
                        : Optional.empty();
        if (exempted.isPresent()) {
            EvictionFindings own = new EvictionFindings();
            new GroupEviction(group, back, own).remove(pods);
            own.offerExemption(exempted.get());
            findings.add(Exemption.overruling(own.answer()));
        } else {
            new GroupEviction(group, back, findings).remove(pods);
        }
    }

    /**
     * The only member of a group that goes, if it is exempted. An exemption frees a node, and
     * enlarges no wave.
     */
    private static Optional<PodState> onlyExempted(
            GroupState group, Collection<PodState> pods, Instant now) {
        if (group.members().stream().noneMatch(pod -> Exemption.holdsFor(pod, now))) {
            return Optional.empty();
        }
        Set<String> keys = pods.stream().map(PodState::key).collect(Collectors.toSet());
        List<PodState> going =
                group.members().stream().filter(pod -> keys.contains(pod.key())).toList();
        return going.stream()
                .findFirst()
                .filter(pod -> going.size() == 1 && Exemption.holdsFor(pod, now));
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

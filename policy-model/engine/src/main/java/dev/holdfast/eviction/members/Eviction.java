package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Reason;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.Unread;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether pods of a database may be evicted, preempted or restarted. This is the entry
 * point for webhooks and commands.
 *
 * <p>A <em>member</em> is a pod under a DataPlacementPolicy, and a <em>replica group</em> is the
 * set of members that hold the same data. Pods may go if each of their groups keeps its quorum and
 * its data without them. For example, one of three etcd pods may go while the other two are Ready.
 * A member that turned Ready only a moment ago still counts as down.
 */
public final class Eviction {
    private Eviction() {}

    /**
     * Whether one pod may be evicted. A member that is down already may go, unless the last copy of
     * some data goes with it.
     */
    public static EvictionAnswer of(ClusterView view, PodState pod, Instant now) {
        return of(view, pod, now, Comeback.ELSEWHERE);
    }

    /**
     * Whether a drain may evict one pod. Unlike {@link #of}, this lets a database stop whose pause
     * is accepted.
     */
    public static EvictionAnswer ofDrain(ClusterView view, PodState pod, Instant now) {
        return of(view, pod, now, Comeback.AFTER_EVICTION);
    }

    /**
     * Whether a pod could be evicted if an autoscaler first added a node with the same labels as
     * its node.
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
     * Predicts the eviction webhook's answer to a drain: {@link #ofDrain}, overruled by the pod's
     * {@link Exemption}.
     */
    public static EvictionAnswer withExemption(ClusterView view, PodState pod, Instant now) {
        EvictionAnswer answer = ofDrain(view, pod, now);
        return Exemption.holdsFor(pod, now) && Unread.about(view, pod).isEmpty()
                ? Exemption.overruling(answer)
                : answer;
    }

    /**
     * Judges one pod by its own database, by what could not be read, and by the databases that its
     * own depends on.
     */
    private static EvictionAnswer of(
            ClusterView view, PodState pod, Instant now, Comeback comeback) {
        ClusterView then = view.at(now);
        EvictionAnswer own =
                together(
                                then,
                                List.of(pod),
                                now,
                                DrainedPods.isStatic(pod) ? Comeback.HERE : comeback)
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
        return together(
                view,
                List.of(pod),
                now,
                takesItBack ? Comeback.HERE : Comeback.RESTARTED_ELSEWHERE);
    }

    /**
     * Whether the groups of some pods keep their data if all of them take a step at once, whatever
     * stops meanwhile.
     */
    public static EvictionAnswer ofData(
            ClusterView view, Collection<PodState> pods, DataStep step, Instant now) {
        List<PodState> losing =
                pods.stream().filter(pod -> !DataLoss.of(view, pod, step).isEmpty()).toList();
        EvictionFindings findings = new EvictionFindings();
        JudgedGroups.ofPods(
                LeaderlessReports.distrustedIn(view, losing, now),
                losing,
                now,
                findings,
                group ->
                        new GroupEviction(group, Comeback.HERE, findings).removeData(losing, step));
        return findings.answer();
    }

    /** Whether these pods may go at the same time, as the victims of one preemption do. */
    public static EvictionAnswer together(
            ClusterView view, Collection<PodState> pods, Instant now) {
        return together(view, pods, now, Comeback.ELSEWHERE);
    }

    private static EvictionAnswer together(
            ClusterView view, Collection<PodState> pods, Instant now, Comeback comeback) {
        return together(view, pods, now, comeback, Optional.empty());
    }

    /**
     * Judges each replica group of the pods once.
     *
     * @param replaced tests the names of the nodes whose disks are lost
     */
    private static EvictionAnswer together(
            ClusterView view,
            Collection<PodState> pods,
            Instant now,
            Comeback comeback,
            Optional<Predicate<String>> replaced) {
        EvictionFindings findings = new EvictionFindings();
        Consumer<GroupState> judge =
                group -> remove(group.replacing(replaced), pods, comeback, now, findings);
        List<PodState> voters = pods.stream().filter(ControlPlane::isVoter).toList();
        if (!voters.isEmpty()) {
            ControlPlane.judge(view, voters, replaced.isPresent(), findings);
        }
        List<PodState> others = pods.stream().filter(pod -> !voters.contains(pod)).toList();
        List<PodState> losing =
                others.stream()
                        .filter(pod -> !view.reportsOf(pod).isEmpty() && comeback != Comeback.NEVER)
                        .filter(pod ->
                                !DataLoss.of(view, pod, new DataStep.Stop()).isEmpty()
                                        || replaced.filter(nodes ->
                                                        MemberDisks.lieOn(view, pod, nodes))
                                                .isPresent())
                        .toList();
        List<PodState> notCovered =
                JudgedGroups.ofPods(
                        LeaderlessReports.distrustedIn(view, losing, now),
                        others,
                        now,
                        findings,
                        judge);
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

    /**
     * Judges one group. A drain must know beforehand what the webhook will allow, so it applies an
     * {@link Exemption} here.
     */
    private static void remove(
            GroupState group,
            Collection<PodState> pods,
            Comeback comeback,
            Instant now,
            EvictionFindings findings) {
        Optional<PodState> exempted =
                comeback == Comeback.AFTER_DRAIN || group.replaced().isPresent()
                        ? onlyExempted(group, pods, now)
                        : Optional.empty();
        if (exempted.isPresent()) {
            EvictionFindings own = new EvictionFindings();
            new GroupEviction(group, comeback, own).remove(pods);
            own.offerExemption(exempted.get());
            findings.add(Exemption.overruling(own.answer()));
        } else {
            new GroupEviction(group, comeback, findings).remove(pods);
        }
    }

    /**
     * Returns the pod if it is the only member of the group that goes, and is exempted. An
     * exemption never lets several members go at once.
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

    /** The policies that may refuse to let a pod go: those that enforce one of its roles. */
    public static List<PolicyMembers> enforcing(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream().filter(policy -> policy.enforces(pod)).toList();
    }

    /**
     * Whether these pods may go together in a drain of nodes that come back. The copies of volumes
     * on those nodes are not judged here.
     */
    public static EvictionAnswer inDrain(ClusterView view, Collection<PodState> pods, Instant now) {
        return together(view, pods, now, Comeback.AFTER_DRAIN);
    }

    /**
     * Whether these pods may go together when the disks of some nodes are lost.
     *
     * @param replaced tests the names of those nodes
     */
    public static EvictionAnswer withReplacedNodes(
            ClusterView view, Collection<PodState> pods, Instant now, Predicate<String> replaced) {
        return together(view, pods, now, Comeback.AFTER_EVICTION, Optional.of(replaced));
    }

    /** Whether these pods may go together and never come back, as in a scale-down. */
    public static EvictionAnswer forGood(ClusterView view, Collection<PodState> pods, Instant now) {
        return together(view, pods, now, Comeback.NEVER);
    }

    /**
     * Whether each replica group of these policies keeps working without the copies of volumes on a
     * node.
     */
    public static EvictionAnswer withoutCopiesOn(
            ClusterView view, Collection<PolicyMembers> policies, String node, Instant now) {
        EvictionFindings findings = new EvictionFindings();
        for (PolicyMembers policy : policies) {
            for (int role = 0; role < policy.roles().size(); role++) {
                RoleMembers members = policy.roles().get(role);
                JudgedGroups groups =
                        new JudgedGroups(
                                view,
                                policy,
                                role,
                                now,
                                Optional.of(node),
                                findings,
                                group ->
                                        new GroupEviction(group, Comeback.ELSEWHERE, findings)
                                                .removeStorage());
                for (PodState pod : members.ungrouped().values()) {
                    if (DataVolume.allOf(view, pod).stream().anyMatch(DataVolume::keptByStorage)) {
                        groups.ungrouped(pod);
                    }
                }
                members.all().forEach((_, pod) -> groups.reportedOf(pod));
                members.groups().forEach(groups::declared);
            }
        }
        return policies.isEmpty()
                ? findings.answerWithoutPolicy("there is no policy", UnknownRemedies.WRITE_POLICY)
                : findings.answer().under(policies.stream());
    }
}

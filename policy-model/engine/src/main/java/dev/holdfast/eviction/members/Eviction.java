package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.eviction.members.PodAction.Plain;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

    /** Whether something may be done to one pod. */
    public static EvictionAnswer of(ClusterView view, PodState pod, PodAction action, Instant now) {
        return of(view, List.of(pod), action, now);
    }

    /**
     * Whether something may be done to these pods at the same time. A member that is down already
     * may go, unless the last copy of some data goes with it.
     */
    public static EvictionAnswer of(
            ClusterView view, Collection<PodState> pods, PodAction action, Instant now) {
        return switch (action) {
            case Plain.EVICT -> evicted(view, pods, now, Comeback.AFTER_EVICTION);
            case Plain.MOVE -> evicted(view, pods, now, Comeback.ELSEWHERE);
            case Plain.RESTART ->
                    together(
                            view,
                            pods,
                            now,
                            pods.stream().allMatch(pod -> isTakenBack(view, pod))
                                    ? Comeback.HERE
                                    : Comeback.RESTARTED_ELSEWHERE);
            case Plain.STOP -> together(view, pods, now, Comeback.ELSEWHERE);
            case Plain.DRAIN -> together(view, pods, now, Comeback.AFTER_DRAIN);
            case Plain.REMOVE -> together(view, pods, now, Comeback.NEVER);
            case PodAction.Replace(Predicate<String> nodes) ->
                    together(view, pods, now, Comeback.AFTER_EVICTION, Optional.of(nodes));
            case PodAction.OnlyData(DataStep step) -> ofData(view, pods, step, now);
        };
    }

    /**
     * Judges pods by their own databases, by what could not be read, and by the databases that
     * theirs depend on.
     */
    private static EvictionAnswer evicted(
            ClusterView view, Collection<PodState> pods, Instant now, Comeback comeback) {
        ClusterView then = view.at(now);
        EvictionAnswer answer =
                together(
                        then,
                        pods,
                        now,
                        pods.stream().allMatch(DrainedPods::isStatic) ? Comeback.HERE : comeback);
        for (PodState pod : pods) {
            answer = answer.and(EvictionAnswer.ofUnread(Unread.about(view, pod)));
            if (answer.allowed() && !view.facts(pod.namespace()).needs().found().isEmpty()) {
                answer = answer.and(NeededDatabases.onSameNode(then, pod, now));
            }
        }
        return answer;
    }

    private static boolean isTakenBack(ClusterView view, PodState pod) {
        return pod.node().map(view::node).filter(node -> NodeFit.isOpenTo(pod, node)).isPresent();
    }

    private static EvictionAnswer ofData(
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

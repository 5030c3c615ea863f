package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.status.RemainingService;
import dev.holdfast.status.StoppedDatabase;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Wording;
import dev.holdfast.view.AssumedPolicy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Judges an eviction by the other databases that the pod's database depends on, such as the
 * ZooKeeper of a Kafka, or the Ceph behind its volumes.
 *
 * <p>A running Kafka broker may fail to start again while ZooKeeper is down, so its eviction waits.
 * The wait ends when ZooKeeper is stopped, or has been down for longer than the policy's {@code
 * maxWait}. Otherwise the refusal offers an exemption.
 */
final class NeededDatabases {
    private NeededDatabases() {}

    /** A needed database that is down now, or may be. */
    record Trouble(DatabaseNeed need, DatabaseHealth health) {
        /** A clause that begins with {@link DatabaseNeed#text}. */
        String text() {
            return health.result() == Result.FAIL
                    ? health.text() + " now"
                    : String.join("; ", health.unknown());
        }

        Remedy remedy() {
            return new Remedy.WaitForHealth(List.of(need.policy()));
        }
    }

    /** Returns the needed databases of a role's database that are down, or may be. */
    static List<Trouble> notWorking(RoleContext role) {
        ClusterView view = role.view();
        return DatabaseNeed.allOf(view, role.policy().policy().key()).stream()
                .map(need -> new Trouble(need, RemainingService.NOW.of(view, need)))
                .filter(trouble ->
                        trouble.health.result() == Result.FAIL
                                || (trouble.health.result() == Result.UNKNOWN
                                        && !hasAllMembersUp(
                                                AssumedPolicy.addIfMissing(view, trouble.need),
                                                trouble.need)))
                .toList();
    }

    /**
     * Whether all members serve, their health is not in doubt, and the database neither has nor
     * requires DataReports. Such a database works, even if its quorum is unknown.
     */
    private static boolean hasAllMembersUp(ClusterView view, DatabaseNeed need) {
        List<RoleContext> roles = roles(view, need);
        return !roles.isEmpty()
                && roles.stream()
                        .allMatch(role ->
                                !role.members().all().isEmpty()
                                        && Survival.down(view, role.policy(), role.roleIndex())
                                                .isEmpty()
                                        && role.health().doubt().isEmpty()
                                        && role.role().reportsMode() != Role.Reports.Required
                                        && role.members().all().values().stream()
                                                .allMatch(pod -> view.reportsOf(pod).isEmpty()));
    }

    /** Objects to the eviction of serving members while a needed database is down. */
    static void judge(RoleContext role, Set<String> gone, EvictionFindings findings) {
        String policy = role.policy().policy().key();
        for (Trouble trouble : notWorking(role)) {
            if (isDownForGood(role, trouble.need)) {
                findings.warn(
                        "%s may not start again, because %s, which stays down"
                                .formatted(Wording.names(gone), trouble.need.text()));
            } else {
                findings.unknown(policy + ": " + trouble.text(), List.of(trouble.remedy()));
            }
        }
    }

    /**
     * Whether the needed database is stopped, or its failed members have been down for longer than
     * {@code maxWait}.
     */
    private static boolean isDownForGood(RoleContext needing, DatabaseNeed need) {
        ClusterView view = AssumedPolicy.addIfMissing(needing.view(), need);
        if (view.policy(need.policy())
                .flatMap(policy -> StoppedDatabase.of(view, policy))
                .isPresent()) {
            return true;
        }
        long limit =
                view.time().getEpochSecond() - needing.policy().policy().spec().maxWaitSeconds();
        List<RoleContext> roles = roles(view, need);
        long[] since =
                roles.stream()
                        .flatMap(role ->
                                role.members().all().values().stream()
                                        .filter(pod -> !role.isUp(pod)))
                        .mapToLong(pod -> downSince(view, pod))
                        .toArray();
        // A doubt has no age, and may be about other members.
        return since.length > 0
                && LongStream.of(since).allMatch(time -> time > 0 && time < limit)
                && roles.stream().allMatch(role -> role.health().doubt().isEmpty());
    }

    /** Returns since when a pod is down, in seconds since the epoch; 0 if unknown. */
    private static long downSince(ClusterView view, PodState pod) {
        return pod.node()
                .map(view::node)
                .filter(node -> !node.ready())
                .map(NodeState::notReadySince)
                .orElse(pod.unreadySince());
    }

    /**
     * Refuses to evict a member from a node without which a needed database would lose its quorum.
     * The eviction is most likely part of a drain, which would either hang or stop both databases.
     */
    static EvictionAnswer onSameNode(ClusterView view, PodState pod, Instant now) {
        EvictionFindings findings = new EvictionFindings();
        for (PolicyMembers policy : view.policiesOf(pod)) {
            String key = policy.policy().key();
            for (DatabaseNeed need : DatabaseNeed.allOf(view, key)) {
                if (need.sure()
                        && policy.rolesOf(pod).stream()
                                .anyMatch(role -> RoleContext.now(view, policy, role).isUp(pod))) {
                    for (Reason reason :
                            quorumLostWithout(
                                    AssumedPolicy.addIfMissing(view, need), need, pod, now)) {
                        List<Remedy> remedies = new ArrayList<>(reason.remedies());
                        remedies.add(new Remedy.Exempt(pod.namespace(), pod.name()));
                        findings.refused(
                                reason.code(),
                                "%s: %s, which would not work without node %s: %s"
                                        .formatted(
                                                key,
                                                need.text(),
                                                pod.node().orElseThrow(),
                                                reason.message()),
                                remedies);
                    }
                }
            }
        }
        return findings.answer();
    }

    /**
     * Returns the reasons why a needed database would lose its quorum without the node of a pod.
     */
    private static List<Reason> quorumLostWithout(
            ClusterView view, DatabaseNeed need, PodState pod, Instant now) {
        List<PodState> onNode =
                roles(view, need).stream()
                        .flatMap(role -> role.members().all().values().stream())
                        .filter(member -> member.node().equals(pod.node()))
                        .distinct()
                        .toList();
        EvictionAnswer answer = Eviction.of(view, onNode, PodAction.DRAIN, now);
        return answer.reasons().stream()
                .filter(reason -> reason.code() == ReasonCode.QUORUM_LOST)
                .toList();
    }

    private static List<RoleContext> roles(ClusterView view, DatabaseNeed need) {
        return view.policy(need.policy()).stream()
                .flatMap(policy ->
                        RemainingService.neededRoles(view, policy, need)
                                .mapToObj(role -> RoleContext.now(view, policy, role)))
                .toList();
    }
}

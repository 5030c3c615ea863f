package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.RoleReports;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the replica groups that some pods of one role belong to, and hands each group once to a
 * rule.
 *
 * <p>A replica group is the set of pods that hold the same data. The policy declares groups, for
 * example by a label. A database's own report may add groups, such as Kafka's partitions, or
 * replace the declared ones.
 */
final class JudgedGroups {
    private final RoleContext context;
    private final RoleReports reports;
    private final Instant now;
    private final Optional<String> storage;
    private final EvictionFindings findings;
    private final Consumer<GroupState> judge;
    private final Set<String> done = new HashSet<>();

    /**
     * @param storage the node whose copies of volumes go, if any
     * @param judge adds to {@code findings}
     */
    JudgedGroups(
            ClusterView view,
            PolicyMembers policy,
            int role,
            Instant now,
            Optional<String> storage,
            EvictionFindings findings,
            Consumer<GroupState> judge) {
        this.context = RoleContext.disrupting(view.at(now), policy, role);
        this.reports = new RoleReports(context);
        this.now = now;
        this.storage = storage;
        this.findings = findings;
        this.judge = judge;
    }

    /**
     * Hands each replica group of the pods to a rule once, and returns the pods that no policy
     * covers.
     */
    static List<PodState> ofPods(
            ClusterView view,
            List<PodState> pods,
            Instant now,
            EvictionFindings findings,
            Consumer<GroupState> judge) {
        Map<List<Object>, JudgedGroups> roles = new HashMap<>();
        List<PodState> notCovered = new ArrayList<>();
        for (PodState pod : pods) {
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
        return notCovered;
    }

    /** Judges all groups of a member whose data goes. Returns false if no policy covers it. */
    static boolean ofMember(
            ClusterView view,
            PodState pod,
            Instant now,
            EvictionFindings findings,
            Consumer<GroupState> judge) {
        List<PodState> one = List.of(pod);
        return ofPods(LeaderlessReports.distrustedIn(view, one, now), one, now, findings, judge)
                .isEmpty();
    }

    /** Judges all groups of a member. */
    void of(PodState pod) {
        reportedOf(pod);
        judge(reports.furtherGroupsLacking(pod));
        List<String> groups = context.members().groupsOf(pod);
        if (groups.isEmpty()) {
            ungrouped(pod);
        }
        groups.forEach(this::declared);
    }

    /**
     * Adds an unknown for a member that is in no declared group, unless a report replaces the
     * declared groups.
     */
    void ungrouped(PodState pod) {
        if (!reports.replaces(List.of(pod))) {
            findings.groupUnknown(context.members(), pod);
        }
    }

    /**
     * Judges a group that the policy declares, unless it was judged already or a report replaces
     * it.
     */
    void declared(String group) {
        if (!done.add(group)) {
            return;
        }
        List<PodState> members = context.members().membersOf(group);
        if (!reports.replaces(members)) {
            judge.accept(
                    GroupState.of(context, group, members, reports.lack(members), now, storage));
        }
    }

    /** Judges the reported groups of a member that were not judged yet. */
    void reportedOf(PodState pod) {
        judge(reports.furtherGroupsOf(pod));
    }

    private void judge(List<ReportedGroup> groups) {
        for (ReportedGroup group : groups) {
            if (!findings.hasEnoughOfReports()) {
                judge.accept(GroupState.of(context, group, now, storage));
            }
        }
    }
}

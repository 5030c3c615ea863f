package dev.holdfast.eviction;

import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.RoleReports;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Judges each replica group of one role once, whether a policy declares it or a report has it. */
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

    /** All groups of a member. */
    void of(PodState pod) {
        reportedOf(pod);
        judge(reports.furtherGroupsLacking(pod));
        List<String> groups = context.members().groupsOf(pod);
        if (groups.isEmpty()) {
            ungrouped(pod);
        }
        groups.forEach(this::declared);
    }

    /** A member that is in no declared group. */
    void ungrouped(PodState pod) {
        if (!reports.replaces(List.of(pod))) {
            findings.groupUnknown(context.members(), pod);
        }
    }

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

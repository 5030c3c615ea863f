package dev.holdfast.controller.status;

import dev.holdfast.policy.Replication;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * How many members a policy has. A member with two roles is one member.
 *
 * @param down the names of those that do not run or do not exist, sorted
 * @param roles in the order of the spec
 */
record MemberCounts(Count all, Set<String> down, List<Count> roles) {
    /**
     * The members of a policy, or of one role.
     *
     * @param matched those that have a pod
     */
    record Count(int matched, int ready, int expected) {}

    static MemberCounts of(ClusterView view, PolicyMembers policy, List<RoleReport> reports) {
        Set<String> matched = new HashSet<>();
        Set<String> down = new TreeSet<>();
        List<Count> roles = new ArrayList<>();
        for (int index = 0; index < reports.size(); index++) {
            RoleMembers members = policy.roles().get(index);
            List<String> downOfRole = Survival.down(view, policy, index);
            members.all().forEach((name, _) -> matched.add(name));
            down.addAll(downOfRole);
            roles.add(count(members.role().replication(), reports.get(index), downOfRole.size()));
        }
        Set<String> named = new HashSet<>(matched);
        named.addAll(down);
        int ofLargestRole = roles.stream().mapToInt(Count::expected).max().orElse(0);
        Count all =
                new Count(
                        matched.size(),
                        named.size() - down.size(),
                        Math.max(named.size(), ofLargestRole));
        return new MemberCounts(all, down, roles);
    }

    private static Count count(Replication replication, RoleReport report, int down) {
        int named = report.members() + report.missing().size();
        int ofOneGroup =
                replication.unitsPerMember() == 1
                        ? replication.factor() - replication.external()
                        : 1;
        return new Count(report.members(), named - down, Math.max(named, ofOneGroup));
    }
}

package dev.holdfast.status;

import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.RoleReports;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The replica groups by which a role is judged.
 *
 * @param missing the members that are expected and have no pod
 * @param declared the policy's groups that no report replaces, with their members
 * @param ungrouped the names of members whose group nobody knows
 * @param reports those that name a member, fresh or not, by name
 * @param role with the doubt that is left of it
 */
public record RoleGroups(
        Collection<PodState> missing,
        Map<String, List<PodState>> declared,
        List<String> ungrouped,
        List<ReportedGroup> reported,
        List<ReportState> reports,
        Role role) {

    /** Those of a role with the nodes that are Ready now. */
    public static RoleGroups of(ClusterView view, PolicyMembers policy, int roleIndex) {
        return of(RoleContext.now(view, policy, roleIndex));
    }

    static RoleGroups of(RoleContext context) {
        Role role = context.health().doubt().map(context.role()::doubted).orElse(context.role());
        Collection<PodState> missing =
                ExpectedMembers.of(context.view(), context.policy(), context.roleIndex());
        Map<String, List<PodState>> declared = Survival.groups(context.members(), missing);
        List<PodState> ungrouped = context.members().ungrouped().values();
        // A missing member may have listed a group of which nobody else is left.
        if (role.replication().sharing() == Replication.By.Annotation) {
            missing.stream()
                    .filter(pod -> context.members().groupsOf(pod).isEmpty())
                    .forEach(ungrouped::add);
        }
        if (!context.view().hasReports(context.policy().policy().namespace())
                && role.reportsMode() != Role.Reports.Required) {
            return new RoleGroups(missing, declared, names(ungrouped), List.of(), List.of(), role);
        }
        RoleReports reports = new RoleReports(context);
        List<PodState> all = new ArrayList<>(context.members().all().values());
        all.addAll(missing);
        all.sort(Comparator.comparing(PodState::name));
        declared.values().removeIf(reports::replaces);
        ungrouped.removeIf(pod -> reports.replaces(List.of(pod)));
        Optional<Uncertainty> lack =
                declared.values().stream().flatMap(pods -> reports.lack(pods).stream()).findFirst();
        boolean replaced = declared.isEmpty() && ungrouped.isEmpty();
        return new RoleGroups(
                missing,
                declared,
                names(ungrouped),
                reports.groupsOf(all),
                reports.about(all),
                replaced ? role.withoutDoubt() : lack.map(role::doubted).orElse(role));
    }

    private static List<String> names(List<PodState> pods) {
        return pods.stream().map(PodState::name).toList();
    }

    /** Whether fresh reports tell all of it, so that nothing rests on the policy's groups. */
    public boolean isReported() {
        return declared.isEmpty() && ungrouped.isEmpty() && !reported.isEmpty();
    }
}

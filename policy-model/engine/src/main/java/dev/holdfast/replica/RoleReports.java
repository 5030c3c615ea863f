package dev.holdfast.replica;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.report.Group;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides how DataReports and a policy combine for one role. The policy declares replica groups,
 * such as "all three pods hold the same data". A DataReport lists the groups that the database
 * really has.
 *
 * <p>Reported groups are always judged. A declared group is judged, too, unless fresh reports cover
 * all its members. So a stale report can still refuse an eviction, but cannot allow one.
 *
 * <p>An instance returns each reported group only once, so use it for one question only.
 */
public final class RoleReports {
    private final RoleContext context;
    private final ClusterView view;

    /** The groups that a method has already returned. */
    private final Set<Group> returned = Collections.newSetFromMap(new IdentityHashMap<>(2));

    public RoleReports(RoleContext context) {
        this.context = context;
        this.view = context.view();
    }

    /** Returns the reports that name one of these pods, sorted by name. */
    public List<ReportState> about(Collection<PodState> pods) {
        TreeMap<String, ReportState> found = new TreeMap<>();
        for (PodState pod : pods) {
            view.reportsOf(pod).forEach(report -> found.put(report.report().name(), report));
        }
        return List.copyOf(found.values());
    }

    /** Returns the reported groups of a member that this instance has not returned yet. */
    public List<ReportedGroup> furtherGroupsOf(PodState pod) {
        List<ReportedGroup> groups = new ArrayList<>();
        for (ReportState report : view.reportsOf(pod)) {
            for (Group group : groupsInRole(report, pod)) {
                if (returned.add(group)) {
                    groups.add(new ReportedGroup(context, report, group));
                }
            }
        }
        return groups;
    }

    /**
     * Returns the reported groups that may have lost a copy on this pod, and that this instance has
     * not returned yet.
     */
    public List<ReportedGroup> furtherGroupsLacking(PodState pod) {
        List<ReportedGroup> groups = new ArrayList<>();
        for (ReportState report : view.reportsOf(pod)) {
            for (Group group : report.groups()) {
                if (report.mayHaveLostCopy(pod.name(), group) && returned.add(group)) {
                    groups.add(new ReportedGroup(context, report, group));
                }
            }
        }
        return groups;
    }

    /**
     * Returns the reported groups by which goals are judged: those of these members, and those in
     * the same reports that have no pod left.
     */
    public List<ReportedGroup> groupsOf(Collection<PodState> pods) {
        List<ReportedGroup> groups = new ArrayList<>();
        pods.forEach(pod -> groups.addAll(furtherGroupsOf(pod)));
        for (ReportState report : about(pods)) {
            for (Group group : report.groups()) {
                if (!returned.contains(group) && hasNoPod(report, group) && returned.add(group)) {
                    groups.add(new ReportedGroup(context, report, group));
                }
            }
        }
        groups.removeIf(it -> !it.group().countsForGoals());
        return groups;
    }

    private boolean hasNoPod(ReportState report, Group group) {
        return group.members().stream()
                .map(name -> view.pod(report.report().namespace(), name))
                .filter(Objects::nonNull)
                .noneMatch(PolicyMembers::counts);
    }

    /**
     * Returns a pod's groups that belong to this role. If the pod has several roles, a group
     * belongs to the role that it names, and otherwise to the roles that no group names.
     */
    private List<Group> groupsInRole(ReportState report, PodState pod) {
        List<Group> all = report.groupsOf(pod.name());
        PolicyMembers policy = context.policy();
        if (policy.roles().size() == 1) {
            return all;
        }
        Set<String> roles =
                policy.rolesOf(pod).stream()
                        .map(role -> policy.roles().get(role).role().name())
                        .collect(Collectors.toSet());
        Set<String> named =
                all.stream()
                        .flatMap(group -> group.role().filter(roles::contains).stream())
                        .collect(Collectors.toSet());
        String own = context.role().name();
        boolean takesRest = !named.contains(own) || named.size() == roles.size();
        return all.stream()
                .filter(group ->
                        group.role().filter(named::contains).map(own::equals).orElse(takesRest))
                .toList();
    }

    /** Whether the members of a declared group are judged by reports alone. */
    public boolean replaces(Collection<PodState> members) {
        return context.role().reportsMode() != Role.Reports.Additional
                && covers(members)
                && (context.role().uncertain().isEmpty()
                        || members.stream()
                                .flatMap(this::freshGroups)
                                .allMatch(Group::statesNeeds));
    }

    /** Whether fresh reports know all these members, and a group of one of them. */
    public boolean covers(Collection<PodState> members) {
        for (PodState pod : members) {
            if (!isKnown(pod)) {
                return false;
            }
        }
        return members.stream().anyMatch(pod -> freshGroups(pod).findAny().isPresent());
    }

    /**
     * Returns whether a pod has reports and all are fresh. One fresh report is not enough: another
     * may be about other data of the same pod.
     */
    private boolean isKnown(PodState pod) {
        List<ReportState> reports = view.reportsOf(pod);
        for (ReportState report : reports) {
            if (!report.isFresh(view.time())) {
                return false;
            }
        }
        return !reports.isEmpty();
    }

    private Stream<Group> freshGroups(PodState pod) {
        return view.reportsOf(pod).stream()
                .filter(report -> report.isFresh(view.time()))
                .flatMap(report -> groupsInRole(report, pod).stream())
                .filter(Group::countsForGoals);
    }

    /** Returns a report about these members that says that their database is failing. */
    public Optional<ReportState> failing(Collection<PodState> members) {
        return view.hasReports(context.policy().policy().namespace())
                ? about(members).stream()
                        .filter(report -> report.isFailing(view.time()))
                        .findFirst()
                : Optional.empty();
    }

    /**
     * Returns why no answer about these members may be yes: their database is failing, or the role
     * requires a report and has no fresh one.
     */
    public Optional<Uncertainty> lack(Collection<PodState> members) {
        Optional<String> failing = failing(members).flatMap(report -> report.fault(view.time()));
        if (failing.isPresent()) {
            return Optional.of(new Uncertainty(Uncertainty.As.BestCase, failing.get()));
        }
        if (context.role().reportsMode() != Role.Reports.Required || covers(members)) {
            return Optional.empty();
        }
        String cause =
                members.stream()
                        .filter(pod -> !isKnown(pod))
                        .min((one, other) -> one.name().compareTo(other.name()))
                        .map(this::whyUnknown)
                        .orElse("no report has a group of these members");
        return Optional.of(
                new Uncertainty(
                        Uncertainty.As.BestCase, "the policy requires a DataReport, and " + cause));
    }

    private String whyUnknown(PodState pod) {
        return view.reportsOf(pod).stream()
                .flatMap(report -> report.fault(view.time()).stream())
                .findFirst()
                .orElse("none names " + pod.name());
    }
}

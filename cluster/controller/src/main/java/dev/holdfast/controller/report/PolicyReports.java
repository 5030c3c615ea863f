package dev.holdfast.controller.report;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.RoleMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The reports of a policy. It does not depend on the time.
 *
 * @param all those that name a member, fresh or not, by name
 * @param unreported the names of Ready members that need a report and that none names, sorted
 * @param needed whether the policy routes by reports, or a role requires them
 */
public record PolicyReports(List<ReportState> all, List<String> unreported, boolean needed) {
    public PolicyReports {
        all = List.copyOf(all);
        unreported = List.copyOf(unreported);
    }

    /** Those of a policy of this view. */
    public static PolicyReports of(ClusterView view, PolicyMembers policy) {
        boolean routes = policy.policy().spec().routing().orElse(false);
        boolean needed = routes || policy.roles().stream().anyMatch(PolicyReports::requires);
        if (!needed && !view.hasReports(policy.policy().namespace())) {
            return new PolicyReports(List.of(), List.of(), false);
        }
        Map<String, ReportState> all = new TreeMap<>();
        for (int role = 0; role < policy.roles().size(); role++) {
            List<PodState> pods = new ArrayList<>(policy.roles().get(role).all().values());
            pods.addAll(ExpectedMembers.of(view, policy, role));
            pods.forEach(pod ->
                    view.reportsOf(pod).forEach(report -> all.put(report.report().name(), report)));
        }
        Set<String> unreported = new TreeSet<>();
        for (RoleMembers role : policy.roles()) {
            for (PodState pod : role.all().values()) {
                // Routing does without the reports of some roles, such as proxies.
                boolean routed =
                        routes && (all.isEmpty() || pod.labels().containsKey(WellKnown.CURRENT));
                if ((routed || requires(role)) && pod.ready() && view.reportsOf(pod).isEmpty()) {
                    unreported.add(pod.name());
                }
            }
        }
        return new PolicyReports(List.copyOf(all.values()), List.copyOf(unreported), needed);
    }

    private static boolean requires(RoleMembers role) {
        return role.role().reportsMode() == Role.Reports.Required;
    }

    /** Whether there is neither a report nor a member that needs one. */
    public boolean isEmpty() {
        return all.isEmpty() && unreported.isEmpty();
    }

    /** Whether each is fresh, and none is missing. */
    public boolean areFresh(Instant now) {
        return unreported.isEmpty() && all.stream().allMatch(report -> report.isFresh(now));
    }

    /** Why they are not, as clauses. */
    public List<String> faults(Instant now) {
        List<String> faults = new ArrayList<>();
        if (!unreported.isEmpty()) {
            faults.add("no report names " + Wording.names(unreported));
        }
        all.forEach(report -> report.fault(now).ifPresent(faults::add));
        return faults;
    }

    /** When the oldest was observed. */
    public Optional<Instant> oldest() {
        return all.stream().map(ReportState::observed).min(Comparator.naturalOrder());
    }

    /** How long it takes until one turns stale or fresh by time alone; empty if none does. */
    public Optional<Duration> untilChange(Instant now) {
        return all.stream()
                .flatMap(report -> report.changesAfter(now).stream())
                .min(Comparator.naturalOrder())
                .map(time -> Duration.between(now, time));
    }
}

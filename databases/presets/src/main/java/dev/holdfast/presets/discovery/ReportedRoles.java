package dev.holdfast.presets.discovery;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Quorum;
import dev.holdfast.policy.Role;
import dev.holdfast.presets.discovery.Databases.Known;
import dev.holdfast.presets.discovery.Databases.Origin;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.report.Group;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A policy declares which members hold the same data, for example any three brokers of a Kafka. A
 * report (a {@code DataReport}) is the database's own account of these replica groups. Where fresh
 * reports cover a role, one set of a policy's members, they replace the declared groups. This class
 * records for each role whether they do, and if not, why. Answers take their evidence from it.
 *
 * <p>{@link Discovery} creates this record before it marks any role as uncertain. {@link
 * Role#doubted} makes the declared groups count again beside the reported ones, so afterwards such
 * a role would no longer look reported.
 */
public final class ReportedRoles {
    /** By the key of the policy, then by the role's name. Only roles that a report is about. */
    private final Map<String, Map<String, OfRole>> policies = new HashMap<>();

    /**
     * What reports say about one role.
     *
     * @param repeats whether an earlier role says all that this one says
     */
    private record OfRole(RoleGroups groups, List<ReportUse> uses, boolean repeats) {}

    /** Reads the reports of a view. The view's time decides which are fresh. */
    ReportedRoles(ClusterView view) {
        view.forEachPolicy(policy -> {
            if (view.hasReports(policy.policy().namespace())) {
                add(view, policy);
            }
        });
    }

    private void add(ClusterView view, PolicyMembers policy) {
        Map<String, OfRole> roles = new HashMap<>();
        for (int index = 0; index < policy.roles().size(); index++) {
            RoleGroups groups = RoleGroups.of(view, policy, index);
            if (groups.reports().isEmpty()) {
                continue;
            }
            Optional<String> partial =
                    groups.isReported()
                            ? Optional.empty()
                            : Optional.of(whyPartial(view, policy.roles().get(index), groups));
            boolean repeats =
                    policy.policy().generated()
                            && roles.values().stream()
                                    .anyMatch(earlier -> includes(earlier.groups, groups));
            roles.put(
                    groups.role().name(),
                    new OfRole(
                            groups,
                            groups.reports().stream()
                                    .map(report -> ReportUse.of(report, view.time(), partial))
                                    .toList(),
                            repeats));
        }
        policies.put(policy.policy().key(), roles);
    }

    /**
     * Explains, as a clause for people, why a fresh report does not replace all declared groups of
     * a role.
     */
    private static String whyPartial(ClusterView view, RoleMembers members, RoleGroups groups) {
        if (members.role().reportsMode() == Role.Reports.Additional) {
            return "the policy has reports: Additional";
        }
        List<String> unnamed =
                members.all().values().stream()
                        .filter(pod ->
                                view.reportsOf(pod).stream()
                                        .noneMatch(report -> report.isFresh(view.time())))
                        .map(PodState::name)
                        .sorted()
                        .toList();
        if (!unnamed.isEmpty()) {
            return "it does not name " + Wording.names(unnamed);
        }
        List<String> stale =
                groups.reports().stream()
                        .filter(report -> !report.isFresh(view.time()))
                        .map(report -> report.report().name())
                        .toList();
        if (!stale.isEmpty()) {
            return "another report about these members is not fresh: " + Wording.names(stale);
        }
        return members.role().uncertain().isPresent() && !statesNeeds(groups)
                ? "it does not say what a read and a write need"
                : "it has no group for some members of the role " + members.role().name();
    }

    /** Whether each reported group says how many members a read and a write need. */
    private static boolean statesNeeds(RoleGroups groups) {
        return groups.reported().stream().map(ReportedGroup::group).allMatch(Group::statesNeeds);
    }

    /**
     * Whether the later role adds nothing to an answer: wherever its result is no or unknown, so is
     * the earlier role's.
     */
    private static boolean includes(RoleGroups earlier, RoleGroups later) {
        if (!earlier.isReported()
                || !later.isReported()
                || !asksNoLess(earlier.role(), later.role())) {
            return false;
        }
        IdentityHashMap<Group, QuorumNeeds> needs = new IdentityHashMap<>();
        earlier.reported().forEach(group -> needs.put(group.group(), group.needs()));
        return later.reported().stream()
                .allMatch(group -> group.needs().equals(needs.get(group.group())));
    }

    /**
     * Whether the first role has goals at least as strict as the other's, and counts on no more
     * units outside the cluster.
     */
    private static boolean asksNoLess(Role one, Role other) {
        return one.replication().external() <= other.replication().external()
                && other.survive().stream()
                        .allMatch(goal ->
                                one.survive().stream()
                                        .anyMatch(its ->
                                                its.lose().equals(goal.lose())
                                                        && its.keep().containsAll(goal.keep())
                                                        && (goal.afterFailover()
                                                                || !its.afterFailover())));
    }

    private Optional<OfRole> of(String policy, String role) {
        return Optional.ofNullable(policies.getOrDefault(policy, Map.of()).get(role));
    }

    /** Whether fresh reports replace all groups of a role. */
    public boolean isReported(String policy, String role) {
        return of(policy, role).filter(its -> its.groups.isReported()).isPresent();
    }

    /**
     * Whether reports have made a generated role redundant, because an earlier role has the same
     * reported groups and goals at least as strict. Answers leave such a role out. It stays in its
     * policy, because it still places members.
     */
    public boolean repeats(String policy, String role) {
        return of(policy, role).filter(OfRole::repeats).isPresent();
    }

    /** The reports about the members of a role, by name. */
    List<ReportUse> uses(String policy, String role) {
        return of(policy, role).map(OfRole::uses).orElse(List.of());
    }

    /**
     * Returns the description of a generated policy without the assumptions that reports have
     * replaced. A workload that only the general rules judged takes its database's name from the
     * report.
     */
    Known told(String policy, Known known) {
        Map<String, PresetBasis> roles = new LinkedHashMap<>(known.roles());
        List<RoleGroups> reported =
                known.roles().keySet().stream()
                        .flatMap(role -> of(policy, role).stream())
                        .map(OfRole::groups)
                        .filter(RoleGroups::isReported)
                        .toList();
        if (reported.isEmpty() || known.isSinglePod()) {
            return known;
        }
        reported.forEach(groups -> roles.put(groups.role().name(), basis(groups)));
        boolean general = known.origin() == Origin.GENERAL;
        return new Known(
                general
                        ? reported.getFirst()
                                .reports()
                                .getFirst()
                                .report()
                                .spec()
                                .database()
                                .orElse("Reported database")
                        : known.database(),
                general ? Origin.REPORT : known.origin(),
                known.document(),
                roles,
                known.unreplicated());
    }

    /**
     * Returns what is still assumed about a reported role. A database such as Cassandra leaves it
     * to its clients how many copies they wait for, so its report cannot tell.
     */
    private static PresetBasis basis(RoleGroups groups) {
        Quorum quorum = groups.role().quorum();
        return statesNeeds(groups)
                ? PresetBasis.NONE
                : new PresetBasis(
                        "",
                        "A read waits for %s, and a write for %s."
                                .formatted(copies(quorum.read()), copies(quorum.write())));
    }

    private static String copies(Optional<Amount> amount) {
        return switch (amount.orElse(Amount.Word.Majority)) {
            case Amount.Units(int count) -> count + " of the copies";
            case Amount.Word.All -> "all copies";
            case Amount.Word.Majority -> "a majority of the copies";
            case Amount.Word _ -> "one copy";
        };
    }

    /** Whether some report has a pod in a replica group, so that data depends on it. */
    public static boolean isInGroup(ClusterView view, PodState pod) {
        return groupsOf(view, pod).findAny().isPresent();
    }

    static Stream<Group> groupsOf(ClusterView view, PodState pod) {
        return view.reportsOf(pod).stream().flatMap(report -> report.groupsOf(pod.name()).stream());
    }

    /** The members of a policy, and all pods that share a reported group with them. */
    public static Collection<PodState> withPartners(ClusterView view, PolicyMembers policy) {
        Map<String, PodState> pods = new HashMap<>();
        for (int role = 0; role < policy.roles().size(); role++) {
            policy.roles().get(role).all().forEach(pods::put);
            if (view.hasReports(policy.policy().namespace())) {
                RoleGroups.of(view, policy, role)
                        .reported()
                        .forEach(
                                group -> group.members().forEach(pod -> pods.put(pod.name(), pod)));
            }
        }
        return pods.values();
    }
}

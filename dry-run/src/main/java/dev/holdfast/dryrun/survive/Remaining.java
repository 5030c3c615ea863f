package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.advice.Advice;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.whatif.WhatIf;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What a database can still do in a cluster that has lost something already. What must be kept is
 * what the policy asks for after such a loss; reads and writes, where it asks for nothing.
 */
public enum Remaining {
    /** With everything where it is. */
    NOW(0),
    /** After the loss of a zone. */
    AFTER_ZONE(1),
    /** After the loss of a node. */
    AFTER_NODE(2);

    /** The index of its goal in the policies that {@link #asked} makes. */
    private final int goal;

    Remaining(int goal) {
        this.goal = goal;
    }

    /**
     * What is left of some databases after a loss, with all that they need, as far as their roles
     * are in use.
     *
     * @param lose the domains that are lost, each with its value behind a {@code =}
     * @param view without them
     * @param policies {@code namespace/name}
     */
    public static Map<String, Health> after(
            Databases databases, List<String> lose, ClusterView view, Set<String> policies) {
        Dependence dependence = new Dependence(databases, view);
        Remaining after = after(lose);
        ClusterView asked = asked(view);
        Map<String, Health> left = new TreeMap<>();
        for (PolicyMembers policy : Advice.policies(asked)) {
            if (policies.contains(policy.policy().key())) {
                left.put(
                        policy.policy().key(),
                        dependence.health(
                                policy.policy().key(),
                                after.of(
                                        asked,
                                        policy,
                                        role -> EmptyStatefulSets.isInUse(asked, policy, role)),
                                after));
            }
        }
        return left;
    }

    /** What is left of some roles of one database, by their names. */
    Health of(ClusterView view, String key, Predicate<String> roles) {
        DataPlacementPolicy policy = view.policy(key).orElseThrow().policy();
        ClusterView asked = view.apply(new Change.PolicyPut(asking(policy)));
        PolicyMembers members = asked.policy(key).orElseThrow();
        return of(
                asked,
                members,
                role ->
                        roles.test(members.roles().get(role).role().name())
                                && EmptyStatefulSets.isInUse(asked, members, role));
    }

    /** The question for a loss of these domains. */
    public static Remaining after(List<String> lose) {
        return lose.stream().allMatch(one -> one.startsWith(Domain.NODE_NAME + "="))
                ? AFTER_NODE
                : AFTER_ZONE;
    }

    /** The view with policies that ask these three questions, in the order of the constants. */
    public static ClusterView asked(ClusterView view) {
        ClusterView asked = view;
        for (PolicyMembers policy : Advice.policies(view)) {
            asked = asked.apply(new Change.PolicyPut(asking(policy.policy())));
        }
        return asked;
    }

    /**
     * What is left of a database.
     *
     * @param view made by {@link #asked}, with changes
     */
    public Health of(ClusterView view, PolicyMembers database) {
        PolicyMembers policy =
                Objects.requireNonNull(
                        view.policy(database.policy().namespace(), database.policy().name()));
        return of(view, policy, _ -> true);
    }

    private Health of(ClusterView view, PolicyMembers policy, IntPredicate roles) {
        return IntStream.range(0, policy.roles().size())
                .filter(roles)
                .mapToObj(role -> {
                    List<GoalReport> goals = Survival.goals(view, policy, role);
                    return Health.of(
                            goals.get(NOW.goal),
                            goals.get(goal),
                            isPartly(view, policy, role, goals));
                })
                .reduce(Health::and)
                .orElse(Health.WORKS);
    }

    private static boolean isPartly(
            ClusterView view, PolicyMembers policy, int index, List<GoalReport> goals) {
        if (goals.stream().anyMatch(goal -> !goal.reported().isEmpty())) {
            List<ReportedGroup> groups = RoleGroups.of(view, policy, index).reported();
            return groups.size() > 1
                    || groups.stream()
                            .map(ReportedGroup::group)
                            .anyMatch(group ->
                                    group.count().orElse(1) > 1
                                            || group.choose()
                                                    .filter(size -> size < group.members().size())
                                                    .isPresent());
        }
        RoleMembers members = policy.roles().get(index);
        Replication replication = members.role().replication();
        return switch (replication.sharing()) {
            case All -> false;
            case Any -> members.all().size() > replication.factor();
            case Labels, Pattern, Annotation -> members.groups().size() > 1;
        };
    }

    private static DataPlacementPolicy asking(DataPlacementPolicy policy) {
        return WhatIf.withGoals(
                policy,
                role ->
                        List.of(
                                WhatIf.WORKS_NOW,
                                after(role, Domain.ZONE.name()),
                                after(role, Domain.NODE_NAME)));
    }

    private static Goal after(Role role, String domain) {
        return role.survive().stream()
                .filter(goal -> goal.lose().keySet().equals(Set.of(domain)))
                .min(Comparator.comparing(goal -> goal.lose().getOrDefault(domain, 0)))
                .map(goal -> new Goal(Map.of(), goal.keep(), goal.after()))
                .orElseGet(() -> new Goal(Map.of(), List.of(), Optional.empty()));
    }
}

package dev.holdfast.dryrun.advice;

import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** What would make failing goals hold, and which members the roles can do without. */
public record Advice(
        List<OfRole> roles,
        Map<OfRole, List<Improvement>> improvements,
        Map<OfRole, Footing> footings,
        LocalityAdvice locality) {

    public Advice {
        roles = List.copyOf(roles);
        improvements = Map.copyOf(improvements);
        footings = Map.copyOf(footings);
    }

    /**
     * What the advice for a role rests on.
     *
     * @param generated whether its policy is in no cluster
     * @param needs why goals do not hold because of databases that it needs, as clauses
     */
    public record Footing(
            Evidence evidence, boolean generated, List<String> needs, List<ReportUse> reports) {}

    /** That of a role. */
    public Footing footing(OfRole role) {
        return footings.getOrDefault(
                role, new Footing(Evidence.DECLARED, false, List.of(), List.of()));
    }

    /**
     * This advice about databases whose policies may be generated.
     *
     * @param needs gives {@link Footing#needs} for a policy and the index of a role
     */
    public Advice about(
            Databases databases, BiFunction<PolicyMembers, Integer, List<String>> needs) {
        List<OfRole> kept = new ArrayList<>();
        Map<OfRole, List<Improvement>> better = new HashMap<>();
        Map<OfRole, Footing> all = new HashMap<>();
        for (OfRole role : roles) {
            if (databases.reported().repeats(role.policy, role.name)) {
                continue;
            }
            PolicyMembers policy = databases.view().policy(role.policy).orElseThrow();
            int index =
                    policy.roles().stream()
                            .map(its -> its.role().name())
                            .toList()
                            .indexOf(role.name);
            List<String> unmet = needs.apply(policy, index);
            OfRole followable =
                    role.goals.isEmpty() && !unmet.isEmpty()
                            ? role.none()
                            : FeasibleAdvice.of(databases, policy, index, role);
            kept.add(followable);
            better.put(followable, improvements.getOrDefault(role, List.of()));
            all.put(
                    followable,
                    new Footing(
                            databases.evidence(role.policy, role.name),
                            databases.known().containsKey(role.policy),
                            unmet,
                            databases.reports(role.policy, role.name)));
        }
        return new Advice(kept, better, all, locality);
    }

    /** This advice with the pods that are away from their data. */
    public Advice with(LocalityAdvice pods) {
        return new Advice(roles, improvements, footings, pods);
    }

    /**
     * Advice about one role.
     *
     * @param policy {@code namespace/name}
     * @param goals the goals that do not hold
     * @param ranking tries how the role does without each member, which takes time
     */
    public record OfRole(
            String policy,
            String name,
            List<GoalAdvice> goals,
            Supplier<List<MemberRemoval>> ranking) {
        public OfRole {
            goals = List.copyOf(goals);
        }

        /** Its members, the one to remove first at the beginning. */
        public List<MemberRemoval> removal() {
            return ranking.get();
        }

        /** No advice, where it is not known that anything is wrong. */
        public OfRole none() {
            return new OfRole(policy, name, List.of(), List::of);
        }

        private OfRole tried() {
            List<MemberRemoval> removal = removal();
            return new OfRole(policy, name, goals, () -> removal);
        }

        /** Members without which all goals hold, each alone. */
        public List<MemberRemoval> redundant() {
            return goals.isEmpty()
                    ? removal().stream().filter(MemberRemoval::isRedundant).toList()
                    : List.of();
        }

        /** The suggestion that makes most goals hold, the least disturbing of those. */
        public Optional<Suggestion> best() {
            return goals.stream()
                    .flatMap(goal -> goal.suggestions().stream())
                    .filter(one -> one.givesUp().isEmpty())
                    .max(
                            Comparator.comparingInt((Suggestion one) -> one.holds().size())
                                    .thenComparing(Suggestion::kind, Comparator.reverseOrder()));
        }
    }

    /**
     * Advice about every role of every policy, sorted by policy.
     *
     * @param now as the engine takes it
     * @param budget bounds the changes that are tried
     */
    public static Advice of(ClusterView view, Instant now, SearchBudget budget) {
        return of(view, policies(view), now, budget);
    }

    /** The same for some of the policies. */
    public static Advice of(
            ClusterView view, List<PolicyMembers> policies, Instant now, SearchBudget budget) {
        List<OfRole> roles = new ArrayList<>();
        List<Supplier<List<Improvement>>> later = new ArrayList<>();
        for (PolicyMembers policy : policies) {
            for (int role = 0; role < policy.roles().size(); role++) {
                int index = role;
                roles.add(of(view, policy, role, now, budget).tried());
                later.add(() -> Improvement.of(view, policy, index, now, budget));
            }
        }
        // Goals that hold get the steps that are left.
        Map<OfRole, List<Improvement>> improvements = new HashMap<>();
        for (int i = 0; i < roles.size(); i++) {
            improvements.put(roles.get(i), later.get(i).get());
        }
        return new Advice(roles, improvements, Map.of(), LocalityAdvice.NONE);
    }

    /** All policies, by namespace and name. */
    public static List<PolicyMembers> policies(ClusterView view) {
        List<PolicyMembers> policies = new ArrayList<>();
        view.forEachPolicy(policies::add);
        policies.sort(Comparator.comparing(policy -> policy.policy().key()));
        return policies;
    }

    /** Advice about one role. */
    public static OfRole of(
            ClusterView view, PolicyMembers policy, int role, Instant now, SearchBudget budget) {
        return of(view, policy, role, GoalAdvice.of(view, policy, role, now, budget), budget);
    }

    /** The same, with advice about its goals that is there already. */
    public static OfRole of(
            ClusterView view,
            PolicyMembers policy,
            int role,
            List<GoalAdvice> goals,
            SearchBudget budget) {
        return new OfRole(
                policy.policy().key(),
                policy.roles().get(role).role().name(),
                goals,
                () -> MemberRemoval.ranking(view, policy, role, budget));
    }
}

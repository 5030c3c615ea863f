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

/**
 * The answer of {@code holdfast advise}. For each role of each policy it says which changes would
 * make the failing goals hold, such as moving a pod to another zone, and which pods the role could
 * do without.
 *
 * @param improvements for roles whose goals all hold, the moves that would give them more to spare
 * @param locality the pods that run away from their data
 */
public record Advice(
        List<OfRole> roles,
        Map<OfRole, List<Improvement>> improvements,
        Map<OfRole, Basis> bases,
        LocalityAdvice locality) {

    public Advice {
        roles = List.copyOf(roles);
        improvements = Map.copyOf(improvements);
        bases = Map.copyOf(bases);
    }

    /**
     * What the advice for a role rests on.
     *
     * @param generated whether a preset made its policy for this answer, so that the cluster has no
     *     policy to edit
     * @param needs a clause for each goal that fails because of another database that this one
     *     depends on
     */
    public record Basis(
            Evidence evidence, boolean generated, List<String> needs, List<ReportUse> reports) {}

    /** Returns what the advice for a role rests on. */
    public Basis basis(OfRole role) {
        return bases.getOrDefault(role, new Basis(Evidence.DECLARED, false, List.of(), List.of()));
    }

    /**
     * Returns this advice without the suggestions that cannot be followed for the given databases,
     * and with its {@link Basis}.
     *
     * @param needs gives {@link Basis#needs} for a policy and the index of a role
     */
    public Advice about(
            Databases databases, BiFunction<PolicyMembers, Integer, List<String>> needs) {
        List<OfRole> kept = new ArrayList<>();
        Map<OfRole, List<Improvement>> better = new HashMap<>();
        Map<OfRole, Basis> all = new HashMap<>();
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
                    new Basis(
                            databases.evidence(role.policy, role.name),
                            databases.known().containsKey(role.policy),
                            unmet,
                            databases.reports(role.policy, role.name)));
        }
        return new Advice(kept, better, all, locality);
    }

    /** Returns this advice together with that for the pods which run away from their data. */
    public Advice with(LocalityAdvice pods) {
        return new Advice(roles, improvements, bases, pods);
    }

    /**
     * The advice for one role.
     *
     * @param policy {@code namespace/name}
     * @param goals the goals that do not hold
     * @param ranking computes what the role survives without each of its members, which is slow
     */
    public record OfRole(
            String policy,
            String name,
            List<GoalAdvice> goals,
            Supplier<List<MemberRemoval>> ranking) {
        public OfRole {
            goals = List.copyOf(goals);
        }

        /** Returns the role's members, the best one to remove first. */
        public List<MemberRemoval> removal() {
            return ranking.get();
        }

        /**
         * Returns this role without any advice, for when it is not known that anything is wrong.
         */
        public OfRole none() {
            return new OfRole(policy, name, List.of(), List::of);
        }

        private OfRole tried() {
            List<MemberRemoval> removal = removal();
            return new OfRole(policy, name, goals, () -> removal);
        }

        /** Returns the members of which any one could be removed while all goals still hold. */
        public List<MemberRemoval> redundant() {
            return goals.isEmpty()
                    ? removal().stream().filter(MemberRemoval::isRedundant).toList()
                    : List.of();
        }

        /**
         * Returns the suggestion that makes the most goals hold and gives up nothing. Among equals,
         * the least disruptive wins.
         */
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
     * Computes the advice for every role of the given policies.
     *
     * @param now the current time
     * @param budget bounds the changes that are tried
     */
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
        // Improvements matter least, so they get what is left of the budget.
        Map<OfRole, List<Improvement>> improvements = new HashMap<>();
        for (int i = 0; i < roles.size(); i++) {
            improvements.put(roles.get(i), later.get(i).get());
        }
        return new Advice(roles, improvements, Map.of(), LocalityAdvice.NONE);
    }

    /** All policies, by namespace and name. */
    public static List<PolicyMembers> policies(ClusterView view) {
        List<PolicyMembers> policies = view.allPolicies();
        policies.sort(Comparator.comparing(policy -> policy.policy().key()));
        return policies;
    }

    /** Computes the advice for one role. */
    public static OfRole of(
            ClusterView view, PolicyMembers policy, int role, Instant now, SearchBudget budget) {
        return of(view, policy, role, GoalAdvice.of(view, policy, role, now, budget), budget);
    }

    /** Returns the advice for one role whose advice about goals was already computed. */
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

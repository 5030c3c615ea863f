package dev.holdfast.dryrun.advice;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Databases.Known;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.status.Remark;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.status.StoppedDatabase;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.rules.NamedPlaces;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Filters the advice of {@link AdviceSearch} by what presets know about the software. The search
 * assumes that one more pod is one more copy of the data. That is wrong for a standalone MySQL,
 * say, where a second pod would be a second, empty database.
 *
 * <p>This class also adds how to follow the advice that remains: with {@code kubectl scale}, or in
 * the operator's resource.
 *
 * <p>{@code kubectl scale} is given only if a preset says that new pods replicate the data, no
 * operator owns the StatefulSet, and no member is down. With a generated policy or several roles,
 * it is also left out for an even count, which can weaken a majority.
 */
public final class FeasibleAdvice {
    private static final Set<AdviceStep.Action> MORE_COPIES =
            EnumSet.of(
                    AdviceStep.Action.AddMember,
                    AdviceStep.Action.RaiseFactor,
                    AdviceStep.Action.Rebuild,
                    AdviceStep.Action.CorrectPolicy,
                    AdviceStep.Action.LowerQuorum);

    private static final String NO_FAILOVER =
            "more pods do not help, since none takes over; it needs a volume that other nodes can use, or a setup with failover";

    private static final String FOLLOWS =
            "Holdfast generated this policy, and raises its replication.factor by itself.";

    private static final String NO_POLICY = "It has no policy, so only the database must change.";

    private FeasibleAdvice() {}

    /**
     * Returns the advice for a single pod whose volume is lost in each failure that it does not
     * survive, or empty for any other role. No change helps such a pod, and a cluster may have
     * hundreds of them, so they skip the search.
     */
    public static Optional<Advice.OfRole> ofTiedPod(
            Databases databases,
            PolicyMembers policy,
            int index,
            List<GoalReport> goals,
            SearchBudget budget) {
        RoleMembers members = policy.roles().get(index);
        if (!isUnreplicated(databases, policy, members)
                || members.role().replication().factor() != 1
                || members.all().size() != 1
                || goals.stream().anyMatch(goal -> !goal.reported().isEmpty())) {
            return Optional.empty();
        }
        ClusterView view = databases.view();
        PodState pod = members.all().values().getFirst();
        List<GoalReport> failing =
                goals.stream().filter(goal -> goal.result() != Result.HOLD).toList();
        if (!RoleContext.now(view, policy, index).isUp(pod)
                || !failing.stream().allMatch(goal -> losesVolume(view, pod, goal))) {
            return Optional.empty();
        }
        List<GoalAdvice> advice =
                failing.stream()
                        .map(goal ->
                                new GoalAdvice(
                                        goal.index(),
                                        goal.goal(),
                                        goal.result(),
                                        List.of(),
                                        List.of(Remark.of(NO_FAILOVER)),
                                        Optional.of(NO_FAILOVER)))
                        .toList();
        return Optional.of(Advice.of(view, policy, index, advice, budget));
    }

    private static boolean losesVolume(ClusterView view, PodState pod, GoalReport goal) {
        boolean zone = goal.goal().lose().containsKey(Domain.ZONE.name());
        return goal.result() == Result.FAIL
                && UsableNodes.volumeAffinities(view, pod).stream()
                        .map(NamedPlaces::of)
                        .anyMatch(places ->
                                places.isOne(NamedPlaces.Kind.Nodes)
                                        || (zone && places.isOne(NamedPlaces.Kind.Zones)));
    }

    /** Whether further pods of a role would not get a copy of its data, or not take over. */
    public static boolean isUnreplicated(
            Databases databases, PolicyMembers policy, RoleMembers role) {
        @Nullable Known known = databases.known().get(policy.policy().key());
        if (known != null) {
            return known.origin() == Databases.Origin.GENERAL
                    || known.unreplicated().contains(role.role().name());
        }
        return role.role().replication().factor() == 1
                && !role.all().isEmpty()
                && role.all().values().stream().allMatch(databases.growth()::isUnreplicated);
    }

    /**
     * Returns the advice for a role without the suggestions that cannot be followed or do not help.
     */
    public static Advice.OfRole of(
            Databases databases, PolicyMembers policy, int index, Advice.OfRole advice) {
        if (StoppedDatabase.of(databases.view(), policy).isPresent()) {
            return advice.none();
        }
        boolean fixed =
                isUnreplicated(databases, policy, policy.roles().get(index))
                        && !databases.reported().isReported(advice.policy(), advice.name());
        Optional<String> doubt =
                RoleGroups.of(databases.view(), policy, index)
                        .role()
                        .doubtOf(Result.HOLD)
                        .filter(_ -> policy.policy().generated())
                        .map(Uncertainty::because);
        Predicate<Suggestion> helps =
                one ->
                        one.kind() == Suggestion.Kind.Restore
                                || (doubt.isEmpty()
                                        && one.steps().stream()
                                                .noneMatch(step ->
                                                        addsPodWithoutData(databases, policy, step))
                                        && !(fixed
                                                && one.steps().stream()
                                                        .map(AdviceStep::action)
                                                        .anyMatch(MORE_COPIES::contains)));
        String instead =
                doubt.map(because -> "no move and no new member makes it a yes: " + because)
                        .orElse(NO_FAILOVER);
        MovingCopies moving = MovingCopies.of(databases.view(), policy.roles().get(index));
        return new Advice.OfRole(
                advice.policy(),
                advice.name(),
                advice.goals().stream()
                        .map(goal ->
                                only(
                                        goal,
                                        helps,
                                        instead,
                                        one ->
                                                new Suggestion(
                                                        moving.warn(
                                                                withInstructions(
                                                                        databases,
                                                                        policy,
                                                                        one.steps())),
                                                        one.holds(),
                                                        one.margin())))
                        .toList(),
                advice.ranking());
    }

    /**
     * Returns whether a step adds a pod that, according to a preset, would not get a copy of the
     * data.
     */
    private static boolean addsPodWithoutData(
            Databases databases, PolicyMembers policy, AdviceStep step) {
        return growing(databases, policy, step)
                .flatMap(owner -> databases.growth().joins(owner.key()))
                .equals(Optional.of(false));
    }

    /** Returns the StatefulSet that a step scales up, or empty for another kind of step. */
    private static Optional<StatefulSetState> growing(
            Databases databases, PolicyMembers policy, AdviceStep step) {
        return Optional.of(step)
                .filter(_ -> step.action() == AdviceStep.Action.AddMember)
                .map(_ ->
                        databases
                                .view()
                                .owner(
                                        policy.policy().namespace(),
                                        step.subject()
                                                .substring(0, step.subject().lastIndexOf('-'))));
    }

    /** Adds to the steps how to add their members, and what an edit does to a generated policy. */
    private static List<AdviceStep> withInstructions(
            Databases databases, PolicyMembers policy, List<AdviceStep> steps) {
        List<AdviceStep> result = new ArrayList<>(steps);
        Map<StatefulSetState, Integer> added = new HashMap<>();
        // A new member may not be able to join while another is down.
        boolean byCommands =
                IntStream.range(0, policy.roles().size())
                        .allMatch(role -> Survival.down(databases.view(), policy, role).isEmpty());
        for (int i = 0; i < steps.size(); i++) {
            AdviceStep step = steps.get(i);
            Optional<StatefulSetState> owner = growing(databases, policy, step);
            if (owner.isPresent()) {
                int count = added.merge(owner.get(), 1, Integer::sum);
                if (steps.stream()
                        .skip(i + 1L)
                        .noneMatch(later -> growing(databases, policy, later).equals(owner))) {
                    result.set(i, scaling(databases, policy, step, owner.get(), count, byCommands));
                }
            } else if (step.editsPolicy()) {
                result.set(
                        i,
                        policy.policy().generatedState().isEmpty()
                                ? (policy.policy().generated()
                                                && step.action() == AdviceStep.Action.RaiseFactor
                                        ? step.but(NO_POLICY)
                                        : step)
                                : step.but(
                                        step.action() == AdviceStep.Action.RaiseFactor
                                                ? FOLLOWS
                                                : "Mind that " + PolicyRemedy.TAKEOVER + "."));
            } else {
                byCommands &= step.isDoneByCommand();
            }
        }
        return result;
    }

    /**
     * Adds to a step how to scale its StatefulSet up.
     *
     * @param now whether all members run and all earlier steps have commands, so that this step may
     *     have one, too
     */
    private static AdviceStep scaling(
            Databases databases,
            PolicyMembers policy,
            AdviceStep step,
            StatefulSetState owner,
            int count,
            boolean now) {
        if (owner.ownerKind().isPresent()) {
            // An operator would undo kubectl scale.
            return step.but(
                    "Raise the number of members in the %s that owns StatefulSet %s."
                            .formatted(owner.ownerKind().get(), owner.name()));
        }
        if (databases.growth().joins(owner.key()).isEmpty()) {
            return step.but(
                    "Add members as the manual of the database says: more replicas of StatefulSet %s may not join as copies."
                            .formatted(owner.name()));
        }
        // The search has judged one role, by the goals and the quorum of today's size.
        if ((policy.policy().generated() || policy.rolesOf(owner.pod(0)).size() > 1)
                && (owner.replicas() + count) % 2 == 0) {
            return step.but(
                    "If the database needs a majority, an even number of members can make it worse. Then add one more.");
        }
        return now
                ? step.by(Kubectl.scale(owner.namespace(), owner.name(), owner.replicas() + count))
                        .but("Under Flux or Argo CD, commit the new replicas instead.")
                : step.but("Do the other steps first, and check again once all members run.");
    }

    /**
     * Keeps the suggestions that pass a test. If none is left, the advice says why.
     *
     * @param instead the note for that case
     * @param result completes a suggestion that is kept
     */
    private static GoalAdvice only(
            GoalAdvice goal,
            Predicate<Suggestion> helps,
            String instead,
            UnaryOperator<Suggestion> result) {
        List<Suggestion> kept = goal.suggestions().stream().filter(helps).map(result).toList();
        return kept.isEmpty() && !goal.suggestions().isEmpty()
                ? new GoalAdvice(
                        goal.index(),
                        goal.goal(),
                        goal.result(),
                        kept,
                        List.of(Remark.of(instead)),
                        Optional.of(instead))
                : new GoalAdvice(
                        goal.index(),
                        goal.goal(),
                        goal.result(),
                        kept,
                        goal.notes(),
                        goal.obstacle());
    }
}

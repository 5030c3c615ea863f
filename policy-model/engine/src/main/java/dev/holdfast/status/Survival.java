package dev.holdfast.status;

import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.GroupBuilder;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.Unread;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Whether the data of a policy survives its goals, as things stand. A goal holds only if the
 * databases that it needs survive the same failure.
 */
public final class Survival {
    private Survival() {}

    /**
     * What stands for one role.
     *
     * @param groups how many replica groups there are (1 for {@code Any}: all its admissible
     *     choices together)
     * @param members how many members there are
     * @param missing names of members that should be there and are not, as far as owners and claims
     *     tell
     * @param conditions what is odd about the role
     */
    public record RoleReport(
            String name,
            int groups,
            int members,
            List<String> missing,
            List<GoalReport> goals,
            List<RoleCondition> conditions,
            Exposure exposure) {
        public RoleReport {
            missing = List.copyOf(missing);
            goals = List.copyOf(goals);
            conditions = List.copyOf(conditions);
        }
    }

    /**
     * What stands for one goal.
     *
     * @param index its position in the role's {@code survive}
     * @param margin units to spare under the worst failure, negative when some are missing; empty
     *     when unknown
     * @param breakingFailure a smallest failure that breaks the goal, for example {@code zone/a};
     *     an empty list: it is broken now; absent unless it fails
     * @param lost what that failure loses
     * @param group the replica group that it breaks, empty when there is only one
     * @param unknown what is unknown
     * @param outage what is down already; absent unless something is and the goal fails
     * @param reported why it fails, in the database's words; empty unless a report's group does
     * @param needed the database that makes the answer worse than its own members do
     */
    public record GoalReport(
            int index,
            Goal goal,
            Result result,
            OptionalInt margin,
            Optional<List<DomainValue>> breakingFailure,
            List<Goal.Operation> lost,
            String group,
            List<Remark> unknown,
            Optional<CurrentOutage> outage,
            List<String> reported,
            Optional<Needed> needed) {
        public GoalReport {
            lost = List.copyOf(lost);
            unknown = List.copyOf(unknown);
            reported = List.copyOf(reported);
        }

        /** What may be said of this result of a role's arithmetic. The no of a report stays. */
        public GoalReport doubtedBy(Role role) {
            Optional<Uncertainty> doubt = role.doubtOf(result).filter(_ -> reported.isEmpty());
            if (doubt.equals(Optional.of(Uncertainty.OF_QUORUM)) && bringsAllBack(role)) {
                // It may need every member, so none is known to be spare.
                return new GoalReport(
                        index,
                        goal,
                        result,
                        OptionalInt.of(0),
                        breakingFailure,
                        lost,
                        group,
                        unknown,
                        outage,
                        reported,
                        needed);
            }
            return doubt.map(its -> unknownFor(List.of(its.because()))).orElse(this);
        }

        /** Whether each member starts again with its own data, so that no quorum can be missed. */
        private boolean bringsAllBack(Role role) {
            return goal.afterFailover() && margin.orElse(-1) >= role.replication().factor() - 1;
        }

        /** The same goal, of which nothing can be said for these causes. */
        public GoalReport unknownFor(List<String> causes) {
            return new GoalReport(
                    index,
                    goal,
                    Result.UNKNOWN,
                    OptionalInt.empty(),
                    Optional.empty(),
                    List.of(),
                    group,
                    causes.stream().map(Remark::of).toList(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty());
        }
    }

    /** A needed database, and what stands for it after the same failure. */
    public record Needed(DatabaseNeed need, GoalReport report) {}

    /** Judges every goal of every role. */
    public static List<RoleReport> of(ClusterView view, PolicyMembers policy) {
        return IntStream.range(0, policy.roles().size())
                .mapToObj(role -> role(view, policy, role))
                .toList();
    }

    /** Judges every goal of one role. */
    public static RoleReport role(ClusterView view, PolicyMembers policy, int roleIndex) {
        RoleReport own = role(RoleContext.now(view, policy, roleIndex));
        return new RoleReport(
                own.name(),
                own.groups(),
                own.members(),
                own.missing(),
                answers(view, policy, roleIndex, own.goals()),
                own.conditions(),
                own.exposure());
    }

    /** The same for a role as its context sees it, by its own members only. */
    public static RoleReport role(RoleContext context) {
        RoleMembers members = context.members();
        RoleGroups judged = RoleGroups.of(context);
        Collection<PodState> missing = judged.missing();
        Map<String, List<PodState>> groups =
                judged.reports().isEmpty() ? judged.declared() : groups(members, missing);
        RoleTally tally = tally(context, judged, true);
        RoleConditions odd = new RoleConditions(context);
        groups.values().forEach(pods -> pods.forEach(odd::add));
        List<RoleCondition> conditions = odd.all();
        conditions.addAll(tally.larger());
        if (judged.isReported()) {
            // These are about the groups of the policy.
            conditions.removeIf(it ->
                    it.type() == RoleCondition.Type.AnyWithoutRack
                            || it.type() == RoleCondition.Type.GroupUnknown);
        }
        boolean nobody = members.all().isEmpty() && missing.isEmpty();
        return new RoleReport(
                members.role().name(),
                nobody ? 0 : groups.size(),
                members.all().size(),
                missing.stream().map(PodState::name).toList(),
                doubted(tally.goals(), judged.role()),
                conditions,
                tally.exposure().doubtedBy(judged.role()));
    }

    /** Whether a role has members, a StatefulSet is to make some, or its database is stopped. */
    public static boolean isInUse(ClusterView view, PolicyMembers policy, int role) {
        if (!policy.roles().get(role).all().isEmpty()
                || StoppedDatabase.of(view, policy)
                        .filter(stopped -> !stopped.claims().isEmpty())
                        .isPresent()) {
            return true;
        }
        return view
                .statefulSets(policy.policy().namespace(), policy.policy().spec().selector())
                .stream()
                .anyMatch(statefulSet ->
                        statefulSet.replicas() > 0
                                && policy.rolesOf(statefulSet.pod(0)).contains(role));
    }

    /** The names of the members of one role that do not serve, or are missing, sorted. */
    public static List<String> down(ClusterView view, PolicyMembers policy, int roleIndex) {
        RoleContext context = RoleContext.now(view, policy, roleIndex);
        Set<String> down = new TreeSet<>();
        for (PodState pod : context.members().all().values()) {
            if (!context.isUp(pod)) {
                down.add(pod.name());
            }
        }
        ExpectedMembers.of(view, policy, roleIndex).forEach(pod -> down.add(pod.name()));
        return List.copyOf(down);
    }

    /** What stands for every goal of one role. Costs less than the full report. */
    public static List<GoalReport> goals(ClusterView view, PolicyMembers policy, int roleIndex) {
        return answers(view, policy, roleIndex, ownGoals(view, policy, roleIndex));
    }

    private static List<GoalReport> answers(
            ClusterView view, PolicyMembers policy, int role, List<GoalReport> own) {
        return asFarAsRead(
                view,
                policy,
                DependencyCheck.goals(
                        view,
                        policy,
                        NeededPodsCheck.goals(
                                view,
                                policy,
                                role,
                                ApiServerCheck.goals(view, policy, role, own))));
    }

    /** The goals, of which those are unknown that depend on what the view lacks. */
    static List<GoalReport> asFarAsRead(
            ClusterView view, PolicyMembers policy, List<GoalReport> goals) {
        List<Unread> unread = Unread.about(view, policy.policy().key());
        return goals.stream()
                .map(goal ->
                        Unread.voids(goal.result(), unread)
                                ? goal.unknownFor(Unread.causes(unread))
                                : goal)
                .toList();
    }

    /** The same by its own members only. For what to change about them; it is no answer. */
    public static List<GoalReport> ownGoals(ClusterView view, PolicyMembers policy, int roleIndex) {
        RoleContext context = RoleContext.now(view, policy, roleIndex);
        RoleGroups judged = RoleGroups.of(context);
        return doubted(tally(context, judged, false).goals(), judged.role());
    }

    private static List<GoalReport> doubted(List<GoalReport> goals, Role role) {
        return goals.stream().map(goal -> goal.doubtedBy(role)).toList();
    }

    /** The goals as if the role were certain. For comparing placements; it is no answer. */
    public static List<GoalReport> arithmetic(
            ClusterView view, PolicyMembers policy, int roleIndex) {
        RoleContext context = RoleContext.now(view, policy, roleIndex);
        return tally(context, RoleGroups.of(context), false).goals();
    }

    private static RoleTally tally(RoleContext context, RoleGroups groups, boolean exposed) {
        RoleTally tally = new RoleTally(context, groups, exposed);
        groups.reported().forEach(tally::add);
        groups.declared()
                .forEach((name, pods) ->
                        tally.add(
                                name,
                                bounds(context, pods, groups.missing(), GroupBuilder::addNow)));
        return tally;
    }

    /**
     * A group with its members.
     *
     * @param add adds one that is there
     */
    public static GroupBounds bounds(
            RoleContext context,
            List<PodState> pods,
            Collection<PodState> missing,
            BiConsumer<GroupBuilder, PodState> add) {
        return GroupBounds.of(
                context,
                builder -> {
                    pods.forEach(pod -> add.accept(builder, pod));
                    if (context.role().replication().sharing() == Replication.By.Any) {
                        missing.forEach(builder::addMissing);
                    }
                });
    }

    /**
     * The members that are there of every group, among them groups of which only missing members
     * tell. One empty group when there is nobody; none when every member's group is unknown.
     */
    static Map<String, List<PodState>> groups(RoleMembers members, Collection<PodState> missing) {
        Map<String, List<PodState>> groups = new TreeMap<>();
        members.groups().forEach(name -> groups.put(name, members.membersOf(name)));
        missing.forEach(
                pod -> members.groupsOf(pod).forEach(name -> groups.putIfAbsent(name, List.of())));
        if (groups.isEmpty() && members.ungrouped().isEmpty()) {
            groups.put(RoleMembers.ONE_GROUP, List.of());
        }
        return groups;
    }
}

package dev.holdfast.move;

import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.GroupBuilder;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.status.Survival;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The replica groups of members in one view, as the status judges them. For one thread. */
final class MemberGroups {
    private final ClusterView view;
    private final Work work;
    private final Map<List<Object>, OfRole> roles = new HashMap<>();

    /** How many members were looked at. */
    static final class Work {
        /** Some tenths of a second. */
        private static final long MOST = 20_000_000;

        private long done;

        void add(long more) {
            done += more;
        }

        boolean isUsedUp() {
            return done > MOST;
        }
    }

    private record OfRole(RoleContext context, RoleGroups groups) {}

    /**
     * One group.
     *
     * @param reported null for one that the policy declares
     */
    record Group(
            RoleContext context,
            RoleGroups all,
            List<PodState> members,
            @Nullable ReportedGroup reported) {

        /** The group with one member added in another way than it is now. */
        GroupBounds with(PodState member, BiConsumer<GroupBuilder, PodState> instead) {
            return of((builder, pod) -> {
                if (pod.name().equals(member.name())) {
                    instead.accept(builder, member);
                } else {
                    builder.addNow(pod);
                }
            });
        }

        /**
         * The group with one member as it is given, once all copies have followed their pods.
         * Otherwise a member would be moved again while its copy is on its way.
         */
        GroupBounds withFollowingCopies(PodState member) {
            return of((builder, pod) ->
                    builder.withFollowingCopies()
                            .addNow(pod.name().equals(member.name()) ? member : pod));
        }

        private GroupBounds of(BiConsumer<GroupBuilder, PodState> add) {
            return reported == null
                    ? Survival.bounds(context, members, all.missing(), add)
                    : reported.bounds(builder -> members.forEach(pod -> add.accept(builder, pod)));
        }

        /** Whether a goal that fails by its arithmetic fails for certain. */
        boolean isCertain() {
            return reported != null || all.role().doubtOf(Result.FAIL).isEmpty();
        }
    }

    MemberGroups(ClusterView view, Work work) {
        this.view = view;
        this.work = work;
    }

    /** Those of a member, of all its policies and roles. The order is the same for all members. */
    List<Group> of(PodState pod) {
        List<Group> found = new ArrayList<>();
        for (PolicyMembers policy : view.policiesOf(pod)) {
            for (int index : policy.rolesOf(pod)) {
                OfRole role = role(policy, index);
                for (ReportedGroup group : role.groups.reported()) {
                    if (group.group().members().contains(pod.name())) {
                        found.add(new Group(role.context, role.groups, group.members(), group));
                    }
                }
                for (String name :
                        role.context.members().groupsOf(pod).stream().sorted().toList()) {
                    @Nullable List<PodState> members = role.groups.declared().get(name);
                    if (members != null) {
                        found.add(new Group(role.context, role.groups, members, null));
                    }
                }
                work.add(role.groups.reported().size());
            }
        }
        return found;
    }

    private OfRole role(PolicyMembers policy, int index) {
        return roles.computeIfAbsent(
                List.of(policy.policy().key(), index),
                _ -> {
                    work.add(10L * policy.roles().get(index).all().size());
                    return new OfRole(
                            RoleContext.now(view, policy, index),
                            RoleGroups.of(view, policy, index));
                });
    }

    /** How the goals of a member's groups stand with the member as it is given. */
    GoalStanding standing(List<Group> groups, PodState member) {
        List<GoalStanding.OfGoal> goals = new ArrayList<>();
        for (Group group : groups) {
            GroupBounds bounds = group.withFollowingCopies(member);
            boolean certain = group.isCertain() && !bounds.isLargerThanDeclared();
            for (Goal goal : group.context.role().survive()) {
                Question question = group.context.question(goal);
                goals.add(
                        new GoalStanding.OfGoal(
                                bounds.leastMargin(question), bounds.shortfall(question), certain));
            }
            work.add(bounds.work() + 10L * group.members.size());
        }
        return new GoalStanding(goals);
    }
}

package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceTrial.Option;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.Unread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a database would survive after one member is removed for good. It tells a user who wants to
 * scale down which pod to take.
 *
 * <p>The replication factor is lowered with the member, unless the database chooses which members
 * hold a piece of data.
 *
 * <p>The best to remove are members that do not run, then those marked as leaving, then those whose
 * removal leaves the most goals and the widest margin, then the highest ordinal. A running primary
 * comes late, and a member whose data would be lost comes last.
 *
 * @param group its replica group, empty when there is only one
 * @param node where it runs, empty when nowhere
 * @param causes why the member is a good one to remove, most important first
 * @param hold how many goals of its role hold without it
 * @param fail how many fail without it
 * @param unknown how many are unknown without it
 * @param margin the least margin of those goals, empty when one is unknown
 * @param losesData whether no other member of its group runs
 */
public record MemberRemoval(
        String member,
        String group,
        String node,
        List<Cause> causes,
        int hold,
        int fail,
        int unknown,
        OptionalInt margin,
        boolean losesData) {
    /** Why a member is a good one to remove. */
    public enum Cause {
        Down("it does not run now"),
        Cordoned("its node is cordoned"),
        Leaving("it is leaving"),
        Last("a scale-down of its StatefulSet removes this one");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    private static final Comparator<MemberRemoval> BEST_FIRST =
            Comparator.comparing((MemberRemoval removal) -> !removal.causes.contains(Cause.Down))
                    .thenComparing(removal -> !removal.causes.contains(Cause.Leaving))
                    .thenComparingInt(MemberRemoval::fail)
                    .thenComparingInt(MemberRemoval::unknown)
                    .thenComparingInt(removal -> -removal.margin.orElse(Integer.MIN_VALUE + 1))
                    .thenComparing(removal -> !removal.causes.contains(Cause.Last))
                    .thenComparing(MemberRemoval::member);

    public MemberRemoval {
        causes = List.copyOf(causes);
    }

    /** Its causes, each as a clause. */
    public List<String> because() {
        return causes.stream().map(cause -> cause.text).toList();
    }

    /**
     * Tries the removal of each member of a role, and returns the best one to remove first. Returns
     * an empty list if the budget does not suffice for all.
     */
    public static List<MemberRemoval> ranking(
            ClusterView view, PolicyMembers policy, int role, SearchBudget budget) {
        if (!budget.take() || !Unread.about(view, policy.policy().key()).isEmpty()) {
            return List.of();
        }
        AdviceTrial unchanged = AdviceTrial.now(view, policy, role);
        List<MemberRemoval> ranking = new ArrayList<>();
        unchanged
                .members()
                .all()
                .forEach((_, pod) -> {
                    if (budget.take()) {
                        ranking.add(of(unchanged, pod));
                    }
                });
        // To remove a primary costs a failover, and perhaps its latest writes.
        Set<String> primaries =
                unchanged.members().all().values().stream()
                        .filter(pod -> RoleHealth.isHealthy(view, pod) && unchanged.isPrimary(pod))
                        .map(PodState::name)
                        .collect(Collectors.toSet());
        ranking.sort(
                Comparator.comparing(MemberRemoval::losesData)
                        .thenComparing(removal -> primaries.contains(removal.member))
                        .thenComparing(BEST_FIRST));
        return ranking.size() == unchanged.members().all().size() ? ranking : List.of();
    }

    /** Whether all goals of the role hold without the member. */
    public boolean isRedundant() {
        return fail == 0 && unknown == 0 && !losesData;
    }

    /** Removes one member in a trial, and judges the role's goals without it. */
    private static MemberRemoval of(AdviceTrial unchanged, PodState pod) {
        List<String> groups = unchanged.members().groupsOf(pod);
        List<GoalReport> goals =
                without(unchanged, pod)
                        .map(unchanged::with)
                        .map(AdviceTrial::answers)
                        .orElse(List.of());
        RoleGroups judged = unchanged.groups();
        int all = unchanged.goals().size();
        int hold = count(goals, Result.HOLD);
        int unknown = count(goals, Result.UNKNOWN);
        boolean others =
                !groups.isEmpty()
                        && groups.stream().allMatch(group -> hasOther(unchanged, group, pod));
        return new MemberRemoval(
                pod.name(),
                String.join(",", groups),
                pod.node().orElse(""),
                causes(unchanged.view(), pod),
                hold,
                all - hold - unknown,
                unknown,
                unknown > 0
                        ? OptionalInt.empty()
                        : goals.stream().mapToInt(goal -> goal.margin().orElse(0)).min(),
                judged.reported().stream()
                                .anyMatch(group -> needsCopyOf(unchanged.view(), group, pod))
                        || (!judged.isReported()
                                && (!others
                                        || unchanged.members().role().replication().factor()
                                                == 1)));
    }

    /** Returns whether a reported group would have too few current copies without a member. */
    private static boolean needsCopyOf(ClusterView view, ReportedGroup group, PodState pod) {
        if (!group.group().members().contains(pod.name())
                || !group.member(pod.name()).holdsData()) {
            return false;
        }
        int others =
                group.members().stream()
                        .filter(other ->
                                RoleHealth.isHealthy(view, other)
                                        && !other.name().equals(pod.name()))
                        .map(PodState::name)
                        .filter(other -> group.member(other).holdsData() && !group.isBehind(other))
                        .mapToInt(group.group()::copiesOf)
                        .sum();
        return Math.min(others, group.size() - 1) < group.needs().data();
    }

    private static boolean hasOther(AdviceTrial unchanged, String group, PodState pod) {
        return unchanged.members().membersOf(group).stream()
                .anyMatch(other ->
                        RoleHealth.isHealthy(unchanged.view(), other)
                                && !other.name().equals(pod.name()));
    }

    private static int count(List<GoalReport> goals, Result result) {
        return (int) goals.stream().filter(goal -> goal.result() == result).count();
    }

    private static List<Cause> causes(ClusterView view, PodState pod) {
        List<Cause> causes = new ArrayList<>();
        int id = pod.node().map(view::nodeId).orElse(-1);
        @Nullable NodeState node = id < 0 ? null : view.node(id);
        if (!RoleHealth.isHealthy(view, pod)
                || pod.terminating()
                || node == null
                || !node.ready()) {
            causes.add(Cause.Down);
        } else if (!node.schedulable()) {
            causes.add(Cause.Cordoned);
        }
        String annotated = pod.annotations().getOrDefault(WellKnown.LEAVING, "false");
        if (!pod.labels().getOrDefault(WellKnown.LEAVING, annotated).equals("false")) {
            causes.add(Cause.Leaving);
        }
        @Nullable StatefulSetState owner =
                pod.owner().map(each -> view.owner(pod.namespace(), each.name())).orElse(null);
        if (owner != null
                && pod.ordinal()
                        .filter(at -> at == owner.firstOrdinal() + owner.replicas() - 1)
                        .isPresent()) {
            causes.add(Cause.Last);
        }
        return causes;
    }

    /**
     * Returns the change that removes a member and its claims. It also removes the StatefulSet,
     * which would count the member as missing, and so adds the members that are missing already as
     * pods.
     */
    private static Optional<Option> without(AdviceTrial unchanged, PodState pod) {
        List<Change> changes = new ArrayList<>();
        ExpectedMembers.of(unchanged.view(), unchanged.policy(), unchanged.roleIndex())
                .forEach(missing -> changes.add(new Change.PodPut(missing)));
        pod.owner()
                .ifPresent(owner ->
                        changes.add(new Change.StatefulSetGone(pod.namespace(), owner.name())));
        pod.claims()
                .forEach(
                        mount -> changes.add(new Change.ClaimGone(pod.namespace(), mount.claim())));
        changes.add(new Change.PodGone(pod.namespace(), pod.name()));
        Replication replication = unchanged.members().role().replication();
        if (replication.sharing() == Replication.By.Any) {
            return Optional.of(new Option(List.of(), changes));
        }
        return PolicyEdit.resized(
                        unchanged.policy().policy(),
                        unchanged.roleIndex(),
                        replication.factor() - replication.unitsPerMember())
                .map(policy -> {
                    changes.add(new Change.PolicyPut(policy));
                    return new Option(List.of(), changes);
                });
    }
}

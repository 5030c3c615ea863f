package dev.holdfast.dryrun.advice;

import static java.util.Objects.requireNonNull;

import dev.holdfast.move.Moves;
import dev.holdfast.move.Primaries;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.database.ApiPromotion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One experiment in the search for advice: a role of a policy in a copy of the cluster to which
 * some changes were applied, with the results of its goals there. Immutable.
 *
 * @param steps the changes so far, as a user would be told them
 * @param goals the results without the role's uncertainty, which would make all trials equally
 *     unknown
 */
record AdviceTrial(
        ClusterView view,
        PolicyMembers policy,
        int roleIndex,
        List<AdviceStep> steps,
        List<GoalReport> goals) {

    /**
     * A change to try.
     *
     * @param steps what a user would do
     * @param changes what that does to the view
     */
    public record Option(List<AdviceStep> steps, List<Change> changes) {
        /** Returns this change followed by another. */
        Option and(Option next) {
            return new Option(
                    Stream.concat(steps.stream(), next.steps.stream()).toList(),
                    Stream.concat(changes.stream(), next.changes.stream()).toList());
        }
    }

    /** Returns the trial without any change. */
    static AdviceTrial now(ClusterView view, PolicyMembers policy, int roleIndex) {
        return new AdviceTrial(
                view, policy, roleIndex, List.of(), Survival.arithmetic(view, policy, roleIndex));
    }

    /** Applies one more change, and judges the goals again. */
    AdviceTrial with(Option option) {
        ClusterView changed = view;
        for (Change change : option.changes()) {
            changed = changed.apply(change);
            // A step that lets a member run also repairs it.
            if (change instanceof Change.PodPut(PodState pod) && pod.ready()) {
                changed =
                        changed.apply(
                                new Change.FactsPut(
                                        pod.namespace(),
                                        changed.facts(pod.namespace()).withHealthy(pod.name())));
            }
        }
        PolicyMembers after =
                requireNonNull(changed.policy(policy.policy().namespace(), policy.policy().name()));
        List<AdviceStep> all = new ArrayList<>(steps);
        all.addAll(option.steps());
        return new AdviceTrial(
                changed, after, roleIndex, all, Survival.arithmetic(changed, after, roleIndex));
    }

    RoleMembers members() {
        return policy.roles().get(roleIndex);
    }

    /** Whether its operator, a report or one of its labels says that a member takes the writes. */
    boolean isPrimary(PodState pod) {
        @Nullable ApiPromotion how =
                view.facts(pod.namespace()).needs().promotions().get(policy.policy().key());
        return (how != null && how.primaries().contains(pod.name()))
                || Primaries.isNamed(view, pod)
                || Primaries.isLabelled(pod);
    }

    /** Returns the results of the goals as a user is told them, with the role's uncertainty. */
    List<GoalReport> answers() {
        Role judged = groups().role();
        return goals.stream().map(goal -> goal.doubtedBy(judged)).toList();
    }

    /** Returns the replica groups by which the role is judged. */
    RoleGroups groups() {
        return RoleGroups.of(view, policy, roleIndex);
    }

    /**
     * Returns the groups of DataReports for which a goal fails. There are several only if they have
     * the same name.
     */
    List<ReportedGroup> failingReported(int goal) {
        GoalReport report = goals.get(goal);
        return report.reported().isEmpty()
                ? List.of()
                : groups().reported().stream()
                        .filter(group -> group.name().equals(report.group()))
                        .toList();
    }

    boolean holds(int goal) {
        return goals.get(goal).result() == Result.HOLD;
    }

    /** Whether every goal that holds in the other holds here. */
    boolean keepsGoalsOf(AdviceTrial other) {
        for (int i = 0; i < goals.size(); i++) {
            if (other.holds(i) && !holds(i)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a goal that still fails comes closer, or fails for another replica group only. */
    boolean improves(AdviceTrial other, int goal) {
        GoalReport before = other.goals.get(goal);
        GoalReport after = goals.get(goal);
        int margin = Integer.compare(margin(after), margin(before));
        return margin > 0 || (margin == 0 && !after.group().equals(before.group()));
    }

    /** A question to {@link Moves} about moving a member to another node. */
    interface OfMove {
        boolean test(Moves moves, PodState pod, String node);
    }

    /** Returns the rules that judge the move of a member in this trial. */
    Moves moves(Instant now) {
        return new Moves(view, policy, (_, _) -> true, now);
    }

    /** Asks a question about a step. Returns false unless the step moves a running member. */
    boolean judge(AdviceStep step, Instant now, OfMove question) {
        @Nullable PodState pod = members().all().get(step.subject());
        return step.action() == AdviceStep.Action.Move
                && pod != null
                && RoleHealth.isHealthy(view, pod)
                && question.test(moves(now), pod, step.to());
    }

    /** Returns the margin of a goal, or the lowest int if it is unknown. */
    static int margin(GoalReport goal) {
        return goal.margin().orElse(Integer.MIN_VALUE);
    }

    /**
     * Returns the members of the replica group for which a goal fails, including missing ones,
     * sorted by name.
     */
    List<PodState> membersOfFailingGroup(int goal) {
        String group = goals.get(goal).group();
        List<ReportedGroup> reported = failingReported(goal);
        List<PodState> members =
                reported.isEmpty()
                        ? members().membersOf(group)
                        : new ArrayList<>(
                                reported.stream()
                                        .flatMap(its -> its.members().stream())
                                        .distinct()
                                        .toList());
        for (PodState missing : ExpectedMembers.of(view, policy, roleIndex)) {
            if (reported.isEmpty()
                    ? members().groupsOf(missing).contains(group)
                    : reported.stream().anyMatch(its -> its.missing().contains(missing.name()))) {
                members.add(withClaims(missing));
            }
        }
        members.sort(Comparator.comparing(PodState::name));
        return members;
    }

    /**
     * Returns the pod that would be created for a missing member: from its template, with the
     * claims that it left behind.
     */
    private PodState withClaims(PodState missing) {
        @Nullable StatefulSetState statefulSet =
                view.owner(
                        missing.namespace(), missing.owner().map(PodState.Owner::name).orElse(""));
        List<PodState.Mount> mounts = new ArrayList<>();
        if (statefulSet != null) {
            mounts.addAll(
                    statefulSet
                            .pod(missing.ordinal().orElse(0) - statefulSet.firstOrdinal())
                            .claims());
            mounts.removeIf(mount -> view.claim(missing.namespace(), mount.claim()) == null);
        } else {
            // Its claims are named as those of the others, or it is known by the name of one.
            members()
                    .all()
                    .forEach((name, other) -> {
                        for (PodState.Mount mount : other.claims()) {
                            String claim = mount.claim().replace(name, missing.name());
                            if (view.claim(missing.namespace(), claim) != null
                                    && !claim.equals(mount.claim())) {
                                mounts.add(new PodState.Mount(mount.volume(), claim));
                            }
                        }
                    });
            if (mounts.isEmpty() && view.claim(missing.namespace(), missing.name()) != null) {
                mounts.add(new PodState.Mount("data", missing.name()));
            }
        }
        PodState template = statefulSet == null ? missing : statefulSet.template();
        return missing.with(pod -> {
            pod.claims = mounts.stream().distinct().toList();
            pod.constraints = template.constraints();
            pod.needs = template.needs();
        });
    }
}

package dev.holdfast.status;

import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.quorum.ReplicaGroup;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the goals and the exposure of a role come to, one replica group after the other. */
final class RoleTally {
    private final RoleContext context;
    private final List<GoalTally> goals = new ArrayList<>();
    private final List<RoleCondition> larger = new ArrayList<>();
    private final double[] shares = new double[4];
    private final Map<Operation, Integer> nodesToLose = new EnumMap<>(Operation.class);
    private final Set<Operation> unknownNodes = new LinkedHashSet<>();
    private final Map<Operation, Result> now = new EnumMap<>(Operation.class);
    private final Map<Object, double[]> judged = new HashMap<>();
    private final List<String> ungrouped;
    private final Role role;
    private final List<DomainValue> down;
    private final boolean exposed;
    private long groups;

    /**
     * @param exposed whether the exposure is wanted, which costs more than the goals
     */
    RoleTally(RoleContext context, RoleGroups all, boolean exposed) {
        this.context = context;
        this.exposed = exposed;
        this.down = DownDomains.of(context, all.missing());
        this.ungrouped = all.ungrouped();
        this.role = all.role();
        for (Goal goal : context.role().survive()) {
            goals.add(new GoalTally(goal));
        }
    }

    void add(String name, GroupBounds group) {
        add(name, group, null);
    }

    void add(ReportedGroup group) {
        add(group.name(), group.bounds(builder -> group.members().forEach(builder::addNow)), group);
    }

    /** Groups that are alike are judged once. Most roles have one group, which is not compared. */
    private void add(String name, GroupBounds group, @Nullable ReportedGroup reported) {
        int count = reported == null ? 1 : reported.group().count().orElse(1);
        @Nullable Object alike = groups == 0 ? null : group.fingerprint();
        double @Nullable [] known = alike == null ? null : judged.get(alike);
        double[] of = known == null ? judge(name, group, reported) : known;
        if (alike != null) {
            judged.put(alike, of);
        }
        for (int i = 0; i < shares.length; i++) {
            shares[i] += count * of[i];
        }
        groups += count;
    }

    private double[] judge(String name, GroupBounds group, @Nullable ReportedGroup reported) {
        for (GoalTally goal : goals) {
            goal.add(name, group, reported);
        }
        if (group.isLargerThanDeclared()) {
            larger.add(tooLarge(name, group));
        }
        if (exposed || !down.isEmpty()) {
            addNow(group, Operation.Read);
            addNow(group, Operation.Write);
        }
        if (!exposed) {
            return new double[shares.length];
        }
        for (Operation operation : List.of(Operation.Read, Operation.Write, Operation.Data)) {
            addNodes(group, operation);
        }
        return group.isLargerThanDeclared() ? new double[] {0, 0, 0, 1} : group.exposure();
    }

    private RoleCondition tooLarge(String name, GroupBounds group) {
        String who = name.isEmpty() ? "there are" : "group " + name + " has";
        int factor = context.role().replication().factor();
        return new RoleCondition(
                RoleCondition.Type.GroupLargerThanFactor,
                "%s %s members, but factor is %s. Finish the scale-down, or raise factor. Only if any %s of them may hold a piece of data, set by: Any"
                        .formatted(who, group.present(), factor, factor));
    }

    private void addNow(GroupBounds group, Operation operation) {
        int domains = context.topology().domains().size();
        Result result =
                group.isLargerThanDeclared()
                        ? Result.UNKNOWN
                        : group.result(ReplicaGroup.Question.now(domains, operation));
        now.merge(operation, result, Result::worse);
    }

    private Result now(Operation operation) {
        Result groups = now.getOrDefault(operation, Result.UNKNOWN);
        return ungrouped.isEmpty() ? groups : Result.worse(groups, Result.UNKNOWN);
    }

    /** More than {@link Exposure#MOST_NODES} stands as one more than that until it is told. */
    private void addNodes(GroupBounds group, Operation operation) {
        int known = nodesToLose.getOrDefault(operation, Exposure.MOST_NODES + 1);
        if (known == 0) {
            return;
        }
        OptionalInt nodes =
                group.agreed(bound ->
                        bound.nodesToLose(operation, known - 1).orElse(Exposure.MOST_NODES + 1));
        if (nodes.isEmpty()) {
            unknownNodes.add(operation);
        } else if (nodes.getAsInt() < known) {
            nodesToLose.put(operation, nodes.getAsInt());
        }
    }

    List<Survival.GoalReport> goals() {
        List<Survival.GoalReport> reports = new ArrayList<>();
        goals.forEach(goal -> reports.add(goal.report(reports.size())));
        return reports;
    }

    /** The groups that are larger than declared, a condition each. */
    List<RoleCondition> larger() {
        return larger;
    }

    Exposure exposure() {
        double all = Math.max(1, groups);
        return new Exposure(
                shares[0] / all,
                shares[1] / all,
                shares[2] / all,
                groups == 0 ? 1 : shares[3] / all,
                now(Operation.Read),
                now(Operation.Write),
                nodes(Operation.Read),
                nodes(Operation.Write),
                nodes(Operation.Data));
    }

    private OptionalInt nodes(Operation operation) {
        @Nullable Integer nodes = nodesToLose.get(operation);
        if (nodes == null || unknownNodes.contains(operation)) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(nodes);
    }

    private Optional<CurrentOutage> outage() {
        if (down.isEmpty()) {
            return Optional.empty();
        }
        Result works = Result.worse(now(Operation.Read), now(Operation.Write));
        return Optional.of(new CurrentOutage(down, role.certain(works) == Result.HOLD));
    }

    /** One goal over the groups so far. */
    private final class GoalTally {
        private final Goal goal;
        private final ReplicaGroup.Question question;
        private final Set<Remark> unknown = new LinkedHashSet<>();
        private int least = Integer.MAX_VALUE;
        private Optional<List<DomainValue>> breakingFailure = Optional.empty();
        private List<Operation> lost = List.of();
        private String worstGroup = "";
        private @Nullable ReportedGroup worstReported;

        GoalTally(Goal goal) {
            this.goal = goal;
            this.question = context.question(goal);
            ungrouped.forEach(name -> unknown.add(Remark.of("the replica group of pod " + name)));
        }

        void add(String name, GroupBounds group, @Nullable ReportedGroup reported) {
            if (group.isLargerThanDeclared()) {
                unknown.add(Remark.of(tooLarge(name, group)));
                return;
            }
            int margin = group.leastMargin(question);
            least = Math.min(least, margin);
            if (margin >= 0 && context.unlabelled(question).isEmpty()) {
                return;
            }
            GroupBounds.Verdict verdict = group.judge(question);
            if (verdict.result() == Result.UNKNOWN) {
                group.unknown(question).forEach(cause -> unknown.add(Remark.of(cause)));
                return;
            }
            List<DomainValue> found = verdict.breakingFailure().orElse(List.of());
            // Reported groups come first. The no of one is not replaced by a no that may be wrong.
            boolean weaker =
                    reported == null
                            && worstReported != null
                            && role.doubtOf(Result.FAIL).isPresent();
            if (!weaker
                    && (breakingFailure.isEmpty() || found.size() < breakingFailure.get().size())) {
                breakingFailure = Optional.of(found);
                lost = verdict.lost();
                worstGroup = name;
                worstReported = reported;
            }
        }

        private Result result() {
            if (breakingFailure.isPresent()) {
                return Result.FAIL;
            }
            return unknown.isEmpty() ? Result.HOLD : Result.UNKNOWN;
        }

        Survival.GoalReport report(int index) {
            Result result = result();
            return new Survival.GoalReport(
                    index,
                    goal,
                    result,
                    result == Result.UNKNOWN ? OptionalInt.empty() : OptionalInt.of(least),
                    breakingFailure,
                    lost,
                    worstGroup,
                    List.copyOf(unknown),
                    result == Result.FAIL ? outage() : Optional.empty(),
                    worstReported == null
                            ? List.of()
                            : ReportFacts.of(worstReported, context.view().time()),
                    Optional.empty());
        }
    }
}

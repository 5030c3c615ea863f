package dev.holdfast.eviction;

import dev.holdfast.policy.Disruption;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.Nodes;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One replica group with some of its members, or the copies on one node, gone. */
final class GroupEviction {
    private static final List<Operation> READ_AND_WRITE = List.of(Operation.Read, Operation.Write);

    private final RoleContext context;
    private final String group;
    private final List<PodState> members;
    private final Collection<PodState> missing;
    private final Settling settling;
    private final Findings findings;
    private final Back back;
    private Optional<String> storage = Optional.empty();

    /** Where members that go start again. Their volumes go with those that never do. */
    enum Back {
        HERE,
        ELSEWHERE,
        NEVER
    }

    GroupEviction(
            ClusterView view,
            PolicyMembers policy,
            int role,
            String group,
            Instant now,
            Back back,
            Findings findings) {
        this.back = back;
        this.context = RoleContext.now(view, policy, role);
        this.group = group;
        this.members = context.members().membersOf(group);
        this.missing =
                context.role().replication().sharing() == Replication.By.Any
                        ? ExpectedMembers.of(view, policy, role)
                        : List.of();
        this.settling = new Settling(context.role().disruption(), members, now);
        this.findings = findings;
    }

    /** Judges the group without those of these pods that do not count as down already. */
    void remove(Collection<PodState> pods) {
        Set<String> gone = new TreeSet<>();
        for (PodState pod : pods) {
            if (members.stream().anyMatch(member -> member.key().equals(pod.key()))
                    && (mayServe(pod)
                            || (back == Back.NEVER
                                    && !DataVolume.allOf(context.view(), pod).stream()
                                            .allMatch(DataVolume::unbound)))) {
                gone.add(pod.name());
            }
        }
        if (!gone.isEmpty()) {
            judge(gone);
        }
    }

    /**
     * Judges the group without the copies that a storage system keeps on the node, if any member
     * stops to serve for that.
     */
    void removeStorage(String node) {
        storage = Optional.of(node);
        Set<String> gone = new TreeSet<>();
        for (PodState pod : members) {
            if (mayServe(pod) && !alone(pod, storage).serves()) {
                gone.add(pod.name());
            }
        }
        if (!gone.isEmpty()) {
            judge(gone);
        }
    }

    /** Whether a member serves, or may, as far as anybody can tell. */
    private boolean mayServe(PodState pod) {
        return context.isUp(pod) && alone(pod, Optional.empty()).mayServe();
    }

    private GroupBounds alone(PodState pod, Optional<String> withoutStorageOn) {
        return GroupBounds.of(
                context,
                builder -> {
                    withoutStorageOn.ifPresent(builder::withoutStorageOn);
                    builder.addNow(pod);
                });
    }

    private void judge(Set<String> gone) {
        GroupBounds after = bounds(gone, Optional.empty());
        int size = after.size();
        boolean kept = keepQuorum(gone, after, QuorumNeeds.of(context.role(), size), size, "");
        Replication replication = context.role().replication();
        int all = after.present() + replication.external();
        if (kept && replication.sharing() != Replication.By.Any && all > replication.factor()) {
            QuorumNeeds needs = needsOfSeveralGroups(all);
            String because = ". It has more members than factor says, so it may be several groups";
            keepQuorum(gone, bounds(gone, Optional.of(needs)), needs, all, because);
        }
        if (context.role().disruption().keep() == Disruption.Keep.Survive) {
            keepGoals(after);
        }
    }

    /** Needs that let no more of all these votes be down than a group of the declared size can. */
    private QuorumNeeds needsOfSeveralGroups(int all) {
        int factor = context.role().replication().factor();
        QuorumNeeds one = QuorumNeeds.of(context.role(), factor);
        int more = all - factor;
        return new QuorumNeeds(
                Math.max(one.read(), one.data()) + more,
                Math.max(one.write(), one.acks()) + more,
                one.data(),
                one.acks());
    }

    /**
     * Whether reads and writes are not refused for the lack of a quorum.
     *
     * @param because ends the reason if they are
     */
    private boolean keepQuorum(
            Set<String> gone, GroupBounds after, QuorumNeeds needs, int size, String because) {
        Map<String, List<String>> lost = new LinkedHashMap<>();
        for (Operation operation : READ_AND_WRITE) {
            Set<String> needed =
                    storage.isPresent() ? Set.of() : indispensable(gone, operation, needs, size);
            if (needed.isEmpty()) {
                keep(operation, after, lost);
                continue;
            }
            if (back == Back.HERE && !losesData(needed)) {
                findings.warn(down(needed, "", others(gone, after)));
            } else {
                moveAway(needed, operation, others(gone, after));
            }
            // Once those are back, the operation must do without the rest.
            Set<String> rest = new TreeSet<>(gone);
            rest.removeAll(needed);
            if (!rest.isEmpty()) {
                keep(operation, bounds(rest, Optional.of(needs)), lost);
            }
        }
        lost.forEach((by, operations) ->
                findings.refused(
                        ReasonCode.QUORUM_LOST,
                        "%s would lose %s: %s short%s%s"
                                .formatted(
                                        name(),
                                        String.join(" and ", operations),
                                        by,
                                        list(". Already down: ", others(gone, after)),
                                        because),
                        "wait until the members that are down are back"));
        return lost.isEmpty();
    }

    /** Those of these members that have a vote where all are needed, or data where all is. */
    private Set<String> indispensable(
            Set<String> gone, Operation operation, QuorumNeeds needs, int size) {
        Replication replication = context.role().replication();
        int data = size;
        for (PodState pod : members) {
            data += replication.data(pod.labels()) - replication.votes(pod.labels());
        }
        boolean allVotes = needs.votes(operation) >= size;
        boolean allData = needs.data(operation) >= data;
        if (!allVotes && !allData) {
            return Set.of();
        }
        Set<String> needed = new TreeSet<>();
        for (PodState pod : members) {
            if (gone.contains(pod.name())
                    && ((allVotes && replication.votes(pod.labels()) > 0)
                            || (allData && replication.data(pod.labels()) > 0))) {
                needed.add(pod.name());
            }
        }
        return needed;
    }

    private boolean losesData(Set<String> gone) {
        return members.stream()
                .filter(pod -> gone.contains(pod.name()) && !pod.claims().isEmpty())
                .anyMatch(pod -> Nodes.keepsDataAtHome(context, pod));
    }

    /** The group with these members down, and those that have not settled. */
    private GroupBounds bounds(Set<String> gone, Optional<QuorumNeeds> needs) {
        return GroupBounds.of(
                context,
                builder -> {
                    storage.ifPresent(builder::withoutStorageOn);
                    needs.ifPresent(builder::needing);
                    for (PodState pod : members) {
                        boolean down =
                                gone.contains(pod.name()) || settling.names().contains(pod.name());
                        if (down && !pod.isParked()) {
                            builder.addEvicted(pod);
                        } else {
                            builder.addNow(pod);
                        }
                    }
                    missing.forEach(builder::addMissing);
                });
    }

    /**
     * @param lost gets the operation if it is lost, by how much is short
     */
    private void keep(Operation operation, GroupBounds after, Map<String, List<String>> lost) {
        Question question = Question.now(context.topology().domains().size(), operation);
        switch (after.result(question)) {
            case HOLD -> {
                // as asked for
            }
            case FAIL ->
                    lost.computeIfAbsent(
                                    units(-after.leastMargin(question)), _ -> new ArrayList<>())
                            .add(operation + "s");
            case UNKNOWN ->
                    findings.unknown(
                            "whether %s keeps %ss is unknown: %s"
                                    .formatted(
                                            name(), operation, String.join("; ", after.unknown())));
        }
    }

    /** An operation that needs the whole group stops until the members run again elsewhere. */
    private void moveAway(Set<String> gone, Operation operation, List<String> others) {
        Result result = Result.HOLD;
        List<String> unknown = new ArrayList<>();
        for (PodState pod : members) {
            if (gone.contains(pod.name())) {
                GroupBounds alone = GroupBounds.of(context, builder -> builder.addMovable(pod));
                Result one = alone.restarts();
                result = result == Result.FAIL || one == Result.HOLD ? result : one;
                unknown.addAll(alone.unknown());
            }
        }
        String names = String.join(" and ", gone);
        switch (result) {
            case HOLD -> findings.warn(down(gone, " on another node", others));
            case FAIL ->
                    findings.refused(
                            ReasonCode.QUORUM_LOST,
                            "%s would lose %ss: it needs all its members, and %s cannot run on another node"
                                    .formatted(name(), operation, names),
                            "copy the data to another node first");
            case UNKNOWN ->
                    findings.unknown(
                            "whether %s can run on another node is unknown: %s"
                                    .formatted(names, String.join("; ", unknown)));
        }
    }

    private String down(Set<String> gone, String where, List<String> others) {
        return "%s is down until %s%s%s"
                .formatted(
                        name(),
                        String.join(" and ", gone) + (gone.size() == 1 ? " runs" : " run"),
                        where,
                        list(" and these are back: ", others));
    }

    private void keepGoals(GroupBounds after) {
        for (int i = 0; i < context.role().survive().size(); i++) {
            Goal goal = context.role().survive().get(i);
            GroupBounds.Verdict verdict = after.judge(context.question(goal));
            if (after.isLargerThanDeclared() || verdict.result() == Result.UNKNOWN) {
                findings.unknown(
                        "whether %s would still survive `%s` is unknown: %s"
                                .formatted(
                                        name(),
                                        goal.text(),
                                        after.unknown().isEmpty()
                                                ? "it has more members than factor says"
                                                : String.join("; ", after.unknown())));
            } else if (verdict.result() == Result.FAIL) {
                List<String> failure = verdict.breakingFailure().orElse(List.of());
                findings.refused(
                        ReasonCode.GOAL_LOST,
                        "%s would not survive `%s`%s"
                                .formatted(
                                        name(),
                                        goal.text(),
                                        failure.isEmpty()
                                                ? ""
                                                : ", for example the loss of "
                                                        + String.join(" and ", failure)),
                        "add a member first, or use disruption.keep: Quorum");
            }
        }
    }

    /** The members that are down besides those that are to go, for people. */
    private List<String> others(Set<String> gone, GroupBounds after) {
        List<String> down = new ArrayList<>();
        for (PodState pod : members) {
            if (!gone.contains(pod.name())
                    && (!context.isUp(pod) || settling.names().contains(pod.name()))) {
                down.add(settling.describe(pod.name()));
            }
        }
        missing.forEach(pod -> down.add(pod.name() + " (missing)"));
        Replication replication = context.role().replication();
        int absent = replication.factor() - replication.external() - after.present();
        if (missing.isEmpty() && absent > 0) {
            down.add(absent == 1 ? "1 missing member" : absent + " missing members");
        }
        return down;
    }

    private static String list(String title, List<String> names) {
        return names.isEmpty() ? "" : title + String.join(", ", names);
    }

    private static String units(int count) {
        return count == 1 ? "1 member" : count + " members";
    }

    private String name() {
        String role = context.role().name() + (group.isEmpty() ? "" : ", group " + group);
        return context.policy().policy().key() + " (" + role + ")";
    }
}

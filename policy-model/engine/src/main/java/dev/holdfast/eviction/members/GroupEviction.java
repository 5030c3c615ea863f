package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.policy.Disruption;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Judges one replica group (the members of a database that hold the same data) when some members
 * go, or when their volumes lose the copies on one node.
 *
 * <p>It checks in this order:
 *
 * <ol>
 *   <li>Reads and writes keep their quorum. For example, two of three etcd members remain.
 *   <li>If an operation needs every member, as with a single PostgreSQL, its outage ends; see
 *       {@link GroupOutage}.
 *   <li>If the policy asks for it, the group still survives the failures in its goals.
 *   <li>No data is deleted that only these members have; see {@link DeletedData}.
 * </ol>
 */
final class GroupEviction {
    private static final List<Operation> READ_AND_WRITE = List.of(Operation.Read, Operation.Write);

    private final GroupState state;
    private final RoleContext context;
    private final List<PodState> members;
    private final GroupRemedies remedies;

    /** Gets the result for this group. */
    private final EvictionFindings answer;

    /** The findings for this group, before the policy's uncertainty is applied. */
    private final EvictionFindings findings = new EvictionFindings();

    private final Comeback comeback;
    private final GroupOutage outage;

    GroupEviction(GroupState state, Comeback comeback, EvictionFindings answer) {
        this.state = state;
        this.context = state.context();
        this.members = state.members();
        this.remedies = new GroupRemedies(state);
        this.comeback = comeback;
        this.outage = new GroupOutage(state, comeback, findings);
        this.answer = answer;
    }

    /**
     * Judges the group without these pods, and without the data that is deleted with them. A pod
     * that is down already costs no quorum.
     */
    void remove(Collection<PodState> pods) {
        judge(pods, new DataStep.Stop(), /* onlyData= */ false);
    }

    /** Judges only the data that these pods lose in a step, whatever stops meanwhile. */
    void removeData(Collection<PodState> pods, DataStep step) {
        judge(pods, step, /* onlyData= */ true);
    }

    private void judge(Collection<PodState> pods, DataStep step, boolean onlyData) {
        Set<String> gone = new TreeSet<>();
        DeletedData data = new DeletedData(state);
        List<PodState> deleted = new ArrayList<>();
        List<PodState> formerMembers = new ArrayList<>();
        Set<String> keys = members.stream().map(PodState::key).collect(Collectors.toSet());
        for (PodState pod : pods) {
            if (keys.contains(pod.key())) {
                if (!onlyData && (state.mayServe(pod) || goesForGoodWithData(pod))) {
                    gone.add(pod.name());
                }
                if (isEmptied(pod, step)) {
                    deleted.add(pod);
                }
            } else if (state.data().mayHaveLostCopy(pod)
                    && (goesForGoodWithData(pod) || isEmptied(pod, step))) {
                formerMembers.add(pod);
            }
        }
        if (!gone.isEmpty()) {
            judge(gone);
        }
        if (!deleted.isEmpty()) {
            findings.aboutData(() -> data.judge(deleted, step, findings));
        }
        if (!formerMembers.isEmpty()) {
            findings.aboutData(() -> data.judgeLostCopies(formerMembers, findings));
        }
        if (!gone.isEmpty() || !deleted.isEmpty() || !formerMembers.isEmpty()) {
            finish(gone);
        }
    }

    /** Whether a scale-down takes a member that may hold data, even if it is down. */
    private boolean goesForGoodWithData(PodState pod) {
        return comeback == Comeback.NEVER
                && ((state.reported().isPresent() && pod.node().isPresent())
                        || !DataVolume.allOf(context.view(), pod).stream()
                                .allMatch(DataVolume::unbound));
    }

    /**
     * A scale-down asks about its data in a step of its own, which knows whether the claims stay.
     */
    private boolean isEmptied(PodState pod, DataStep step) {
        return comeback != Comeback.NEVER
                && !comeback.isWithNode(pod)
                && state.data().isHeldBy(pod, step);
    }

    /**
     * Adds the findings to the answer, with what the databases that this database depends on have
     * against it.
     *
     * @param gone the names of the members that serve now and will stop
     */
    private void finish(Set<String> gone) {
        if (findings.hasReasons()) {
            // A refusal that may never end offers an exemption, which is for one pod at a time.
            remedies.ofReadyPodWithoutVolume(gone, findings);
            if (gone.size() > 1) {
                findings.withdrawExemptions();
            }
        }
        addFindings(gone);
        if (!gone.isEmpty() && comeback != Comeback.NEVER) {
            NeededDatabases.judge(context, gone, answer);
        }
    }

    /**
     * Passes the findings on. For a group that only the policy declares, a missing report or an
     * uncertain role makes them unknown.
     */
    private void addFindings(Set<String> gone) {
        if (state.reported().isPresent()) {
            remedies.ofStaleReport().ifPresent(findings::suggest);
            answer.addReported(findings);
            return;
        }
        state.lack()
                .ifPresent(lack ->
                        findings.unknown(
                                "whether %s keeps working is unknown: %s"
                                        .formatted(state.name(), lack.because()),
                                remedies.ofMissingReport(gone)));
        answer.add(findings, context, state.name());
    }

    /**
     * Judges the group without the copies of volumes on {@link GroupState#storage}. A member whose
     * volume cannot do without them counts as gone.
     */
    void removeStorage() {
        Set<String> gone = new TreeSet<>();
        for (PodState pod : members) {
            if (state.needsStorage(pod)) {
                gone.add(pod.name());
            }
        }
        if (gone.isEmpty()) {
            return;
        }
        // No other member could stand in for the only one, so it stops until the copy is back.
        Optional<PodState> only =
                Optional.of(members.getFirst())
                        .filter(pod ->
                                members.size() == 1
                                        && context.role().replication().factor() == 1
                                        && AcceptedPauses.endsWithReturn(state, pod));
        if (only.filter(pod -> AcceptedPauses.isAccepted(state, pod)).isPresent()) {
            outage.warnOfAcceptedPause(gone, List.of());
        } else {
            judge(gone);
            only.ifPresent(pod -> findings.suggest(AcceptedPauses.remedy(context.view(), pod)));
        }
        finish(gone);
    }

    /** Checks the quorum and, if the policy asks for it, the goals without the named members. */
    private void judge(Set<String> gone) {
        GroupBounds after = state.bounds(gone, Optional.empty());
        int size = after.size();
        boolean kept = requireQuorum(gone, after, state.needs(size), size, "");
        Replication replication = context.role().replication();
        int all = after.present() + replication.external();
        if (kept
                && state.reported().isEmpty()
                && replication.sharing() != Replication.By.Any
                && all > replication.factor()) {
            QuorumNeeds needs = needsOfSeveralGroups(all);
            String because = ". It has more members than factor says, so it may be several groups";
            requireQuorum(gone, state.bounds(gone, Optional.of(needs)), needs, all, because);
        }
        if (context.role().disruption().keep() == Disruption.Keep.Survive) {
            requireGoals(gone, after);
        }
    }

    /**
     * Returns the quorum for more pods than the policy's factor. They may form several groups, so
     * no more may be down in total than one group could spare. For example, with six pods and
     * factor 3, one group needs 2 of 3, so 5 of the 6 must stay. What one group needs is the larger
     * of its votes and its copies of the data.
     */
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
     * Checks reads and writes, and returns false if one of them is refused for the lack of a
     * quorum.
     *
     * @param because is appended to the message of a refusal
     */
    private boolean requireQuorum(
            Set<String> gone, GroupBounds after, QuorumNeeds needs, int size, String because) {
        Map<Integer, List<Operation>> lostByMissingVotes = new LinkedHashMap<>();
        Map<Set<String>, List<Operation>> stoppedUntil = new LinkedHashMap<>();
        for (Operation operation : READ_AND_WRITE) {
            Set<String> needed = awaitedBy(operation, gone, after, needs, size);
            if (needed.isEmpty()) {
                requireQuorumFor(operation, after, lostByMissingVotes);
                continue;
            }
            stoppedUntil.computeIfAbsent(needed, _ -> new ArrayList<>()).add(operation);
            // Once those are back, the operation must do without the rest.
            Set<String> rest = new TreeSet<>(gone);
            rest.removeAll(needed);
            if (!rest.isEmpty()) {
                requireQuorumFor(
                        operation, state.bounds(rest, Optional.of(needs)), lostByMissingVotes);
            }
        }
        stoppedUntil.forEach((needed, operations) ->
                outage.judge(needed, operations, state.down(gone, after).names()));
        lostByMissingVotes.forEach((lacking, operations) -> {
            DownMembers down = state.down(gone, after);
            findings.refused(
                    ReasonCode.QUORUM_LOST,
                    "%s would lose %s: %s short%s%s"
                            .formatted(
                                    state.name(),
                                    GroupOutage.named(operations),
                                    Wording.count(lacking, state.hasWeights() ? "vote" : "member"),
                                    down.names().isEmpty()
                                            ? ""
                                            : ". Already down: " + String.join(", ", down.names()),
                                    because + state.facts()),
                    remedies.ofQuorum(gone, down, operations, needs, size));
        });
        return lostByMissingVotes.isEmpty();
    }

    /**
     * Returns the leaving members for which an operation simply waits, because it needs every
     * member. Empty if the operation is a matter of quorum.
     */
    private Set<String> awaitedBy(
            Operation operation, Set<String> gone, GroupBounds after, QuorumNeeds needs, int size) {
        return restartsOnlyPrimary(gone, needs) && after.result(state.now(operation)) != Result.HOLD
                ? gone
                : state.indispensable(gone, operation, needs, size);
    }

    /**
     * Whether this is the restart of a database's only primary. That stops the database whatever
     * its replicas do, and may be what repairs them.
     */
    private boolean restartsOnlyPrimary(Set<String> gone, QuorumNeeds needs) {
        return (comeback == Comeback.HERE || comeback == Comeback.RESTARTED_ELSEWHERE)
                && gone.size() == 1
                && needs.read() == 1
                && context.policy().roles().stream()
                        .anyMatch(role ->
                                role.role().replication().factor() == 1
                                        && role.all().size() == 1
                                        && role.all().containsKey(gone.iterator().next()));
    }

    /**
     * Judges one operation.
     *
     * @param lostByMissingVotes gets the operation if it loses its quorum, by the number of votes
     *     that it lacks
     */
    private void requireQuorumFor(
            Operation operation,
            GroupBounds after,
            Map<Integer, List<Operation>> lostByMissingVotes) {
        Question question = state.now(operation);
        switch (after.result(question)) {
            case HOLD -> {
                // as asked for
            }
            case FAIL ->
                    lostByMissingVotes
                            .computeIfAbsent(-after.leastMargin(question), _ -> new ArrayList<>())
                            .add(operation);
            case UNKNOWN ->
                    findings.unknown(
                            "whether %s keeps %ss is unknown: %s"
                                    .formatted(
                                            state.name(),
                                            operation,
                                            String.join("; ", after.unknown())),
                            remedies.makeKnown());
        }
    }

    /**
     * Checks that the remaining members still survive each failure in the policy's goals, such as
     * the loss of a zone.
     */
    private void requireGoals(Set<String> gone, GroupBounds after) {
        for (Goal goal : context.role().survive()) {
            Question question = context.question(goal);
            GroupBounds.Verdict verdict = after.judge(question);
            if (after.isLargerThanDeclared() || verdict.result() == Result.UNKNOWN) {
                goalUnknown(goal, after);
            } else if (verdict.result() == Result.FAIL) {
                List<String> failure = DomainValue.ids(verdict.breakingFailure().orElse(List.of()));
                String example =
                        failure.isEmpty()
                                ? ""
                                : ", for example the loss of " + String.join(" and ", failure);
                findings.refused(
                        ReasonCode.GOAL_LOST,
                        "%s would not survive `%s`%s%s"
                                .formatted(state.name(), goal.text(), example, state.facts()),
                        remedies.ofGoal(gone, state.down(gone, after), question));
            }
        }
    }

    private void goalUnknown(Goal goal, GroupBounds after) {
        List<String> causes = after.unknown(context.question(goal));
        boolean onlyLarger = causes.isEmpty();
        findings.unknown(
                "whether %s would still survive `%s` is unknown: %s"
                        .formatted(
                                state.name(),
                                goal.text(),
                                onlyLarger
                                        ? "it has more members than factor says"
                                        : String.join("; ", causes)),
                onlyLarger ? List.of(remedies.raiseFactor(after)) : remedies.makeKnown());
    }
}

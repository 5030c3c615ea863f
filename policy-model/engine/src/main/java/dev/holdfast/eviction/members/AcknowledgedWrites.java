package dev.holdfast.eviction.members;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The two conditions under which a member's data may go although the database has not said who has
 * its data: the number of copies is known, and each acknowledged write is on a disk that stays.
 *
 * <p>For example, etcd has each write on two of three disks, so one disk may go. A Kafka topic may
 * have a single copy whatever the default is, and the primary of an asynchronous PostgreSQL may
 * have writes that no standby has.
 *
 * @param emptied the members whose data is destroyed
 */
record AcknowledgedWrites(GroupState state, List<PodState> emptied) {
    /**
     * Whether all data has as many copies as the policy says. A preset decides that, and for other
     * software a person's policy is believed.
     */
    boolean haveKnownCopies() {
        boolean spreadsPieces =
                state.context()
                        .role()
                        .replication()
                        .by()
                        .filter(Replication.By.Any::equals)
                        .isPresent();
        boolean byPolicy = !spreadsPieces || !state.context().policy().policy().generated();
        return emptied.stream().allMatch(pod -> facts(pod).fixedCopies().orElse(byPolicy));
    }

    /**
     * Whether each acknowledged write is on a disk that stays.
     *
     * @param stays tests the members whose disks stay, whether or not they run
     * @param filled tests the members whose disks are known to have resynced
     */
    boolean outlive(Predicate<PodState> stays, Predicate<PodState> filled) {
        return outlive(stays, filled, state::withDataOn);
    }

    /**
     * Whether each acknowledged write is on one of some disks, without members outside the cluster.
     */
    boolean outliveHere(Predicate<PodState> disks) {
        return outlive(disks, _ -> true, state::withDataOnlyOn);
    }

    private boolean outlive(
            Predicate<PodState> stays,
            Predicate<PodState> filled,
            Function<Predicate<PodState>, GroupBounds> withDataOn) {
        if (emptied.stream().allMatch(this::takesNoSharedWrites)) {
            return true;
        }
        // The database has gone on without a member that is down, if it has a leader or a majority.
        boolean down = emptied.stream().noneMatch(state::mayServe);
        List<PodState> primaries =
                state.members().stream()
                        .filter(pod -> takesWrites(pod) && state.mayServe(pod))
                        .toList();
        if (!primaries.isEmpty() && primaries.stream().allMatch(down ? stays : stays.and(filled))) {
            return true;
        }
        GroupBounds after = withDataOn.apply(stays.and(filled));
        boolean synchronous =
                emptied.stream()
                        .noneMatch(pod -> facts(pod).writes() == Durability.Writes.ASYNCHRONOUS);
        // A report counts no copy on a member that is down, so it hides the loss of that disk.
        boolean counted = !down || state.reported().isEmpty();
        return (synchronous && counted && holds(after, Operation.Acked))
                || (down && writesNeedMajority(after) && holds(after, Operation.Write));
    }

    /**
     * A reported leader counts only if it is in one group: the report does not say which it leads.
     */
    private boolean takesWrites(PodState pod) {
        ClusterView view = state.context().view();
        return facts(pod).primary()
                || view.reportsOf(pod).stream()
                        .filter(report ->
                                report.callsCurrent(pod, view.time())
                                        && report.groupsOf(pod.name()).size() == 1)
                        .map(report -> report.member(pod.name()))
                        .anyMatch(member -> member != null && member.leads());
    }

    private boolean takesNoSharedWrites(PodState pod) {
        return !state.holdsData(pod)
                || facts(pod).writes() == Durability.Writes.INDEPENDENT
                || facts(pod).rolesWithoutWrites().contains(state.context().role().name());
    }

    private boolean writesNeedMajority(GroupBounds group) {
        int size = state.reported().map(ReportedGroup::size).orElseGet(group::size);
        QuorumNeeds needs = state.needs(size);
        return 2 * Math.max(needs.write(), needs.acks()) > size;
    }

    private boolean holds(GroupBounds group, Operation operation) {
        return group.result(state.now(operation)) == Result.HOLD;
    }

    private Durability facts(PodState pod) {
        return Durability.of(state.context().view(), pod);
    }
}

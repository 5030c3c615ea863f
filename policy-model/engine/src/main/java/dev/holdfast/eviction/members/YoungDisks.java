package dev.holdfast.eviction.members;

import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import java.util.List;
import java.util.Optional;

/**
 * Tells which members may lack the data of a disk that is to be destroyed, although they are Ready.
 * A pod with a new volume is Ready long before it has resynced. For example, if two of three
 * Cassandra pods got new volumes an hour ago, the third may be the only one with all data.
 *
 * @param failureIsDated whether the disk's member shows when it went down. A pod that was recreated
 *     may hide an older failure, which matters where the others have no quorum
 * @param deliberate see {@link DataStep#isDeliberate}
 */
record YoungDisks(GroupState state, LostDisk disk, boolean failureIsDated, boolean deliberate) {
    private static final long DAY = DataVolume.TIME_TO_FILL.toSeconds();

    /** Why a Ready member may lack data. */
    enum Doubt {
        /** Its disk is younger, and the database is not known to copy older data to it. */
        NEVER_FILLED,
        /** Its disk is less than a day old. */
        NEW,
        /** The disk's member went down before this member could resync from it. */
        NOBODY_TO_FILL
    }

    /** Returns why a member may lack the disk's data, unless a report vouches for the member. */
    Optional<Doubt> doubtAbout(PodState pod) {
        ClusterView view = state.context().view();
        MemberTimes its = disk.timesOf(state.context(), pod);
        if (isReportedFilled(view, pod) || its.start() <= 0) {
            return Optional.empty();
        }
        long now = view.time().getEpochSecond();
        // Data from before the retention is deleted anyway.
        List<MemberTimes> lost =
                disk.owners().stream()
                        .filter(owner ->
                                its.start()
                                        > now - Durability.of(view, owner).retention().orElse(now))
                        .map(owner -> disk.lostTimesOf(state.context(), owner))
                        .toList();
        if (!Durability.of(view, pod).resyncs()
                && lost.stream()
                        .anyMatch(old ->
                                isLater(its.start(), old.start())
                                        || isLater(its.volumeCreated(), old.volumeCreated()))) {
            return Optional.of(Doubt.NEVER_FILLED);
        }
        long filling = deliberate ? DAY : 0;
        if (deliberate && its.start() > now - filling) {
            return Optional.of(Doubt.NEW);
        }
        return lost.stream()
                        .anyMatch(old ->
                                isLater(its.start(), old.firstData())
                                        && (failureIsDated ? old.wentDown() : old.firstData())
                                                < its.start() + filling)
                ? Optional.of(Doubt.NOBODY_TO_FILL)
                : Optional.empty();
    }

    /** Whether another member's disk was there when the user trusted the database. */
    boolean isTrusted(PodState pod) {
        MemberTimes its = disk.timesOf(state.context(), pod);
        // The time of a wipe is from the clock of the drain's user, that of a pod from the API
        // server.
        return isCovered(Math.max(its.start(), its.wiped() ? pod.created() : 0));
    }

    /**
     * Whether the disk itself was there when the user trusted the database. Only its volume tells:
     * the drain recreates its pod, and records its wipe.
     */
    boolean isTrusted() {
        return disk.owners().stream()
                .allMatch(owner -> isCovered(disk.timesOf(state.context(), owner).volumeCreated()));
    }

    private boolean isCovered(long existsSince) {
        String policy = state.context().policy().policy().key();
        return Optional.ofNullable(
                        state.context().view().factsOf(policy).accepted().trusted().get(policy))
                .filter(until -> existsSince <= until)
                .isPresent();
    }

    private static boolean isReportedFilled(ClusterView view, PodState pod) {
        return !isReportBlind(view, pod)
                && view.reportsOf(pod).stream()
                        .anyMatch(report -> report.callsCurrent(pod, view.time()));
    }

    /** Whether a member that a report calls current may still lack data. */
    static boolean isReportBlind(ClusterView view, PodState pod) {
        List<ReportState> reports = view.reportsOf(pod);
        return Durability.of(view, pod).query() == Durability.Query.BLIND_TO_RESYNCS
                || (!reports.isEmpty() && reports.stream().allMatch(ReportState::isBlindToResyncs));
    }

    private static boolean isLater(long time, long other) {
        return other > 0 && time > other + DAY;
    }
}

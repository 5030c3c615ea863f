package dev.holdfast.eviction.members;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.members.MembersProof.Gap;
import dev.holdfast.eviction.members.YoungDisks.Doubt;
import dev.holdfast.eviction.volume.StorageDoubt;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.RoleReports;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.storage.VolumeRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the other members of a database prove the data that goes in a {@link DataStep}.
 * Every command, hook and loop that lets data go asks here.
 *
 * <p>A member counts if a fresh report calls it current, or else if it is Ready and has settled. It
 * never counts while its node, its claim or its volume is about to go. What a pod did earlier
 * proves nothing: a member that is down may have an empty disk, or the only full one.
 *
 * <p>The data must also be there without the members on {@link YoungDisks}. A fresh report decides
 * the rest. Without one, the conditions of {@link AcknowledgedWrites} must hold, or the user must
 * trust the database. Each {@link LostDisk} is proven by itself.
 */
public final class ProvingMembers {
    private final GroupState state;
    private final ClusterView view;
    private final List<PodState> emptied;
    private final DataStep step;
    private final List<LostDisk> disks;
    private final List<PodState> counted = new ArrayList<>();

    /** By name, why a member that has the data now will not keep it. */
    private final SortedMap<String, String> leaving = new TreeMap<>();

    private final GroupBounds bounds;

    /**
     * Finds the members of one replica group that count.
     *
     * @param emptied the members whose data goes
     */
    ProvingMembers(GroupState state, List<PodState> emptied, DataStep step) {
        this.step = step;
        this.state = state;
        this.view = state.context().view();
        this.emptied = emptied;
        this.disks = LostDisk.of(state, emptied, step);
        for (PodState pod : state.members()) {
            if (stays(pod) && hasDataNow(pod)) {
                whyLeaving(pod)
                        .ifPresentOrElse(
                                why -> leaving.put(pod.name(), why), () -> counted.add(pod));
            }
        }
        this.bounds = boundsWithOnly(counted);
    }

    /** Returns a verdict for each replica group of a member whose data goes in a step. */
    public static List<MembersProof> of(
            ClusterView view, PodState member, DataStep step, Instant now) {
        return of(view, member, step, now, _ -> true);
    }

    /**
     * Returns the verdicts for one disk of a member.
     *
     * @param hostPath its path; empty for the member's claims
     */
    public static List<MembersProof> ofDisk(
            ClusterView view,
            PodState member,
            Optional<String> hostPath,
            Predicate<String> replaced,
            Instant now) {
        return of(
                view,
                member,
                new DataStep.Replace(replaced),
                now,
                disk -> disk.hostPath().map(HostPathVolume::path).equals(hostPath));
    }

    private static List<MembersProof> of(
            ClusterView view,
            PodState member,
            DataStep step,
            Instant now,
            Predicate<LostDisk> asked) {
        Optional<Predicate<String>> replaced =
                step instanceof DataStep.Replace(Predicate<String> nodes)
                        ? Optional.of(nodes)
                        : Optional.empty();
        EvictionFindings findings = new EvictionFindings();
        List<MembersProof> verdicts = new ArrayList<>();
        JudgedGroups.ofMember(
                view,
                member,
                now,
                findings,
                group ->
                        verdicts.add(
                                new ProvingMembers(group.replacing(replaced), List.of(member), step)
                                        .verdict(asked)));
        if (findings.hasReasons()) {
            verdicts.add(new MembersProof.Unreliable(findings.answer()));
        }
        return verdicts;
    }

    MembersProof verdict() {
        return verdict(_ -> true);
    }

    private MembersProof verdict(Predicate<LostDisk> asked) {
        Result data = bounds.result(state.now(Operation.Data));
        if (data != Result.HOLD) {
            return data == Result.FAIL
                    ? new MembersProof.Lacking(leaving)
                    : new MembersProof.Unknown(List.copyOf(bounds.unknown()));
        }
        // Data that is not meant to outlive a restart needs only another member that has it.
        if (!step.isDeliberate()
                && disks.stream().allMatch(disk -> disk.kind() == DataLoss.Kind.CONTAINER)) {
            return new MembersProof.Proven(
                    keysOfCurrent(counted), false, List.of(), List.of(), List.of());
        }
        Optional<MembersProof> withoutQuorum = againstRecovery();
        if (withoutQuorum.isPresent()) {
            return withoutQuorum.get();
        }
        EvictionAnswer reliable = ofFactor().and(ofStorage()).and(ofUnnamedClaims());
        if (!reliable.allowed()) {
            return new MembersProof.Unreliable(reliable);
        }
        List<MembersProof.Proven> proofs = new ArrayList<>();
        for (LostDisk disk :
                disks.stream().anyMatch(asked) ? disks.stream().filter(asked).toList() : disks) {
            MembersProof proof = verdictOn(disk);
            if (!(proof instanceof MembersProof.Proven proven)) {
                return proof;
            }
            proofs.add(proven);
        }
        return isUnconfirmed() ? new MembersProof.Unconfirmed() : MembersProof.Proven.all(proofs);
    }

    private boolean isUnconfirmed() {
        return state.lack().isPresent()
                || (state.reported().isEmpty()
                        && !state.context().role().doubtOf(Result.HOLD).isEmpty());
    }

    /**
     * Keeps the disk of a member that is down while the others form no quorum: that disk may be
     * needed to restore one.
     */
    private Optional<MembersProof> againstRecovery() {
        if (emptied.stream().anyMatch(state::mayServe)) {
            return Optional.empty();
        }
        List<YoungDisks> young = disks.stream().map(this::youngBeside).toList();
        GroupBounds after =
                state.withDataOn(pod ->
                        keepsItsDisk(pod)
                                && (hasDataNow(pod)
                                        || young.stream()
                                                .allMatch(it ->
                                                        it.doubtAbout(pod).isEmpty()
                                                                || it.isTrusted(pod))));
        List<Result> ways =
                List.of(
                        after.result(state.now(Operation.Write)),
                        after.result(state.now(Operation.Acked)));
        if (ways.contains(Result.HOLD)) {
            return Optional.empty();
        }
        return Optional.of(
                ways.contains(Result.UNKNOWN)
                        ? new MembersProof.Unknown(after.unknown())
                        : new MembersProof.NoQuorum());
    }

    private YoungDisks youngBeside(LostDisk disk) {
        return new YoungDisks(
                state,
                disk,
                emptied.stream().allMatch(PodState::ready)
                        || bounds.result(state.now(Operation.Write)) == Result.HOLD,
                step.isDeliberate());
    }

    private MembersProof verdictOn(LostDisk disk) {
        List<PodState> sharing =
                counted.stream().filter(pod -> disk.isSharedBy(state.context(), pod)).toList();
        if (disk.isRuledOut(state.context())
                || (sharing.size() < counted.size() && !keepData(sharing))) {
            return new MembersProof.Unshared(new UnprovenText(state, disk, step).unshared());
        }
        YoungDisks young = youngBeside(disk);
        Map<PodState, Doubt> doubts = new TreeMap<>(Comparator.comparing(PodState::name));
        List<PodState> keeping =
                state.members().stream()
                        .filter(pod -> keepsItsDisk(pod) && disk.isSharedBy(state.context(), pod))
                        .toList();
        keeping.forEach(pod -> young.doubtAbout(pod).ifPresent(doubt -> doubts.put(pod, doubt)));
        Set<Gap> gaps = gaps(keeping, doubts, false);
        boolean needsTrust = !gaps.isEmpty();
        if (needsTrust) {
            doubts.keySet().removeIf(young::isTrusted);
            boolean covered = young.isTrusted() && keeping.stream().allMatch(young::isTrusted);
            gaps = gaps(keeping, doubts, covered);
        }
        if (!gaps.isEmpty()) {
            SortedMap<Doubt, List<String>> names = new TreeMap<>();
            doubts.forEach((pod, doubt) ->
                    names.computeIfAbsent(doubt, _ -> new ArrayList<>()).add(pod.name()));
            return new MembersProof.Unproven(
                    gaps, new UnprovenText(state, disk, step).unproven(gaps, names));
        }
        List<PodState> filled = sharing.stream().filter(pod -> !doubts.containsKey(pod)).toList();
        return new MembersProof.Proven(
                keysOfCurrent(filled),
                keepDataHere(filled.stream().filter(this::isReportedCurrent).toList()),
                sharing.stream().filter(doubts::containsKey).map(PodState::name).sorted().toList(),
                needsTrust ? keysOfCurrent(filled) : List.of(),
                needsTrust ? List.of(state.context().policy().policy().key()) : List.of());
    }

    /**
     * Returns what is not known about the data on one disk.
     *
     * @param keeping the other members whose disks for the same data stay
     * @param doubts has those of them that may not have resynced
     * @param trusted whether the user says that the other members have the data
     */
    private Set<Gap> gaps(List<PodState> keeping, Map<PodState, Doubt> doubts, boolean trusted) {
        Set<Gap> gaps = EnumSet.noneOf(Gap.class);
        Predicate<PodState> filled = pod -> !doubts.containsKey(pod);
        if (!doubts.isEmpty()
                && !keepData(keeping.stream().filter(this::hasDataNow).filter(filled).toList())) {
            gaps.add(Gap.RESYNC);
        }
        // A report that is not fresh only keeps its noes. The policy's own group is judged beside
        // it.
        if (isUnconfirmed()
                || (state.reported().isPresent() && !hasFreshReport())
                || emptied.stream().noneMatch(state::holdsData)) {
            return gaps;
        }
        Set<String> names = keeping.stream().map(PodState::name).collect(Collectors.toSet());
        Predicate<PodState> stays = pod -> names.contains(pod.name());
        AcknowledgedWrites writes = new AcknowledgedWrites(state, emptied);
        if (!trusted && !hasFreshReport() && !writes.haveKnownCopies()) {
            gaps.add(Gap.COPIES);
        }
        if (!trusted && !hasFreshReport() && restsOnOutsiders(keeping, writes, stays.and(filled))) {
            gaps.add(Gap.OUTSIDE);
        }
        // Cassandra calls a node that has missed writes normal, too.
        boolean vouched =
                trusted
                        || (hasFreshReport()
                                && emptied.stream()
                                        .noneMatch(pod -> YoungDisks.isReportBlind(view, pod)));
        if (!vouched && !writes.outlive(stays, _ -> true)) {
            gaps.add(Gap.NEWEST_WRITES);
        } else if (!areLeftOutByReport(doubts.keySet()) && !writes.outlive(stays, filled)) {
            gaps.add(Gap.RESYNC);
        }
        return gaps;
    }

    /** Whether only members outside the cluster, which nobody has seen, would have some data. */
    private boolean restsOnOutsiders(
            List<PodState> keeping, AcknowledgedWrites writes, Predicate<PodState> filled) {
        return state.context().role().replication().external() > 0
                && (!keepDataHere(keeping.stream().filter(this::hasDataNow).filter(filled).toList())
                        || !writes.outliveHere(filled));
    }

    private boolean hasFreshReport() {
        return state.reported()
                .map(group -> group.report().isFresh(view.time()))
                .orElseGet(() -> new RoleReports(state.context()).covers(state.members()));
    }

    private EvictionAnswer ofFactor() {
        return bounds.isLargerThanDeclared()
                ? EvictionAnswer.unknown(
                        "whether %s keeps its data is unknown: it has more members than factor says, so it may be several groups"
                                .formatted(state.name()),
                        List.of(new GroupRemedies(state).raiseFactor(bounds)))
                : EvictionAnswer.ALLOWED;
    }

    /**
     * Returns unknown if a move deletes a claim that the policy does not name as the database's.
     */
    private EvictionAnswer ofUnnamedClaims() {
        PodState pod = emptied.getFirst();
        List<String> unnamed =
                DataVolume.allOf(view, pod).stream()
                        .filter(data ->
                                step instanceof DataStep.NewClaims && DataLoss.isMadeFor(pod, data))
                        .filter(data ->
                                !data.unbound()
                                        && !data.goesWith(pod)
                                        && !data.hasLostItsNode(view))
                        .filter(data -> !dataOf(pod).contains(data))
                        .map(data -> data.mount().claim())
                        .toList();
        return unnamed.isEmpty() ? EvictionAnswer.ALLOWED : UnprovenText.unnamed(pod, unnamed);
    }

    /**
     * Returns unknown if the members' data is on copies whose storage system proves nothing now.
     */
    private EvictionAnswer ofStorage() {
        return counted.stream()
                .flatMap(pod -> dataOf(pod).stream())
                .filter(DataVolume::isListed)
                .map(data -> StorageDoubt.ofCopies(view, requireNonNull(data.volume())))
                .reduce(EvictionAnswer.ALLOWED, EvictionAnswer::and);
    }

    /** Leaves out witnesses, and members that a report does not confirm. */
    private List<String> keysOfCurrent(List<PodState> members) {
        List<String> doubted =
                Stream.concat(state.behind(Set.of()).stream(), state.unconfirmed(Set.of()).stream())
                        .toList();
        return members.stream()
                .filter(pod -> state.holdsData(pod) && !doubted.contains(pod.name()))
                .map(PodState::key)
                .sorted()
                .toList();
    }

    /**
     * Whether a member's disk stays. The old disk of a member that is down proves no data, but
     * still has the writes that its member has acknowledged.
     */
    private boolean keepsItsDisk(PodState pod) {
        return stays(pod)
                && whyLeaving(pod).isEmpty()
                && (hasDataNow(pod)
                        || (state.data().hasOwnVolume(pod)
                                && dataOf(pod).stream().noneMatch(DataVolume::unbound)));
    }

    private boolean keepData(List<PodState> members) {
        return boundsWithOnly(members).result(state.now(Operation.Data)) == Result.HOLD;
    }

    private boolean keepDataHere(List<PodState> members) {
        return state.withDataOnlyOn(pod -> DeletedData.has(members, pod))
                        .result(state.now(Operation.Data))
                == Result.HOLD;
    }

    private GroupBounds boundsWithOnly(List<PodState> full) {
        Set<String> names = full.stream().map(PodState::name).collect(Collectors.toSet());
        return state.withDataOn(pod -> names.contains(pod.name()));
    }

    private boolean hasDataNow(PodState pod) {
        return state.isUpAndSettled(pod)
                || (isReportedCurrent(pod)
                        && (state.context().isUp(pod) || state.data().hasOwnVolume(pod)));
    }

    private boolean isReportedCurrent(PodState pod) {
        return view.reportsOf(pod).stream()
                .anyMatch(report -> report.callsCurrent(pod, view.time()));
    }

    /**
     * Whether a fresh report counts no data on these members, so that their disks need not be
     * doubted as well. It compares only members that are up: one that is down may be ahead of all.
     */
    private boolean areLeftOutByReport(Set<PodState> doubtful) {
        return doubtful.isEmpty()
                || (hasFreshReport()
                        && emptied.stream().allMatch(state::mayServe)
                        && doubtful.stream().allMatch(this::isReportedBehind));
    }

    private boolean isReportedBehind(PodState pod) {
        return view.reportsOf(pod).stream()
                .allMatch(
                        report -> report.vouchesFor(pod) && !report.callsCurrent(pod, view.time()));
    }

    /** Whether a member is neither emptied nor on a node that is replaced. */
    private boolean stays(PodState pod) {
        return emptied.stream().noneMatch(other -> other.name().equals(pod.name()))
                && state.replaced().filter(wave -> runsOrStoresOn(pod, wave)).isEmpty();
    }

    private Optional<String> whyLeaving(PodState pod) {
        Predicate<String> removed = node -> Listed.isBeingRemoved(view, node);
        if (runsOrStoresOn(pod, state.replaced().map(removed::or).orElse(removed))) {
            return Optional.of("its node is being removed");
        }
        for (DataVolume data : dataOf(pod)) {
            // An ephemeral claim lives as long as its pod, as an emptyDir does.
            if (data.goesWith(pod) && !data.isEphemeral(pod)) {
                return Optional.of("its PVC is being deleted");
            }
            @Nullable VolumeState volume = data.volume();
            if (volume != null
                    && (volume.retention() == VolumeRetention.BEING_DELETED
                            || volume.retention() == VolumeRetention.TERMINATING)) {
                return Optional.of("its volume is being deleted");
            }
        }
        return Optional.empty();
    }

    private boolean runsOrStoresOn(PodState pod, Predicate<String> nodes) {
        return pod.node().filter(nodes).isPresent()
                || MemberDisks.lieOn(view, state.context().firstRole(pod), pod, nodes);
    }

    private List<DataVolume> dataOf(PodState pod) {
        return DataVolume.of(view, state.context().firstRole(pod), pod);
    }
}

package dev.holdfast.eviction.members;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.volume.StorageDoubt;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.HostPathVolume;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeRetention;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the other members of a database prove the data on a disk that is to be destroyed.
 * {@code holdfast drain --replace} and {@code holdfast move} both ask here.
 *
 * <p>A member counts if a fresh report calls it current, or else if it is Ready and has settled. It
 * never counts while its node, its claim or its volume is about to go. What a pod did earlier
 * proves nothing: a member that is down may have an empty disk, or the only full one.
 *
 * <p>A pod with a new volume is Ready long before it has copied all data. For example, if two of
 * three Cassandra pods got new volumes an hour ago, the third may be the only one with all data. So
 * the data must also be there without each member that {@link #doubtAbout} names. Each {@link
 * LostDisk} is proven by itself.
 */
public final class ProvingMembers {
    private static final long DAY = DataVolume.TIME_TO_FILL.toSeconds();

    /** Why a Ready member may lack data. Each text follows the disks of some members. */
    private enum Doubt {
        NEVER_FILLED("are younger, and the database copies no older data to a new member"),
        NEW("are less than a day old"),
        NOBODY_TO_FILL("may not have resynced before it went down");

        private final String text;

        Doubt(String text) {
            this.text = text;
        }
    }

    private final GroupState state;
    private final ClusterView view;
    private final List<PodState> emptied;
    private final List<LostDisk> disks;
    private final List<PodState> counted = new ArrayList<>();

    /** By name, why a member that has the data now will not keep it. */
    private final SortedMap<String, String> leaving = new TreeMap<>();

    private final GroupBounds bounds;

    /**
     * Finds the members of one replica group that count.
     *
     * @param emptied the members whose data is destroyed
     */
    ProvingMembers(GroupState state, List<PodState> emptied) {
        this.state = state;
        this.view = state.context().view();
        this.emptied = emptied;
        this.disks = LostDisk.of(state, emptied);
        for (PodState pod : state.members()) {
            if (stays(pod) && hasDataNow(pod)) {
                whyLeaving(pod)
                        .ifPresentOrElse(
                                why -> leaving.put(pod.name(), why), () -> counted.add(pod));
            }
        }
        this.bounds = boundsWithOnly(counted);
    }

    /**
     * Returns a verdict for each replica group of a member whose disk is destroyed.
     *
     * @param replaced tests the names of the nodes whose disks are lost, if any are
     */
    public static List<MembersProof> of(
            ClusterView view, PodState member, Optional<Predicate<String>> replaced, Instant now) {
        return of(view, member, replaced, now, _ -> true);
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
                Optional.of(replaced),
                now,
                disk -> disk.hostPath().map(HostPathVolume::path).equals(hostPath));
    }

    private static List<MembersProof> of(
            ClusterView view,
            PodState member,
            Optional<Predicate<String>> replaced,
            Instant now,
            Predicate<LostDisk> asked) {
        EvictionFindings findings = new EvictionFindings();
        List<MembersProof> verdicts = new ArrayList<>();
        JudgedGroups.ofMember(
                view,
                member,
                now,
                findings,
                group ->
                        verdicts.add(
                                new ProvingMembers(group.replacing(replaced), List.of(member))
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
        EvictionAnswer reliable = ofFactor().and(ofStorage());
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
        if (state.lack().isPresent()
                || (state.reported().isEmpty()
                        && !state.context().role().doubtOf(Result.HOLD).isEmpty())) {
            return new MembersProof.Unconfirmed();
        }
        return MembersProof.Proven.all(proofs);
    }

    private MembersProof verdictOn(LostDisk disk) {
        List<PodState> sharing =
                counted.stream().filter(pod -> disk.isSharedBy(state.context(), pod)).toList();
        if (disk.isRuledOut(state.context())
                || (sharing.size() < counted.size() && !keepData(sharing))) {
            return new MembersProof.Doubtful(unshared(disk));
        }
        SortedMap<Doubt, List<String>> doubts = new TreeMap<>();
        List<PodState> filled = new ArrayList<>();
        List<String> trusted = new ArrayList<>();
        for (PodState pod : sharing) {
            Optional<Doubt> doubt = doubtAbout(pod, disk);
            if (doubt.isEmpty()) {
                filled.add(pod);
            } else if (isChecked(pod, disk)) {
                filled.add(pod);
                trusted.add(pod.key());
            } else {
                doubts.computeIfAbsent(doubt.get(), _ -> new ArrayList<>()).add(pod.name());
            }
        }
        if (!doubts.isEmpty() && !keepData(filled)) {
            return new MembersProof.Doubtful(refusal(doubts, disk));
        }
        return new MembersProof.Proven(
                keysOfCurrent(filled),
                keepData(filled.stream().filter(this::isReportedCurrent).toList()),
                names(doubts),
                trusted);
    }

    /** Whether a member's disk was there when the user gave {@code --trust-new-volumes}. */
    private boolean isChecked(PodState pod, LostDisk disk) {
        MemberTimes its = disk.timesOf(state.context(), pod);
        // The time of a wipe is from the clock of the drain's user, that of a pod from the API
        // server.
        long existsSince = Math.max(its.start(), its.wiped() ? pod.created() : 0);
        return existsSince <= view.facts(pod.namespace()).accepted().checkedUntil();
    }

    /**
     * Returns why a member that counts may lack the data of a disk, unless a report vouches for it.
     */
    private Optional<Doubt> doubtAbout(PodState pod, LostDisk disk) {
        MemberTimes its = disk.timesOf(state.context(), pod);
        if (isReportedCurrent(pod) || its.start() <= 0) {
            return Optional.empty();
        }
        DiskFacts facts = view.facts(pod.namespace()).disks();
        long now = view.time().getEpochSecond();
        // Data from before the retention is deleted anyway.
        List<MemberTimes> lost =
                disk.owners().stream()
                        .filter(owner ->
                                its.start()
                                        > now - facts.retention().getOrDefault(owner.name(), now))
                        .map(owner -> disk.timesOf(state.context(), owner))
                        .toList();
        if (facts.unfilledPods().contains(pod.name())
                && lost.stream()
                        .anyMatch(old ->
                                isLater(its.start(), old.start())
                                        || isLater(its.volumeCreated(), old.volumeCreated()))) {
            return Optional.of(Doubt.NEVER_FILLED);
        }
        if (its.start() > now - DAY) {
            return Optional.of(Doubt.NEW);
        }
        return lost.stream()
                        .anyMatch(old ->
                                isLater(its.start(), old.firstData())
                                        && downSince(old) < its.start() + DAY)
                ? Optional.of(Doubt.NOBODY_TO_FILL)
                : Optional.empty();
    }

    private static boolean isLater(long time, long other) {
        return other > 0 && time > other + DAY;
    }

    /**
     * A pod that was recreated may hide an older failure. That matters where the others have no
     * quorum.
     */
    private long downSince(MemberTimes old) {
        return emptied.stream().allMatch(PodState::ready)
                        || bounds.result(state.now(Operation.Write)) == Result.HOLD
                ? old.wentDown()
                : old.firstData();
    }

    private Reason unshared(LostDisk disk) {
        PodState owner = disk.owners().getFirst();
        List<Remedy> remedies =
                new ArrayList<>(
                        List.of(
                                new Remedy.InWords(
                                        "copy the data to another place, and remove the hostPath from the pod"),
                                new FactRemedy.DescribeHostPath(
                                        owner.namespace(), owner.workload())));
        if (state.replaced().isPresent()) {
            remedies.add(
                    new RiskRemedy.AcceptLossWithNode(List.of(AcceptedPauses.nameForLoss(owner))));
        }
        return Reason.of(
                ReasonCode.LAST_COPY,
                "%s may have the only copy of the data in its hostPath %s: %s"
                        .formatted(
                                owner.key(),
                                disk.hostPath().orElseThrow().path(),
                                disk.isRuledOut(state.context())
                                        ? "the policy's volume.claims says that the database keeps its data elsewhere"
                                        : "too few other members mount that path, or a hostPath of that name"),
                remedies);
    }

    private Reason refusal(SortedMap<Doubt, List<String>> doubts, LostDisk disk) {
        List<String> names = names(doubts);
        String why =
                doubts.entrySet().stream()
                        .map(doubt ->
                                "the %s of %s %s"
                                        .formatted(
                                                disk.hostPath().isPresent()
                                                        ? "hostPaths"
                                                        : "volumes",
                                                Wording.names(
                                                        doubt.getValue().stream()
                                                                .sorted()
                                                                .toList()),
                                                doubt.getKey().text))
                        .collect(Collectors.joining("; "));
        return Reason.of(
                ReasonCode.LAST_COPY,
                "%s may have the last full copy of its data%s: %s, and no report calls them current"
                        .formatted(
                                Wording.names(
                                        disk.owners().stream()
                                                .map(PodState::key)
                                                .sorted()
                                                .toList()),
                                disk.hostPath()
                                        .map(path -> " in the hostPath " + path.path())
                                        .orElse(""),
                                why),
                List.of(
                        doubts.containsKey(Doubt.NEVER_FILLED)
                                ? new RiskRemedy.SaveOlderData(names)
                                : new RiskRemedy.TrustNewVolumes(names)));
    }

    private static List<String> names(SortedMap<Doubt, List<String>> doubts) {
        return doubts.values().stream().flatMap(List::stream).sorted().toList();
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
     * Returns the group in which members that are down keep their old disks, too. Such a disk
     * proves no data, but still has the writes that its member has acknowledged.
     */
    GroupBounds withDisksThatStay() {
        return state.withDataOn(pod ->
                stays(pod)
                        && whyLeaving(pod).isEmpty()
                        && (hasDataNow(pod)
                                || (new DeletedData(state).hasOwnVolume(pod)
                                        && disks.stream()
                                                .allMatch(disk ->
                                                        doubtAbout(pod, disk).isEmpty()
                                                                || isChecked(pod, disk))
                                        && dataOf(pod).stream().noneMatch(DataVolume::unbound))));
    }

    private boolean keepData(List<PodState> members) {
        return boundsWithOnly(members).result(state.now(Operation.Data)) == Result.HOLD;
    }

    private GroupBounds boundsWithOnly(List<PodState> full) {
        Set<String> names = full.stream().map(PodState::name).collect(Collectors.toSet());
        return state.withDataOn(pod -> names.contains(pod.name()));
    }

    private boolean hasDataNow(PodState pod) {
        return state.isUpAndSettled(pod)
                || (isReportedCurrent(pod)
                        && (state.context().isUp(pod) || new DeletedData(state).hasOwnVolume(pod)));
    }

    private boolean isReportedCurrent(PodState pod) {
        return view.reportsOf(pod).stream()
                .anyMatch(report ->
                        report.isFresh(view.time())
                                && report.vouchesFor(pod)
                                && requireNonNull(report.member(pod.name())).current());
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

package dev.holdfast.eviction.members;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.volume.StorageDoubt;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeRetention;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members of a database that prove its data when another member's disk is destroyed.
 * {@code holdfast drain --replace} and {@code holdfast move} both ask here.
 *
 * <p>A member counts if a fresh report calls it current, or else if it is Ready and has settled. It
 * never counts while its node, its claim or its volume is about to go. What a pod did earlier
 * proves nothing: a member that is down may have an empty disk, or the only full one.
 *
 * <p>A pod with a new volume is Ready long before it has copied all data. For example, if two of
 * three Cassandra pods got new volumes an hour ago, the third may be the only one with all data. So
 * members whose volumes are less than a day old are not enough, unless a report or the user vouches
 * for them.
 */
public final class ProvingMembers {

    private final GroupState state;
    private final ClusterView view;
    private final Set<String> emptiedNames;
    private final List<PodState> counted = new ArrayList<>();

    /** By name, why a member that has the data now will not keep it. */
    private final Map<String, String> leaving = new TreeMap<>();

    private final GroupBounds bounds;

    /** The age of a volume counts only up to this time. */
    private final Instant couldCopyUntil;

    /**
     * Finds the proving members of one replica group.
     *
     * @param emptied the members whose data is destroyed
     */
    ProvingMembers(GroupState state, Collection<PodState> emptied) {
        this.state = state;
        this.view = state.context().view();
        this.emptiedNames = emptied.stream().map(PodState::name).collect(Collectors.toSet());
        for (PodState pod : state.members()) {
            if (!emptiedNames.contains(pod.name()) && hasDataNow(pod) && !isInWave(pod)) {
                whyLeaving(pod)
                        .ifPresentOrElse(
                                why -> leaving.put(pod.name(), why), () -> counted.add(pod));
            }
        }
        this.bounds = boundsWithOnly(counted);
        this.couldCopyUntil = couldCopyUntil(emptied);
    }

    /**
     * Returns now, or the time since which all members with much older volumes than those that
     * count are down. A member that nobody could fill stays empty, however long it is Ready.
     */
    private Instant couldCopyUntil(Collection<PodState> emptied) {
        long oldest =
                counted.stream().filter(state::holdsData).mapToLong(this::began).min().orElse(0);
        return emptied.stream()
                .filter(pod ->
                        firstData(pod) > 0
                                && firstData(pod) < oldest - DataVolume.TIME_TO_FILL.toSeconds())
                .map(this::servedUntil)
                .max(Comparator.naturalOrder())
                .filter(view.time()::isAfter)
                .orElse(view.time());
    }

    /**
     * A pod that was recreated does not tell since when its member is down. Where the others have
     * no quorum, that may be from before they got their volumes.
     */
    private Instant servedUntil(PodState pod) {
        if (!pod.ready() && bounds.result(state.now(Operation.Write)) != Result.HOLD) {
            return Instant.ofEpochSecond(firstData(pod));
        }
        return pod.unreadySince() == 0 ? view.time() : Instant.ofEpochSecond(pod.unreadySince());
    }

    /**
     * Returns the members that prove the data of a member whose disk goes with some nodes, as
     * {@code namespace/name}. Empty if they do not prove all of it.
     *
     * @param replaced tests the names of those nodes
     */
    public static Optional<List<String>> of(
            ClusterView view, PodState member, Predicate<String> replaced, Instant now) {
        EvictionFindings findings = new EvictionFindings();
        List<ProvingMembers> groups = ofGroups(view, member, Optional.of(replaced), now, findings);
        return findings.hasReasons() || !groups.stream().allMatch(ProvingMembers::isProof)
                ? Optional.empty()
                : Optional.of(
                        groups.stream()
                                .flatMap(ProvingMembers::current)
                                .map(PodState::key)
                                .distinct()
                                .sorted()
                                .toList());
    }

    /**
     * Returns a refusal if only members with new volumes would keep a member's data, and nobody
     * vouches for them.
     *
     * @param replaced tests the names of the nodes whose disks are lost, if any are
     */
    public static Optional<Reason> againstNewVolumes(
            ClusterView view, PodState member, Optional<Predicate<String>> replaced, Instant now) {
        return ofGroups(view, member, replaced, now, new EvictionFindings()).stream()
                .flatMap(group -> group.againstNewVolumes(List.of(member)).stream())
                .findFirst();
    }

    private static List<ProvingMembers> ofGroups(
            ClusterView view,
            PodState member,
            Optional<Predicate<String>> replaced,
            Instant now,
            EvictionFindings findings) {
        List<ProvingMembers> groups = new ArrayList<>();
        JudgedGroups.ofMember(
                view,
                member,
                now,
                findings,
                group ->
                        groups.add(new ProvingMembers(group.replacing(replaced), List.of(member))));
        return groups;
    }

    /** Returns the group in which only the members that count have data. */
    GroupBounds bounds() {
        return bounds;
    }

    /**
     * Returns the group in which members that are down keep their old disks, too. Such a disk
     * proves no data, but still has the writes that its member has acknowledged.
     */
    GroupBounds withDisksThatStay() {
        return state.withDataOn(pod ->
                !emptiedNames.contains(pod.name())
                        && !isInWave(pod)
                        && whyLeaving(pod).isEmpty()
                        && (hasDataNow(pod)
                                || (new DeletedData(state).hasOwnVolume(pod)
                                        && !isNew(pod)
                                        && dataOf(pod).stream().noneMatch(DataVolume::unbound))));
    }

    private boolean isProof() {
        return keepsData(bounds)
                && unchecked().isEmpty()
                && doubtOfStorage().allowed()
                && state.lack().isEmpty()
                && (state.reported().isPresent()
                        || state.context().role().doubtOf(Result.HOLD).isEmpty());
    }

    /** Leaves out witnesses, and members that a report does not confirm. */
    private Stream<PodState> current() {
        List<String> doubted =
                Stream.concat(state.behind(Set.of()).stream(), state.unconfirmed(Set.of()).stream())
                        .toList();
        return counted.stream()
                .filter(pod -> state.holdsData(pod) && !doubted.contains(pod.name()));
    }

    /** Returns a refusal if the data of these members would be left only on new volumes. */
    Optional<Reason> againstNewVolumes(List<PodState> emptied) {
        List<String> unchecked = unchecked();
        return unchecked.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Reason.of(
                                ReasonCode.LAST_COPY,
                                "%s may have the last full copy of its data: the volumes of %s %s, and no report calls them current"
                                        .formatted(
                                                Wording.names(
                                                        emptied.stream()
                                                                .map(PodState::key)
                                                                .sorted()
                                                                .toList()),
                                                Wording.names(unchecked),
                                                couldCopyUntil.equals(view.time())
                                                        ? "are less than a day old"
                                                        : "may not have been filled before it went down"),
                                List.of(new RiskRemedy.TrustNewVolumes(unchecked))));
    }

    /** Returns the members with new volumes, sorted, if the older members lack some data. */
    private List<String> unchecked() {
        Map<Boolean, List<PodState>> byNew =
                counted.stream().collect(Collectors.partitioningBy(this::isNew));
        List<PodState> young = requireNonNull(byNew.get(true));
        return young.isEmpty() || keepsData(boundsWithOnly(requireNonNull(byNew.get(false))))
                ? List.of()
                : young.stream().map(PodState::name).sorted().toList();
    }

    /**
     * Returns unknown if the members' data is on copies whose storage system proves nothing now.
     */
    EvictionAnswer doubtOfStorage() {
        return counted.stream()
                .flatMap(pod -> dataOf(pod).stream())
                .filter(DataVolume::isListed)
                .map(data -> StorageDoubt.ofCopies(view, requireNonNull(data.volume()).driver()))
                .reduce(EvictionAnswer.ALLOWED, EvictionAnswer::and);
    }

    /** Returns a sentence to end a refusal with, if Ready members do not count. */
    String leavingClause() {
        return leaving.isEmpty()
                ? ""
                : ". Not counted: "
                        + Wording.names(
                                leaving.entrySet().stream()
                                        .map(each -> each.getKey() + " (" + each.getValue() + ")")
                                        .toList());
    }

    /** Returns the advice if Ready members do not count. */
    Optional<Remedy> leavingRemedy() {
        return Optional.<Remedy>of(
                        new Remedy.InWords(
                                "wait until the database has filled %s again, on nodes and claims that stay"
                                        .formatted(Wording.names(leaving.keySet()))))
                .filter(_ -> !leaving.isEmpty());
    }

    private boolean keepsData(GroupBounds group) {
        return group.result(state.now(Operation.Data)) == Result.HOLD;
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

    private boolean isInWave(PodState pod) {
        return state.replaced().filter(wave -> runsOrStoresOn(pod, wave)).isPresent();
    }

    private Optional<String> whyLeaving(PodState pod) {
        Predicate<String> removed = node -> Listed.isBeingRemoved(view, node);
        if (runsOrStoresOn(pod, state.replaced().map(removed::or).orElse(removed))) {
            return Optional.of("its node is being removed");
        }
        for (DataVolume data : dataOf(pod)) {
            // An ephemeral claim lives as long as its pod, as an emptyDir does.
            if (data.goesWith(pod) && !data.isEphemeral(pod)) {
                return Optional.of("its claim is being deleted");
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

    private boolean isNew(PodState pod) {
        long since = couldCopyUntil.minus(DataVolume.TIME_TO_FILL).getEpochSecond();
        boolean wiped = wasWipedAfter(pod, since);
        long created = wiped ? began(pod) : claimed(pod);
        return (wiped || created > since)
                && created > view.facts(pod.namespace()).accepted().checkedUntil()
                && !isReportedCurrent(pod);
    }

    /**
     * Returns when a member last started empty. A local volume that a drain has wiped under its old
     * claim is as old as its pod.
     */
    private long began(PodState pod) {
        return wasWipedAfter(pod, Long.MIN_VALUE)
                ? Math.max(claimed(pod), pod.created())
                : claimed(pod);
    }

    private boolean wasWipedAfter(PodState pod, long since) {
        return pod.node().stream()
                .flatMap(node -> view.listed().about(ListedFact.WipedDisks.class, node))
                .anyMatch(disks ->
                        disks.at() > since
                                && MemberDisks.lieOn(
                                        view,
                                        state.context().firstRole(pod),
                                        pod,
                                        disks.node()::equals));
    }

    /**
     * Returns since when a member may have had data. A retained volume is older than its new claim.
     */
    private long firstData(PodState pod) {
        return dataOf(pod).stream()
                .flatMap(data -> Stream.ofNullable(data.volume()))
                .mapToLong(VolumeState::created)
                .filter(time -> time > 0)
                .reduce(claimed(pod), Math::min);
    }

    /** Data without a claim is as old as its pod. */
    private long claimed(PodState pod) {
        return dataOf(pod).stream()
                .filter(data -> data.claim() != null)
                .mapToLong(DataVolume::created)
                .max()
                .orElse(pod.created());
    }

    private List<DataVolume> dataOf(PodState pod) {
        return DataVolume.of(view, state.context().firstRole(pod), pod);
    }
}

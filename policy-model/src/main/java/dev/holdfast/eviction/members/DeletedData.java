package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.status.Wording;
import dev.holdfast.view.AcceptedRisks;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges an eviction that also deletes data. That happens if the data is in memory, in an emptyDir,
 * on an ephemeral claim, or on the disk of a node that is replaced.
 *
 * <p>For example, three Redis pods keep their data in emptyDirs. One pod may go while the two
 * others have the data. If those are down, they may have restarted empty, so the eviction is
 * refused. A pod that is down may still hold the only copy, so its eviction is judged, too.
 *
 * @param state the replica group: the members that hold the same data
 */
public record DeletedData(GroupState state) {

    /** Whether deleting a member's pod deletes data. */
    boolean goesWith(PodState pod) {
        if (!holdsData(pod)) {
            return false;
        }
        if (isInMemory() || goesWithNode(pod)) {
            return true;
        }
        Role first = state.context().firstRole(pod);
        if (first.volume().isAlwaysAvailable()) {
            return false;
        }
        return pod.claims().isEmpty()
                ? (!pod.needs().storesOnNode() || strandsItsData(pod)) && !DrainedPods.isStatic(pod)
                : DataVolume.of(state.context().view(), first, pod).stream()
                        .anyMatch(data -> data.goesWith(pod));
    }

    /** Whether a member's data lies only on nodes that are replaced. */
    private boolean goesWithNode(PodState pod) {
        Role first = state.context().firstRole(pod);
        if (state.replaced().isEmpty()) {
            return false;
        }
        Predicate<String> replaced = state.replaced().get();
        ClusterView view = state.context().view();
        // A policy that takes volumes as always there does not keep a local disk.
        return pod.claims().isEmpty()
                ? (!first.volume().isAlwaysAvailable() || pod.needs().storesOnNode())
                        && pod.node()
                                .or(() -> DrainedPods.awaitedNode(view, pod))
                                .filter(replaced)
                                .isPresent()
                : DataVolume.of(view, first, pod).stream()
                        .anyMatch(data -> liesOnlyOn(replaced, pod, data));
    }

    /** The local disk of a Ready pod is on its node, whatever the volume's affinity says. */
    private boolean liesOnlyOn(Predicate<String> nodes, PodState pod, DataVolume data) {
        ClusterView view = state.context().view();
        @Nullable VolumeState volume = data.volume();
        return (volume != null && DataVolume.liesOnlyOn(view, volume, nodes))
                || (data.isOnOneNode()
                        && Contradiction.isSeenReady(view, pod)
                        && pod.node().filter(nodes).isPresent());
    }

    /** A report knows better than the labels who is a witness. */
    private boolean holdsData(PodState pod) {
        return state.reported()
                .map(group -> group.report().hasDataOn(pod.name(), group.group()))
                .orElseGet(() -> state.context().role().replication().data(pod.labels()) > 0);
    }

    /**
     * Whether a database's report no longer lists this pod in the group, although the pod may have
     * the group's last copy.
     */
    boolean mayHaveLostCopy(PodState pod) {
        return state.reported()
                .filter(group -> group.report().report().namespace().equals(pod.namespace()))
                .filter(group -> group.report().mayHaveLostCopy(pod.name(), group.group()))
                .isPresent();
    }

    /** Answers unknown for deleting the data of pods that {@link #mayHaveLostCopy}. */
    void judgeLostCopies(List<PodState> pods, EvictionFindings findings) {
        List<String> names = pods.stream().map(PodState::name).sorted().toList();
        findings.unknown(
                "whether %s keeps its data is unknown: %s may have the last copy%s"
                        .formatted(state.name(), Wording.names(names), state.facts()),
                List.of(
                        new Remedy.WaitToCatchUp(names),
                        new Remedy.InWords("if that data is lost, delete it in the database")));
    }

    /**
     * Whether a single pod that is down would start on another node without its hostPath. While the
     * pod runs, the rule for quorums refuses its eviction anyway.
     */
    private boolean strandsItsData(PodState pod) {
        return (!pod.ready() || state.context().health().whyDown(pod).isPresent())
                && state.context().policy().policy().generated()
                && state.context().role().replication().factor() == 1;
    }

    /**
     * Whether the pod still has data that its eviction deletes: it may have served, and its node
     * may return.
     */
    boolean isHeldBy(PodState pod) {
        @Nullable NodeState node = pod.node().map(state.context().view()::node).orElse(null);
        boolean nodeMayReturn = node != null && !node.isOutOfService() && !pod.terminating();
        // A pod that waits for the node of its hostPath has no claim that tells of its past.
        boolean waitsForHostPath = pod.node().isEmpty() && pod.claims().isEmpty();
        return goesWith(pod)
                && (nodeMayReturn || goesWithNode(pod))
                && (waitsForHostPath
                        || !MemberHistory.of(state.context().view(), pod.namespace(), pod.name())
                                .neverServed());
    }

    /**
     * Adds a warning if the other members have the data of these pods. Otherwise it refuses, unless
     * the loss is accepted.
     */
    void judge(List<PodState> deleted, EvictionFindings findings) {
        String group = state.name();
        GroupBounds after = afterDeleting(deleted);
        String names = Wording.names(deleted.stream().map(PodState::key).sorted().toList());
        String with = deleted.stream().anyMatch(this::goesWithNode) ? "node" : "pod";
        String cause =
                "the data of %s goes with %s"
                        .formatted(
                                names, deleted.size() == 1 ? "its " + with : "their " + with + "s");
        switch (after.result(state.now(Operation.Data))) {
            case HOLD -> {
                switch (quorumAfter(deleted, after)) {
                    case HOLD ->
                            findings.lose(cause + ", and must be copied from other members again");
                    case FAIL -> judgeLostQuorum(deleted, cause, findings);
                    case UNKNOWN -> unknown(cause, after, findings);
                }
            }
            case FAIL -> {
                findings.dropOutages();
                if (deleted.stream().allMatch(this::isLossAccepted)) {
                    findings.lose(
                            "%s loses data for good, which is accepted: %s"
                                    .formatted(group, cause));
                } else {
                    findings.refused(
                            ReasonCode.LAST_COPY,
                            "%s would lose data for good: %s, and too few other members are known to have it%s"
                                    .formatted(group, cause, state.facts()),
                            Stream.concat(Stream.of(remedy(deleted)), howToAccept(deleted).stream())
                                    .toList());
                }
            }
            case UNKNOWN -> unknown(cause, after, findings);
        }
    }

    private void unknown(String cause, GroupBounds after, EvictionFindings findings) {
        findings.unknown(
                "whether %s keeps its data is unknown: %s; %s"
                        .formatted(state.name(), cause, String.join("; ", after.unknown())),
                new GroupRemedies(state).makeKnown());
    }

    /**
     * Whether the other members form a quorum. This matters when the disk of a member that is down
     * is wiped: that disk may have been needed to restore the quorum.
     */
    private Result quorumAfter(List<PodState> deleted, GroupBounds after) {
        if (!deleted.stream().allMatch(pod -> goesWithNode(pod) && !state.mayServe(pod))) {
            return Result.HOLD;
        }
        List<Result> ways =
                List.of(
                        after.result(state.now(Operation.Write)),
                        after.result(state.now(Operation.Acked)));
        if (ways.contains(Result.HOLD)) {
            return Result.HOLD;
        }
        return ways.contains(Result.UNKNOWN) ? Result.UNKNOWN : Result.FAIL;
    }

    /**
     * Refuses to wipe a disk that may have writes which the other members lack, unless that loss is
     * accepted.
     */
    private void judgeLostQuorum(List<PodState> deleted, String cause, EvictionFindings findings) {
        String loss =
                "%s may lose acknowledged writes: %s, and the other members are no quorum"
                        .formatted(state.name(), cause);
        if (deleted.stream().allMatch(this::isLossAccepted)) {
            findings.lose(loss + "; that is accepted");
            return;
        }
        Remedy repair =
                new Remedy.InWords(
                        "bring a node back with its disk, or restore the quorum as the database's manual says");
        findings.refused(
                ReasonCode.LAST_COPY,
                loss + state.facts(),
                Stream.concat(Stream.of(repair), howToAccept(deleted).stream()).toList());
    }

    private boolean isLossAccepted(PodState pod) {
        AcceptedRisks accepted = state.context().view().facts(pod.namespace()).accepted();
        return (state.replaced().isPresent() && accepted.lossWithNode().contains(pod.name()))
                || (isOnlyCopyInPod(pod) && accepted.lossWithPod().contains(pod.name()));
    }

    /**
     * Whether the database has one copy, inside the pod. Only then can a person accept the loss by
     * an annotation.
     */
    private boolean isOnlyCopyInPod(PodState pod) {
        return pod.claims().isEmpty()
                && !pod.needs().storesOnNode()
                && state.reported().isEmpty()
                && state.context().role().replication().factor() == 1;
    }

    /** Returns the option or annotation with which a user can accept this loss, if one applies. */
    private Optional<Remedy> howToAccept(List<PodState> deleted) {
        PodState pod = deleted.getFirst();
        if (isOnlyCopyInPod(pod)) {
            // The annotation does not overrule a policy that a person wrote.
            return Optional.<Remedy>of(
                            new RiskRemedy.AcceptLossWithPod(
                                    pod.namespace(),
                                    pod.name(),
                                    pod.workload(),
                                    state.context().policy().enforces(pod)))
                    .filter(_ -> state.context().policy().policy().generated());
        }
        // Then the quorum keeps the node, with the consent too.
        if (deleted.stream().anyMatch(state::mayServe) && !othersDown(deleted).isEmpty()) {
            return Optional.empty();
        }
        return deleted.stream()
                        .allMatch(each -> goesWithNode(each) && each.node().equals(pod.node()))
                ? Optional.of(
                        new RiskRemedy.AcceptLossWithNode(
                                deleted.stream()
                                        .map(AcceptedPauses::nameForLoss)
                                        .distinct()
                                        .sorted()
                                        .toList()))
                : Optional.empty();
    }

    /**
     * Returns how to make the deletion safe: one pod at a time, after others have recovered, or
     * with more copies.
     */
    private Remedy remedy(List<PodState> deleted) {
        if (deleted.size() > 1 && deleted.stream().allMatch(this::mayGoAlone)) {
            return new Remedy.OneAtATime(deleted.stream().map(PodState::name).sorted().toList());
        }
        List<String> down = othersDown(deleted);
        List<String> behind =
                state.behind(deleted.stream().map(PodState::name).collect(Collectors.toSet()));
        if (down.isEmpty() && !behind.isEmpty()) {
            return new Remedy.WaitToCatchUp(behind);
        }
        if (down.isEmpty() && deleted.stream().anyMatch(this::outlivesARestart)) {
            ClusterView view = state.context().view();
            return deleted.stream()
                    .flatMap(pod -> DataVolume.allOf(view, pod).stream())
                    .flatMap(data ->
                            VolumeRepair.of(view, data.volume())
                                    .flatMap(repair -> repair.remedy(""))
                                    .stream())
                    .findFirst()
                    .orElse(
                            new Remedy.InWords(
                                    "copy the data to another node first, or restart the node and keep its disks"));
        }
        if (isInMemory()
                && state.reported().filter(it -> !it.group().countsForGoals()).isPresent()) {
            return new Remedy.InWords(
                    "have the database save its data to %s, or fail over first if it has another member"
                            .formatted(
                                    deleted.getFirst().claims().isEmpty()
                                            ? "a PersistentVolume"
                                            : "its volume"));
        }
        if (down.isEmpty() && isInMemory()) {
            return new Remedy.InWords(
                    "give " + state.group() + " more copies in the database, or store it on disk");
        }
        return down.isEmpty() || state.context().role().replication().factor() == 1
                ? new Remedy.KeepDataOnClaim(deleted.getFirst().name())
                : new Remedy.WaitForMembers(down);
    }

    private List<String> othersDown(List<PodState> deleted) {
        return state.members().stream()
                .filter(pod -> !state.isUpAndSettled(pod) && !pod.isParked() && !has(deleted, pod))
                .map(PodState::name)
                .sorted()
                .toList();
    }

    private boolean outlivesARestart(PodState pod) {
        return !new DeletedData(state.replacing(Optional.empty())).goesWith(pod);
    }

    private boolean isInMemory() {
        return state.reported().flatMap(it -> it.group().inMemory()).orElse(false);
    }

    private boolean mayGoAlone(PodState pod) {
        return afterDeleting(List.of(pod)).result(state.now(Operation.Data)) == Result.HOLD;
    }

    /**
     * Returns the group in which these pods are empty, and so is each member that is down and may
     * lack the data.
     */
    private GroupBounds afterDeleting(List<PodState> deleted) {
        Set<String> names = deleted.stream().map(PodState::name).collect(Collectors.toSet());
        boolean onlyTheyServed = wereOnlyOnesReady(deleted);
        return state.bounds(builder -> {
            for (PodState pod : state.members()) {
                if (names.contains(pod.name())
                        || (!state.isUpAndSettled(pod)
                                && (onlyTheyServed || !hasOwnVolume(pod) || isUnfilled(pod)))) {
                    builder.addEmpty(pod);
                } else {
                    builder.addNow(pod);
                }
            }
            state.missing().forEach(builder::addMissing);
        });
    }

    /**
     * Whether one of these pods has been Ready, and no other member's pod is known to have been.
     * The others' volumes may then be left from before a scale-down or an uninstall, and lack all
     * that was written since.
     */
    private boolean wereOnlyOnesReady(List<PodState> deleted) {
        return state.reported().isEmpty()
                && deleted.stream().anyMatch(pod -> pod.past() == PodState.Past.WAS_READY)
                && state.members().stream()
                        .allMatch(
                                pod -> pod.past() != PodState.Past.WAS_READY || has(deleted, pod));
    }

    /** Whether a member never served from its volumes, and no report knows better. */
    private boolean isUnfilled(PodState pod) {
        ClusterView view = state.context().view();
        return state.reported().isEmpty()
                && (MemberHistory.of(view, pod.namespace(), pod.name()).neverServed()
                        || DataVolume.allOf(view, pod).stream()
                                .map(DataVolume::volume)
                                .anyMatch(volume ->
                                        volume != null && DataVolume.isEmpty(view, volume)));
    }

    private static boolean has(List<PodState> pods, PodState member) {
        return pods.stream().anyMatch(pod -> pod.name().equals(member.name()));
    }

    /** Whether the member's data outlives a restart of its pod. */
    private boolean hasOwnVolume(PodState pod) {
        return state.context().firstRole(pod).volume().isAlwaysAvailable()
                ? !goesWithNode(pod)
                : !pod.claims().isEmpty() && !goesWith(pod);
    }
}

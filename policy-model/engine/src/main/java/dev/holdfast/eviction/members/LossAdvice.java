package dev.holdfast.eviction.members;

import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.status.AwaitedMember;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells a user how to avoid or accept a loss that {@link DeletedData} refuses. */
record LossAdvice(GroupState state) {
    /** Returns the option or annotation with which a user can accept this loss, if one applies. */
    Optional<Remedy> howToAccept(List<PodState> deleted) {
        PodState pod = deleted.getFirst();
        if (state.data().isOnlyCopyInPod(pod)) {
            if (hasLastingClaim(pod)) {
                return Optional.of(
                        state.context().policy().enforces(pod)
                                ? new RiskRemedy.DeleteChecked(
                                        pod.namespace(),
                                        pod.name(),
                                        "the emptyDirs hold nothing of value")
                                : new Remedy.InWords(
                                        "if the emptyDirs of %s may be lost, give holdfast drain --accept-pause --delete-emptydir-data"
                                                .formatted(pod.name())));
            }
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
                        .allMatch(each ->
                                state.data().goesWithNode(each) && each.node().equals(pod.node()))
                ? Optional.of(
                        new RiskRemedy.AcceptLossWithNode(
                                deleted.stream()
                                        .map(AcceptedPauses::nameForLoss)
                                        .distinct()
                                        .sorted()
                                        .toList()))
                : Optional.empty();
    }

    /** Returns how to make the deletion safe: after others have recovered, or with more copies. */
    Remedy remedy(List<PodState> deleted) {
        Optional<Remedy.ReviveMember> awaited =
                AwaitedMember.among(state.context().view(), state.members());
        if (awaited.isPresent()) {
            return awaited.get();
        }
        List<String> down = othersDown(deleted);
        List<String> behind =
                state.behind(deleted.stream().map(PodState::name).collect(Collectors.toSet()));
        if (down.isEmpty() && !behind.isEmpty()) {
            return new Remedy.WaitToCatchUp(behind);
        }
        if (down.isEmpty() && deleted.stream().anyMatch(state.data()::outlivesARestart)) {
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
        if (state.data().isInMemory()
                && state.reported().filter(it -> !it.group().countsForGoals()).isPresent()) {
            return new Remedy.InWords(
                    "have the database save its data to %s, or fail over first if it has another member"
                            .formatted(
                                    deleted.getFirst().claims().isEmpty()
                                            ? "a PersistentVolume"
                                            : "its volume"));
        }
        if (down.isEmpty() && state.data().isInMemory()) {
            return new Remedy.InWords(
                    "give " + state.group() + " more copies in the database, or store it on disk");
        }
        return down.isEmpty() || state.context().role().replication().factor() == 1
                ? keep(deleted.getFirst())
                : new Remedy.WaitForMembers(down);
    }

    private List<String> othersDown(List<PodState> deleted) {
        return state.members().stream()
                .filter(pod ->
                        !state.isUpAndSettled(pod)
                                && !pod.isParked()
                                && !DeletedData.has(deleted, pod))
                .map(PodState::name)
                .sorted()
                .toList();
    }

    /** Returns the advice for a hostPath that is a mount of network storage. */
    Optional<Remedy> ifOutside(List<PodState> deleted) {
        return deleted.stream()
                .filter(pod -> !HostData.of(state.context().view(), pod).isEmpty())
                .findFirst()
                .map(pod -> new FactRemedy.DescribeHostPath(pod.namespace(), pod.workload()));
    }

    /**
     * Returns the ways out when nothing proves the data that a routine step takes. The guard sees
     * no option of a command, so none is among them. Those that let the data go come last.
     *
     * @param check a clause that says what a person must have checked
     */
    List<Remedy> ofUnproven(LostDisk disk, DataStep step, String check) {
        PodState pod = disk.owners().getFirst();
        if (step instanceof DataStep.Removal && disk.kind() == DataLoss.Kind.CLAIM) {
            return List.of(
                    new Remedy.RetainClaims(pod.namespace(), pod.owner().orElseThrow().name()),
                    new Remedy.InWords(
                            "then delete the PVCs yourself, once you have checked that " + check));
        }
        List<Remedy> remedies = new ArrayList<>(List.of(keep(pod)));
        ifOutside(disk.owners()).ifPresent(remedies::add);
        if (!(step instanceof DataStep.Removal)) {
            remedies.add(new RiskRemedy.DeleteChecked(pod.namespace(), pod.name(), check));
        }
        if (!hasLastingClaim(pod)) {
            remedies.add(disposable(pod));
        }
        return remedies;
    }

    /** To call such a pod's data disposable would also end the protection of its claim. */
    private boolean hasLastingClaim(PodState pod) {
        return DataVolume.allOf(state.context().view(), pod).stream()
                .anyMatch(data -> !data.goesWith(pod));
    }

    /** Returns the advice that keeps a member's data through its restarts. */
    private Remedy keep(PodState pod) {
        return state.data().lostIn(new DataStep.Stop(), pod).stream()
                        .anyMatch(data -> data.kind() == DataLoss.Kind.HOST_PATH)
                ? new Remedy.InWords(
                        "pin %s to its node, or move its data to a PVC, so that its successor finds that data"
                                .formatted(pod.name()))
                : new Remedy.KeepDataOnClaim(pod.name());
    }

    /** The annotation does not overrule a policy that a person wrote. */
    private Remedy disposable(PodState pod) {
        return state.context().policy().policy().generated()
                ? new RiskRemedy.AcceptLossWithPod(
                        pod.namespace(), pod.name(), pod.workload(), /* guarded= */ true)
                : new PolicyRemedy.Edit(
                        "if the data may be lost, set volume.copies: 0 in its role; that counts only for pods without a PVC");
    }
}

package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a member's volume may be deleted, because the database can refill it from the
 * other members. {@code holdfast move} asks this before it gives a pod new claims.
 *
 * <p>For example, one of three etcd members may start empty while the other two are Ready: they
 * have all data, and a quorum. Only the {@link ProvingMembers} count as copies. The member itself
 * may be running or not.
 */
public final class Rebuild {
    private final PodState pod;
    private final GroupState state;
    private final MembersProof proof;
    private final EvictionFindings found = new EvictionFindings();

    private Rebuild(PodState pod, GroupState state, DataStep step) {
        this.pod = pod;
        this.state = state;
        this.proof = new ProvingMembers(state, List.of(pod), step).verdict();
    }

    /**
     * Judges the deletion of a member's data for all its replica groups. Use it before {@link
     * #ofDisk}, or alone for advice: it leaves out what the query of {@code holdfast move} or its
     * user will confirm. It never allows deleting writes that only this member may have.
     */
    public static EvictionAnswer of(ClusterView view, PodState pod, DataStep step, Instant now) {
        EvictionFindings findings = new EvictionFindings();
        return JudgedGroups.ofMember(
                        view,
                        pod,
                        now,
                        findings,
                        group -> new Rebuild(pod, group, step).addTo(findings))
                ? findings.answer().about(view, List.of(pod))
                : findings.answerWithoutPolicy(
                        "no policy covers " + pod.key(), UnknownRemedies.ofPolicy(view, pod));
    }

    /**
     * Returns what {@link ProvingMembers} still has against the deletion once {@link #of} allows
     * it.
     */
    public static EvictionAnswer ofDisk(
            ClusterView view, PodState pod, DataStep step, Instant now) {
        return EvictionAnswer.ofAll(
                ProvingMembers.of(view, pod, step, now).stream()
                        .map(MembersProof::objection)
                        .toList());
    }

    /** Whether a member waits for the disk of a node that is gone, or was declared dead. */
    public static boolean waitsForLostDisk(ClusterView view, PodState pod) {
        return pod.isPending()
                && !pod.isParked()
                && DataVolume.allOf(view, pod).stream().anyMatch(data -> data.hasLostItsNode(view));
    }

    /** Judges one group, and adds the result to the findings. */
    private void addTo(EvictionFindings findings) {
        if (state.reported().isEmpty() || state.members().stream().anyMatch(this::isAskedPod)) {
            judge();
        } else if (state.data().mayHaveLostCopy(pod)) {
            new DeletedData(state).judgeLostCopies(List.of(pod), found);
        }
        state.lack()
                .ifPresent(lack ->
                        unknown(lack.because(), List.of(new Remedy.RenewReport(pod.namespace()))));
        if (proof instanceof MembersProof.Unreliable(EvictionAnswer answer)) {
            found.add(answer);
        }
        NeededDatabases.notWorking(state.context())
                .forEach(cause -> unknown(cause.text(), List.of(cause.remedy())));
        if (state.reported().isPresent()) {
            findings.addReported(found);
        } else {
            findings.add(found, state.context(), state.name());
        }
    }

    private boolean isAskedPod(PodState member) {
        return member.name().equals(pod.name());
    }

    /** Checks that the other members have the data, and serve reads and writes. */
    private void judge() {
        if (proof instanceof MembersProof.Lacking lacking) {
            refuse(Operation.Data, lacking.clause(), lacking.remedy());
            return;
        }
        if (proof instanceof MembersProof.Unknown(List<String> causes)) {
            unknown(String.join("; ", causes), new GroupRemedies(state).makeKnown());
            return;
        }
        GroupBounds group =
                state.withDataOn(member -> !isAskedPod(member) && state.isUpAndSettled(member));
        for (Operation operation : List.of(Operation.Read, Operation.Write)) {
            Result result = group.result(state.now(operation));
            if (result == Result.FAIL) {
                refuse(operation, "", Optional.empty());
                return;
            }
            if (result == Result.UNKNOWN) {
                unknown(String.join("; ", group.unknown()), new GroupRemedies(state).makeKnown());
                return;
            }
        }
        if (hasLostItsDisk()) {
            if (group.result(state.now(Operation.Acked)) != Result.HOLD) {
                found.lose(pod.name() + " may have writes that no other member has");
            }
        } else if (proof instanceof MembersProof.NoQuorum) {
            new DeletedData(state)
                    .judgeLostQuorum(
                            List.of(pod), "the data of " + pod.key() + " is deleted", found);
        } else if (proof instanceof MembersProof.Unproven unproven
                && unproven.gaps().contains(MembersProof.Gap.NEWEST_WRITES)) {
            found.add(proof.objection());
        }
    }

    /**
     * Whether the member's disk is gone already. Writes that only it had are then lost, whatever is
     * decided here.
     */
    private boolean hasLostItsDisk() {
        ClusterView view = state.context().view();
        List<DataVolume> data = DataVolume.of(view, state.context().firstRole(pod), pod);
        return !data.isEmpty()
                && data.stream()
                        .allMatch(each ->
                                each.hasLostItsNode(view)
                                        || (each.hasNoCopyLeft(view) && !maySalvage(view, each)));
    }

    /** A failed copy keeps its data, unless its node is gone or a drain has wiped it. */
    private static boolean maySalvage(ClusterView view, DataVolume data) {
        return data.copies() instanceof Listed listed
                && listed.withData()
                        .anyMatch(host ->
                                view.node(host) != null
                                        && !Listed.isBeingRemoved(view, host)
                                        && view.listed()
                                                .about(ListedFact.WipedDisks.class, host)
                                                .findAny()
                                                .isEmpty());
    }

    private void refuse(Operation lost, String notCounted, Optional<Remedy> forThose) {
        boolean ofData = lost == Operation.Data;
        found.refused(
                ofData ? ReasonCode.LAST_COPY : ReasonCode.QUORUM_LOST,
                "%s cannot rebuild %s: %s%s"
                        .formatted(
                                state.name(),
                                pod.name(),
                                ofData
                                        ? "too few other members are known to have its data"
                                                + notCounted
                                        : "the other members do not serve without it",
                                state.facts()),
                forThose.orElseGet(this::remedy));
    }

    /** Returns what to wait for, or what to change so that the others can refill the member. */
    private Remedy remedy() {
        List<String> down =
                state.members().stream()
                        .filter(member -> !isAskedPod(member) && !state.isUpAndSettled(member))
                        .map(PodState::name)
                        .sorted()
                        .toList();
        List<String> behind = state.behind(Set.of(pod.name()));
        if (!down.isEmpty()) {
            return state.settling().names().containsAll(down)
                    ? new Remedy.WaitToSettle(down)
                    : new Remedy.WaitForMembers(down);
        }
        if (!behind.isEmpty()) {
            return new Remedy.WaitToCatchUp(behind);
        }
        return new Remedy.InWords("give its data more copies in the database first");
    }

    private void unknown(String cause, List<Remedy> remedies) {
        found.unknown(
                "whether %s can rebuild %s is unknown: %s"
                        .formatted(state.name(), pod.name(), cause),
                remedies);
    }
}

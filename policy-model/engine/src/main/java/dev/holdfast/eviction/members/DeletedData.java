package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.HostData;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.database.AcceptedRisks;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Turns the verdict of {@link ProvingMembers} into the findings about a step in which members lose
 * data: a warning if the other members have it, and otherwise a refusal with the ways out.
 *
 * <p>For example, three ZooKeeper pods keep their data in emptyDirs. One pod may go while the two
 * others have the data. If those are down, they may have restarted empty, so the eviction is
 * refused. A pod that is down may still hold the only copy, so its eviction is judged, too.
 *
 * @param state the replica group: the members that hold the same data
 */
public record DeletedData(GroupState state) {
    private static final String REFILLED = ", and must be copied from other members again";
    private static final String NOT_REFILLED =
            ", and the database is not known to copy it back from other members";

    /** Answers unknown for deleting the data of pods that {@link DataOfMembers#mayHaveLostCopy}. */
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
     * Adds a warning if the other members have the data that these pods lose in a step. Otherwise
     * it refuses, unless the loss is accepted.
     */
    void judge(List<PodState> deleted, DataStep asked, EvictionFindings findings) {
        DataStep step = stepOf(deleted, asked);
        String cause = cause(deleted, step);
        MembersProof proof = new ProvingMembers(state, deleted, step).verdict();
        switch (proof) {
            case MembersProof.Lacking lacking -> judgeLoss(deleted, step, lacking, cause, findings);
            case MembersProof.Unknown(List<String> causes) -> unknown(cause, causes, findings);
            case MembersProof.NoQuorum _ -> judgeLostQuorum(deleted, cause, findings);
            case MembersProof.Unreliable _,
                    MembersProof.Unshared _,
                    MembersProof.Unproven _,
                    MembersProof.Unconfirmed _,
                    MembersProof.Proven _ -> {
                if (!deleted.stream().allMatch(this::isLossAccepted)) {
                    findings.add(proof.objection());
                }
                boolean resyncs =
                        Durability.of(state.context().view(), deleted.getFirst()).resyncs();
                findings.lose(
                        cause
                                + (step instanceof DataStep.Removal
                                        ? ""
                                        : resyncs ? REFILLED : NOT_REFILLED));
            }
        }
    }

    /** Returns the replacement of nodes if a disk is destroyed with one of these pods. */
    private DataStep stepOf(List<PodState> deleted, DataStep asked) {
        return deleted.stream().anyMatch(state.data()::goesWithNode)
                ? new DataStep.Replace(state.replaced().orElseThrow())
                : asked;
    }

    /** Says how the data goes, and names the volumes that a user may not think of. */
    private String cause(List<PodState> deleted, DataStep step) {
        String names = Wording.names(deleted.stream().map(PodState::key).sorted().toList());
        UnaryOperator<String> own =
                noun -> deleted.size() == 1 ? "its " + noun : "their " + noun + "s";
        if (step instanceof DataStep.Replace) {
            return "the data of %s is deleted with %s%s"
                    .formatted(names, own.apply("node"), hostPathsBesideClaims(deleted));
        }
        List<DataLoss> named =
                deleted.stream()
                        .flatMap(pod ->
                                state.data().lostIn(step, pod).stream()
                                        .filter(data ->
                                                data.kind() == DataLoss.Kind.HOST_PATH
                                                        || (data.kind() == DataLoss.Kind.CLAIM
                                                                ? step instanceof DataStep.Removal
                                                                : !pod.claims().isEmpty()
                                                                        && data.kind()
                                                                                == DataLoss.Kind
                                                                                        .EMPTY_DIR)))
                        .distinct()
                        .toList();
        String where =
                named.isEmpty()
                        ? ""
                        : " in " + Wording.names(named.stream().map(DataLoss::place).toList());
        return named.stream().anyMatch(data -> data.kind() == DataLoss.Kind.HOST_PATH)
                ? "the data of %s%s may stay behind on %s"
                        .formatted(names, where, own.apply("node"))
                : "the data of %s%s is deleted with %s".formatted(names, where, own.apply("pod"));
    }

    /** Refuses to delete data that too few other members have, unless that loss is accepted. */
    private void judgeLoss(
            List<PodState> deleted,
            DataStep step,
            MembersProof.Lacking proof,
            String cause,
            EvictionFindings findings) {
        findings.dropOutages();
        if (deleted.stream().allMatch(this::isLossAccepted)) {
            findings.lose(
                    "%s loses data for good, which is accepted: %s".formatted(state.name(), cause));
            return;
        }
        Remedy remedy = proof.remedy().orElseGet(() -> remedy(deleted, step));
        findings.refused(
                ReasonCode.LAST_COPY,
                "%s would lose data for good: %s, and too few other members are known to have it%s%s"
                        .formatted(state.name(), cause, proof.clause(), state.facts()),
                Stream.of(
                                Optional.of(remedy),
                                new LossAdvice(state).ifOutside(deleted),
                                new LossAdvice(state).howToAccept(deleted))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private void unknown(String cause, Collection<String> unknown, EvictionFindings findings) {
        findings.unknown(
                "whether %s keeps its data is unknown: %s; %s"
                        .formatted(state.name(), cause, String.join("; ", unknown)),
                new GroupRemedies(state).makeKnown());
    }

    /**
     * Refuses to wipe a disk that may have writes which the other members lack, unless that loss is
     * accepted.
     */
    void judgeLostQuorum(List<PodState> deleted, String cause, EvictionFindings findings) {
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
                Stream.concat(
                                Stream.of(repair),
                                new LossAdvice(state).howToAccept(deleted).stream())
                        .toList());
    }

    private boolean isLossAccepted(PodState pod) {
        AcceptedRisks accepted = state.context().view().facts(pod.namespace()).accepted();
        return (state.replaced().isPresent() && accepted.lossWithNode().contains(pod.name()))
                || (state.data().isOnlyCopyInPod(pod)
                        && accepted.lossWithPod().contains(pod.name()));
    }

    private Remedy remedy(List<PodState> deleted, DataStep step) {
        PodState first = deleted.getFirst();
        if (step instanceof DataStep.Removal(boolean deletesClaims)
                && deletesClaims
                && !first.claims().isEmpty()) {
            return new Remedy.RetainClaims(first.namespace(), first.owner().orElseThrow().name());
        }
        if (deleted.size() > 1 && deleted.stream().allMatch(pod -> mayGoAlone(pod, step))) {
            return Turns.of(state.context().view(), deleted);
        }
        return new LossAdvice(state).remedy(deleted);
    }

    /** Taking turns keeps the data only if the database fills each member again. */
    private boolean mayGoAlone(PodState pod, DataStep step) {
        MembersProof proof = new ProvingMembers(state, List.of(pod), step).verdict();
        return !(proof instanceof MembersProof.Lacking || proof instanceof MembersProof.Unknown)
                && (step.isDeliberate()
                        || !state.data().needsResync(pod)
                        || Durability.of(state.context().view(), pod).resyncs());
    }

    static boolean has(List<PodState> pods, PodState member) {
        return pods.stream().anyMatch(pod -> pod.name().equals(member.name()));
    }

    /** Names the hostPaths that a user may not think of, because the pods have claims too. */
    private String hostPathsBesideClaims(List<PodState> deleted) {
        List<String> paths =
                deleted.stream()
                        .filter(pod -> !pod.claims().isEmpty())
                        .flatMap(pod -> HostData.of(state.context().view(), pod).stream())
                        .distinct()
                        .toList();
        return paths.isEmpty() ? "" : " (hostPath %s)".formatted(Wording.names(paths));
    }
}

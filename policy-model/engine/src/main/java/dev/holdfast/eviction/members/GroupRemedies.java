package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.eviction.volume.CopyMoves;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleReports;
import dev.holdfast.report.DataReport;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the advice for a refused eviction: what would let the members of one replica group go.
 *
 * <p>The mildest advice that is enough comes first: wait for members that are down, wait for
 * members that lag, evict one pod at a time, and last add members or change the policy.
 */
record GroupRemedies(GroupState state) {
    private static final Remedy CHANGE_DATABASE =
            new Remedy.InWords(
                    "change that in the database, so that the other members can do without this one");

    /** Returns the advice when reads or writes would lose their quorum. */
    Remedy ofQuorum(
            Set<String> gone, DownMembers down, List<Operation> lost, QuorumNeeds needs, int size) {
        // Those that the operation cannot do without come back, so they are not what it lacks.
        Set<String> away = new TreeSet<>(gone);
        lost.forEach(
                operation -> away.removeAll(state.indispensable(gone, operation, needs, size)));
        Optional<Remedy> forDownMembers =
                ofDownMembers(
                        down,
                        away,
                        Optional.of(needs),
                        group ->
                                lost.stream()
                                        .allMatch(operation ->
                                                group.result(state.now(operation)) != Result.FAIL));
        return forDownMembers
                .or(() -> ofReport(gone))
                .or(() -> ofTakingLess(gone))
                .or(() ->
                        state.reported()
                                .filter(group -> group.group().choose().isEmpty())
                                .map(ReportedGroup::downWithoutPod)
                                .filter(names -> !names.isEmpty())
                                .map(Remedy.AccountForVoters::new))
                .orElseGet(
                        () -> state.reported().isPresent() ? CHANGE_DATABASE : new Remedy.Grow());
    }

    /**
     * Returns the advice when the group would no longer survive a failure that its policy names.
     */
    Remedy ofGoal(Set<String> gone, DownMembers down, Question goal) {
        return ofDownMembers(
                        down, gone, Optional.empty(), group -> group.result(goal) != Result.FAIL)
                .or(() -> ofReport(gone))
                .or(() -> ofTakingLess(gone))
                .orElseGet(() -> new Remedy.KeepQuorumOnly(policyRole()));
    }

    /**
     * Advises to wait for the members that the database reports as lagging, or that have no pod.
     */
    private Optional<Remedy> ofReport(Set<String> gone) {
        List<String> late = new ArrayList<>(state.behind(gone));
        state.reported().ifPresent(group -> late.addAll(group.missing()));
        return late.isEmpty() ? Optional.empty() : Optional.of(new Remedy.WaitToCatchUp(late));
    }

    /** Advises to renew an outdated report, whose objections stay until then. */
    Optional<Remedy> ofStaleReport() {
        Instant now = state.context().view().time();
        return state.reported()
                .filter(group ->
                        !group.report().isFresh(now)
                                && !group.report().isFailing(now)
                                && !group.report().lacksLeader())
                .map(group -> {
                    DataReport report = group.report().report();
                    return new Remedy.WaitForReport(
                            report.namespace(), report.name(), List.of(group.group().name()));
                });
    }

    /**
     * Adds advice for a pod that is Ready although its volume seems unusable. That may never
     * resolve, so an exemption is offered.
     */
    void ofReadyPodWithoutVolume(Set<String> gone, EvictionFindings findings) {
        List<String> names =
                state.members().stream()
                        .filter(pod -> Contradiction.of(state.context(), pod))
                        .map(PodState::name)
                        .sorted()
                        .toList();
        if (!names.isEmpty()) {
            findings.suggest(new StorageRemedy.CheckVolumes(names));
            state.members().stream()
                    .filter(pod -> gone.contains(pod.name()) && state.storage().isEmpty())
                    .min(Comparator.comparing(PodState::name))
                    .ifPresent(findings::offerExemption);
        }
    }

    /**
     * Returns the advice when the database reports that it is failing, or a required report is not
     * fresh.
     */
    List<Remedy> ofMissingReport(Set<String> gone) {
        DataPlacementPolicy policy = state.context().policy().policy();
        if (new RoleReports(state.context()).failing(state.members()).isEmpty()) {
            return List.of(new Remedy.RenewReport(policy.namespace()));
        }
        Remedy wait = new Remedy.WaitForHealth(List.of(policy.key()));
        if (state.context().role().reportsMode() == Role.Reports.Required) {
            return List.of(wait);
        }
        String pod = gone.isEmpty() ? state.members().getFirst().name() : Collections.min(gone);
        return List.of(wait, new Remedy.StopReport(policy.namespace(), pod));
    }

    /**
     * Returns the advice for a group that has more members than its policy's replication factor.
     */
    Remedy raiseFactor(GroupBounds group) {
        return new Remedy.RaiseFactor(
                policyRole(), group.present() + state.context().role().replication().external());
    }

    private Optional<Remedy> ofDownMembers(
            DownMembers down,
            Set<String> gone,
            Optional<QuorumNeeds> needs,
            Predicate<GroupBounds> isEnough) {
        return down.remedy(
                (builder, pod) -> state.add(builder, pod, gone),
                all -> isEnough.test(state.bounds(needs, all)));
    }

    /**
     * Advises how to take less away at once. Empty if only one member goes, and no storage node
     * does.
     */
    private Optional<Remedy> ofTakingLess(Set<String> gone) {
        if (state.context().view().nodeCount() == 1 && gone.size() > 1) {
            return Optional.of(new Remedy.OnlyNode());
        }
        if (state.storage().isPresent()) {
            List<String> attached =
                    state.members().stream()
                            .filter(pod ->
                                    gone.contains(pod.name()) && pod.node().equals(state.storage()))
                            .map(PodState::name)
                            .sorted()
                            .toList();
            return Optional.of(
                    attached.isEmpty()
                            ? CopyMoves.remedy(
                                    state.context().view(),
                                    state.storage().get(),
                                    state.members().stream()
                                            .filter(pod -> gone.contains(pod.name()))
                                            .toList())
                            : new Remedy.EvictFirst(state.storage().get(), attached));
        }
        return Optional.of(gone).filter(_ -> gone.size() > 1).map(this::inTurn);
    }

    private Remedy inTurn(Set<String> gone) {
        return Turns.of(
                state.context().view(),
                state.members().stream().filter(pod -> gone.contains(pod.name())).toList());
    }

    /** Returns the advice when the answer is unknown. */
    List<Remedy> makeKnown() {
        List<String> restarted = state.unconfirmed(Set.of());
        if (!restarted.isEmpty()) {
            DataReport report = state.reported().orElseThrow().report().report();
            return List.of(new Remedy.WaitForReport(report.namespace(), report.name(), restarted));
        }
        return UnknownRemedies.of(
                state.context(),
                Stream.concat(state.members().stream(), state.missing().stream()).toList());
    }

    private Remedy.PolicyRole policyRole() {
        return UnknownRemedies.role(state.context().policy(), state.context().roleIndex());
    }
}

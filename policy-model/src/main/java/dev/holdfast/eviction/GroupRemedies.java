package dev.holdfast.eviction;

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

/** What would let members of one replica group go. Only asked about a refusal. */
record GroupRemedies(GroupState state) {
    private static final Remedy CHANGE_DATABASE =
            new Remedy.InWords(
                    "change that in the database, so that the other members can do without this one");

    /**
     * What helps the members that are down; if they are not the cause, what helps those that go.
     */
    Remedy ofQuorum(
            Set<String> gone, DownMembers down, List<Operation> lost, QuorumNeeds needs, int size) {
        // Those that the operation cannot do without come back, so they are not what it lacks.
        Set<String> away = new TreeSet<>(gone);
        lost.forEach(
                operation -> away.removeAll(state.indispensable(gone, operation, needs, size)));
        Optional<Remedy> back =
                remedy(
                        down,
                        away,
                        Optional.of(needs),
                        group ->
                                lost.stream()
                                        .allMatch(operation ->
                                                group.result(state.now(operation)) != Result.FAIL));
        return back.or(() -> ofReport(gone))
                .or(() -> remedyWithAllUp(gone))
                .or(() ->
                        state.reported()
                                .filter(group -> group.group().choose().isEmpty())
                                .map(ReportedGroup::downWithoutPod)
                                .filter(names -> !names.isEmpty())
                                .map(Remedy.AccountForVoters::new))
                .orElseGet(
                        () -> state.reported().isPresent() ? CHANGE_DATABASE : new Remedy.Grow());
    }

    /** The same for a goal that would fail. */
    Remedy ofGoal(Set<String> gone, DownMembers down, Question goal) {
        return remedy(down, gone, Optional.empty(), group -> group.result(goal) != Result.FAIL)
                .or(() -> ofReport(gone))
                .or(() -> remedyWithAllUp(gone))
                .orElseGet(() -> new Remedy.KeepQuorumOnly(policyRole()));
    }

    /** Waiting for the members of a reported group that are behind or have no pod. */
    private Optional<Remedy> ofReport(Set<String> gone) {
        List<String> late = new ArrayList<>(state.behind(gone));
        state.reported().ifPresent(group -> late.addAll(group.missing()));
        return late.isEmpty() ? Optional.empty() : Optional.of(new Remedy.WaitToCatchUp(late));
    }

    /** The noes of a report that nobody renews stay, whatever the database does. */
    Optional<Remedy> ofStaleReport() {
        Instant now = state.context().view().time();
        return state.reported()
                .filter(group -> !group.report().isFresh(now) && !group.report().isFailing(now))
                .map(group -> {
                    DataReport report = group.report().report();
                    return new Remedy.WaitForReport(
                            report.namespace(), report.name(), List.of(group.group().name()));
                });
    }

    /** A {@link Contradiction} may last, so a person may overrule it. */
    void ofContradictions(Set<String> gone, EvictionFindings findings) {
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

    /** For a {@link GroupState#lack}. */
    List<Remedy> ofLack(Set<String> gone) {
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

    /** For a group that has more members than its factor. */
    Remedy raiseFactor(GroupBounds group) {
        return new Remedy.RaiseFactor(
                policyRole(), group.present() + state.context().role().replication().external());
    }

    private Optional<Remedy> remedy(
            DownMembers down,
            Set<String> gone,
            Optional<QuorumNeeds> needs,
            Predicate<GroupBounds> isEnough) {
        return down.remedy(
                (builder, pod) -> state.add(builder, pod, gone),
                all -> isEnough.test(state.bounds(needs, all)));
    }

    /** How to take less away at once; empty if one member is all that goes. */
    private Optional<Remedy> remedyWithAllUp(Set<String> gone) {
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
        return gone.size() > 1
                ? Optional.of(new Remedy.OneAtATime(List.copyOf(gone)))
                : Optional.empty();
    }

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

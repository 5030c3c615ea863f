package dev.holdfast.eviction.members;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.MembersProof.Gap;
import dev.holdfast.eviction.members.YoungDisks.Doubt;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Words the verdicts of {@link ProvingMembers} that keep a disk although other members are Ready.
 */
record UnprovenText(GroupState state, LostDisk disk, DataStep step) {

    /** Says that a move would delete claims of which the policy says nothing. */
    static EvictionAnswer unnamed(PodState pod, List<String> claims) {
        return EvictionAnswer.unknown(
                "the move deletes PVC %s of %s, and nothing says that its data exists elsewhere: the policy's volume.claims does not name it"
                        .formatted(Wording.names(claims), pod.key()),
                List.of(
                        new Remedy.InWords(
                                "if the database replicates that data, add the volume to volume.claims. Otherwise copy what you need, and delete that PVC first")));
    }

    /** Says that too few other members have a hostPath like the disk. */
    Reason unshared() {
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

    /**
     * Says what is not known, why no report tells, and what the user must check instead.
     *
     * @param doubts the names of the members that may not have resynced
     */
    Reason unproven(Set<Gap> gaps, SortedMap<Doubt, List<String>> doubts) {
        String owners = Wording.names(disk.owners().stream().map(PodState::key).sorted().toList());
        String where =
                disk.hostPath()
                        .map(path -> " in the hostPath " + path.path())
                        .orElse(disk.kind() == DataLoss.Kind.EMPTY_DIR ? " in an emptyDir" : "");
        List<String> risks = new ArrayList<>();
        List<String> checks = new ArrayList<>();
        if (gaps.contains(Gap.RESYNC)) {
            risks.add("the last full copy of its data%s: %s".formatted(where, of(doubts)));
            String young =
                    Wording.names(
                            doubts.values().stream().flatMap(Collection::stream).sorted().toList());
            checks.add(
                    doubts.containsKey(Doubt.NEVER_FILLED)
                            ? "the older data has reached %s or is not needed".formatted(young)
                            : "all data has reached " + young);
        }
        if (gaps.contains(Gap.COPIES)) {
            risks.add(
                    "the only copy of some data%s: the number of copies is only a default, which a topic, index or table can override"
                            .formatted(where));
        }
        if (gaps.contains(Gap.NEWEST_WRITES)) {
            risks.add(
                    "the only copy of the newest writes%s: a write need not wait for a member that stays"
                            .formatted(where));
        }
        if (gaps.contains(Gap.OUTSIDE)) {
            risks.add(
                    "the only copy of some data%s: Holdfast does not see the members outside this cluster"
                            .formatted(where));
        }
        if (!gaps.equals(Set.of(Gap.RESYNC))) {
            checks.add("other members have all data of " + owners);
        }
        String check = String.join(", and that ", checks);
        return Reason.of(
                ReasonCode.LAST_COPY,
                "%s may have %s. %s".formatted(owners, String.join("; and ", risks), whyNoReport()),
                step.isDeliberate()
                        ? List.of(waitOrTrust(check))
                        : new LossAdvice(state).ofUnproven(disk, step, check));
    }

    /** Nobody can check who has the newest writes during an election, and that soon ends. */
    private Remedy waitOrTrust(String check) {
        if (reports().stream().anyMatch(ReportState::lacksLeader)) {
            return new Remedy.InWords(
                    "wait until the database has elected a leader. If you write its report yourself, set leader: true on that member");
        }
        return new RiskRemedy.TrustDatabase(
                state.context().policy().policy().key(),
                check,
                reports().stream()
                        .anyMatch(report -> report.report().spec().failure().isPresent()));
    }

    private String of(SortedMap<Doubt, List<String>> doubts) {
        return doubts.entrySet().stream()
                .map(doubt ->
                        "the %s of %s %s"
                                .formatted(
                                        disks(),
                                        Wording.names(doubt.getValue().stream().sorted().toList()),
                                        switch (doubt.getKey()) {
                                            case NEVER_FILLED ->
                                                    "are younger, and the database is not known to copy older data to a new member";
                                            case NEW -> "are less than a day old";
                                            case NOBODY_TO_FILL ->
                                                    "may not have resynced before it went down";
                                        }))
                .collect(Collectors.joining("; "));
    }

    private String disks() {
        return switch (disk.kind()) {
            case HOST_PATH -> "hostPaths";
            case EMPTY_DIR -> "emptyDirs";
            case CLAIM, CONTAINER, MEMORY -> "volumes";
        };
    }

    private String whyNoReport() {
        ClusterView view = state.context().view();
        Durability.Query query = Durability.of(view, disk.owners().getFirst()).query();
        Optional<String> fault =
                reports().stream()
                        .flatMap(report -> report.fault(view.time()).stream())
                        .findFirst();
        if (fault.isPresent()) {
            return "The " + fault.get();
        }
        if (!reports().isEmpty()) {
            return query == Durability.Query.BLIND_TO_RESYNCS
                            || reports().stream().anyMatch(ReportState::isBlindToResyncs)
                    ? "The database does not tell whether a member needs a repair"
                    : "The database's report does not confirm the other members";
        }
        return switch (query) {
            case POSSIBLE, BLIND_TO_RESYNCS ->
                    step.isDeliberate()
                            ? "The database was not queried: the holdfast command does that on a running cluster"
                            : "The database was not queried: --ask or the reporter does that";
            case SWITCHED_OFF ->
                    "The annotation %s=%s forbids a query of the database"
                            .formatted(WellKnown.REPORTER, WellKnown.NO_REPORTER);
            case UNSUPPORTED -> "Holdfast cannot query this software";
        };
    }

    private List<ReportState> reports() {
        return state.members().stream()
                .flatMap(pod -> state.context().view().reportsOf(pod).stream())
                .distinct()
                .toList();
    }
}

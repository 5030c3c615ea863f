package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceTrial.Option;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.Group;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proposes to wait for members that lag behind. If a DataReport says that a Kafka broker is out of
 * sync, for example, a goal may fail now and hold once the broker has caught up. To try that, this
 * class rewrites the report as it would be then.
 */
final class CatchingUp {
    private CatchingUp() {}

    /**
     * Proposes to wait for each running member that is behind in the failing group, and then for
     * all of them.
     */
    static Stream<Option> options(AdviceTrial trial, int goal) {
        List<PodState> late = late(trial, goal);
        return Stream.concat(
                        late.stream().map(List::of),
                        late.size() > 1 ? Stream.of(late) : Stream.empty())
                .map(pods ->
                        new Option(
                                pods.stream()
                                        .map(pod ->
                                                new AdviceStep(
                                                        AdviceStep.Action.CatchUp,
                                                        pod.name(),
                                                        "",
                                                        "",
                                                        ""))
                                        .toList(),
                                current(trial.view(), pods)));
    }

    private static List<PodState> late(AdviceTrial trial, int goal) {
        return trial.failingReported(goal).stream()
                .flatMap(
                        group -> group.members().stream().filter(pod -> group.isBehind(pod.name())))
                .filter(pod ->
                        RoleHealth.isHealthy(trial.view(), pod)
                                && !WhatIf.isOnDownNode(trial.view(), pod))
                .distinct()
                .limit(MemberChanges.MOST)
                .toList();
    }

    /** Extends a change that starts members, so that they also catch up. */
    static Option after(AdviceTrial trial, Option start) {
        List<PodState> started = new ArrayList<>();
        for (Change change : start.changes()) {
            if (change instanceof Change.PodPut(PodState pod) && pod.ready()) {
                started.add(pod);
            }
        }
        return start.and(new Option(List.of(), current(trial.view(), started)));
    }

    /** Returns the changes that make all reports say that these pods have caught up. */
    private static List<Change> current(ClusterView view, List<PodState> pods) {
        Map<String, ReportState> reports = new TreeMap<>();
        List<Change> changes = new ArrayList<>();
        for (PodState pod : pods) {
            view.reportsOf(pod).forEach(state -> reports.put(state.report().name(), state));
            // A report vouches for a pod without a uid that has been Ready for long.
            changes.add(
                    new Change.PodPut(
                            pod.with(fields -> {
                                fields.uid = "";
                                fields.readySince = 0;
                            })));
        }
        Set<String> names = pods.stream().map(PodState::name).collect(Collectors.toSet());
        reports.values()
                .forEach(state ->
                        changes.add(
                                new Change.ReportPut(
                                        new ReportState(current(state.report(), names)))));
        return reports.isEmpty() ? List.of() : changes;
    }

    private static DataReport current(DataReport report, Set<String> pods) {
        ReportSpec spec = report.spec();
        return new DataReport(
                report.namespace(),
                report.name(),
                new ReportSpec(
                        spec.observedAt(),
                        spec.database(),
                        spec.failure(),
                        spec.databaseFailedAt(),
                        spec.members().stream()
                                .map(it -> pods.contains(it.pod()) ? it.caughtUp() : it)
                                .toList(),
                        spec.groups().stream().map(it -> current(it, pods)).toList(),
                        spec.unseen()));
    }

    private static Group current(Group it, Set<String> pods) {
        return new Group(
                it.name(),
                it.count(),
                it.role(),
                it.members(),
                it.behind().stream().filter(pod -> !pods.contains(pod)).toList(),
                it.withoutPod(),
                it.lacks(),
                it.copies(),
                it.read(),
                it.write(),
                it.quorum(),
                it.data(),
                it.acked(),
                it.inMemory(),
                it.guardOnly(),
                it.choose(),
                it.racks(),
                it.perRack(),
                it.because());
    }

    /**
     * Returns what to do if a goal fails because of a report and no change in Kubernetes helps.
     * Empty if it fails for another reason.
     */
    static Optional<String> note(AdviceTrial trial, int goal) {
        return trial.failingReported(goal).stream()
                .findFirst()
                .map(group -> {
                    if (!group.report().isFresh(trial.view().time())) {
                        return "this no stays until report %s is renewed or deleted"
                                .formatted(group.report().report().name());
                    }
                    List<String> ways = new ArrayList<>();
                    List<String> late = late(trial, goal).stream().map(PodState::name).toList();
                    if (!late.isEmpty()) {
                        ways.add("wait for " + Wording.names(late) + " to catch up");
                    }
                    if (!group.downWithoutPod().isEmpty()) {
                        ways.add(new Remedy.AccountForVoters(group.downWithoutPod()).action());
                    }
                    ways.add("change " + group.group().name() + " in the database");
                    return "no move of a pod was found that helps; " + String.join(", or ", ways);
                });
    }
}

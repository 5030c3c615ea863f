package dev.holdfast.app.status;

import dev.holdfast.controller.installation.InstallationFacts;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Words an {@link InstallationStatus} for the terminal. */
record InstallationText(
        String namespace,
        Optional<String> version,
        Result result,
        List<Check> checks,
        Optional<InstallationFacts> facts,
        Optional<MoveRuns> moves,
        Optional<DatabaseCounts> databases) {
    private static final int SHOWN = 5;

    Lines lines() {
        String subject =
                "Holdfast%s in the namespace %s"
                        .formatted(version.map(" "::concat).orElse(""), namespace);
        Lines lines =
                new Lines()
                        .verdict(
                                switch (result) {
                                    case HOLD -> subject + " works.";
                                    case FAIL -> subject + " has a fault.";
                                    case UNKNOWN -> "It is unknown whether " + subject + " works.";
                                },
                                result);
        databases.ifPresent(counts -> addDatabases(lines, counts));
        lines.gap()
                .verdicts(
                        List.of("CHECK", "RESULT", "FOUND"),
                        2,
                        checks.stream()
                                .map(check ->
                                        List.of(
                                                Lines.Cell.of(check.name()),
                                                Lines.Cell.of(word(check.result()), check.result()),
                                                Lines.Cell.of(check.text())))
                                .toList());
        facts.ifPresent(known -> addNamespaces(lines.gap(), known.namespaces()));
        facts.flatMap(InstallationFacts::remote)
                .ifPresent(remote -> addRemote(lines.gap(), remote));
        facts.flatMap(InstallationFacts::moves).ifPresent(lists -> addMoves(lines, lists));
        for (Check check : checks) {
            check.toDo()
                    .ifPresent(toDo ->
                            lines.gap()
                                    .toDo(
                                            new ToDo(
                                                    "(" + check.name() + ") " + toDo.text(),
                                                    toDo.commands())));
        }
        return lines;
    }

    static String word(Result result) {
        return switch (result) {
            case HOLD -> "ok";
            case FAIL -> "fault";
            case UNKNOWN -> "unknown";
        };
    }

    private static void addDatabases(Lines lines, DatabaseCounts counts) {
        lines.add(
                "",
                "Databases with a policy: %d. Stopped: %d. At risk: %d."
                        .formatted(
                                counts.count(), counts.stopped().size(), counts.atRisk().size()));
        if (!counts.stopped().isEmpty()) {
            lines.verdict(
                    "Stopped: " + some(counts.stopped(), counts.stopped().size()) + ".",
                    Result.FAIL);
        }
        if (!counts.stopped().isEmpty() || !counts.atRisk().isEmpty()) {
            lines.add("", "See why:").command("kubectl get dpp -A");
        }
    }

    private static void addNamespaces(Lines lines, List<InstallationFacts.Namespaces> groups) {
        if (groups.isEmpty()) {
            lines.add(
                            "",
                            "No namespace is switched on. To start a namespace's new pods on nodes that have their data:")
                    .command(
                            "kubectl label namespace NAME "
                                    + WellKnown.LOCALITY
                                    + "="
                                    + WellKnown.PREFERRED
                                    + " "
                                    + Kubectl.FIELD_MANAGER);
            return;
        }
        lines.add("", "Switched on:");
        groups.forEach(group ->
                lines.add(
                        "  ",
                        (group.feature() + " " + group.mode()).strip() + ": " + names(group)));
    }

    private static String names(InstallationFacts.Namespaces group) {
        return group.byDefault()
                ? "every namespace that is not left out"
                : some(group.names(), group.count());
    }

    /** The first few of {@code count} names. */
    static String some(List<String> names, int count) {
        List<String> shown = names.stream().limit(SHOWN).toList();
        return String.join(", ", shown)
                + (count > shown.size() ? " and %d more".formatted(count - shown.size()) : "");
    }

    private void addMoves(Lines lines, InstallationFacts.Moves lists) {
        // The leader does not know of the CronJob. The sentence about remote pods tells of that.
        boolean scheduled = moves.filter(runs -> !runs.suspended()).isPresent();
        addList(lines, "Holdfast will move:", lists.planned(), _ -> false);
        addList(lines, "Needs you:", lists.manual(), entry -> scheduled && entry.byRestart());
    }

    private static void addList(
            Lines lines,
            String heading,
            InstallationFacts.MoveList list,
            Predicate<InstallationFacts.MoveEntry> ofCronJob) {
        if (list.count() == 0) {
            return;
        }
        lines.gap().add("", heading);
        List<InstallationFacts.MoveEntry> shown = list.first().stream().limit(SHOWN).toList();
        for (InstallationFacts.MoveEntry entry : shown) {
            String unless =
                    ofCronJob.test(entry) ? " The CronJob's next run may do without you." : "";
            lines.add("  ", "%s: %s.%s".formatted(entry.name(), entry.text(), unless));
            entry.commands().forEach(command -> lines.command("    ", command));
        }
        if (list.count() > shown.size()) {
            lines.add(
                    "  ",
                    "And %d more; -o json lists up to 20.".formatted(list.count() - shown.size()));
        }
    }

    private void addRemote(Lines lines, InstallationFacts.Remote remote) {
        String count =
                "Running remotely: %s%s."
                        .formatted(
                                Wording.count(remote.count(), "pod"),
                                remote.required() > 0
                                        ? ", %d with Required".formatted(remote.required())
                                        : "");
        Optional<MoveRuns> scheduled = moves.filter(runs -> !runs.suspended());
        if (scheduled.isPresent()) {
            Optional<String> log = scheduled.get().lastLog();
            lines.add(
                    "",
                    "%s The CronJob %s restarts those that it can bring back.%s"
                            .formatted(
                                    count,
                                    MoveRuns.CRON_JOB,
                                    log.isPresent()
                                            ? " See which its last run skipped, and why:"
                                            : ""));
            log.ifPresent(lines::command);
            return;
        }
        lines.add("", count + " See which a restart would bring back:")
                .command(
                        remote.namespaces().size() > 1
                                ? "holdfast move --to-copies --dry-run -A"
                                : ShellCommand.of(
                                        "holdfast",
                                        "move",
                                        "--to-copies",
                                        "--dry-run",
                                        "-n",
                                        remote.namespaces().getFirst()));
    }
}

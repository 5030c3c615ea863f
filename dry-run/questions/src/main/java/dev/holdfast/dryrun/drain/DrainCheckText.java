package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.survive.UnknownWorkload;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.reason.Reason;

/**
 * Prints the answer of {@code holdfast drain-check} for a terminal: the verdict, its reasons with
 * what to do, warnings, and what the answer rests on.
 */
public final class DrainCheckText {
    private DrainCheckText() {}

    /**
     * Returns the text.
     *
     * @param verbose whether to include the notes about databases that allow the drain
     */
    public static Lines of(DrainCheck check, boolean verbose) {
        String name = check.subject().name();
        String verb =
                check.subject().kind().verb
                        + (check.subject().names().size() > 1 ? " together" : "");
        String sentence =
                switch (check.verdict()) {
                    case HOLD -> name + " may be " + verb + ".";
                    case FAIL -> name + " must not be " + verb + ":";
                    case UNKNOWN -> "Whether " + name + " may be " + verb + " is unknown:";
                };
        Lines lines = new Lines();
        // Failed and stale reports come before a yes, which rests on less than the reader expects.
        boolean yes = check.verdict() == PolicyStatus.Result.HOLD;
        if (yes) {
            ReportUse.texts(check.reports(), false).forEach(text -> lines.add("", text));
        }
        lines.verdict(sentence, check.verdict());
        for (Reason reason : check.answer().reasons()) {
            lines.add("  ", reason.toString());
        }
        check.answer().reasons().stream()
                .flatMap(reason -> reason.remedies().stream())
                .distinct()
                .forEach(lines::toDo);
        check.warningsAboutData().forEach(warning -> lines.add("  ", "warning: " + warning));
        for (BudgetHold hold : check.inTheWay()) {
            lines.add("  ", "warning: " + hold.text());
            if (check.answer().reasons().stream()
                    .noneMatch(reason -> reason.remedies().contains(hold.remedy()))) {
                lines.toDo(hold.remedy());
            }
        }
        check.replaced()
                .ifPresent(copies -> lines.add("", copies.summary(check.subject().names())));
        check.notes().stream()
                .filter(note -> verbose || !check.asides().contains(note))
                .forEach(note -> lines.add("", note));
        if (check.verdict() == PolicyStatus.Result.UNKNOWN && !check.annotations().isEmpty()) {
            lines.add("", UnknownWorkload.HOW_TO_SAY);
            check.annotations().forEach(command -> lines.command("  " + command));
        }
        check.unasked().ifPresent(note -> lines.add("", note));
        // A yes without evidence holds whatever the workload needs.
        check.evidence()
                .filter(weakest -> verbose || !yes || weakest != Evidence.NONE)
                .ifPresent(weakest -> lines.add("", weakest.text()));
        check.reports().stream()
                .filter(report -> report.fresh() || !yes)
                .forEach(report -> lines.add("", report.text()));
        if (!verbose && !check.asides().isEmpty()) {
            lines.add("", "More: --verbose (assumptions about the databases that allow the drain)");
        }
        return lines;
    }
}

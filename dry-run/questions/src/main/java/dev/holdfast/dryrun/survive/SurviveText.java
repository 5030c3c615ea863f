package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.advice.AdviceText;
import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.dryrun.survive.Survive.Detail;
import dev.holdfast.dryrun.survive.Survive.OfRole;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.status.Exposure;
import dev.holdfast.status.HeldMembers;
import dev.holdfast.status.RoleCondition;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Unread;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Prints the whole answer of {@code holdfast survive} for a terminal: a summary table, and then for
 * each role of each database which failures it survives, why, and how to mend a no.
 *
 * <p>In a cluster without zones, a goal about zones is called moot. The table leaves it out unless
 * a user's policy asks for it.
 */
public final class SurviveText {
    private static final int NAMED = 3;

    private SurviveText() {}

    /** A line for each database, a table for each role, then the nodes that do not answer. */
    public static Lines of(Survive answer, Set<Detail> details) {
        Lines lines = new Lines();
        opening(answer, Integer.MAX_VALUE, lines);
        Set<List<String>> said = new HashSet<>();
        for (OfRole role : answer.worstFirst()) {
            lines.gap().add("", header(role));
            role.basis().forEach(paragraph -> lines.add("  ", paragraph));
            lines.gap();
            lines.verdicts(
                    List.of("IF THIS FAILS", "STILL WORKS?", "DETAILS"),
                    2,
                    (role.counted().isEmpty() ? role.answers() : role.counted())
                            .stream().map(GoalAnswer::row).toList());
            lines.gap();
            role.workload().ifPresent(workload -> workload(workload, lines));
            role.notes().stream()
                    .filter(note -> said.add(List.of(role.policy(), note)))
                    .forEach(note -> lines.add("  ", "Note: " + note));
            for (RoleCondition condition : role.report().conditions()) {
                lines.add("  ", "Note: " + condition.text());
            }
            // A parked pod is one that a user keeps Pending on purpose.
            if (!role.parked().isEmpty()) {
                lines.add(
                        "  ",
                        "Note: "
                                + Wording.names(role.parked())
                                + (role.parked().size() == 1 ? " is parked." : " are parked."));
            }
            if (details.contains(Detail.EXPOSURE)) {
                exposure(role.report().exposure(), lines);
            }
            if (details.contains(Detail.ADVICE)) {
                AdviceText.lines(role.advice(), lines);
                hintAtInit(
                        role,
                        role.advice().goals().stream().flatMap(goal -> goal.suggestions().stream()),
                        lines);
            } else {
                bestFix(role, lines);
            }
        }
        for (StorageNote note : answer.storage()) {
            lines.gap().add("", Wording.names(note.policies()) + ": " + note.text());
            note.command().ifPresent(lines::command);
        }
        closing(answer, lines);
        return lines;
    }

    /** Adds what could not be read, and then the summary table with at most so many rows. */
    static void opening(Survive answer, int rows, Lines lines) {
        answer.readFailures().forEach(cause -> lines.add("", Unread.mayHide(cause)));
        SurviveSummary summary = answer.summary();
        if (summary.databases().size() > 1) {
            withoutReports(answer, lines);
            summary.addTo(lines, rows);
        }
        if (summary.zoneless()) {
            withoutZones(answer, lines);
        }
    }

    /**
     * Adds what is known about a workload that no preset recognizes, and the commands that tell
     * Holdfast what it needs.
     */
    static void workload(UnknownWorkload workload, Lines lines) {
        workload.sentences().forEach(sentence -> lines.add("  ", sentence));
        workload.commands().forEach(command -> lines.command("    ", command));
    }

    /** Adds the remarks that concern all databases. */
    static void closing(Survive answer, Lines lines) {
        fencing(answer.held(), lines);
        if (!answer.skippedWorkloads().isEmpty()) {
            lines.gap()
                    .add(
                            "",
                            "Not checked, since no policy covers them and presets are off, as with --policy: "
                                    + String.join(", ", answer.skippedWorkloads()));
        }
        answer.reporterHint().ifPresent(note -> lines.gap().add("", note));
    }

    /**
     * Adds a warning if reports that the databases themselves should deliver have failed or are
     * stale.
     */
    private static void withoutReports(Survive answer, Lines lines) {
        List<String> names =
                ReportUse.merged(answer.roles().stream().flatMap(role -> role.reports().stream()))
                        .stream()
                        .filter(report -> !report.fresh())
                        .map(ReportUse::name)
                        .toList();
        if (!names.isEmpty()) {
            lines.add(
                    "",
                    "These reports have failed or are stale, so their databases may be worse off than the table says: "
                            + Wording.names(names)
                            + ".");
        }
    }

    /**
     * Adds the sentence that no node has a zone, and names the policies that ask about zones all
     * the same.
     */
    private static void withoutZones(Survive answer, Lines lines) {
        if (answer.roles().stream().anyMatch(role -> role.counted().size() < role.answers().size())
                || answer.summary().databases().size() > 1) {
            List<String> asking =
                    answer.roles().stream()
                            .filter(role -> role.counted().stream().anyMatch(GoalAnswer::moot))
                            .map(OfRole::policy)
                            .distinct()
                            .toList();
            lines.add(
                    "",
                    "No node has a zone label, so nothing is said about zones."
                            + (asking.isEmpty()
                                    ? ""
                                    : " These policies ask for a domain that no node has, and count as unknown at best: "
                                            + Wording.names(asking)
                                            + "."));
        }
    }

    /** Adds the best suggestion for a role's failing goals, or else why none was found. */
    static void bestFix(OfRole role, Lines lines) {
        Optional<Suggestion> best = role.advice().best();
        if (best.isPresent()) {
            lines.add("  ", fix(role, best.get()));
            AdviceText.how(best.get().steps(), "    ", lines);
            // Only the user knows which correction describes the database.
            role.advice().goals().stream()
                    .flatMap(goal -> goal.suggestions().stream())
                    .filter(other ->
                            other.kind() == Suggestion.Kind.CorrectPolicy
                                    && best.get().kind() == other.kind()
                                    && other.holds().containsAll(best.get().holds()))
                    .map(Suggestion::text)
                    .distinct()
                    .filter(text -> !text.equals(best.get().text()))
                    .forEach(text -> lines.add("  ", "Or: " + text));
            hintAtInit(role, best.stream(), lines);
        } else {
            role.advice().goals().stream()
                    .flatMap(goal -> goal.obstacle().stream())
                    .distinct()
                    .forEach(obstacle -> lines.add("  ", "Note: " + obstacle));
        }
    }

    /**
     * Adds that {@code holdfast init} prints a policy, if a suggestion edits the policy of a
     * database that has only a preset.
     */
    private static void hintAtInit(OfRole role, Stream<Suggestion> shown, Lines lines) {
        if (role.preset().isPresent()) {
            AdviceText.hintAtInit(shown, lines);
        }
    }

    /** Adds the nodes that do not answer, and the commands that fence them. */
    static void fencing(HeldMembers held, Lines lines) {
        if (held.nodes().isEmpty()) {
            return;
        }
        lines.gap().add("", held.problem());
        if (!held.commands().isEmpty()) {
            lines.gap().add("", HeldMembers.WARNING).gap();
            held.commands().forEach(lines::command);
            lines.gap().add("", held.effect());
        } else if (!held.awaited().isEmpty()) {
            // Without the Node the pod goes, and an OrderedReady StatefulSet makes none while
            // others are unready.
            held.awaited()
                    .forEach(remedy ->
                            lines.add(
                                    "",
                                    "To do: "
                                            + remedy.action()
                                            + ". Delete its Node only once another member is Ready."));
        } else if (held.haveOnlyData()) {
            lines.add(
                    "",
                    "Bring the node back if you can. If its machine is gone for good, delete its Node, and run the command again to see how to replace its members.");
        }
    }

    /** Returns a role's heading, such as "db/etcd: 3 members, 1 not running (etcd-2)". */
    static String header(OfRole role) {
        RoleReport report = role.report();
        int named = Math.min(NAMED, role.down().size());
        String down =
                role.down().isEmpty()
                        ? ""
                        : ", "
                                + role.down().size()
                                + " not running ("
                                + String.join(", ", role.down().subList(0, named))
                                + (named < role.down().size() ? ", ..." : "")
                                + ")";
        return role.title()
                + ": "
                + Wording.count(report.members() + report.missing().size(), "member")
                + down;
    }

    /**
     * Returns the line "To fix it: ...", which says how many of the failing goals the suggestion
     * mends.
     */
    static String fix(OfRole role, Suggestion best) {
        int fixed = best.holds().size();
        if (fixed == 0) {
            return "To turn the NO into unknown: " + best.text();
        }
        long failing =
                role.advice().goals().stream()
                        .filter(goal ->
                                goal.result() == Result.FAIL || !goal.suggestions().isEmpty())
                        .count();
        String what =
                failing == 1
                        ? "it"
                        : fixed < failing
                                ? fixed + " of " + failing
                                : failing == 2 ? "both" : "all";
        return "To fix " + what + ": " + best.text();
    }

    /** Adds the lines of {@code --exposure}: how close the data is to an outage now. */
    private static void exposure(Exposure exposure, Lines lines) {
        lines.add(
                "  ",
                "Data now: %s unavailable, %s one loss from an outage, %s with a margin, %s unknown"
                        .formatted(
                                percent(exposure.below()),
                                percent(exposure.atLimit()),
                                percent(exposure.spare()),
                                percent(exposure.unknown())));
        lines.add(
                "  ",
                "Nodes to lose until reads fail: %s, writes fail: %s, data is lost: %s"
                        .formatted(
                                nodes(exposure.nodesToLoseRead()),
                                nodes(exposure.nodesToLoseWrite()),
                                nodes(exposure.nodesToLoseData())));
    }

    private static String percent(double share) {
        String text = String.format(Locale.ROOT, "%.1f", share * 100);
        return (text.endsWith(".0") ? text.substring(0, text.length() - 2) : text) + " %";
    }

    /**
     * Formats a number of nodes. An empty value means that it is unknown, or higher than the search
     * goes.
     */
    private static String nodes(OptionalInt number) {
        return number.isPresent()
                ? Integer.toString(number.getAsInt())
                : "more than " + Exposure.MOST_NODES + " or unknown";
    }
}

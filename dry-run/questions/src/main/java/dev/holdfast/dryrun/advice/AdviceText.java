package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.Advice.OfRole;
import dev.holdfast.dryrun.text.Lines;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints the answer of {@code holdfast advise} for a terminal. {@code holdfast survive} uses parts
 * of it.
 */
public final class AdviceText {
    private AdviceText() {}

    public static Lines of(Advice advice) {
        Lines lines = new Lines();
        advice.locality().addTo(lines);
        for (OfRole role : advice.roles()) {
            lines.gap().add("", role.policy() + " " + role.name());
            Advice.Basis basis = advice.basis(role);
            lines.add("  ", basis.evidence().text());
            basis.reports().forEach(report -> lines.add("  ", report.text()));
            basis.needs().forEach(need -> lines.add("  ", "Note: " + need));
            if (role.goals().isEmpty() && basis.needs().isEmpty()) {
                lines.add("  ", "The database tolerates all failures that its policy names.");
            }
            lines(role, lines);
            if (basis.generated()) {
                hintAtInit(
                        role.goals().stream().flatMap(goal -> goal.suggestions().stream()), lines);
            }
            for (Improvement one : advice.improvements().getOrDefault(role, List.of())) {
                lines.add("  ", "For a larger margin: " + one.move().text());
                how(List.of(one.move()), "    ", lines);
            }
            List<String> redundant = role.redundant().stream().map(MemberRemoval::member).toList();
            if (!redundant.isEmpty()) {
                lines.add(
                        "  ",
                        "The database still tolerates these failures without any one of: "
                                + String.join(", ", redundant)
                                + ". Remove one at a time, then check again.");
            }
            if (!role.removal().isEmpty()) {
                lines.add(
                        "  ",
                        role.removal().stream().noneMatch(MemberRemoval::isRedundant)
                                ? "No member is known to be safe to remove. The least harmful removal comes first:"
                                : "To remove a member, take the first of these:");
                lines.table(
                        List.of("MEMBER", "NODE", "GOALS WITHOUT IT", "BECAUSE"),
                        3,
                        role.removal().stream().map(AdviceText::row).toList());
            }
        }

        return lines;
    }

    /** Adds the suggestions for the goals of a role that do not hold. */
    public static void lines(OfRole role, Lines lines) {
        for (GoalAdvice goal : role.goals()) {
            lines.add(
                    "  ",
                    "To survive `"
                            + goal.goal().text()
                            + "`"
                            + (goal.suggestions().size() > 1 ? ", do one of these:" : ":"));
            for (Suggestion suggestion : goal.suggestions()) {
                lines.add("    - ", suggestion.text());
                suggestion.givesUp().forEach(lost -> lines.add("      ", "But: " + lost));
                how(suggestion.steps(), "      ", lines);
            }
            goal.notes().forEach(note -> lines.add("    ", note.text()));
        }
    }

    /**
     * Adds how to get a policy, if a suggestion edits one. Call this only for a database that has
     * none yet.
     */
    public static void hintAtInit(Stream<Suggestion> shown, Lines lines) {
        if (shown.flatMap(one -> one.steps().stream())
                .anyMatch(step ->
                        step.editsPolicy() && step.action() != AdviceStep.Action.RaiseFactor)) {
            lines.add("  ", "There is no policy to change yet: holdfast init prints one.");
        }
    }

    /** Adds the cautions of some steps, and then their commands, each on one line. */
    public static void how(List<AdviceStep> steps, String indent, Lines lines) {
        steps.stream()
                .flatMap(step -> step.caution().stream())
                .distinct()
                .forEach(caution -> lines.add(indent, caution));
        steps.stream()
                .flatMap(step -> step.command().stream())
                .forEach(command -> lines.command(indent, command));
    }

    private static List<String> row(MemberRemoval removal) {
        List<String> goals = new ArrayList<>();
        if (removal.losesData()) {
            goals.add("data lost");
        }
        count(goals, removal.hold(), "hold");
        count(goals, removal.fail(), "fail");
        count(goals, removal.unknown(), "unknown");
        return List.of(
                removal.member(),
                removal.node().isEmpty() ? "-" : removal.node(),
                String.join(", ", goals),
                String.join("; ", removal.because()));
    }

    private static void count(List<String> parts, int count, String word) {
        if (count > 0) {
            parts.add(count + " " + word);
        }
    }
}

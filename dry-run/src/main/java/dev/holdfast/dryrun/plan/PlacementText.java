package dev.holdfast.dryrun.plan;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.GoalState;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.Lines.Cell;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ManifestObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The answer to a {@link PlacementReview} for people. */
public final class PlacementText {
    private static final int MOST_REASONS = 3;

    private PlacementText() {}

    /** The answer first, then where the members run, then which failures are survived. */
    public static Lines of(Status status) {
        Lines lines = new Lines();
        lines.verdict(status.summary(), status.verdict().result());
        List<String> more = status.moreReasons();
        more.stream().limit(MOST_REASONS).forEach(one -> lines.add("", "Also: " + one + "."));
        if (more.size() > MOST_REASONS) {
            lines.add("", "-o json lists all reasons.");
        }
        status.next().ifPresent(next -> lines.toDo(new ToDo(next, status.commands())));
        status.notes().forEach(note -> lines.add("", "Note: " + note));
        if (!status.members().isEmpty()) {
            lines.gap()
                    .table(
                            List.of("MEMBER", "NODE", "DOMAIN", ""),
                            3,
                            status.members().stream().map(PlacementText::row).toList());
        }
        if (!status.goals().isEmpty()) {
            lines.gap()
                    .verdicts(
                            List.of("IF THIS FAILS", "NOW", "THEN", "BECAUSE"),
                            3,
                            rows(status.goals()));
        }
        lines.gap();
        objects(status, lines);
        status.assumed().forEach(assumed -> lines.add("", "Assumed: " + assumed));
        status.unasked().ifPresent(note -> lines.add("", note));
        status.evidence().ifPresent(evidence -> lines.add("", "Evidence: " + evidence + "."));
        status.reports().forEach(report -> lines.add("", report.text()));
        return lines;
    }

    private static List<String> row(Member member) {
        String where =
                String.join(
                        ", ",
                        member.domains().entrySet().stream()
                                .map(domain -> domain.getKey() + " " + domain.getValue())
                                .toList());
        String from = member.from().map(node -> " from " + node).orElse("");
        String what =
                switch (member.change()) {
                    case KEEP -> "stays";
                    case NEW -> "new";
                    case MOVED -> "moves" + from;
                    case NONE -> "no node; " + member.because().orElse("");
                    case GONE -> "removed" + from;
                };
        return List.of(member.name(), member.node().orElse("-"), where, what);
    }

    private static List<List<Cell>> rows(List<GoalChange> goals) {
        Map<String, Set<String>> roles =
                goals.stream()
                        .collect(
                                groupingBy(GoalChange::policy, mapping(GoalChange::role, toSet())));
        List<List<Cell>> rows = new ArrayList<>();
        for (GoalChange goal : goals) {
            boolean severalRoles = roles.getOrDefault(goal.policy(), Set.of()).size() > 1;
            rows.add(
                    List.of(
                            Cell.of(
                                    goal.survived()
                                            + (roles.size() > 1 ? " of " + goal.policy() : "")
                                            + (severalRoles ? " (" + goal.role() + ")" : "")),
                            word(goal.before()),
                            word(goal.after()),
                            Cell.of(
                                    goal.after()
                                            .or(goal::before)
                                            .map(GoalState::because)
                                            .orElse(""))));
        }
        return rows;
    }

    private static Cell word(Optional<GoalState> outcome) {
        if (outcome.isEmpty()) {
            return Cell.of("-");
        }
        Result result = outcome.get().result();
        String word =
                switch (result) {
                    case HOLD -> "yes";
                    case FAIL -> "NO";
                    case UNKNOWN -> "?";
                };
        return Cell.of(word, result);
    }

    private static void objects(Status status, Lines lines) {
        for (ManifestObject.Use use : ManifestObject.Use.values()) {
            List<String> names =
                    status.objects().stream()
                            .filter(each -> each.use().equals(use.name()))
                            .map(each -> each.kind() + " " + each.name())
                            .toList();
            String title =
                    switch (use) {
                        case planned -> "Planned";
                        case used -> "Used";
                        case unrelated -> "Of no concern to placement";
                        case unplanned -> "Not planned";
                    };
            if (!names.isEmpty()) {
                lines.add("", title + ": " + Printable.escape(String.join(", ", names)) + ".");
            }
        }
    }
}

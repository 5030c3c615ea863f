package dev.holdfast.dryrun;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.holdfast.dryrun.PlacementReview.GoalChange;
import dev.holdfast.dryrun.PlacementReview.Member;
import dev.holdfast.dryrun.PlacementReview.Outcome;
import dev.holdfast.dryrun.PlacementReview.Status;
import dev.holdfast.policy.PolicyStatus.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The answer to a {@link PlacementReview} for people. */
public final class PlacementText {
    private PlacementText() {}

    /** The answer first, then where the members run, then which failures are survived. */
    public static String of(Status status) {
        Lines lines = new Lines();
        lines.add("", status.summary());
        status.next().ifPresent(next -> lines.add("", "To do: " + next));
        if (!status.members().isEmpty()) {
            lines.gap()
                    .table(
                            List.of("MEMBER", "NODE", "DOMAIN", ""),
                            3,
                            status.members().stream().map(PlacementText::row).toList());
        }
        if (!status.goals().isEmpty()) {
            lines.gap()
                    .table(
                            List.of("IF THIS FAILS", "NOW", "THEN", "BECAUSE"),
                            3,
                            rows(status.goals()));
        }
        lines.gap();
        status.assumed().forEach(assumed -> lines.add("", "Assumed: " + assumed));
        return lines.text();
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

    private static List<List<String>> rows(List<GoalChange> goals) {
        Map<String, Set<String>> roles =
                goals.stream()
                        .collect(
                                groupingBy(GoalChange::policy, mapping(GoalChange::role, toSet())));
        List<List<String>> rows = new ArrayList<>();
        for (GoalChange goal : goals) {
            boolean severalRoles = roles.getOrDefault(goal.policy(), Set.of()).size() > 1;
            rows.add(
                    List.of(
                            goal.goal().replaceFirst("^lose ", "any ")
                                    + (roles.size() > 1 ? " of " + goal.policy() : "")
                                    + (severalRoles ? " (" + goal.role() + ")" : ""),
                            word(goal.before()),
                            word(goal.after()),
                            goal.after().or(goal::before).map(Outcome::because).orElse("")));
        }
        return rows;
    }

    private static String word(Optional<Outcome> outcome) {
        return outcome.map(Outcome::result)
                .map(result -> result == Result.HOLD ? "yes" : result == Result.FAIL ? "NO" : "?")
                .orElse("-");
    }
}

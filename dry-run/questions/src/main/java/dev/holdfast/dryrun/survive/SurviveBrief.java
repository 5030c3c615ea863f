package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Wording;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the answer of {@code holdfast survive} on one screen, if the whole text is longer: the
 * summary table, and the worst few databases with their fix.
 */
public final class SurviveBrief {
    private static final int ROWS = 10;
    private static final int WORST = 3;

    private SurviveBrief() {}

    public static Lines of(Survive answer) {
        return of(answer, true).orIfTooLong(() -> of(answer, false));
    }

    /**
     * @param basis whether the worst databases come with what their answers rest on
     */
    private static Lines of(Survive answer, boolean basis) {
        Lines lines = new Lines();
        SurviveText.opening(answer, ROWS, lines);
        Set<String> shown = new HashSet<>();
        Set<String> reasons = new HashSet<>();
        Set<String> withNotes = new HashSet<>();
        for (Survive.OfRole role : worstRoles(answer)) {
            GoalAnswer worst = worstAnswer(role).orElseThrow();
            // Many databases may be unknown for one cause.
            boolean repeats = worst.result() == Result.UNKNOWN && reasons.contains(worst.because());
            if (shown.size() < WORST && !repeats && shown.add(role.policy())) {
                reasons.add(worst.because());
                lines.gap().add("", SurviveText.header(role));
                lines.add(
                        "  ",
                        (worst.result() == Result.FAIL ? "NO: " : "Unknown: ") + worst.because());
                if (basis) {
                    withNotes.add(role.title());
                    Stream.concat(role.basis().stream(), role.notes().stream())
                            .forEach(text -> lines.add("  ", text));
                }
                role.workload().ifPresent(workload -> SurviveText.workload(workload, lines));
                SurviveText.bestFix(role, lines);
            }
        }
        behind(
                answer.worstFirst().stream().filter(role -> !withNotes.contains(role.title())),
                lines);
        // A yes in the table may rest on it.
        answer.storage().stream()
                .filter(note -> note.kind() == StorageNote.Kind.ManualFailover)
                .forEach(note ->
                        lines.gap()
                                .add(
                                        "",
                                        Wording.names(note.policies())
                                                + ": Failover does not come by itself. --verbose says why."));
        answer.storage().stream()
                .filter(note -> note.kind() == StorageNote.Kind.FreeRoom)
                .forEach(note -> lines.add("", note.text()));
        SurviveText.closing(answer, lines);

        return lines.gap()
                .add(
                        "",
                        "More: --verbose (all databases, all assumptions)  --advice (other fixes)");
    }

    /** Adds the first members that are behind. Their database may have a yes in the table. */
    private static void behind(Stream<Survive.OfRole> roles, Lines lines) {
        List<String> all =
                roles.flatMap(role ->
                                role.behind().stream().map(it -> role.policy() + ": " + it + "."))
                        .distinct()
                        .toList();
        if (!all.isEmpty()) {
            lines.gap();
        }
        all.stream().limit(WORST).forEach(sentence -> lines.add("", sentence));
        if (all.size() > WORST) {
            lines.add(
                    "",
                    "--verbose names %d more that a report calls behind."
                            .formatted(all.size() - WORST));
        }
    }

    /** Returns the roles that decide their database's no or unknown, in the order of the table. */
    private static List<Survive.OfRole> worstRoles(Survive answer) {
        Map<String, Result> results =
                answer.summary().databases().stream()
                        .collect(
                                Collectors.toMap(
                                        SurviveSummary.Database::policy,
                                        SurviveSummary.Database::result));
        return answer.worstFirst().stream()
                .filter(role ->
                        worstAnswer(role)
                                .filter(worst -> worst.result() == results.get(role.policy()))
                                .isPresent())
                .toList();
    }

    private static Optional<GoalAnswer> worstAnswer(Survive.OfRole role) {
        return role.counted().stream()
                .filter(goal -> goal.result() != Result.HOLD)
                .max(Comparator.comparingInt(goal -> SurviveResults.weight(goal.result())));
    }
}

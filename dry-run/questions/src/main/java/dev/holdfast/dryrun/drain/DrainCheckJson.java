package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.reason.Reason;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The output of {@code holdfast drain-check -o json}. Exactly one of {@code pod}, {@code node} and
 * {@code nodes} is present. The field names are released, and must not change.
 *
 * @param stranded the members that a drain of the node leaves without a node
 * @param copies with {@code --replace}, each copy of a volume that goes with the nodes
 */
public record DrainCheckJson(
        Optional<String> pod,
        Optional<String> node,
        Optional<List<String>> nodes,
        boolean allowed,
        String result,
        List<String> reasons,
        List<String> warnings,
        Optional<List<String>> stranded,
        List<Budget> budgets,
        List<String> notes,
        List<Lint.Json> findings,
        Optional<String> evidence,
        List<ReportUse> reports,
        Optional<String> unasked,
        Optional<List<ReplacedCopies.Json>> copies) {
    /**
     * A {@link BudgetHold}.
     *
     * @param cause {@code never}, {@code several}, {@code unready}, {@code spent} or {@code
     *     in_turn}
     */
    public record Budget(String cause, List<String> names, List<String> pods) {
        private static Budget of(BudgetHold hold) {
            return new Budget(
                    hold.kind().name().toLowerCase(Locale.ROOT), hold.keys(), hold.pods());
        }
    }

    public static DrainCheckJson of(DrainCheck check) {
        List<String> names = check.subject().names();
        Optional<String> one = names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty();
        boolean isPod = check.subject().kind() == DrainCheck.Kind.POD;
        return new DrainCheckJson(
                one.filter(_ -> isPod),
                one.filter(_ -> !isPod),
                Optional.of(names).filter(_ -> one.isEmpty()),
                check.answer().allowed(),
                check.answer().result().name().toLowerCase(Locale.ROOT),
                check.answer().reasons().stream().map(Reason::toString).toList(),
                check.warnings(),
                check.stranded(),
                check.budgets().stream()
                        .filter(hold -> !hold.budgets().isEmpty())
                        .map(Budget::of)
                        .toList(),
                check.notes(),
                check.findings().json(),
                check.evidence().map(Evidence::toString),
                check.reports(),
                check.unasked(),
                check.replaced().map(ReplacedCopies::json));
    }
}

package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Evidence;
import java.util.List;
import java.util.Optional;

/**
 * The output of {@code holdfast drain-check -o json} without a node. It has no top-level {@code
 * allowed}, so that a script that forgot to name its node cannot read a yes.
 */
public record DrainTableJson(
        Total total,
        boolean replace,
        List<Node> nodes,
        List<Lint.Json> findings,
        Optional<String> evidence) {
    /** How many nodes there are, and how many have each answer. */
    public record Total(int nodes, int allowed, int refused, int unknown) {}

    /** One node, with the fields of {@link DrainCheckJson} that are about it alone. */
    public record Node(
            String node,
            Optional<String> zone,
            boolean allowed,
            String result,
            List<String> reasons,
            List<String> warnings,
            Optional<List<String>> stranded,
            List<DrainCheckJson.Budget> budgets,
            Optional<String> evidence,
            Optional<List<ReplacedCopies.Json>> copies) {
        private static Node of(DrainTable.Row row) {
            DrainCheckJson check = DrainCheckJson.of(row.check());
            return new Node(
                    row.node(),
                    row.zone(),
                    check.allowed(),
                    check.result(),
                    check.reasons(),
                    check.warnings(),
                    check.stranded(),
                    check.budgets(),
                    check.evidence(),
                    check.copies());
        }
    }

    public static DrainTableJson of(DrainTable table) {
        return new DrainTableJson(
                new Total(
                        table.rows().size(),
                        table.count(Result.HOLD),
                        table.count(Result.FAIL),
                        table.count(Result.UNKNOWN)),
                table.replace(),
                table.rows().stream().map(Node::of).toList(),
                table.findings().json(),
                table.evidence().map(Evidence::toString));
    }
}

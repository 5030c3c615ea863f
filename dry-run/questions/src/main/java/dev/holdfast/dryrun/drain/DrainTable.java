package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.Lines.Cell;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.reason.Reason;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The answer of {@code holdfast drain-check} without a node: a row for each node, which says
 * whether it may be drained while all others stay.
 *
 * @param rows no first, then unknown, then yes; each by zone and name
 * @param replace whether the nodes are replaced, so that their local volumes are lost
 */
public record DrainTable(List<Row> rows, boolean replace) {
    private static final List<Result> WORST_FIRST =
            List.of(Result.FAIL, Result.UNKNOWN, Result.HOLD);

    /** The most characters of a reason that a row shows. */
    private static final int SHORT = 150;

    public DrainTable {
        rows =
                rows.stream()
                        .sorted(
                                Comparator.comparingInt((Row row) ->
                                                WORST_FIRST.indexOf(row.check.verdict()))
                                        .thenComparing(row -> row.zone.orElse(""))
                                        .thenComparing(Row::node))
                        .toList();
    }

    public record Row(String node, Optional<String> zone, DrainCheck check) {}

    /**
     * The table of all nodes of a view.
     *
     * @param checks the answer for each node, by its name
     */
    public static DrainTable of(ClusterView view, Map<String, DrainCheck> checks, boolean replace) {
        return new DrainTable(
                view.nodes().stream()
                        .map(node ->
                                new Row(
                                        node.name(),
                                        Optional.ofNullable(node.labels().get(Domain.ZONE.key())),
                                        Objects.requireNonNull(checks.get(node.name()))))
                        .toList(),
                replace);
    }

    /** The worst answer of all nodes. */
    public Result verdict() {
        return rows.isEmpty() ? Result.UNKNOWN : rows.getFirst().check.verdict();
    }

    /** What is doubtful about the policies. It is the same for each node. */
    public Lint findings() {
        return rows.isEmpty() ? new Lint(List.of()) : rows.getFirst().check.findings();
    }

    /** Returns how many nodes have the given answer. */
    int count(Result answer) {
        return (int) rows.stream().filter(row -> row.check.verdict() == answer).count();
    }

    /** Returns the weakest evidence among all databases, or empty if there is no database. */
    Optional<Evidence> evidence() {
        return rows.stream().flatMap(row -> row.check.evidence().stream()).reduce(Evidence::and);
    }

    /** The answer for people. */
    public Lines lines() {
        String option = replace ? " --replace" : "";
        Lines lines = new Lines().verdict(headline(), verdict()).gap();
        lines.rows(
                List.of("NODE", "ZONE", replace ? "REPLACE?" : "DRAIN?", "WHY"),
                rows.stream().map(DrainTable::cells).toList());
        lines.gap();
        lines.add(
                "",
                "Total: %d no, %d unknown, %d yes. Each node is checked on its own."
                        .formatted(count(Result.FAIL), count(Result.UNKNOWN), count(Result.HOLD)));
        if (rows.stream().anyMatch(row -> row.check.stranded().isEmpty())) {
            lines.add("", "Whether the members get other nodes was not checked.");
        }
        evidence().ifPresent(weakest -> lines.add("", weakest.text()));
        return lines.gap()
                .command("", "All reasons, and what to do:  holdfast drain-check NODE" + option)
                .command("", "Which nodes may be down together:  holdfast waves" + option);
    }

    private String headline() {
        String verb = replace ? "replaced" : "drained";
        int all = rows.size();
        String ofAll = " of " + all + (all == 1 ? " node" : " nodes");
        return switch (verdict()) {
            case FAIL -> count(Result.FAIL) + ofAll + " must not be " + verb + " now.";
            case UNKNOWN ->
                    "Whether " + count(Result.UNKNOWN) + ofAll + " may be " + verb + " is unknown.";
            case HOLD -> all + ofAll + " may be " + verb + ", each on its own.";
        };
    }

    private static List<Cell> cells(Row row) {
        Result verdict = row.check.verdict();
        return List.of(
                Cell.of(row.node),
                Cell.of(row.zone.orElse("-")),
                Cell.of(Wording.answer(verdict), verdict),
                Cell.of(
                        verdict == Result.HOLD
                                ? first("but ", drawbacks(row.check))
                                : first(
                                        "",
                                        row.check.answer().reasons().stream()
                                                .map(Reason::message)
                                                .toList())));
    }

    private static List<String> drawbacks(DrainCheck check) {
        List<String> drawbacks = new ArrayList<>(check.answer().warnings());
        check.outcomes().map(DrainOutcomes::warnings).ifPresent(drawbacks::addAll);
        check.inTheWay().forEach(hold -> drawbacks.add(hold.text()));
        return drawbacks;
    }

    private static String first(String before, List<String> all) {
        if (all.isEmpty()) {
            return "";
        }
        List<String> parts = Printable.wrapped(all.getFirst(), SHORT);
        return before
                + parts.getFirst()
                + (parts.size() > 1 ? " ..." : "")
                + (all.size() > 1 ? " (and " + (all.size() - 1) + " more)" : "");
    }
}

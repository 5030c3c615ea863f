package dev.holdfast.web.page;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.overview.Overview.OfNode;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The nodes, what their loss does, and whether they may be drained.
 *
 * @param drains whether each node may be drained, by its name
 * @param waves the section about nodes that go together
 * @param everyPod whether the pods of all namespaces were read
 */
record NodesView(
        ClusterView view,
        Overview overview,
        Map<String, DrainCheck> drains,
        Html waves,
        boolean everyPod) {
    /** What is unknown comes first. */
    String answer() {
        int all = overview.nodes().size();
        long unknown = count(drain -> drain.verdict() == Result.UNKNOWN);
        long safe = count(drain -> drain.answer().allowed());
        long pausing =
                count(drain -> drain.answer().allowed() && !drain.answer().outages().isEmpty());
        String known =
                "%d of %d nodes %s, each on its own."
                                .formatted(
                                        safe,
                                        all,
                                        pausing == 0 ? "are safe to drain" : "may be drained")
                        + (pausing == 0
                                ? ""
                                : " On %d of them, the drain causes downtime of a workload."
                                        .formatted(pausing));
        if (unknown == 0) {
            return known;
        }
        if (!everyPod && safe == 0) {
            return "This web UI sees only some namespaces. To check a drain, run holdfast drain-check.";
        }
        String doubt =
                "It is unknown whether %d of %d nodes are safe to drain.".formatted(unknown, all);
        return safe == 0 ? doubt : doubt + " " + known;
    }

    private long count(Predicate<DrainCheck> which) {
        return drains.values().stream().filter(which).count();
    }

    private DrainCheck drain(OfNode node) {
        return requireNonNull(drains.get(node.name()));
    }

    /** Nodes that must not be drained come first, then those of which that is unknown. */
    private int rank(OfNode node) {
        return switch (drain(node).verdict()) {
            case FAIL -> 0;
            case UNKNOWN -> 1;
            case HOLD -> 2;
        };
    }

    Html content() {
        return Html.of(
                """
                <h1>{}</h1>
                {}<h2>Each node on its own</h2>
                <div class="scroll" tabindex="0" role="region" aria-label="Nodes">
                <table class="nodes">
                <thead><tr><th scope="col">Node</th><th scope="col">Zone</th>\
                <th scope="col">May be drained?</th><th scope="col">If it fails</th></tr></thead>
                <tbody>
                {}</tbody>
                </table>
                </div>
                """,
                answer(),
                waves,
                Html.all(
                        overview.nodes().stream()
                                .sorted(Comparator.comparingInt(this::rank))
                                .map(this::row)));
    }

    private Html row(OfNode node) {
        return Html.of(
                "<tr><th scope=\"row\"><a href=\"{}\">{}</a>{}</th><td data-column=\"Zone\">{}</td><td data-column=\"May be drained\">{}{}</td><td data-column=\"If it fails\">{}</td></tr>\n",
                NodeView.url(node.name()),
                node.name(),
                Optional.ofNullable(view.node(node.name()))
                        .map(PlacementMap::condition)
                        .filter(condition -> !condition.isEmpty())
                        .map(condition -> Html.of("<small>{}</small>", condition))
                        .orElse(Html.NONE),
                node.zone().isEmpty() ? "unknown" : node.zone(),
                Cells.result(drain(node).answer().result()),
                why(drain(node)),
                node.databases().isEmpty()
                        ? new Html("<span class=\"quiet\">no known database there</span>")
                        : Html.all(node.databases().stream().map(hit -> hit(node, hit))));
    }

    private static Html hit(OfNode node, Overview.Hit hit) {
        return Html.of(
                "<a class=\"hit\" href=\"{}\">{} {}</a>",
                DatabaseName.of(hit.policy()).url(SimulatedLoss.ofNode(node.name())),
                hit.policy(),
                Cells.health(hit.health()));
    }

    private static Html why(DrainCheck drain) {
        return Html.of(
                "{}{}",
                Html.all(drain.answer().reasons().stream().map(NodesView::reason)),
                Html.all(
                        drain.warnings().stream()
                                .map(warning ->
                                        Html.of(
                                                "<p>{} {}.</p>",
                                                drain.answer().allowed() ? "But" : "Also,",
                                                warning))));
    }

    private static Html reason(Reason reason) {
        return Html.of(
                "<p>{}.{} ({})</p>",
                Html.prose(reason.message()),
                reason.fixes().isEmpty()
                        ? ""
                        : " To do: " + String.join("; ", reason.fixes()) + ".",
                Runbooks.link(reason.code().code()));
    }
}

package dev.holdfast.web.page;

import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.overview.Overview.OfNode;
import dev.holdfast.reason.Reason;
import dev.holdfast.web.api.Query;

/**
 * The nodes, what their loss does, and whether they may be drained.
 *
 * @param everyPod whether the databases of all namespaces are known
 */
record NodesView(Overview overview, boolean everyPod) {
    String answer() {
        long all = overview.nodes().size();
        long safe =
                overview.nodes().stream()
                        .map(node -> node.drain().answer())
                        .filter(drain -> drain.allowed() && drain.warnings().isEmpty())
                        .count();
        return (everyPod ? "" : "As far as Holdfast sees, ")
                + "%d of %d nodes are safe to drain, one at a time.".formatted(safe, all);
    }

    Html content() {
        return Html.of(
                """
                <h1>{}</h1>
                {}<div class="scroll" tabindex="0" role="region" aria-label="Nodes">
                <table class="nodes">
                <thead><tr><th scope="col">Node</th><th scope="col">Zone</th>\
                <th scope="col">Safe to drain?</th><th scope="col">If it fails</th></tr></thead>
                <tbody>
                {}</tbody>
                </table>
                </div>
                """,
                answer(),
                everyPod
                        ? Html.NONE
                        : new Html(
                                "<p class=\"lead\">Not all namespaces were read. Before you drain a node,"
                                        + " ask <code>holdfast drain-check NODE</code>: it reads them"
                                        + " all.</p>\n"),
                Html.all(overview.nodes().stream().map(this::row)));
    }

    private Html row(OfNode node) {
        return Html.of(
                "<tr><th scope=\"row\">{}</th><td>{}</td><td>{}{}</td><td>{}</td></tr>\n",
                node.name(),
                node.zone().isEmpty() ? "unknown" : node.zone(),
                Cells.result(node.drain().answer().result()),
                why(node.drain()),
                node.databases().isEmpty()
                        ? Html.of(
                                "<span class=\"quiet\">{}</span>",
                                everyPod ? "no database there" : "no database seen there")
                        : Html.all(node.databases().stream().map(hit -> hit(node, hit))));
    }

    private static Html hit(OfNode node, Overview.Hit hit) {
        String url = Query.url("/database", "name", hit.policy());
        return Html.of(
                "<a class=\"hit\" href=\"{}\">{} {}</a>",
                DatabaseView.losing(url, "node", node.name()),
                hit.policy(),
                Cells.health(hit.health()));
    }

    private static Html why(DrainCheck drain) {
        return Html.of(
                "{}{}",
                Html.all(drain.answer().reasons().stream().map(NodesView::reason)),
                Html.all(
                        drain.warnings().stream()
                                .map(warning -> Html.of("<p>But {}.</p>", warning))));
    }

    private static Html reason(Reason reason) {
        return Html.of(
                "<p>{}.{} ({})</p>",
                reason.message(),
                reason.fixes().isEmpty()
                        ? ""
                        : " To do: " + String.join("; ", reason.fixes()) + ".",
                reason.code().code());
    }
}

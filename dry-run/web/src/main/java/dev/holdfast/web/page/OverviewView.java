package dev.holdfast.web.page;

import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.overview.Overview.Database;
import dev.holdfast.dryrun.overview.RiskCauses;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.view.ClusterView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The first page: what is wrong and why, the map, and what each database survives.
 *
 * @param namespace only the databases of this one; empty for all
 * @param leftOut what the answer leaves out
 * @param applications the keys of the policies that are about an application of one pod
 */
record OverviewView(
        Overview overview,
        String namespace,
        List<String> leftOut,
        Set<String> applications,
        Optional<Locality> locality) {
    /** Of more databases, a note gives only the number. */
    private static final int NAMED = 5;

    /** With more pods at risk there is no map, because it would show too few of them. */
    private static final int MOST_AT_RISK = 100;

    /** The script shows it; without one it would do nothing. */
    private static final Html FILTER =
            new Html(
                    "<p class=\"filter\" hidden><label>Filter <input id=\"filter\" type=\"search\" placeholder=\"name, namespace or result\"></label> <span id=\"matches\" role=\"status\"></span></p>\n");

    private List<Database> databases() {
        return overview.databases().stream().filter(one -> isShown(one.policy())).toList();
    }

    private boolean isShown(String name) {
        return namespace.isEmpty() || name.startsWith(namespace + "/");
    }

    /** The most important sentence first. */
    List<String> answer() {
        if (!namespace.isEmpty()
                && databases().isEmpty()
                && replicated().isEmpty()
                && unjudged().isEmpty()) {
            return Stream.concat(
                            Stream.of(
                                    "Holdfast knows no database in the namespace "
                                            + namespace
                                            + "."),
                            leftOut.stream())
                    .toList();
        }
        OverviewHeadline headline =
                new OverviewHeadline(
                        databases(),
                        applications,
                        replicated(),
                        !overview.zones().isEmpty(),
                        !unjudged().isEmpty());
        return Stream.concat(headline.sentences().stream(), leftOut.stream()).toList();
    }

    private List<Locality.OfPod> replicated() {
        return locality.map(Locality::pods).orElse(List.of());
    }

    /** Where not all pods fit, only those are drawn that need attention. */
    private Html map(ClusterView view) {
        if (databases().stream().filter(Database::isAtRisk).flatMap(Database::pods).count()
                > MOST_AT_RISK) {
            return Html.NONE;
        }
        Set<String> atRisk = overview.podsAtRisk();
        List<MapPod> pods =
                Stream.concat(
                                databases().stream().flatMap(Database::pods),
                                replicated().stream().map(each -> each.pod().key()))
                        .distinct()
                        .map(key -> MapPod.of(view, key).atRiskIf(atRisk.contains(key)))
                        .sorted(
                                Comparator.comparing(pod ->
                                        pod.state() == MapPod.State.pending
                                                        && atRisk.contains(pod.key())
                                                ? MapPod.State.risk
                                                : pod.state()))
                        .toList();
        return new PlacementMap(
                        view,
                        pods.stream(),
                        PlacementMap.SMALL,
                        pod -> pods.size() <= PlacementMap.SMALL || pod.state().needsAttention())
                .html();
    }

    Html content(ClusterView view) {
        List<String> answer = answer();
        return Html.all(
                namespace.isEmpty()
                        ? Html.NONE
                        : Html.of(
                                "<p class=\"path\"><a href=\"./\">Overview</a> / only the namespace {}</p>\n",
                                namespace),
                Html.of("<h1>{}</h1>\n", answer.getFirst()),
                answer.size() == 1
                        ? Html.NONE
                        : Html.of(
                                "<p class=\"lead\">{}</p>\n",
                                String.join(" ", answer.subList(1, answer.size()))),
                new CausesView(databases(), new RiskCauses(view, overview.zones())).html(),
                mapAndTable(view),
                namespaces(),
                notes(),
                locality.map(LocalityView::table).orElse(Html.NONE));
    }

    /**
     * A map that shows only a few of the pods comes after the table. On a phone, the style sheet
     * puts every map there.
     */
    private Html mapAndTable(ClusterView view) {
        Html table =
                Html.all(
                        rows().size() > 1 ? FILTER : Html.NONE,
                        databases().isEmpty() ? howToBegin() : grid());
        boolean large = databases().stream().flatMap(Database::pods).count() > PlacementMap.LARGE;
        return Html.of(
                "<div class=\"overview\">\n{}</div>\n",
                large ? Html.all(table, map(view)) : Html.all(map(view), table));
    }

    private Html namespaces() {
        Map<String, String> urls = new TreeMap<>();
        databases().stream()
                .map(one -> DatabaseName.of(one.policy()))
                .forEach(name -> urls.put(name.namespace(), name.namespaceUrl()));
        return urls.size() < 2
                ? Html.NONE
                : Html.of(
                        "<details class=\"links\"><summary>Show one namespace</summary>\n{}</details>\n",
                        Html.all(
                                urls.entrySet().stream()
                                        .map(each ->
                                                Html.of(
                                                        "<a href=\"{}\">{}</a> ",
                                                        each.getValue(),
                                                        each.getKey()))));
    }

    private static Html howToBegin() {
        return new Html(
                "<p>Holdfast knows the databases of many operators by their labels. For others, write"
                        + " a DataPlacementPolicy.</p>\n");
    }

    private Html grid() {
        return Html.of(
                """
                <div class="scroll" tabindex="0" role="region" aria-label="Databases by failures">
                <table class="grid">
                <thead>
                <tr><th scope="col" rowspan="2">Workload</th><th scope="col" rowspan="2">Now</th>\
                <th scope="colgroup" colspan="{}">If this fails</th></tr>
                <tr>{}<th scope="col">any one node</th></tr>
                </thead>
                <tbody>
                {}</tbody>
                </table>
                </div>
                """,
                overview.zones().size() + 1,
                Html.all(
                        overview.zones().stream()
                                .map(zone -> Html.of("<th scope=\"col\">zone {}</th>", zone))),
                Html.all(
                        rows().stream()
                                .map(alike ->
                                        alike.size() == 1 ? row(alike.getFirst()) : row(alike))));
    }

    /** Applications with the same answers share a row. */
    private Collection<List<Database>> rows() {
        return databases().stream()
                .collect(
                        Collectors.groupingBy(
                                one ->
                                        applications.contains(one.policy())
                                                ? answers(one).map(DatabaseHealth::word).toList()
                                                : List.of(one.policy()),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values();
    }

    private static Stream<DatabaseHealth> answers(Database one) {
        return Stream.of(List.of(one.now()), one.zones(), List.of(one.anyNode()))
                .flatMap(List::stream)
                .map(one::orNow);
    }

    private Html row(List<Database> alike) {
        return Html.of(
                "<tr><th scope=\"row\"><details><summary>{} applications of one pod</summary>{}</details></th>{}</tr>\n",
                alike.size(),
                Html.all(
                        alike.stream()
                                .map(one ->
                                        Html.of(
                                                "<a href=\"{}\">{}</a> ",
                                                DatabaseName.of(one.policy()).url(),
                                                one.policy()))),
                cells(alike.getFirst(), (_, health) -> Html.of("<div>{}</div>", health)));
    }

    private Html row(Database database) {
        DatabaseName name = DatabaseName.of(database.policy());
        return Html.of(
                """
                <tr><th scope="row"><a href="{}">{}</a><small>{}</small></th>\
                {}</tr>
                """,
                name.url(),
                database.policy(),
                "%d of %d run, evidence: %s, %s"
                        .formatted(
                                database.running(),
                                database.members().size(),
                                database.evidence(),
                                database.enforced() ? "enforced" : "not enforced"),
                cells(database, (url, health) -> Html.of("<a href=\"{}\">{}</a>", url, health)));
    }

    /**
     * Returns the answers of one row. Each cell names its column, for screens too narrow for the
     * heading.
     *
     * @param content takes the address of the details, and the answer
     */
    private Html cells(Database database, BiFunction<String, Html, Html> content) {
        DatabaseName name = DatabaseName.of(database.policy());
        List<Html> cells = new ArrayList<>();
        cells.add(cell("now", content.apply(name.url(), Cells.health(database.now()))));
        for (int i = 0; i < database.zones().size(); i++) {
            String zone = overview.zones().get(i);
            cells.add(
                    cell(
                            "without zone " + zone,
                            content.apply(
                                    name.url(SimulatedLoss.ofZone(zone)),
                                    Cells.health(database.orNow(database.zones().get(i))))));
        }
        cells.add(
                cell(
                        "without a node",
                        content.apply(
                                name.url(), Cells.health(database.orNow(database.anyNode())))));
        return Html.all(cells.stream());
    }

    private static Html cell(String column, Html content) {
        return Html.of("<td data-column=\"{}\">{}</td>", column, content);
    }

    private List<String> unjudged() {
        return overview.unknown().stream().filter(this::isShown).toList();
    }

    private Html notes() {
        return Html.all(
                note(
                        "Partly assumed",
                        "They have no policy. Open one to see what Holdfast assumes",
                        databases().stream()
                                .filter(database ->
                                        database.preset().isPresent()
                                                && !applications.contains(database.policy())
                                                && database.evidence().compareTo(Evidence.DECLARED)
                                                        < 0)
                                .map(Database::policy)
                                .toList()),
                note("Not checked", "They have no policy, and presets are off", unjudged()),
                DatabaseView.notes(
                        overview.zones().isEmpty()
                                ? List.of(
                                        "No node has a zone label, so nothing is said about zones.")
                                : List.of()));
    }

    private static Html note(String what, String why, List<String> databases) {
        return databases.isEmpty()
                ? Html.NONE
                : Html.of(
                        "<p class=\"note\"><strong>{}</strong>: {}. {}.</p>\n",
                        what,
                        databases.size() > NAMED
                                ? databases.size() + " workloads"
                                : String.join(", ", databases),
                        why);
    }
}

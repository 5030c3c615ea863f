package dev.holdfast.web.page;

import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.overview.Overview.Database;
import dev.holdfast.dryrun.survive.Health;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.web.api.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The databases by zones.
 *
 * @param namespace only the databases of this one; empty for all
 */
record OverviewView(Overview overview, String namespace) {

    private List<Database> databases() {
        return overview.databases().stream().filter(one -> isShown(one.policy())).toList();
    }

    private boolean isShown(String name) {
        return namespace.isEmpty() || name.startsWith(namespace + "/");
    }

    /** The most important sentence first. */
    List<String> answer() {
        List<Database> all = databases();
        if (all.isEmpty()) {
            return List.of("No database was found.");
        }
        List<String> answer = new ArrayList<>();
        count(answer, all, "not work now", "does", "do", Result.FAIL, Database::now);
        if (overview.zones().isEmpty()) {
            answer.add("No node has a zone label, so nothing is said about zones.");
            count(
                    answer,
                    all,
                    "not survive the loss of a node",
                    "does",
                    "do",
                    Result.FAIL,
                    Database::anyNode);
        } else {
            count(
                    answer,
                    all,
                    "not survive the loss of a zone",
                    "does",
                    "do",
                    Result.FAIL,
                    Database::anyZone);
        }
        Function<Database, Health> worst =
                overview.zones().isEmpty() ? Database::anyNode : Database::anyZone;
        long unknown =
                all.stream().filter(each -> worst.apply(each).result() == Result.UNKNOWN).count();
        if (unknown > 0) {
            answer.add(
                    "It is unknown whether %d of %d %s %s the loss of a %s."
                            .formatted(
                                    unknown,
                                    all.size(),
                                    all.size() == 1 ? "database" : "databases",
                                    unknown == 1 ? "survives" : "survive",
                                    overview.zones().isEmpty() ? "node" : "zone"));
        }
        if (answer.isEmpty()) {
            String judged = unjudged().isEmpty() ? "" : "judged ";
            answer.add(
                    all.size() == 1
                            ? "The " + judged + "database survives the loss of any one zone."
                            : "All %d %sdatabases survive the loss of any one zone."
                                    .formatted(all.size(), judged));
        }
        if (!overview.zones().isEmpty()) {
            count(
                    answer,
                    all,
                    "not survive the loss of a node",
                    "does",
                    "do",
                    Result.FAIL,
                    Database::anyNode);
        }
        return answer;
    }

    private static void count(
            List<String> answer,
            List<Database> all,
            String what,
            String one,
            String many,
            Result result,
            Function<Database, Health> health) {
        long count = all.stream().filter(each -> health.apply(each).result() == result).count();
        if (count > 0) {
            answer.add(
                    "%d of %d %s %s %s."
                            .formatted(
                                    count,
                                    all.size(),
                                    all.size() == 1 ? "database" : "databases",
                                    count == 1 ? one : many,
                                    what));
        }
    }

    Html content() {
        List<String> answer = answer();
        return Html.all(
                Html.of("<h1>{}</h1>\n", answer.getFirst()),
                answer.size() == 1
                        ? Html.NONE
                        : Html.of(
                                "<p class=\"lead\">{}</p>\n",
                                String.join(" ", answer.subList(1, answer.size()))),
                databases().isEmpty() ? howToBegin() : grid(),
                notes());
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
                <tr><th scope="col" rowspan="2">Database</th><th scope="col" rowspan="2">Now</th>\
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
                Html.all(databases().stream().map(this::row)));
    }

    private Html row(Database database) {
        String url = Query.url("/database", "name", database.policy());
        List<Html> cells = new ArrayList<>();
        for (int i = 0; i < database.zones().size(); i++) {
            cells.add(
                    cell(
                            DatabaseView.losing(url, "zone", overview.zones().get(i)),
                            database.zones().get(i)));
        }
        int slash = database.policy().indexOf('/');
        return Html.of(
                """
                <tr><th scope="row"><a href="{}">{}</a><small>{}</small></th>\
                {}{}{}</tr>
                """,
                url,
                database.policy().substring(slash + 1),
                "%s, %d of %d run"
                        .formatted(
                                database.policy().substring(0, slash),
                                database.running(),
                                database.members().size()),
                cell(url, database.now()),
                Html.all(cells.stream()),
                cell(url, database.anyNode()));
    }

    private static Html cell(String url, Health health) {
        return Html.of("<td><a href=\"{}\">{}</a></td>", url, Cells.health(health));
    }

    private List<String> unjudged() {
        return overview.unknown().stream().filter(this::isShown).toList();
    }

    private Html notes() {
        return Html.all(
                note(
                        "Partly assumed",
                        "no policy covers them, and their pages say what is assumed",
                        databases().stream()
                                .filter(database -> database.preset().isPresent())
                                .map(Database::policy)
                                .toList()),
                note("Not judged", "neither a policy nor a preset covers them", unjudged()));
    }

    private static Html note(String what, String why, List<String> databases) {
        return databases.isEmpty()
                ? Html.NONE
                : Html.of(
                        "<p class=\"note\"><strong>{}</strong>, since {}: {}.</p>\n",
                        what,
                        why,
                        String.join(", ", databases));
    }
}

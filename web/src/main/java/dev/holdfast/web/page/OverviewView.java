package dev.holdfast.web.page;

import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.overview.Overview.Database;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The databases by zones.
 *
 * @param namespace only the databases of this one; empty for all
 * @param leftOut what the answer leaves out
 */
record OverviewView(Overview overview, String namespace, List<String> leftOut) {

    /** The script shows it; without one it would do nothing. */
    private static final Html FILTER =
            new Html(
                    "<p class=\"filter\" hidden><label>Filter <input id=\"filter\" type=\"search\" placeholder=\"name, namespace or answer\"></label> <span id=\"matches\" role=\"status\"></span></p>\n");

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
            return Stream.concat(Stream.of("No database was found."), leftOut.stream()).toList();
        }
        boolean hasZones = !overview.zones().isEmpty();
        List<String> answer = new ArrayList<>();
        failing(all, Database::now, "work now").ifPresent(answer::add);
        if (hasZones) {
            answer.addAll(doubts(all, Database::anyZone, "a zone"));
        } else {
            answer.add("No node has a zone label, so nothing is said about zones.");
        }
        if (answer.isEmpty()) {
            String judged = unjudged().isEmpty() ? "" : "judged ";
            answer.add(
                    all.size() == 1
                            ? "The " + judged + "database survives the loss of any one zone."
                            : "All %d %sdatabases survive the loss of any one zone."
                                    .formatted(all.size(), judged));
        }
        if (hasZones) {
            failing(all, Database::anyNode, "survive the loss of a node").ifPresent(answer::add);
        } else {
            answer.addAll(doubts(all, Database::anyNode, "a node"));
        }
        answer.addAll(leftOut);
        return answer;
    }

    /** How many databases do not survive a loss, and for how many that is unknown. */
    private static List<String> doubts(
            List<Database> all, Function<Database, DatabaseHealth> after, String lost) {
        List<String> doubts = new ArrayList<>();
        failing(all, after, "survive the loss of " + lost).ifPresent(doubts::add);
        long unknown = count(all, after, Result.UNKNOWN);
        if (unknown > 0) {
            doubts.add(
                    "It is unknown whether %s %s the loss of %s."
                            .formatted(
                                    share(unknown, all),
                                    unknown == 1 ? "survives" : "survive",
                                    lost));
        }
        return doubts;
    }

    private static Optional<String> failing(
            List<Database> all, Function<Database, DatabaseHealth> health, String infinitive) {
        long failing = count(all, health, Result.FAIL);
        if (failing == 0) {
            return Optional.empty();
        }
        String verb = failing == 1 ? "does" : "do";
        return Optional.of("%s %s not %s.".formatted(share(failing, all), verb, infinitive));
    }

    private static long count(
            List<Database> all, Function<Database, DatabaseHealth> health, Result result) {
        return all.stream().filter(each -> health.apply(each).result() == result).count();
    }

    private static String share(long count, List<Database> all) {
        return count + " of " + all.size() + (all.size() == 1 ? " database" : " databases");
    }

    /** Remote pods come first, and then the members of the databases that are worst off. */
    private Html map(ClusterView view, List<Locality.OfPod> replicated) {
        Stream<String> remote =
                replicated.stream()
                        .filter(each -> each.place().isAway())
                        .limit(PlacementMap.SMALL / 3)
                        .map(each -> each.pod().key());
        Stream<String> members =
                databases().stream()
                        .flatMap(database ->
                                database.members().stream()
                                        .map(member ->
                                                DatabaseName.of(database.policy()).namespace()
                                                        + "/"
                                                        + member.pod()));
        return new PlacementMap(
                        view,
                        Stream.of(
                                        remote,
                                        members,
                                        replicated.stream().map(each -> each.pod().key()))
                                .flatMap(keys -> keys)
                                .distinct()
                                .map(key -> MapPod.of(view, key)),
                        PlacementMap.SMALL)
                .html();
    }

    Html content(ClusterView view, Optional<Locality> locality) {
        List<String> answer = answer();
        return Html.all(
                Html.of("<h1>{}</h1>\n", answer.getFirst()),
                answer.size() == 1
                        ? Html.NONE
                        : Html.of(
                                "<p class=\"lead\">{}</p>\n",
                                String.join(" ", answer.subList(1, answer.size()))),
                map(view, locality.map(Locality::pods).orElse(List.of())),
                databases().size() > 1 ? FILTER : Html.NONE,
                databases().isEmpty() ? howToBegin() : grid(),
                notes(),
                locality.map(LocalityView::table).orElse(Html.NONE));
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
        DatabaseName name = DatabaseName.of(database.policy());
        String url = name.url();
        List<Html> cells = new ArrayList<>();
        for (int i = 0; i < database.zones().size(); i++) {
            cells.add(
                    cell(
                            name.url(SimulatedLoss.ofZone(overview.zones().get(i))),
                            database.zones().get(i)));
        }
        return Html.of(
                """
                <tr><th scope="row"><a href="{}">{}</a><small>{}</small></th>\
                {}{}{}</tr>
                """,
                url,
                name.name(),
                "%s, %d of %d run, evidence: %s, %s"
                        .formatted(
                                name.namespace(),
                                database.running(),
                                database.members().size(),
                                database.evidence(),
                                database.enforced() ? "enforced" : "not enforced"),
                cell(url, database.now()),
                Html.all(cells.stream()),
                cell(url, database.anyNode()));
    }

    private static Html cell(String url, DatabaseHealth health) {
        return Html.of("<td><a href=\"{}\">{}</a></td>", url, Cells.health(health));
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
                                                && database.evidence().compareTo(Evidence.DECLARED)
                                                        < 0)
                                .map(Database::policy)
                                .toList()),
                note("Not judged", "They have no policy, and presets are off", unjudged()));
    }

    private static Html note(String what, String why, List<String> databases) {
        return databases.isEmpty()
                ? Html.NONE
                : Html.of(
                        "<p class=\"note\"><strong>{}</strong>: {}. {}.</p>\n",
                        what,
                        String.join(", ", databases),
                        why);
    }
}

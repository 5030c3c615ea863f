package dev.holdfast.web.page;

import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.dryrun.why.WhyText;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One pod: its map, and on which nodes it may run. */
final class PodView {
    private PodView() {}

    /**
     * Returns the content of a pod's own page.
     *
     * @param remote what brings it to its data, if it is away from that
     */
    static Html page(ClusterView view, Why why, boolean atRisk, Optional<Locality> remote) {
        DatabaseName name = DatabaseName.of(why.pod());
        return Html.all(
                Html.of(
                        "<p class=\"path\"><a href=\"./\">Overview</a> / <a href=\"{}\">{}</a></p>\n<h1>{}</h1>\n",
                        name.namespaceUrl(),
                        name.namespace(),
                        name.name()),
                why(view, why, atRisk),
                remote.map(LocalityView::table).orElse(Html.NONE));
    }

    static Html why(ClusterView view, Why why, boolean atRisk) {
        return Html.all(
                Html.of(
                        "<h2>Where may {} run?</h2>\n<p>{}</p>\n",
                        why.pod(),
                        new WhyText(why).headline()),
                Html.all(
                        Stream.concat(
                                        why.attempt().sentences().stream(),
                                        new WhyText(why).preferences().stream())
                                .map(text -> Html.of("<p>{}</p>\n", text))),
                why.toDo().map(PodView::toDo).orElse(Html.NONE),
                PlacementMap.of(view, why, atRisk).html(),
                Html.table(
                        "Nodes for " + why.pod(),
                        List.of("Not on", "Because", "Code"),
                        why.refusals().stream()
                                .map(one ->
                                        Html.row(
                                                one.nodes(),
                                                one.because(),
                                                Runbooks.link(one.code())))),
                DatabaseView.notes(new WhyText(why).remarks()));
    }

    static Html toDo(ToDo toDo) {
        return Html.all(
                Html.of("<p class=\"todo\">To do: {}.</p>\n", Html.prose(toDo.text())),
                DatabaseView.commands(toDo.commands()));
    }
}

package dev.holdfast.web.page;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.locality.LocalityText;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import java.util.List;

/** The list of {@code holdfast locality}. */
final class LocalityView {
    private static final int MOST_ROWS = 100;

    private LocalityView() {}

    /**
     * @param namespace only this one; empty for all
     */
    static Html of(Questions cluster, String namespace) {
        ClusterView view = cluster.situation().view();
        // Only a namespace that exists may take room among the view's answers.
        return namespace.isEmpty() || view.hasPods(namespace)
                ? view.shared(
                        Html.class,
                        List.of(LocalityView.class, namespace),
                        () -> section(cluster, namespace))
                : Html.NONE;
    }

    private static Html section(Questions cluster, String namespace) {
        try {
            Locality answer = cluster.locality(namespace);
            return answer.pods().isEmpty() ? Html.NONE : table(answer);
        } catch (Unanswerable _) {
            // The page begins with what could not be read.
            return Html.NONE;
        }
    }

    private static Html table(Locality answer) {
        return Html.of(
                """
                <h2>Pods beside their volumes</h2>
                <p>{}</p>
                <div class="scroll" tabindex="0" role="region" aria-label="Pods and the copies of their volumes">
                <table>
                <thead><tr><th scope="col">Pod</th><th scope="col">Node</th><th scope="col">Copies</th>\
                <th scope="col">Locality</th><th scope="col">What helps</th></tr></thead>
                <tbody>
                {}</tbody>
                </table>
                </div>
                {}{}
                """,
                LocalityText.summary(answer),
                Html.all(
                        answer.pods().stream()
                                .limit(MOST_ROWS)
                                .map(LocalityText::cells)
                                .map(LocalityView::row)),
                answer.pods().size() > MOST_ROWS
                        ? step(
                                ToDo.of(
                                        "These are the first %d. This lists all:"
                                                .formatted(MOST_ROWS),
                                        "holdfast locality -A"))
                        : Html.NONE,
                Html.all(LocalityText.next(answer).stream().map(LocalityView::step)));
    }

    private static Html step(ToDo step) {
        return Html.of(
                "<p class=\"note\">{}{}</p>\n",
                step.text(),
                Html.all(
                        step.commands().stream()
                                .map(command -> Html.of("<br><code>{}</code>", command))));
    }

    private static Html row(List<String> cells) {
        return Html.of(
                "<tr><th scope=\"row\">{}</th>{}</tr>\n",
                cells.getFirst(),
                Html.all(cells.stream().skip(1).map(cell -> Html.of("<td>{}</td>", cell))));
    }
}

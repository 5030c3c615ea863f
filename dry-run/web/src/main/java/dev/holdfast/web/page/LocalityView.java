package dev.holdfast.web.page;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.locality.LocalityText;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The list of {@code holdfast locality}. */
final class LocalityView {
    private static final int MOST_ROWS = 100;

    private static final List<String> COLUMNS =
            List.of("Pod", "Node", "Copies", "Locality", "What helps");

    private LocalityView() {}

    /** Wraps an answer, because the view keeps values by their class. */
    private record Kept(Optional<Locality> answer) {}

    /**
     * Returns the list for one namespace, or for all if the name is empty. It is empty without such
     * pods.
     */
    static Optional<Locality> answer(Questions cluster, String namespace) {
        ClusterView view = cluster.situation().view();
        // Only a namespace that exists may take room among the view's answers.
        return namespace.isEmpty() || view.hasPods(namespace)
                ? view.shared(
                                Kept.class,
                                List.of(LocalityView.class, namespace),
                                () -> new Kept(ask(cluster, namespace)))
                        .answer
                : Optional.empty();
    }

    /** Returns the list for one pod, if it is away from its data. */
    static Optional<Locality> ofRemotePod(Questions cluster, String key) {
        try {
            return Optional.of(cluster.locality(key::equals, _ -> true))
                    .filter(answer -> answer.pods().stream().anyMatch(pod -> pod.place().isAway()));
        } catch (Unanswerable _) {
            return Optional.empty();
        }
    }

    private static Optional<Locality> ask(Questions cluster, String namespace) {
        try {
            return Optional.of(cluster.locality(namespace, MOST_ROWS))
                    .filter(answer -> !answer.pods().isEmpty());
        } catch (Unanswerable _) {
            // The page begins with what could not be read.
            return Optional.empty();
        }
    }

    static Html table(Locality answer) {
        return Html.all(
                Html.of(
                        "<h2>Local and remote pods</h2>\n<p>{}</p>\n",
                        LocalityText.summary(answer)),
                Html.of(
                        "<div class=\"locality\">\n{}</div>\n",
                        Html.table(
                                "Pods and the copies of their volumes",
                                COLUMNS,
                                answer.pods().stream()
                                        .limit(MOST_ROWS)
                                        .map(LocalityText::cells)
                                        .map(LocalityView::row))),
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
                "<tr><th scope=\"row\"><a href=\"{}\">{}</a></th>{}</tr>\n",
                MapPod.url(cells.getFirst()),
                cells.getFirst(),
                Html.all(
                        IntStream.range(1, cells.size())
                                .mapToObj(i ->
                                        Html.of(
                                                "<td data-column=\"{}\">{}</td>",
                                                COLUMNS.get(i),
                                                cells.get(i)))));
    }
}

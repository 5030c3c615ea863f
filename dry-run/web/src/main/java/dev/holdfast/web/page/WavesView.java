package dev.holdfast.web.page;

import dev.holdfast.dryrun.waves.WaveBlocker;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.dryrun.waves.WavesText;
import dev.holdfast.status.Wording;
import dev.holdfast.web.snapshot.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Which nodes may be down together, and which cannot go.
 *
 * @param found absent while the first waves are sought
 * @param shown the cluster of the rest of the page
 * @param replace whether the nodes are replaced
 */
record WavesView(Optional<WavesCache.Found> found, Snapshot shown, boolean replace) {
    /** More nodes of a wave are folded away. */
    private static final int NODES = 30;

    /** More texts of one kind are folded away. */
    private static final int TEXTS = 3;

    Html content() {
        return Html.of(
                """
                <section aria-labelledby="waves">
                <div class="heading"><h2 id="waves">Waves</h2>\
                <nav aria-label="What happens to the nodes">{}{}</nav></div>
                {}</section>
                """,
                Layout.link("./nodes", "Nodes restart", !replace),
                Layout.link("./nodes?replace=true", "Nodes are replaced", replace),
                found.map(this::answer)
                        .orElse(
                                new Html(
                                        "<p class=\"lead\">Holdfast is still looking for the waves. This page reloads by itself.</p>\n")));
    }

    private Html answer(WavesCache.Found found) {
        Waves waves = found.waves();
        return Html.all(
                Html.of("<p class=\"answer\">{}</p>\n", WavesText.headline(waves)),
                Html.all(waves.unknown().stream().map(cause -> paragraph("lead", cause + "."))),
                found.isOf(shown)
                        ? Html.NONE
                        : paragraph(
                                "lead",
                                "These waves are for the cluster as of %s. Holdfast is computing new ones."
                                        .formatted(found.snapshot().time())),
                blocked(waves),
                WavesText.tentative(waves).map(text -> paragraph("lead", text)).orElse(Html.NONE),
                waves.found().isEmpty()
                        ? Html.NONE
                        : Html.of(
                                "<ol class=\"waves\">\n{}</ol>\n",
                                Html.all(
                                        IntStream.range(0, waves.found().size())
                                                .mapToObj(i -> wave(i + 1, waves.found().get(i))))),
                WavesText.slower(waves).map(text -> paragraph("todo", text)).orElse(Html.NONE),
                some("note", waves.notes()));
    }

    private static Html blocked(Waves waves) {
        return Html.all(
                WavesText.blocked(waves).stream()
                        .map(alike ->
                                Html.of(
                                        "<div class=\"blocked\"><h3>{}</h3>\n{}</div>\n",
                                        alike.title(),
                                        why(alike.why()))));
    }

    private static Html why(WaveBlocker why) {
        return Html.all(
                some("why", why.reasons()),
                some("why", why.remedies().stream().map(it -> "To do: " + it.text()).toList()));
    }

    private Html wave(int number, Waves.Wave wave) {
        List<String> warnings = wave.warnings().stream().map(it -> "But " + it + ".").toList();
        Html nodes = paragraph("names", String.join(" ", wave.nodes()));
        return Html.of(
                "<li><div class=\"wave\"><h3>{}</h3>\n{}{}{}{}</div>\n{}</li>\n",
                WavesText.title(number, wave),
                wave.nodes().size() > NODES ? folded("The nodes", nodes) : nodes,
                pods("Leaders", wave.leaders()),
                pods("Pods that stay Pending during the wave", wave.waiting()),
                // These say which data is deleted.
                replace ? paragraphs("why", warnings) : some("why", warnings),
                WavesText.border(number, wave)
                        .map(text -> paragraph("border", text))
                        .orElse(Html.NONE));
    }

    private static Html pods(String what, List<String> pods) {
        return pods.isEmpty() ? Html.NONE : paragraph("why", what + ": " + Wording.names(pods));
    }

    private static Html some(String style, List<String> texts) {
        int open = Math.min(texts.size(), TEXTS);
        return Html.all(
                paragraphs(style, texts.subList(0, open)),
                open == texts.size()
                        ? Html.NONE
                        : folded(
                                (texts.size() - open) + " more",
                                paragraphs(style, texts.subList(open, texts.size()))));
    }

    private static Html paragraphs(String style, List<String> texts) {
        return Html.all(texts.stream().map(text -> paragraph(style, text)));
    }

    private static Html paragraph(String style, String text) {
        return Html.of("<p class=\"{}\">{}</p>\n", style, Html.prose(text));
    }

    private static Html folded(String summary, Html content) {
        return Html.of("<details><summary>{}</summary>\n{}</details>\n", summary, content);
    }
}

package dev.holdfast.web.page;

import dev.holdfast.policy.document.Printable;
import dev.holdfast.status.Wording;
import dev.holdfast.web.page.MapPod.Shape;
import dev.holdfast.web.page.PlacementMap.Box;
import dev.holdfast.web.page.PlacementMap.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws a {@link PlacementMap} as SVG, in pixels. Colours come from the style sheet. The server
 * cannot measure text, so it cuts labels by their number of characters, and each has its whole text
 * as a tooltip. For one drawing.
 */
final class MapDrawing {
    private static final int WIDTH = 276;

    /** The room between columns and above them, where the lines run. */
    private static final int GUTTER = 24;

    private static final int PADDING = 8;
    private static final int HEADING = 34;
    private static final int ROW = 26;
    private static final int NOTE_LINE = 16;
    private static final int PILL = 148;
    private static final int ICON = 17;
    private static final int CHARACTER = 7;
    private static final int MAX_ICONS = 4;
    private static final int LABEL_LENGTH = 19;
    private static final int LINE_LENGTH = 33;

    /** As many as the style sheet has. */
    private static final int COLOURS = 8;

    private final List<MapPod> pods;
    private final int perRow;
    private final Map<String, Integer> colours = new HashMap<>();

    /** Where each row was drawn, by the key of its pod and the name of its node. */
    private final Map<List<String>, Anchor> anchors = new HashMap<>();

    /** The left edge of a row's column, and the middle of the row. */
    private record Anchor(int x, int y) {}

    /**
     * @param perRow how many columns stand side by side
     */
    MapDrawing(List<MapPod> pods, int perRow) {
        this.pods = pods;
        this.perRow = perRow;
        pods.forEach(this::colour);
    }

    Html of(List<Column> columns, String screen) {
        List<Html> parts = new ArrayList<>();
        int y = GUTTER;
        for (List<Column> row : columns.stream().gather(Gatherers.windowFixed(perRow)).toList()) {
            int height = row.stream().mapToInt(MapDrawing::height).max().orElseThrow();
            for (int i = 0; i < row.size(); i++) {
                parts.add(column(row.get(i), 1 + i * (WIDTH + GUTTER), y, height));
            }
            y += height + PADDING;
        }
        pods.forEach(pod -> parts.add(line(pod)));
        int width = perRow * (WIDTH + GUTTER);
        return Html.of(
                "<svg class=\"{}\" role=\"group\" aria-label=\"Map of pods and copies\" width=\"{}\" viewBox=\"0 0 {} {}\">\n{}</svg>\n",
                screen,
                width,
                width,
                y,
                Html.all(parts.stream()));
    }

    private static int height(Column column) {
        return HEADING
                + column.boxes().stream().mapToInt(box -> height(box) + PADDING).sum()
                + (column.folded() > 0 ? ROW : 0);
    }

    private static int height(Box box) {
        return headHeight(box) + ROW * box.pods().size() + PADDING / 2;
    }

    private static int headHeight(Box box) {
        return (box.node().isEmpty() ? PADDING / 2 : ROW) + NOTE_LINE * noteLines(box).size();
    }

    private static List<String> noteLines(Box box) {
        return box.note().isEmpty()
                ? List.of()
                : Printable.wrapped(Printable.escape(box.note()), LINE_LENGTH);
    }

    private Html column(Column column, int x, int top, int height) {
        List<Html> parts = new ArrayList<>();
        parts.add(rectangle("frame", x, top, WIDTH, height));
        parts.add(
                text(
                        "title",
                        x + 2 * PADDING,
                        top + HEADING / 2,
                        column.title(),
                        column.link().isPresent() ? LABEL_LENGTH - 2 : LINE_LENGTH - 4));
        column.link()
                .ifPresent(link ->
                        parts.add(
                                Html.of(
                                        "<a href=\"{}\">{}</a>",
                                        link.url(),
                                        text(
                                                "link",
                                                x + WIDTH - PADDING,
                                                top + HEADING / 2,
                                                link.text(),
                                                LABEL_LENGTH))));
        int y = top + HEADING;
        for (Box box : column.boxes()) {
            parts.add(box(box, x, y));
            y += height(box) + PADDING;
        }
        if (column.folded() > 0) {
            parts.add(
                    text(
                            "remark",
                            x + 2 * PADDING,
                            y + PADDING,
                            Wording.count(
                                    column.folded(),
                                    column.boxes().isEmpty() ? "node" : "more node"),
                            LINE_LENGTH));
        }
        return Html.of(
                "<g class=\"column{}\">{}</g>\n",
                column.lost() ? " gone" : "",
                Html.all(parts.stream()));
    }

    private Html box(Box box, int columnX, int top) {
        int x = columnX + 2 * PADDING;
        List<Html> parts = new ArrayList<>();
        if (!box.node().isEmpty()) {
            parts.add(rectangle("box", columnX + PADDING, top, WIDTH - 2 * PADDING, height(box)));
            parts.add(text("name", x, top + ROW / 2 + 2, "node " + box.node(), LINE_LENGTH));
        }
        List<String> note = noteLines(box);
        for (int i = 0; i < note.size(); i++) {
            parts.add(
                    text(
                            "remark",
                            x,
                            top + ROW + i * NOTE_LINE + NOTE_LINE / 3,
                            note.get(i),
                            LINE_LENGTH));
        }
        int y = top + headHeight(box) + ROW / 2;
        for (MapPod pod : box.pods()) {
            anchors.put(List.of(pod.key(), box.node()), new Anchor(columnX, y));
            parts.add(
                    pod.node().orElse("").equals(box.node())
                            ? podRow(pod, x, y)
                            : copyRow(pod, box.node(), x, y));
            y += ROW;
        }
        return Html.of(
                "<g class=\"node{}\" data-node=\"{}\">{}</g>\n",
                box.lost() ? " gone" : "",
                box.node(),
                Html.all(parts.stream()));
    }

    private Html podRow(MapPod pod, int x, int y) {
        List<Shape> copies = pod.copiesOn(pod.node().orElse(""));
        boolean changed = !pod.change().isEmpty();
        int after = x + PILL + PADDING;
        Html pill =
                Html.all(
                        rectangle("pill", x, y - ROW / 2 + 2, PILL, ROW - 4),
                        text("label", x + 6, y, label(pod), LABEL_LENGTH));
        String remark =
                changed
                        ? pod.change()
                        : pod.remark().isEmpty() && copies.equals(List.of(Shape.current))
                                ? "local copy"
                                : pod.remark();
        return Html.of(
                "<g class=\"c{}{}\" data-pod=\"{}\">{}{}{}</g>",
                colour(pod),
                changed ? " changed" : "",
                pod.key(),
                changed
                        ? pill
                        : Html.of(
                                "<a href=\"{}\" tabindex=\"-1\">{}</a>",
                                MapPod.url(pod.key()),
                                pill),
                icons(pod, copies, after, y),
                text(
                        changed || pod.nearestCopy().isPresent() ? "mark" : "remark",
                        after + width(copies),
                        y,
                        remark,
                        LABEL_LENGTH));
    }

    private Html copyRow(MapPod pod, String node, int x, int y) {
        List<Shape> copies = pod.copiesOn(node);
        Shape worst = Collections.max(copies);
        return Html.of(
                "<g class=\"c{}\">{}{}</g>",
                colour(pod),
                icons(pod, copies, x, y),
                text(
                        "copy",
                        x + width(copies) + 2,
                        y,
                        (worst == Shape.current ? "" : worst + " ") + "copy of " + label(pod),
                        LINE_LENGTH - 2 * Math.min(MAX_ICONS, copies.size())));
    }

    /** The namespace is named only where it tells two pods apart. */
    private String label(MapPod pod) {
        return pods.stream().filter(other -> other.name().equals(pod.name())).count() > 1
                ? pod.key()
                : pod.name();
    }

    /**
     * Colours are few, so the pods of a namespace share one if they have no copy on another node.
     */
    private int colour(MapPod pod) {
        boolean alone = pod.copiesOn(pod.node().orElse("")).size() == pod.copies().size();
        return colours.computeIfAbsent(
                alone ? DatabaseName.of(pod.key()).namespace() : pod.key(),
                _ -> colours.size() % COLOURS);
    }

    private static int width(List<Shape> copies) {
        return ICON * Math.min(MAX_ICONS, copies.size());
    }

    private static Html icons(MapPod pod, List<Shape> copies, int x, int y) {
        List<Shape> worstFirst =
                copies.stream().sorted(Comparator.reverseOrder()).limit(MAX_ICONS).toList();
        return Html.all(
                IntStream.range(0, worstFirst.size())
                        .mapToObj(i ->
                                Html.of(
                                        "<g data-copy=\"{}\">{}</g>",
                                        pod.key(),
                                        icon(worstFirst.get(i), x + i * ICON, y))));
    }

    /** Draws a disc, a triangle or a diamond, 13 pixels wide. */
    private static Html icon(Shape shape, int x, int y) {
        String path =
                switch (shape) {
                    case current -> "a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0 -13 0";
                    case stale -> "m0 5h13l-6.5 -11z";
                    case unknown -> "l6.5 -6.5l6.5 6.5l-6.5 6.5z";
                };
        return Html.of("<path class=\"is-{}\" d=\"M{} {}{}\"/>", shape, x, y, path);
    }

    /**
     * Joins a remote pod with its nearest copy. The line stays in the gutters, so it crosses no
     * text.
     */
    private Html line(MapPod pod) {
        @Nullable Anchor from = anchors.get(List.of(pod.key(), pod.node().orElse("")));
        @Nullable Anchor to =
                pod.nearestCopy().map(node -> anchors.get(List.of(pod.key(), node))).orElse(null);
        if (from == null || to == null) {
            return Html.NONE;
        }
        int lane = 4 + 4 * ((pods.indexOf(pod) + 2) % 5);
        int afterLabel =
                to.x
                        + 3 * PADDING
                        + width(pod.copiesOn(pod.nearestCopy().orElseThrow()))
                        + CHARACTER * ("copy of " + label(pod)).length();
        int out = gutter(from, to) + lane;
        int in = gutter(to, from) + lane;
        return Html.of(
                "<path class=\"remote c{}\" d=\"M{} {}H{}{}V{}H{}\"/>\n",
                colour(pod),
                edge(from, to),
                from.y,
                out,
                out == in ? "" : "V" + lane + "H" + in,
                to.y,
                from.x < to.x ? edge(to, from) : Math.min(edge(to, from), afterLabel));
    }

    private static int gutter(Anchor row, Anchor towards) {
        return towards.x < row.x ? row.x - GUTTER : row.x + WIDTH;
    }

    private static int edge(Anchor row, Anchor towards) {
        return towards.x < row.x ? row.x + 2 * PADDING : row.x + WIDTH - 2 * PADDING;
    }

    static Html legend() {
        return Html.all(
                key(rectangle("pill", 0, 2, 22, 12), "pod"),
                Html.all(
                        Stream.of(Shape.values())
                                .map(shape ->
                                        key(
                                                icon(shape, 8, 8),
                                                shape
                                                        + (shape == Shape.current
                                                                ? " copy of its volume"
                                                                : " copy")))),
                key(
                        new Html("<path class=\"remote\" d=\"M0 8H22\"/>"),
                        "the pod reads over the network"));
    }

    private static Html key(Html shape, String meaning) {
        return Html.of(
                "<span><svg width=\"24\" height=\"16\" aria-hidden=\"true\">{}</svg> {}</span>",
                shape,
                meaning);
    }

    private static Html rectangle(String style, int x, int y, int width, int height) {
        return Html.of(
                "<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"6\"/>",
                style,
                x,
                y,
                width,
                height);
    }

    /** Cuts a long text in its middle, because names differ at both ends. */
    private static Html text(String style, int x, int y, String text, int length) {
        String whole = Printable.escape(text);
        Html content =
                whole.length() <= length
                        ? Html.of("{}", whole)
                        : Html.of(
                                "<title>{}</title>{}\u2026{}",
                                whole,
                                whole.substring(0, length - 1 - length / 3),
                                whole.substring(whole.length() - length / 3));
        return Html.of("<text class=\"{}\" x=\"{}\" y=\"{}\">{}</text>", style, x, y, content);
    }
}

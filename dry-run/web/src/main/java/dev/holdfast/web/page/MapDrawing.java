package dev.holdfast.web.page;

import dev.holdfast.policy.document.Printable;
import dev.holdfast.web.page.MapPod.CopyOn;
import dev.holdfast.web.page.MapPod.Shape;
import dev.holdfast.web.page.MapPod.State;
import dev.holdfast.web.page.PlacementMap.Box;
import dev.holdfast.web.page.PlacementMap.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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

    private final List<MapPod> pods;
    private final Set<String> ambiguous;
    private final int perRow;
    private final Map<String, String> podNames;

    /** Where each row was drawn, by the key of its pod and the name of its node. */
    private final Map<List<String>, Anchor> anchors = new HashMap<>();

    /** The left edge of a row's column, and the middle of the row. */
    private record Anchor(int x, int y) {}

    /**
     * @param ambiguous the names that pods of several namespaces have
     * @param perRow how many columns stand side by side
     */
    MapDrawing(List<MapPod> pods, Set<String> ambiguous, int perRow) {
        this.ambiguous = ambiguous;
        this.pods = pods;
        this.perRow = perRow;
        this.podNames = ShortNames.of(pods.stream().map(this::fullName).toList(), LABEL_LENGTH);
    }

    Html of(List<Column> columns, String screen) {
        List<Html> parts = new ArrayList<>();
        int y = GUTTER;
        Map<String, String> nodeNames =
                ShortNames.of(
                        columns.stream()
                                .flatMap(column -> column.boxes().stream())
                                .map(Box::node)
                                .toList(),
                        LINE_LENGTH - 7);
        for (List<Column> row : columns.stream().gather(Gatherers.windowFixed(perRow)).toList()) {
            int height = row.stream().mapToInt(MapDrawing::height).max().orElseThrow();
            for (int i = 0; i < row.size(); i++) {
                parts.add(column(row.get(i), 1 + i * (WIDTH + GUTTER), y, height, nodeNames));
            }
            y += height + PADDING;
        }
        // Two lines could cross, so with more the script shows that of the pod under the pointer.
        boolean one = pods.stream().filter(pod -> pod.nearestCopy().isPresent()).count() == 1;
        pods.forEach(pod -> parts.add(line(pod, one)));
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
                + foldedHeight(column);
    }

    private static int foldedHeight(Column column) {
        return column.folded().isEmpty() ? 0 : PADDING / 2 + NOTE_LINE * column.folded().size();
    }

    private static int height(Box box) {
        return headHeight(box)
                + ROW * box.pods().size()
                + NOTE_LINE * box.folded().size()
                + PADDING / 2;
    }

    private static int headHeight(Box box) {
        return (box.node().isEmpty() ? PADDING / 2 : ROW) + NOTE_LINE * noteLines(box).size();
    }

    private static List<String> noteLines(Box box) {
        return box.note().isEmpty()
                ? List.of()
                : Printable.wrapped(Printable.escape(box.note()), LINE_LENGTH);
    }

    private Html column(Column column, int x, int top, int height, Map<String, String> nodeNames) {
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
        parts.add(remarks(column.folded(), x + 2 * PADDING, y + PADDING / 2));
        y += foldedHeight(column);
        for (Box box : column.boxes()) {
            parts.add(box(box, nodeNames.getOrDefault(box.node(), ""), x, y));
            y += height(box) + PADDING;
        }

        return Html.of(
                "<g class=\"column{}\">{}</g>\n",
                column.lost() ? " gone" : "",
                Html.all(parts.stream()));
    }

    private static Html remarks(List<String> lines, int x, int y) {
        return Html.all(
                IntStream.range(0, lines.size())
                        .mapToObj(i ->
                                text(
                                        "remark",
                                        x,
                                        y + i * NOTE_LINE,
                                        lines.get(i),
                                        LINE_LENGTH + 4)));
    }

    private Html box(Box box, String name, int columnX, int top) {
        int x = columnX + 2 * PADDING;
        List<Html> parts = new ArrayList<>();
        if (!box.node().isEmpty()) {
            parts.add(rectangle("box", columnX + PADDING, top, WIDTH - 2 * PADDING, height(box)));
            parts.add(
                    link(
                            NodeView.url(box.node()),
                            text(
                                    "name",
                                    x,
                                    top + ROW / 2 + 2,
                                    "node " + name,
                                    "node " + box.node())));
        }
        parts.add(remarks(noteLines(box), x, top + ROW + NOTE_LINE / 3));
        int y = top + headHeight(box) + ROW / 2;
        for (MapPod pod : box.pods()) {
            anchors.put(List.of(pod.key(), box.node()), new Anchor(columnX, y));
            parts.add(
                    pod.node().orElse("").equals(box.node())
                            ? podRow(pod, x, y)
                            : copyRow(pod, box.node(), x, y));
            y += ROW;
        }
        parts.add(
                Html.of(
                        "<g class=\"folded\">{}</g>",
                        remarks(box.folded(), x, y - ROW / 2 + NOTE_LINE / 2)));
        return Html.of(
                "<g class=\"node{}\" data-node=\"{}\">{}</g>\n",
                box.look().style,
                box.node(),
                Html.all(parts.stream()));
    }

    private static Html link(String url, Html content) {
        return Html.of("<a href=\"{}\" tabindex=\"-1\">{}</a>", url, content);
    }

    private Html podRow(MapPod pod, int x, int y) {
        List<CopyOn> copies = pod.copiesOn(pod.node().orElse(""));
        int after = x + PILL + PADDING;
        Html pill =
                Html.all(
                        rectangle("pill", x, y - ROW / 2 + 2, PILL, ROW - 4),
                        text("label", x + 6, y, label(pod), pod.key()));
        return Html.of(
                "<g class=\"pod-{}\" data-pod=\"{}\" data-of=\"{}\">{}{}{}</g>",
                pod.state(),
                pod.key(),
                pod.key(),
                pod.state() == State.changed ? pill : link(MapPod.url(pod.key()), pill),
                icons(pod, copies, after, y),
                text(
                        pod.state().needsAttention() ? "mark" : "remark",
                        after + width(copies),
                        y,
                        pod.remark(),
                        LABEL_LENGTH));
    }

    private Html copyRow(MapPod pod, String node, int x, int y) {
        List<CopyOn> copies = pod.copiesOn(node);
        return Html.of(
                "<g data-of=\"{}\">{}{}</g>",
                pod.key(),
                icons(pod, copies, x, y),
                text(
                        "copy",
                        x + width(copies) + 2,
                        y,
                        copyLabel(pod, node),
                        "copy of " + pod.key()));
    }

    private String copyLabel(MapPod pod, String node) {
        CopyOn worst = Collections.max(pod.copiesOn(node), Comparator.comparing(CopyOn::shape));
        String owner =
                worst.sharedClaim()
                        .map(claim -> ShortNames.cut(claim, LABEL_LENGTH))
                        .orElse(label(pod));
        String whole =
                (worst.shape() == Shape.current ? "" : worst.shape() + " ") + "copy of " + owner;
        return whole.length() <= LINE_LENGTH ? whole : worst.shape() + ": " + owner;
    }

    /** The namespace is named only where it tells two pods apart. */
    private String fullName(MapPod pod) {
        return ambiguous.contains(pod.name()) ? pod.key() : pod.name();
    }

    private String label(MapPod pod) {
        return podNames.getOrDefault(fullName(pod), pod.key());
    }

    private static int width(List<CopyOn> copies) {
        return ICON * Math.min(MAX_ICONS, copies.size());
    }

    private static Html icons(MapPod pod, List<CopyOn> copies, int x, int y) {
        List<Shape> worstFirst =
                copies.stream()
                        .map(CopyOn::shape)
                        .sorted(Comparator.reverseOrder())
                        .limit(MAX_ICONS)
                        .toList();
        return Html.all(
                IntStream.range(0, worstFirst.size())
                        .mapToObj(i ->
                                Html.of(
                                        "<g data-copy=\"{}\">{}</g>",
                                        pod.key(),
                                        icon(worstFirst.get(i), x + i * ICON, y))));
    }

    /** Draws a disc, a ring, a triangle or a diamond, 13 pixels wide. */
    private static Html icon(Shape shape, int x, int y) {
        String path =
                switch (shape) {
                    case current, rebuilding -> "a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0 -13 0";
                    case stale -> "m0 5h13l-6.5 -11z";
                    case unknown -> "l6.5 -6.5l6.5 6.5l-6.5 6.5z";
                };
        return Html.of("<path class=\"is-{}\" d=\"M{} {}{}\"/>", shape, x, y, path);
    }

    /**
     * Joins a remote pod with its nearest copy. The line stays in the gutters, so it crosses no
     * text.
     */
    private Html line(MapPod pod, boolean always) {
        @Nullable Anchor from = anchors.get(List.of(pod.key(), pod.node().orElse("")));
        @Nullable Anchor to =
                pod.nearestCopy().map(node -> anchors.get(List.of(pod.key(), node))).orElse(null);
        if (from == null || to == null) {
            return Html.NONE;
        }
        int lane = GUTTER / 2;
        int afterLabel =
                to.x
                        + 3 * PADDING
                        + width(pod.copiesOn(pod.nearestCopy().orElseThrow()))
                        + CHARACTER * copyLabel(pod, pod.nearestCopy().orElseThrow()).length();
        int out = gutter(from, to) + lane;
        int in = gutter(to, from) + lane;
        return Html.of(
                "<path class=\"remote{}\" data-of=\"{}\" d=\"M{} {}H{}{}V{}H{}\"/>\n",
                always ? "" : " on-demand",
                pod.key(),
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

    /** Explains the colours and the shapes that some pods have. */
    static Html legend(List<MapPod> pods) {
        return Html.all(
                Html.all(
                        pods.stream()
                                .map(MapPod::state)
                                .distinct()
                                .sorted()
                                .map(state ->
                                        key(
                                                Html.of(
                                                        "<g class=\"pod-{}\">{}</g>",
                                                        state,
                                                        rectangle("pill", 0, 2, 22, 12)),
                                                state.meaning))),
                Html.all(
                        pods.stream()
                                .flatMap(pod -> pod.copies().stream())
                                .map(CopyOn::shape)
                                .distinct()
                                .sorted()
                                .map(shape -> key(icon(shape, 8, 8), shape + " copy"))),
                pods.stream().noneMatch(pod -> pod.nearestCopy().isPresent())
                        ? Html.NONE
                        : key(
                                new Html("<path class=\"remote\" d=\"M0 8H22\"/>"),
                                "to its nearest copy; point at a pod to see it"));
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

    private static Html text(String style, int x, int y, String text, int length) {
        return text(style, x, y, ShortNames.cut(text, length), text);
    }

    /** A text that is cut has the whole as its tooltip. */
    private static Html text(String style, int x, int y, String shown, String whole) {
        return Html.of(
                "<text class=\"{}\" x=\"{}\" y=\"{}\">{}{}</text>",
                style,
                x,
                y,
                shown.contains("\u2026")
                        ? Html.of("<title>{}</title>", Printable.escape(whole))
                        : Html.NONE,
                escaped(shown));
    }

    /** The escape would also spell out the sign of the cut. */
    private static String escaped(String shown) {
        return Stream.of(shown.split("\u2026", -1))
                .map(Printable::escape)
                .collect(Collectors.joining("\u2026"));
    }
}

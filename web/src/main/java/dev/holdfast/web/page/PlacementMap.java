package dev.holdfast.web.page;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.why.Why;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.policy.Domain;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses what a map shows: some pods, their nodes by zone, and a count of the other nodes. {@link
 * MapDrawing} draws it. For one thread.
 */
final class PlacementMap {
    /** The most pods and nodes on the overview, where a table must follow soon. */
    static final int SMALL = 18;

    /** The most pods and nodes on any other map. */
    static final int LARGE = 48;

    /** Up to this size, a cluster's empty nodes are drawn, too. */
    private static final int UNFOLDED = 12;

    private static final int COLUMNS = 4;

    private final ClusterView view;
    private final int limit;
    private final List<MapPod> pods = new ArrayList<>();
    private final Set<String> shown = new TreeSet<>();
    private final Map<String, String> notes = new HashMap<>();
    private boolean morePods;
    private Predicate<NodeState> lost = _ -> false;
    private Function<String, Optional<Link>> zoneLinks = _ -> Optional.empty();

    /** A link in the heading of a zone. */
    record Link(String text, String url) {}

    /** A node. The box of the pods without a node has no name. */
    record Box(String node, String note, boolean lost, List<MapPod> pods) {}

    /**
     * A zone, or a part of a cluster's only zone. It has so many further nodes that are {@code
     * folded}.
     */
    record Column(String title, Optional<Link> link, boolean lost, List<Box> boxes, int folded) {}

    /**
     * @param candidates the most important first
     */
    PlacementMap(ClusterView view, Stream<MapPod> candidates, int limit) {
        this.view = view;
        this.limit = limit;
        for (MapPod pod : candidates.limit(limit + 1L).toList()) {
            morePods |=
                    pods.size() == limit
                            || (!pods.isEmpty()
                                    && Stream.concat(shown.stream(), pod.nodes()).distinct().count()
                                            > limit);
            if (!morePods) {
                pods.add(pod);
                pod.nodes().limit(limit).forEach(shown::add);
            }
        }
        if (view.nodeCount() <= UNFOLDED) {
            view.nodes().forEach(node -> shown.add(node.name()));
        }
    }

    /**
     * Returns the map of one pod. Each node shows its score for a pending pod, or why it is
     * refused.
     */
    static PlacementMap of(ClusterView view, Why why) {
        PlacementMap map = new PlacementMap(view, Stream.of(MapPod.of(view, why.pod())), LARGE);
        if (why.runsOn().isEmpty()) {
            Set<List<String>> kinds = new HashSet<>();
            for (Why.OfNode node :
                    why.nodes().stream()
                            .sorted(
                                    Comparator.comparingInt(
                                            each -> each.allowed() ? -1 - each.score() : 0))
                            .toList()) {
                String note =
                        node.allowed()
                                ? "score " + node.score()
                                : node.reasons().stream()
                                        .findFirst()
                                        .map(Reason::message)
                                        .or(() -> node.obstacle().map(Obstacle::message))
                                        .orElse("refused");
                map.notes.put(node.name(), note);
                // A large cluster shows one node of each zone for each answer.
                if (map.shown.size() < LARGE
                        && (view.nodeCount() <= LARGE
                                || kinds.add(
                                        List.of(
                                                zoneOf(requireNonNull(view.node(node.name()))),
                                                note)))) {
                    map.shown.add(node.name());
                }
            }
        }
        return map;
    }

    /** Greys out some nodes, and says why on each. */
    PlacementMap without(Predicate<NodeState> gone, String why) {
        lost = lost.or(gone);
        List<String> names = view.nodes().stream().filter(gone).map(NodeState::name).toList();
        names.forEach(node -> notes.put(node, why));
        names.stream().limit(shown.size() < limit ? 1 : 0).forEach(shown::add);
        return this;
    }

    PlacementMap withZoneLinks(Function<String, Link> link) {
        zoneLinks = zone -> zone.isEmpty() ? Optional.empty() : Optional.of(link.apply(zone));
        return this;
    }

    static String zoneOf(NodeState node) {
        return node.labels().getOrDefault(Domain.ZONE.key(), "");
    }

    /**
     * Returns the map twice, for wide and for narrow screens, with its legend. The style sheet
     * shows one.
     */
    Html html() {
        List<Column> columns = columns();
        if (pods.isEmpty()) {
            return Html.NONE;
        }
        String cut = morePods ? "Only the first %d pods are drawn. ".formatted(pods.size()) : "";
        return Html.of(
                """
                <figure class="map">
                {}{}<figcaption>{}{}</figcaption>
                </figure>
                """,
                new MapDrawing(pods, Math.min(COLUMNS, columns.size())).of(columns, "wide"),
                new MapDrawing(pods, 1).of(columns, "narrow"),
                MapDrawing.legend(),
                morePods || shown.size() < view.nodeCount()
                        ? Html.of(
                                "<span>{}This map shows at most {} pods and {} of the {} nodes.</span>",
                                cut,
                                limit,
                                Math.min(limit, view.nodeCount()),
                                view.nodeCount())
                        : Html.NONE);
    }

    private List<Column> columns() {
        Map<String, List<NodeState>> zones =
                view.nodes().stream()
                        .collect(
                                Collectors.groupingBy(
                                        PlacementMap::zoneOf, TreeMap::new, Collectors.toList()));
        List<Column> columns = new ArrayList<>();
        zones.forEach((zone, nodes) -> {
            List<Box> boxes =
                    nodes.stream()
                            .filter(node -> shown.contains(node.name()))
                            .map(this::box)
                            .toList();
            Column whole =
                    new Column(
                            zone.isEmpty() ? "Nodes without a zone" : "Zone " + zone,
                            zoneLinks.apply(zone),
                            nodes.stream().allMatch(lost),
                            boxes,
                            nodes.size() - boxes.size());
            if (zones.size() == 1 && boxes.size() > 1) {
                columns.addAll(sideBySide(whole));
            } else if (!boxes.isEmpty() || zones.size() <= COLUMNS) {
                columns.add(whole);
            }
        });
        List<Box> outside =
                shown.stream()
                        .filter(name -> view.node(name) == null)
                        .map(name -> new Box(name, "", false, podsOn(name)))
                        .toList();
        if (!outside.isEmpty()) {
            columns.add(new Column("Not in the cluster", Optional.empty(), false, outside, 0));
        }
        List<MapPod> pending = pods.stream().filter(pod -> pod.node().isEmpty()).toList();
        if (!pending.isEmpty()) {
            columns.add(
                    new Column(
                            "Pending",
                            Optional.empty(),
                            false,
                            List.of(new Box("", "", false, pending)),
                            0));
        }
        return columns;
    }

    /** A cluster's only zone would be one long column. */
    private static List<Column> sideBySide(Column zone) {
        List<List<Box>> parts =
                zone.boxes.stream()
                        .gather(Gatherers.windowFixed(Math.ceilDiv(zone.boxes.size(), COLUMNS - 1)))
                        .toList();
        return IntStream.range(0, parts.size())
                .mapToObj(i ->
                        new Column(
                                i == 0 ? zone.title : "",
                                zone.link.filter(_ -> i == 0),
                                zone.lost,
                                parts.get(i),
                                i == parts.size() - 1 ? zone.folded : 0))
                .toList();
    }

    private Box box(NodeState node) {
        String condition = !node.ready() ? "not Ready" : node.schedulable() ? "" : "cordoned";
        return new Box(
                node.name(),
                notes.getOrDefault(node.name(), condition),
                lost.test(node) || !node.ready(),
                podsOn(node.name()));
    }

    /** Returns the pods that run on a node, and then those with only a copy there. */
    private List<MapPod> podsOn(String node) {
        return pods.stream()
                .filter(pod -> pod.nodes().anyMatch(node::equals))
                .sorted(Comparator.comparing(pod -> !pod.node().equals(Optional.of(node))))
                .toList();
    }
}

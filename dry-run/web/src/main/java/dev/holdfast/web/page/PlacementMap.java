package dev.holdfast.web.page;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.why.Why;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.policy.Domain;
import dev.holdfast.reason.Reason;
import dev.holdfast.status.Wording;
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
    private final Set<String> allowed = new HashSet<>();

    /** The pods that are only counted. */
    private final List<MapPod> folded = new ArrayList<>();

    private Predicate<NodeState> lost = _ -> false;
    private Function<String, Optional<Link>> zoneLinks = _ -> Optional.empty();

    /** A link in the heading of a zone. */
    record Link(String text, String url) {}

    /** How a node stands out. */
    enum Look {
        PLAIN(""),
        GONE(" gone"),
        ALLOWED(" allowed");

        final String style;

        Look(String style) {
            this.style = style;
        }
    }

    /**
     * A node. The box of the pods without a node has no name.
     *
     * @param folded in a small cluster, lines that count its pods that are not drawn
     */
    record Box(String node, String note, Look look, List<MapPod> pods, List<String> folded) {}

    /**
     * A zone, or a part of a cluster's only zone.
     *
     * @param folded in a large cluster, lines that count its nodes, and its pods that are not drawn
     */
    record Column(
            String title,
            Optional<Link> link,
            boolean lost,
            List<Box> boxes,
            List<String> folded) {}

    /**
     * @param candidates the most important first
     */
    PlacementMap(ClusterView view, Stream<MapPod> candidates, int limit) {
        this(view, candidates, limit, _ -> true);
    }

    /**
     * @param drawn tests whether a pod is drawn as long as there is room. The others are counted
     */
    PlacementMap(ClusterView view, Stream<MapPod> candidates, int limit, Predicate<MapPod> drawn) {
        this.view = view;
        Set<String> volumes = new HashSet<>();
        boolean full = false;
        for (MapPod pod : candidates.toList()) {
            full =
                    full
                            || pods.size() == limit
                            || (!pods.isEmpty()
                                    && drawn.test(pod)
                                    && Stream.concat(shown.stream(), pod.nodes()).distinct().count()
                                            > limit);
            if (full || !drawn.test(pod)) {
                folded.add(pod);
            } else {
                pods.add(pod.without(volumes));
                pod.copies().forEach(copy -> volumes.add(copy.volume()));
                pod.nodes().limit(limit).forEach(shown::add);
            }
        }
        this.limit = limit;
        if (view.nodeCount() <= UNFOLDED) {
            view.nodes().forEach(node -> shown.add(node.name()));
        }
    }

    /**
     * Returns the map of one pod. Each node shows its score for a pending pod, or why it is
     * refused.
     */
    static PlacementMap of(ClusterView view, Why why, boolean atRisk) {
        PlacementMap map =
                new PlacementMap(
                        view, Stream.of(MapPod.of(view, why.pod()).atRiskIf(atRisk)), LARGE);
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
                                ? "allowed, score " + node.score()
                                : node.reasons().stream()
                                        .findFirst()
                                        .map(Reason::message)
                                        .or(() -> node.obstacle().map(Obstacle::message))
                                        .orElse("refused");
                map.notes.put(node.name(), note);
                if (node.allowed()) {
                    map.allowed.add(node.name());
                }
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

    /** Returns why a node takes no pods; empty if it does. */
    static String condition(NodeState node) {
        return !node.ready() ? "not Ready" : node.schedulable() ? "" : "cordoned";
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
        Set<String> names = new HashSet<>();
        Set<String> ambiguous =
                Stream.concat(pods.stream(), folded.stream())
                        .map(MapPod::name)
                        .filter(name -> !names.add(name))
                        .collect(Collectors.toSet());
        if (pods.isEmpty() && folded.isEmpty()) {
            return Html.NONE;
        }
        return Html.of(
                """
                <figure class="map">
                {}{}<figcaption>{}{}</figcaption>
                </figure>
                """,
                new MapDrawing(pods, ambiguous, Math.min(COLUMNS, columns.size()))
                        .of(columns, "wide"),
                new MapDrawing(pods, ambiguous, 1).of(columns, "narrow"),
                MapDrawing.legend(pods),
                folded.isEmpty()
                        ? Html.NONE
                        : Html.of(
                                "<span>{} only counted. A node's name leads to all its pods and copies.</span>",
                                Wording.count(folded.size(), "pod")
                                        + (folded.size() == 1 ? " is" : " are")));
    }

    /** Returns a line for each state of the pods that are not drawn on some nodes. */
    private List<String> counts(Predicate<String> nodes) {
        Map<MapPod.State, Long> counts =
                folded.stream()
                        .filter(pod -> nodes.test(pod.node().orElse("")))
                        .collect(
                                Collectors.groupingBy(
                                        MapPod::state, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(each ->
                        "+ "
                                + Wording.count(each.getValue().intValue(), "pod")
                                + switch (each.getKey()) {
                                    case risk -> " with data at risk";
                                    case pending -> " not running";
                                    case remote -> " running remotely";
                                    case beside -> " running locally";
                                    case changed, plain -> "";
                                })
                .toList();
    }

    private List<String> foldedNodes(List<NodeState> zone, int drawn) {
        Set<String> names = zone.stream().map(NodeState::name).collect(Collectors.toSet());
        return view.nodeCount() <= UNFOLDED
                ? List.of()
                : Stream.concat(
                                Stream.of(
                                        Wording.count(zone.size(), "node")
                                                + (drawn == zone.size()
                                                        ? ""
                                                        : ", " + drawn + " drawn")),
                                counts(names::contains).stream())
                        .toList();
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
                            zone.isEmpty()
                                    ? (zones.size() == 1 ? "Nodes" : "Nodes without a zone")
                                    : "Zone " + zone,
                            zoneLinks.apply(zone),
                            nodes.stream().allMatch(lost),
                            boxes,
                            foldedNodes(nodes, boxes.size()));
            if (zones.size() == 1 && boxes.size() > 1) {
                columns.addAll(sideBySide(whole));
            } else if (!boxes.isEmpty() || zones.size() <= 2 * COLUMNS) {
                columns.add(whole);
            }
        });
        List<Box> outside =
                shown.stream()
                        .filter(name -> view.node(name) == null)
                        .map(name -> new Box(name, "", Look.PLAIN, podsOn(name), List.of()))
                        .toList();
        if (!outside.isEmpty()) {
            columns.add(
                    new Column("Not in the cluster", Optional.empty(), false, outside, List.of()));
        }
        List<MapPod> pending = pods.stream().filter(pod -> pod.node().isEmpty()).toList();
        List<String> morePending = counts(String::isEmpty);
        if (!pending.isEmpty() || !morePending.isEmpty()) {
            columns.add(
                    new Column(
                            "Pending",
                            Optional.empty(),
                            false,
                            List.of(new Box("", "", Look.PLAIN, pending, morePending)),
                            List.of()));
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
                                i == 0 ? zone.folded : List.of()))
                .toList();
    }

    private Box box(NodeState node) {

        return new Box(
                node.name(),
                notes.getOrDefault(node.name(), condition(node)),
                lost.test(node) || !node.ready()
                        ? Look.GONE
                        : allowed.contains(node.name()) ? Look.ALLOWED : Look.PLAIN,
                podsOn(node.name()),
                view.nodeCount() <= UNFOLDED ? counts(node.name()::equals) : List.of());
    }

    /** Returns the pods that run on a node, and then those with only a copy there. */
    private List<MapPod> podsOn(String node) {
        return pods.stream()
                .filter(pod -> pod.nodes().anyMatch(node::equals))
                .sorted(Comparator.comparing(pod -> !pod.node().equals(Optional.of(node))))
                .toList();
    }
}

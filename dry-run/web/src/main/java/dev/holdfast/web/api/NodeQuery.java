package dev.holdfast.web.api;

import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.Unanswerable.Cause;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.serving.RoutedRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parameters of a question about nodes. One that is unknown or repeated is refused: without it
 * the question is another one, whose yes would mislead.
 *
 * @param replace whether the nodes are replaced
 * @param max the most nodes in one wave
 */
public record NodeQuery(NodeChoice choice, boolean replace, int max) {
    /** The parameter with names of nodes, joined by commas. */
    public static final String NODES = "nodes";

    /** The parameter with a label selector. */
    public static final String SELECTOR = "selector";

    /** The parameter that is {@code true} if the nodes are replaced. */
    public static final String REPLACE = "replace";

    /** The parameter with the most nodes in one wave. */
    public static final String MAX = "max";

    /** The parameters that make a choice. */
    public static Map<String, String> of(NodeChoice choice) {
        Map<String, String> query = new LinkedHashMap<>();
        if (!choice.names().isEmpty()) {
            query.put(NODES, String.join(",", choice.names()));
        }
        choice.selector().ifPresent(selector -> query.put(SELECTOR, selector));
        return query;
    }

    /**
     * @param more the parameters that only this route has
     * @throws Unanswerable when a parameter is wrong
     */
    static NodeQuery read(RoutedRequest request, String... more) throws Unanswerable {
        Map<String, String> query = request.query().orElse(Map.of());
        List<String> known = new ArrayList<>(List.of(NODES, SELECTOR, REPLACE));
        known.addAll(List.of(more));
        known.addAll(List.of(StricterOptions.REQUIRE, "color", "verbose"));
        for (String name : query.keySet()) {
            if (!known.contains(name)) {
                throw wrong(
                        "a question about nodes has no parameter %s; it has %s"
                                .formatted(name, String.join(", ", known)));
            }
        }
        long given =
                Arrays.stream(request.encodedQuery().split("&", -1))
                        .filter(field -> !field.isEmpty())
                        .count();
        if (given > query.size()) {
            throw wrong("give each parameter once; several nodes are written nodes=a1,a2");
        }
        List<String> names =
                query.containsKey(NODES) ? List.of(query.get(NODES).split(",", -1)) : List.of();
        return new NodeQuery(
                NodeChoice.of(names, Optional.ofNullable(query.get(SELECTOR))),
                replace(query.getOrDefault(REPLACE, "false")),
                query.containsKey(MAX) ? max(query.get(MAX)) : WaveOptions.UNLIMITED);
    }

    private static boolean replace(String value) throws Unanswerable {
        if (!value.equals("true") && !value.equals("false")) {
            throw wrong(REPLACE + " must be true or false");
        }
        return value.equals("true");
    }

    private static int max(String value) throws Unanswerable {
        if (!value.matches("[1-9][0-9]{0,8}")) {
            throw wrong(MAX + " must be a number from 1 to 999999999");
        }
        return Integer.parseInt(value);
    }

    private static Unanswerable wrong(String message) {
        return new Unanswerable(Cause.MALFORMED, message);
    }
}

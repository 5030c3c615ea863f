package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Domain values that are lost together, as {@code zone/a}, and all their nodes. */
record Failure(List<String> values, Set<String> nodes) {

    /** Every choice of exactly so many values of each domain, or of all there are. */
    static List<Failure> exactly(Cluster cluster, Map<String, Integer> lose) {
        List<List<List<String>>> parts = new ArrayList<>();
        for (String domain : declared(cluster, lose)) {
            List<String> values = values(cluster, domain);
            int count = Math.min(lose.getOrDefault(domain, 0), values.size());
            parts.add(Choices.subsets(values, count));
        }
        return joined(cluster, parts);
    }

    /** Every choice of at most so many values, the smallest first. */
    static List<Failure> upTo(Cluster cluster, Map<String, Integer> lose) {
        List<List<List<String>>> parts = new ArrayList<>();
        for (String domain : declared(cluster, lose)) {
            List<List<String>> choices = new ArrayList<>();
            for (int count = 0; count <= lose.getOrDefault(domain, 0); count++) {
                choices.addAll(Choices.subsets(values(cluster, domain), count));
            }
            parts.add(choices);
        }
        List<Failure> failures = joined(cluster, parts);
        failures.sort(Comparator.comparingInt(failure -> failure.values().size()));
        return failures;
    }

    private static List<String> declared(Cluster cluster, Map<String, Integer> lose) {
        return cluster.domains().stream()
                .map(Cluster.Domain::name)
                .filter(lose::containsKey)
                .toList();
    }

    /** The values that exist on nodes, with members or not. */
    private static List<String> values(Cluster cluster, String domain) {
        return List.copyOf(nodesByValue(cluster, domain).keySet());
    }

    private static Map<String, Set<String>> nodesByValue(Cluster cluster, String domain) {
        Map<String, Set<String>> nodes = new TreeMap<>();
        for (Cluster.Node node : cluster.nodes().values()) {
            if (!node.in(domain).isEmpty()) {
                String value = domain + "/" + node.in(domain);
                nodes.computeIfAbsent(value, none -> new HashSet<>()).add(node.name());
            }
        }
        return nodes;
    }

    private static List<Failure> joined(Cluster cluster, List<List<List<String>>> parts) {
        Map<String, Set<String>> nodesByValue = new HashMap<>();
        for (Cluster.Domain domain : cluster.domains()) {
            nodesByValue.putAll(nodesByValue(cluster, domain.name()));
        }
        List<Failure> failures = new ArrayList<>();
        for (List<List<String>> choice : Choices.oneOfEach(parts)) {
            List<String> values = choice.stream().flatMap(List::stream).toList();
            Set<String> nodes = new HashSet<>();
            values.forEach(value -> nodes.addAll(nodesByValue.getOrDefault(value, Set.of())));
            failures.add(new Failure(values, nodes));
        }
        return failures;
    }
}

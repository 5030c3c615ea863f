package dev.holdfast.oracle;

import java.util.List;
import java.util.Map;

/** A label selector, or the matchExpressions of a node selector term. */
record Selector(Map<String, String> labels, List<Expression> expressions) {

    record Expression(String key, String operator, List<String> values) {
        boolean matches(Map<String, String> labels) {
            return switch (operator) {
                case "In" -> labels.containsKey(key) && values.contains(labels.get(key));
                case "NotIn" -> !labels.containsKey(key) || !values.contains(labels.get(key));
                case "Exists" -> labels.containsKey(key);
                case "DoesNotExist" -> !labels.containsKey(key);
                default -> throw new IllegalArgumentException(operator);
            };
        }
    }

    static Selector of(Tree tree) {
        return new Selector(
                tree.at("matchLabels").texts(),
                tree.at("matchExpressions").items().stream()
                        .map(one ->
                                new Expression(
                                        one.at("key").text(""),
                                        one.at("operator").text(""),
                                        one.at("values").strings()))
                        .toList());
    }

    boolean matches(Map<String, String> of) {
        return of.entrySet().containsAll(labels.entrySet())
                && expressions.stream().allMatch(one -> one.matches(of));
    }
}

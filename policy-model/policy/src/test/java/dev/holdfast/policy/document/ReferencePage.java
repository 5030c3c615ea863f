package dev.holdfast.policy.document;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The policy's reference page in Markdown, made from the same shapes as the schema. */
public final class ReferencePage {
    private ReferencePage() {}

    /** The whole page. */
    public static String markdown() {
        StringBuilder page =
                new StringBuilder(
                        """
                        # DataPlacementPolicy

                        <!-- Generated from the records in policy-model; a test rewrites it with -Dholdfast.regenerate=true. -->

                        A DataPlacementPolicy (`%s/%s`, namespaced, short name `dpp`) tells \
                        Holdfast how a database replicates its data, and which failures it must \
                        tolerate. [Concepts](../concepts.md) defines the terms. Omitted fields \
                        get their defaults, and unknown fields are rejected.

                        This page lists the fields of `spec`. `kubectl explain dpp.status` \
                        describes the status, and [the CustomResourceDefinition]\
                        (../../manifests/crd/dataplacementpolicies.holdfast.dev.yaml) has the \
                        rules that relate several fields.

                        In this example, Cassandra stores each row on three pods in different \
                        racks, and each rack is a zone. You can also copy [policies for other \
                        databases](../how-to/databases.md).

                        ```yaml
                        apiVersion: holdfast.dev/v1alpha1
                        kind: DataPlacementPolicy
                        metadata: {name: cassandra, namespace: db}
                        spec:
                          enforcement: Enforce
                          selector: {matchLabels: {cassandra.datastax.com/datacenter: dc1}}
                          roles:
                          - replication: {by: Any, factor: 3, rack: {label: cassandra.datastax.com/rack}}
                            survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
                        ```
                        """
                                .formatted(DataPlacementPolicy.GROUP, DataPlacementPolicy.VERSION));
        section("spec", ValueShapes.of(PolicySpec.class), page, new HashMap<>());
        return page.toString();
    }

    /** The page of the DataReport. */
    public static String report() {
        StringBuilder page =
                new StringBuilder(
                        """
                        # DataReport

                        <!-- Generated from the records in policy-model; a test rewrites it with -Dholdfast.regenerate=true. -->

                        A DataReport (`%s`, namespaced) tells Holdfast which pods of a database \
                        (its members) store which data, and which are current (in sync). Unknown \
                        fields are rejected. [Write a report](../how-to/write-a-report.md) has \
                        the rules and examples. A report needs `groups`, or a `failure` that says \
                        why it has none.
                        """
                                .formatted(ReportDocument.API_VERSION));
        section("spec", ValueShapes.of(ReportSpec.class), page, new HashMap<>());
        return page.toString();
    }

    private record Section(String path, ValueShape.Structure shape) {}

    /**
     * @param shown the paths of the sections so far, by their descriptions
     */
    private static void section(
            String path,
            ValueShape.Structure shape,
            StringBuilder page,
            Map<String, String> shown) {
        page.append("\n## `").append(path).append("`\n\n");
        String first = shown.computeIfAbsent(Docs.of(shape), _ -> path);
        if (!first.equals(path)) {
            page.append("This object has the same fields as `").append(first).append("`.\n");
            return;
        }
        page.append(Docs.of(shape)).append("\n\n");
        page.append("| field | type | default | bounds | meaning |\n|---|---|---|---|---|\n");
        List<Section> inner = new ArrayList<>();
        for (ValueShape.Field field : shape.fields()) {
            row(field, page);
            inner(path + "." + field.name(), field.shape(), inner);
        }
        inner.forEach(next -> section(next.path(), next.shape(), page, shown));
    }

    private static void inner(String path, ValueShape shape, List<Section> found) {
        switch (shape) {
            case ValueShape.Structure structure -> found.add(new Section(path, structure));
            case ValueShape.Sequence sequence -> inner(path + "[]", sequence.item(), found);
            case ValueShape.Table table -> inner(path + "{}", table.value(), found);
            case ValueShape.Text _,
                    ValueShape.Whole _,
                    ValueShape.Flag _,
                    ValueShape.Word _,
                    ValueShape.Quantity _,
                    ValueShape.Parsed _,
                    ValueShape.Free _ -> {}
        }
    }

    private static void row(ValueShape.Field field, StringBuilder page) {
        String fallback =
                field.required()
                        ? "required"
                        : field.fallback().map(value -> "`" + value + "`").orElse("");
        page.append(
                "| `%s` | %s | %s | %s | %s |\n"
                        .formatted(
                                field.name(),
                                type(field.shape()),
                                fallback,
                                cell(bounds(field.shape())),
                                cell(Docs.of(field))));
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    private static String type(ValueShape shape) {
        return switch (shape) {
            case ValueShape.Structure _, ValueShape.Free _ -> "object";
            case ValueShape.Sequence sequence -> "list of " + type(sequence.item());
            case ValueShape.Table table -> "map to " + type(table.value());
            case ValueShape.Text _, ValueShape.Parsed _ -> "string";
            case ValueShape.Whole _ -> "integer";
            case ValueShape.Flag _ -> "boolean";
            case ValueShape.Word word -> choice(word.words());
            case ValueShape.Quantity quantity ->
                    choice(quantity.words()) + (quantity.numbers() ? " or integer" : "");
        };
    }

    private static String choice(List<String> words) {
        return "`" + String.join("`, `", words) + "`";
    }

    private static String bounds(ValueShape shape) {
        return switch (shape) {
            case ValueShape.Structure _,
                    ValueShape.Flag _,
                    ValueShape.Word _,
                    ValueShape.Parsed _ ->
                    "";
            case ValueShape.Free _ -> "free form";
            case ValueShape.Sequence sequence -> {
                String unique =
                        sequence.key()
                                .map(key -> "; `" + key + "` unique")
                                .orElse(sequence.distinct() ? "; all different" : "");
                yield range(sequence.min(), sequence.max()) + " items" + unique;
            }
            case ValueShape.Table table ->
                    range(table.min(), table.max())
                            + " entries"
                            + (table.value() instanceof ValueShape.Whole whole
                                    ? " of " + bounds(whole)
                                    : "");
            case ValueShape.Text text ->
                    text.pattern()
                            .map(pattern -> "`" + pattern.pattern() + "`")
                            .orElse(range(text.min(), text.max()) + " characters");
            case ValueShape.Whole whole ->
                    ShapeSchema.isBounded(whole) ? whole.min() + " to " + whole.max() : "";
            case ValueShape.Quantity quantity ->
                    quantity.numbers() ? quantity.min() + " to " + quantity.max() : "";
        };
    }

    private static String range(int min, int max) {
        return min == 0 ? "at most " + max : min + " to " + max;
    }
}

package dev.holdfast.policy.document;

import dev.holdfast.policy.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Structural schemas (apiextensions.k8s.io/v1 JSONSchemaProps) of shapes. Every node has a
 * description, and every list, map and string an upper bound, which the API server's cost estimate
 * for CEL rules needs.
 */
public final class ShapeSchema {
    private ShapeSchema() {}

    /**
     * The schema of a record.
     *
     * @throws IllegalStateException naming a component that nobody described
     */
    public static Map<String, Object> of(Class<? extends Record> type) {
        ValueShape.Structure shape = ValueShapes.of(type);
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("description", Docs.of(shape));
        structure(shape, schema);
        return schema;
    }

    private static Map<String, Object> of(
            ValueShape shape, String description, ValueShape.Field field) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("description", description);
        switch (shape) {
            case ValueShape.Structure structure -> structure(structure, schema);
            case ValueShape.Sequence sequence -> sequence(sequence, field, schema);
            case ValueShape.Table table -> table(table, field, schema);
            case ValueShape.Text text -> text(text, schema);
            case ValueShape.Whole whole -> whole(whole, schema);
            case ValueShape.Parsed _ -> schema.put("type", "string");
            case ValueShape.Flag _ -> schema.put("type", "boolean");
            case ValueShape.Word word -> {
                schema.put("type", "string");
                schema.put("enum", word.words());
            }
            case ValueShape.Quantity quantity -> quantity(quantity, schema);
            case ValueShape.Free _ -> {
                schema.put("type", "object");
                schema.put("x-kubernetes-preserve-unknown-fields", true);
            }
        }
        return schema;
    }

    private static void structure(ValueShape.Structure shape, Map<String, Object> schema) {
        schema.put("type", "object");
        List<String> required =
                shape.fields().stream()
                        .filter(ValueShape.Field::required)
                        .map(ValueShape.Field::name)
                        .toList();
        if (!required.isEmpty()) {
            schema.put("required", required);
        }
        List<Schema.Rule> rules = Docs.rules(shape);
        if (!rules.isEmpty()) {
            schema.put("x-kubernetes-validations", rules.stream().map(ShapeSchema::rule).toList());
        }
        Map<String, Object> properties = new LinkedHashMap<>();
        shape.fields().forEach(field -> properties.put(field.name(), property(field)));
        schema.put("properties", properties);
    }

    private static Map<String, Object> property(ValueShape.Field field) {
        Map<String, Object> schema = of(field.shape(), Docs.of(field), field);
        field.fallback().ifPresent(value -> schema.put("default", value));
        return schema;
    }

    private static Map<String, Object> rule(Schema.Rule rule) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("rule", rule.value());
        schema.put("message", rule.message());
        return schema;
    }

    private static void sequence(
            ValueShape.Sequence shape, ValueShape.Field field, Map<String, Object> schema) {
        schema.put("type", "array");
        bounds("Items", shape.min(), shape.max(), schema);
        if (shape.key().isPresent()) {
            schema.put("x-kubernetes-list-type", "map");
            schema.put("x-kubernetes-list-map-keys", List.of(shape.key().get()));
        } else {
            schema.put("x-kubernetes-list-type", shape.distinct() ? "set" : "atomic");
        }
        schema.put("items", of(shape.item(), Docs.ofItem(field, shape.item()), field));
    }

    private static void table(
            ValueShape.Table shape, ValueShape.Field field, Map<String, Object> schema) {
        schema.put("type", "object");
        bounds("Properties", shape.min(), shape.max(), schema);
        schema.put(
                "additionalProperties",
                of(shape.value(), Docs.ofItem(field, shape.value()), field));
    }

    private static void text(ValueShape.Text shape, Map<String, Object> schema) {
        schema.put("type", "string");
        bounds("Length", shape.min(), shape.max(), schema);
        shape.pattern().ifPresent(pattern -> schema.put("pattern", whole(pattern.pattern())));
    }

    private static void whole(ValueShape.Whole shape, Map<String, Object> schema) {
        schema.put("type", "integer");
        schema.put("format", shape.wide() ? "int64" : "int32");
        if (isBounded(shape)) {
            schema.put("minimum", shape.min());
            schema.put("maximum", shape.max());
        }
    }

    /** Whether the bounds say more than the Java type does. */
    static boolean isBounded(ValueShape.Whole shape) {
        return shape.wide()
                ? shape.min() != Long.MIN_VALUE || shape.max() != Long.MAX_VALUE
                : shape.min() != Integer.MIN_VALUE || shape.max() != Integer.MAX_VALUE;
    }

    private static void quantity(ValueShape.Quantity shape, Map<String, Object> schema) {
        if (!shape.numbers()) {
            schema.put("type", "string");
            schema.put("enum", shape.words());
            return;
        }
        schema.put("x-kubernetes-int-or-string", true);
        schema.put("minimum", shape.min());
        schema.put("maximum", shape.max());
        schema.put("maxLength", 16);
        schema.put("pattern", whole(String.join("|", shape.words())));
    }

    private static String whole(String pattern) {
        return "^(" + pattern + ")$";
    }

    private static void bounds(String what, int min, int max, Map<String, Object> schema) {
        if (min > 0) {
            schema.put("min" + what, min);
        }
        schema.put("max" + what, max);
    }
}

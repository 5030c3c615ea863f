package dev.holdfast.policy.document;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.PolicyStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a policy as the plain tree that {@link PolicyDecoder} reads, with all defaults. */
public final class PolicyEncoder {
    private static final ValueShape.Structure SPEC = ValueShapes.of(PolicySpec.class);

    private PolicyEncoder() {}

    /** The object: apiVersion, kind, metadata and spec; decoding it gives an equal policy. */
    public static Map<String, Object> encode(DataPlacementPolicy policy) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("name", policy.name());
        metadata.put("namespace", policy.namespace());
        if (policy.generation() != 0) {
            metadata.put("generation", policy.generation());
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("apiVersion", DataPlacementPolicy.GROUP + "/" + DataPlacementPolicy.VERSION);
        document.put("kind", DataPlacementPolicy.KIND);
        document.put("metadata", metadata);
        document.put("spec", structure(SPEC, policy.spec()));
        return document;
    }

    /** The {@code status} of an object, as {@link PolicyDecoder#status} reads it. */
    public static Map<String, Object> encode(PolicyStatus status) {
        return PolicyDecoder.STATUS.write(status);
    }

    /** A record as a tree; absent optional fields and empty collections are left out. */
    public static Map<String, Object> structure(ValueShape.Structure shape, Record value) {
        Map<String, Object> tree = new LinkedHashMap<>();
        for (ValueShape.Field field : shape.fields()) {
            Object held = component(field, value);
            Object given = held instanceof Optional<?> box ? box.orElse(null) : held;
            if (given != null && !isEmpty(given)) {
                tree.put(field.name(), tree(field.shape(), given));
            }
        }
        return tree;
    }

    private static boolean isEmpty(Object value) {
        return (value instanceof List<?> list && list.isEmpty())
                || (value instanceof Map<?, ?> map && map.isEmpty());
    }

    private static Object tree(ValueShape shape, Object value) {
        return switch (shape) {
            case ValueShape.Structure structure -> structure(structure, (Record) value);
            case ValueShape.Sequence sequence ->
                    ((List<?>) value).stream().map(item -> tree(sequence.item(), item)).toList();
            case ValueShape.Table table -> {
                Map<String, Object> entries = new LinkedHashMap<>();
                ((Map<?, ?>) value)
                        .forEach((key, entry) ->
                                entries.put((String) key, tree(table.value(), entry)));
                yield entries;
            }
            case ValueShape.Word _, ValueShape.Parsed _ -> value.toString();
            case ValueShape.Quantity _ ->
                    switch ((Amount) value) {
                        case Amount.Units(int count) -> (Object) count;
                        case Amount.Word word -> word.name();
                    };
            case ValueShape.Text _, ValueShape.Whole _, ValueShape.Flag _, ValueShape.Free _ ->
                    value;
        };
    }

    private static Object component(ValueShape.Field field, Record value) {
        try {
            return field.accessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + field.accessor(), e);
        }
    }
}

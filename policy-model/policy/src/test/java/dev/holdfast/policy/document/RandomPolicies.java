package dev.holdfast.policy.document;

import dev.holdfast.policy.PolicySpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Random documents that fit the policy's schema, made from the shapes themselves. */
final class RandomPolicies {
    /** Strings for the few patterns of the schema, by pattern. */
    private static final Map<String, List<String>> WORDS =
            Map.of(
                    "[a-z]([-a-z0-9]{0,30}[a-z0-9])?",
                    List.of("zone", "rack", "node", "row"),
                    "[a-z0-9]([-a-z0-9]*[a-z0-9])?",
                    List.of("a", "elastic-system"),
                    "[a-z0-9]([-a-z0-9.]*[a-z0-9])?",
                    List.of("operator", "a.b"),
                    "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?",
                    List.of("a", "b-1", "data"),
                    "[0-9]{1,9}(-[0-9]{1,9})?(,[0-9]{1,9}(-[0-9]{1,9})?){0,63}",
                    List.of("0", "0-2,5"),
                    "([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?",
                    List.of("0s", "1h2m3s", ""),
                    "Unlimited|([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?",
                    List.of("Unlimited", "10m"));

    private static final ValueShape.Structure SPEC = ValueShapes.of(PolicySpec.class);

    private RandomPolicies() {}

    static Map<String, Object> document(RandomGenerator random) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("apiVersion", "holdfast.dev/v1alpha1");
        document.put("kind", "DataPlacementPolicy");
        document.put("metadata", Map.of("name", "p", "generation", random.nextInt(3)));
        document.put("spec", object(SPEC, random));
        return document;
    }

    private static Map<String, Object> object(ValueShape.Structure shape, RandomGenerator random) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (ValueShape.Field field : shape.fields()) {
            if (field.required() || random.nextInt(3) > 0) {
                object.put(field.name(), value(field.shape(), random));
            }
        }
        return object;
    }

    private static Object value(ValueShape shape, RandomGenerator random) {
        return switch (shape) {
            case ValueShape.Structure structure -> object(structure, random);
            case ValueShape.Sequence sequence -> list(sequence, random);
            case ValueShape.Table table -> map(table, random);
            case ValueShape.Text text -> text(text, random);
            case ValueShape.Whole whole -> number(whole.min(), whole.max(), random);
            case ValueShape.Flag _ -> random.nextBoolean();
            case ValueShape.Word word -> word.words().get(random.nextInt(word.words().size()));
            case ValueShape.Quantity quantity ->
                    quantity.numbers() && random.nextBoolean()
                            ? number(quantity.min(), quantity.max(), random)
                            : quantity.words().get(random.nextInt(quantity.words().size()));
            case ValueShape.Parsed _ -> throw new AssertionError("no policy has such a field");
            case ValueShape.Free _ -> Map.of("a", List.of(random.nextInt(5), "b"));
        };
    }

    private static Object number(long min, long max, RandomGenerator random) {
        return (int) random.nextLong(min, Math.min(max, min + 20) + 1);
    }

    private static String text(ValueShape.Text shape, RandomGenerator random) {
        List<String> words =
                shape.pattern()
                        .map(pattern -> WORDS.getOrDefault(pattern.pattern(), List.of()))
                        .orElse(List.of("x", "app", "a.b/c"));
        return words.get(random.nextInt(words.size()));
    }

    private static List<Object> list(ValueShape.Sequence shape, RandomGenerator random) {
        List<Object> items = new ArrayList<>();
        List<Object> seen = new ArrayList<>();
        int wanted = Math.max(shape.min(), random.nextInt(Math.min(shape.max(), 3) + 1));
        for (int tries = 0; items.size() < wanted && tries < 20; tries++) {
            Object item = value(shape.item(), random);
            Object mark = mark(shape, item);
            if ((shape.key().isEmpty() && !shape.distinct()) || !seen.contains(mark)) {
                items.add(item);
                seen.add(mark);
            }
        }
        return items;
    }

    private static Object mark(ValueShape.Sequence shape, Object item) {
        return shape.key()
                .<Object>map(key ->
                        ((Map<?, ?>) item).containsKey(key)
                                ? String.valueOf(((Map<?, ?>) item).get(key))
                                : "members")
                .orElse(item);
    }

    private static Map<String, Object> map(ValueShape.Table shape, RandomGenerator random) {
        Map<String, Object> entries = new LinkedHashMap<>();
        int wanted = Math.max(shape.min(), random.nextInt(Math.min(shape.max(), 3) + 1));
        while (entries.size() < wanted) {
            entries.put("k" + random.nextInt(9), value(shape.value(), random));
        }
        return entries;
    }
}

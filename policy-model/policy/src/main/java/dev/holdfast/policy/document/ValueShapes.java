package dev.holdfast.policy.document;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Schema;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@link ValueShape}s from records and their annotations. */
public final class ValueShapes {
    /** Longest string where a component states no bound of its own, in characters. */
    public static final int LONGEST_TEXT = 2048;

    /** Most items of a list or a map that states no bound of its own. */
    private static final int MOST_ITEMS = 256;

    private final Map<Class<?>, Function<String, ?>> parsers;

    ValueShapes(Map<Class<?>, Function<String, ?>> parsers) {
        this.parsers = parsers;
    }

    /**
     * The shape of a record type.
     *
     * @throws IllegalStateException naming the component whose type documents cannot hold
     */
    public static ValueShape.Structure of(Class<? extends Record> type) {
        return new ValueShapes(Map.of()).structure(type);
    }

    ValueShape.Structure structure(Class<? extends Record> type) {
        List<ValueShape.Field> fields =
                Arrays.stream(type.getRecordComponents()).map(this::field).toList();
        return new ValueShape.Structure(constructor(type), fields);
    }

    private static Constructor<? extends Record> constructor(Class<? extends Record> type) {
        RecordComponent[] all = type.getRecordComponents();
        Class<?>[] types = Arrays.stream(all).map(RecordComponent::getType).toArray(Class[]::new);
        try {
            return type.getDeclaredConstructor(types);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type.getName() + " has no canonical constructor", e);
        }
    }

    private ValueShape.Field field(RecordComponent component) {
        String where = component.getDeclaringRecord().getName() + "." + component.getName();
        Type type = component.getGenericType();
        boolean wrapped = raw(type) == Optional.class;
        ValueShape shape = shape(wrapped ? argument(type, 0) : type, component, where);
        Schema.@Nullable Default fallback = component.getAnnotation(Schema.Default.class);
        return new ValueShape.Field(
                component.getName(),
                component.getAccessor(),
                component.isAnnotationPresent(Schema.Required.class),
                Optional.ofNullable(fallback).map(value -> constant(value.value(), where)),
                wrapped,
                shape);
    }

    private ValueShape shape(Type type, RecordComponent component, String where) {
        Class<?> raw = raw(type);
        if (raw == Map.class && component.isAnnotationPresent(Schema.Free.class)) {
            return new ValueShape.Free();
        }
        if (raw == List.class || raw == Map.class) {
            return collection(raw, type, component, where);
        }
        @Nullable Function<String, ?> parser = parsers.get(raw);
        return parser == null ? scalar(raw, component, where) : new ValueShape.Parsed(parser);
    }

    private ValueShape collection(
            Class<?> raw, Type type, RecordComponent component, String where) {
        Schema.@Nullable Size size = component.getAnnotation(Schema.Size.class);
        int min = size == null ? 0 : size.min();
        int max = size == null ? MOST_ITEMS : size.max();
        ValueShape inner = inner(argument(type, raw == List.class ? 0 : 1), component, where);
        if (raw == Map.class) {
            return new ValueShape.Table(inner, min, max);
        }
        Schema.@Nullable MapKey key = component.getAnnotation(Schema.MapKey.class);
        return new ValueShape.Sequence(
                inner,
                min,
                max,
                Optional.ofNullable(key).map(Schema.MapKey::value),
                component.isAnnotationPresent(Schema.Distinct.class));
    }

    private ValueShape inner(Type type, RecordComponent component, String where) {
        return type == String.class && !parsers.containsKey(String.class)
                ? new ValueShape.Text(0, LONGEST_TEXT, Optional.empty())
                : shape(type, component, where);
    }

    private ValueShape scalar(Class<?> raw, RecordComponent component, String where) {
        if (raw == String.class) {
            return text(component);
        }
        if (raw == int.class || raw == Integer.class || raw == long.class || raw == Long.class) {
            return whole(raw == long.class || raw == Long.class, component);
        }
        if (raw == boolean.class || raw == Boolean.class) {
            return new ValueShape.Flag();
        }
        if (raw == Amount.class) {
            return quantity(component, where);
        }
        if (raw.isEnum()) {
            return new ValueShape.Word(
                    raw, Arrays.stream(raw.getEnumConstants()).map(Object::toString).toList());
        }
        if (raw.isRecord()) {
            return structure(raw.asSubclass(Record.class));
        }
        throw new IllegalStateException(where + ": documents cannot hold a " + raw.getName());
    }

    private static ValueShape text(RecordComponent component) {
        Schema.@Nullable Size size = component.getAnnotation(Schema.Size.class);
        Schema.@Nullable Matches matches = component.getAnnotation(Schema.Matches.class);
        return new ValueShape.Text(
                size == null ? 0 : size.min(),
                size == null ? LONGEST_TEXT : size.max(),
                Optional.ofNullable(matches).map(pattern -> Pattern.compile(pattern.value())));
    }

    private static ValueShape whole(boolean wide, RecordComponent component) {
        Schema.@Nullable Range range = component.getAnnotation(Schema.Range.class);
        if (range != null) {
            return new ValueShape.Whole(range.min(), range.max(), wide);
        }
        return wide
                ? new ValueShape.Whole(Long.MIN_VALUE, Long.MAX_VALUE, true)
                : new ValueShape.Whole(Integer.MIN_VALUE, Integer.MAX_VALUE, false);
    }

    private static ValueShape quantity(RecordComponent component, String where) {
        Schema.@Nullable Words words = component.getAnnotation(Schema.Words.class);
        if (words == null) {
            throw new IllegalStateException(where + " has no @Schema.Words");
        }
        Schema.@Nullable Range range = component.getAnnotation(Schema.Range.class);
        return new ValueShape.Quantity(
                Arrays.stream(words.value()).map(Enum::name).toList(),
                range != null,
                range == null ? 0 : range.min(),
                range == null ? 0 : range.max());
    }

    /** The value of a {@link Schema.Default}: a JSON string without escapes, number or boolean. */
    private static Object constant(String json, String where) {
        if (json.length() >= 2 && json.startsWith("\"") && json.endsWith("\"")) {
            return json.substring(1, json.length() - 1);
        }
        if (json.equals("true") || json.equals("false")) {
            return Boolean.valueOf(json);
        }
        if (json.matches("-?[0-9]{1,9}")) {
            return Integer.valueOf(json);
        }
        throw new IllegalStateException(where + ": not a constant: " + json);
    }

    private static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> raw -> raw;
            case ParameterizedType generic -> (Class<?>) generic.getRawType();
            default -> throw new IllegalStateException("documents cannot hold a " + type);
        };
    }

    private static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }
}

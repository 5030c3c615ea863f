package dev.holdfast.policy.document;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * What a value of a document may be. Decoding, encoding, the CustomResourceDefinition and the
 * reference page all walk the same shapes, so they cannot disagree.
 */
public sealed interface ValueShape {
    /** An object with exactly these fields: a record, and its canonical constructor. */
    record Structure(Constructor<? extends Record> constructor, List<Field> fields)
            implements ValueShape {}

    /**
     * A list.
     *
     * @param key the field of the items that is unique in the list, if any
     * @param distinct whether no item may occur twice
     */
    record Sequence(ValueShape item, int min, int max, Optional<String> key, boolean distinct)
            implements ValueShape {}

    /** A map from strings. */
    record Table(ValueShape value, int min, int max) implements ValueShape {}

    /** A string; the pattern, if any, must match it as a whole. */
    record Text(int min, int max, Optional<Pattern> pattern) implements ValueShape {}

    /** A whole number within inclusive bounds; {@code wide} when it is held as a long. */
    record Whole(long min, long max, boolean wide) implements ValueShape {}

    /** True or false. */
    record Flag() implements ValueShape {}

    /** One of the names of an enum. */
    record Word(Class<?> type, List<String> words) implements ValueShape {}

    /**
     * An {@link dev.holdfast.policy.Amount}: one of the words or, with {@code numbers}, a number.
     */
    record Quantity(List<String> words, boolean numbers, int min, int max) implements ValueShape {}

    /** Any JSON object, kept as it is. */
    record Free() implements ValueShape {}

    /** A string with a syntax of its own. A whole number or a boolean needs no quotes. */
    record Parsed(Function<String, ?> parser) implements ValueShape {}

    /**
     * A field of a structure.
     *
     * @param fallback what stands for an absent field, if the schema says so
     * @param wrapped whether the record holds it as an {@link Optional}
     */
    record Field(
            String name,
            Method accessor,
            boolean required,
            Optional<Object> fallback,
            boolean wrapped,
            ValueShape shape) {}
}

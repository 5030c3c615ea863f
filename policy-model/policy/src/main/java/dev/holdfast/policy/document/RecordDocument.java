package dev.holdfast.policy.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Documents of any record that is annotated as the policy's are: read strictly, and written. */
public final class RecordDocument<R extends Record> {
    private final Class<R> type;
    private final ValueShape.Structure shape;

    /** For reading types that are parsed from text. A parser throws IllegalArgumentException. */
    public RecordDocument(Class<R> type, Map<Class<?>, Function<String, ?>> parsers) {
        this.type = type;
        this.shape = new ValueShapes(parsers).structure(type);
    }

    /**
     * Documents of this type.
     *
     * @throws IllegalStateException as {@link ValueShapes#of}
     */
    public static <R extends Record> RecordDocument<R> of(Class<R> type) {
        return new RecordDocument<>(type, Map.of());
    }

    /**
     * Reads a plain tree (Map, List, String, Number, Boolean, null).
     *
     * @param problems gets all that is wrong, with paths
     * @return null when something is
     */
    public @Nullable R read(Object tree, List<Problem> problems) {
        List<Problem> found = new ArrayList<>();
        @Nullable Record read = new TreeReader(found).structure(shape, tree, JsonPath.ROOT);
        problems.addAll(found);
        return found.isEmpty() && type.isInstance(read) ? type.cast(read) : null;
    }

    /** The same, but the first problem is the message of an IllegalArgumentException. */
    public R read(@Nullable Object tree) {
        List<Problem> problems = new ArrayList<>();
        @Nullable R read = read(tree == null ? Map.of() : tree, problems);
        if (read == null) {
            throw new IllegalArgumentException(problems.getFirst().toString());
        }
        return read;
    }

    /**
     * Reads what a later version wrote: unknown fields are skipped, and texts and lists may be
     * longer. Empty when it is no such document.
     */
    public Optional<R> readLeniently(Object tree) {
        List<Problem> found = new ArrayList<>();
        return Optional.ofNullable(
                        new TreeReader(found, true).structure(shape, tree, JsonPath.ROOT))
                .filter(_ -> found.isEmpty())
                .map(type::cast);
    }

    /** The tree of a record; absent optional fields and empty collections are left out. */
    public Map<String, Object> write(R value) {
        return PolicyEncoder.structure(shape, value);
    }
}

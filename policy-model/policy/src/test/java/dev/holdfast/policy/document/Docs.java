package dev.holdfast.policy.document;

import dev.holdfast.policy.Doc;
import dev.holdfast.policy.Schema;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What records and their components say about themselves, for the schema and the reference. */
final class Docs {
    private Docs() {}

    /** The sentence about a record. */
    static String of(ValueShape.Structure shape) {
        return of(type(shape), type(shape).getName());
    }

    /** The rules of a record. */
    static List<Schema.Rule> rules(ValueShape.Structure shape) {
        return List.of(type(shape).getAnnotationsByType(Schema.Rule.class));
    }

    /** The sentence about a field. */
    static String of(ValueShape.Field field) {
        return of(component(field), where(field));
    }

    /** The sentence about an item of a list, or a value of a map, that a field holds. */
    static String ofItem(ValueShape.Field field, ValueShape item) {
        Schema.@Nullable Each each = component(field).getAnnotation(Schema.Each.class);
        if (each != null) {
            return each.value();
        }
        return switch (item) {
            case ValueShape.Structure structure -> of(structure);
            case ValueShape.Word word -> of(word.type(), word.type().getName());
            default ->
                    throw new IllegalStateException(
                            where(field) + " has no @Schema.Each that says what one value is");
        };
    }

    private static String of(AnnotatedElement element, String where) {
        @Nullable Doc doc = element.getAnnotation(Doc.class);
        if (doc == null) {
            throw new IllegalStateException(where + " has no @Doc: say in a sentence what it is");
        }
        return doc.value();
    }

    private static Class<?> type(ValueShape.Structure shape) {
        return shape.constructor().getDeclaringClass();
    }

    private static String where(ValueShape.Field field) {
        return field.accessor().getDeclaringClass().getName() + "." + field.name();
    }

    private static RecordComponent component(ValueShape.Field field) {
        return Arrays.stream(field.accessor().getDeclaringClass().getRecordComponents())
                .filter(component -> component.getAccessor().equals(field.accessor()))
                .findFirst()
                .orElseThrow();
    }
}

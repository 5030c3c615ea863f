package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.policy.WellKnown;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the two labels by which a user switches Holdfast on for a core/v1 Namespace. {@link
 * WellKnown#PROTECT} has Holdfast generate policies for the databases there, and {@link
 * WellKnown#LOCALITY} has it put pods beside the copies of their volumes.
 */
public final class NamespaceReader {
    private NamespaceReader() {}

    /**
     * Reads both labels of a Namespace, whether it is being deleted, and whether it opts out of
     * moves.
     */
    public static ObservedObject read(Map<?, ?> object) {
        Field metadata = Field.root(object).at("metadata");
        return new ObservedObject.OfNamespace(
                label(metadata, WellKnown.PROTECT),
                label(metadata, WellKnown.LOCALITY),
                metadata.at("deletionTimestamp").isPresent(),
                // Whoever wrote the key wanted no restart, so a misspelt value and a label count,
                // too.
                Stream.of("annotations", "labels")
                        .map(map -> metadata.at(map).at(WellKnown.MOVE_BACK))
                        .anyMatch(value -> value.isPresent() && !"true".equals(value.value())));
    }

    /**
     * Reads only the label for locality, which is all that a dry run needs. Empty without that
     * label.
     */
    static Optional<ObservedObject> forQuestions(Field root) {
        return label(root.at("metadata"), WellKnown.LOCALITY)
                .map(value ->
                        new ObservedObject.OfNamespace(
                                Optional.empty(), Optional.of(value), false, false));
    }

    private static Optional<String> label(Field metadata, String key) {
        return Optional.of(metadata.at("labels").at(key)).filter(Field::isPresent).map(Field::text);
    }
}

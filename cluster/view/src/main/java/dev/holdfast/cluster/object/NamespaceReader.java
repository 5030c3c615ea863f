package dev.holdfast.cluster.object;

import dev.holdfast.policy.WellKnown;
import java.util.Map;
import java.util.Optional;

/** Reads a core/v1 Namespace. */
public final class NamespaceReader {
    private NamespaceReader() {}

    /** What its plain tree says. */
    public static ObservedObject read(Map<?, ?> object) {
        Field metadata = Field.root(object).at("metadata");
        return new ObservedObject.OfNamespace(
                label(metadata, WellKnown.PROTECT),
                label(metadata, WellKnown.LOCALITY),
                metadata.at("deletionTimestamp").isPresent());
    }

    /** Questions need only the label for locality. Empty without it. */
    static Optional<ObservedObject> forQuestions(Field root) {
        return label(root.at("metadata"), WellKnown.LOCALITY)
                .map(value ->
                        new ObservedObject.OfNamespace(
                                Optional.empty(), Optional.of(value), false));
    }

    private static Optional<String> label(Field metadata, String key) {
        return Optional.of(metadata.at("labels").at(key)).filter(Field::isPresent).map(Field::text);
    }
}

package dev.holdfast.cluster;

import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import java.util.LinkedHashMap;
import java.util.Map;

/** Puts objects that state no namespace into one, as {@code kubectl apply} does. */
record InNamespace(String namespace, ObjectSink sink) implements ObjectSink {
    @Override
    public void accept(Map<String, Object> object, String file, int line) {
        // ObjectReader.id fills in the namespace "default" for a namespaced kind; ObjectId.of does
        // not.
        boolean statesNone = !ObjectReader.id(object).equals(ObjectId.of(object));
        if (statesNone && object.get("metadata") instanceof Map<?, ?> stated) {
            Map<Object, Object> metadata = new LinkedHashMap<>(stated);
            metadata.merge(
                    "namespace", namespace, (given, _) -> given.equals("") ? namespace : given);
            object.put("metadata", metadata);
        }
        sink.accept(object, file, line);
    }

    @Override
    public void skipped(String file) {
        sink.skipped(file);
    }

    @Override
    public void suspicious(String file, int line, String message) {
        sink.suspicious(file, line, message);
    }
}

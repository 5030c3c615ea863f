package dev.holdfast.view.manifest;

/**
 * A field in which a manifest differs from the stored object, and whose change the dry run cannot
 * replay.
 *
 * @param object its kind and {@code namespace/name}
 * @param path such as {@code spec.serviceName}
 * @param refused whether the API server refuses the change. Otherwise its effect is unknown
 */
public record ChangedField(String object, String path, boolean refused) {}

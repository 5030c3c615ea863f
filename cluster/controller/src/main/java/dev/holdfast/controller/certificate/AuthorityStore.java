package dev.holdfast.controller.certificate;

import java.util.Map;
import java.util.Optional;

/**
 * Where the authority is kept: one object with a version. Methods throw a {@code
 * KubernetesClientException} when the API server cannot be asked or refuses.
 */
public interface AuthorityStore {
    /**
     * What was read.
     *
     * @param version empty when there is no object
     * @param data empty when there is none
     */
    record Content(Optional<String> version, Map<String, String> data) {}

    /** Returns it as it is now, or was a moment ago. */
    Content read();

    /**
     * Replaces the data, or makes the object.
     *
     * @param version that was read
     * @return whether it was written; false when somebody else has written since it was read
     */
    boolean write(Optional<String> version, Map<String, String> data);

    /** Ends its watch, if it has one. */
    default void close() {}
}

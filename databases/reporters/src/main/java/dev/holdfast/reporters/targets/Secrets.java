package dev.holdfast.reporters.targets;

import java.io.IOException;
import java.util.Map;

/** Reads Secrets one by one, by name. Safe for concurrent use. */
@FunctionalInterface
public interface Secrets {
    /**
     * The decoded data of a Secret.
     *
     * @throws IOException when it is not there or may not be read; its message goes into a report
     */
    Map<String, byte[]> read(String namespace, String name) throws IOException;
}

package dev.holdfast.reason;

import java.util.OptionalInt;

/**
 * Writes the shell commands of one storage system. Each method gets the namespace of that system.
 */
public interface StorageCommands {
    /** Returns the command that removes a disk and adds it again. */
    String addAnew(String namespace, String node, String disk);

    /**
     * Returns the command after which a volume gets a copy on the node of its pod.
     *
     * @param copies the volume's new number of copies; empty if it stays
     */
    String followPod(String namespace, String volume, OptionalInt copies);
}

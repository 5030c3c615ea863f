package dev.holdfast.cluster.document;

import dev.holdfast.kube.UnreadFields;
import java.util.Map;

/**
 * Receives Kubernetes objects one by one as they are read, so that a reader need not hold a whole
 * file in memory.
 */
@FunctionalInterface
public interface ObjectSink {
    /**
     * Receives one object as a tree of maps and lists.
     *
     * @param file where it was read
     * @param line where it begins, from 1
     */
    void accept(Map<String, Object> object, String file, int line);

    /** A document has ended, whether it was one object or a list. */
    default void documentEnded() {}

    /** Is told of a file in a directory that was left out, since it has no Kubernetes objects. */
    default void skipped(String file) {}

    /**
     * Is told of text that can be read but is probably a mistake, such as a no-break space in a
     * name.
     *
     * @param line where it stands, from 1
     */
    default void suspicious(String file, int line, String message) {}

    /** The fields that may be left out of the trees. Any thread may ask. */
    default UnreadFields unread() {
        return UnreadFields.NOTHING;
    }
}

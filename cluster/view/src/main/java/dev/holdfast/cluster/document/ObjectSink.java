package dev.holdfast.cluster.document;

import dev.holdfast.kube.UnreadFields;
import java.util.Map;

/** Takes objects as they are read. */
@FunctionalInterface
public interface ObjectSink {
    /**
     * One object as a plain tree.
     *
     * @param file where it was read
     * @param line where it begins, from 1
     */
    void accept(Map<String, Object> object, String file, int line);

    /** A document has ended, whether it was one object or a list. */
    default void documentEnded() {}

    /** A file of a directory that was left out, since it has no Kubernetes objects. */
    default void skipped(String file) {}

    /**
     * Something that can be read and is probably a mistake, such as a no-break space in a name.
     *
     * @param line where it stands, from 1
     */
    default void suspicious(String file, int line, String message) {}

    /** The fields that may be left out of the trees. Any thread may ask. */
    default UnreadFields unread() {
        return UnreadFields.NOTHING;
    }
}

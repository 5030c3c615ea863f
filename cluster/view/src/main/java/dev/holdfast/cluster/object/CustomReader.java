package dev.holdfast.cluster.object;

import java.util.List;
import java.util.Map;

/**
 * Reads the custom resources of storage systems, such as Longhorn's Replicas. Which kinds these are
 * depends on the configured storage profiles, so {@link ObjectReader} offers this reader every
 * object of a kind that it does not know itself.
 */
public interface CustomReader {
    /** Whether this reader knows the kind of an object. */
    boolean reads(ObjectId id);

    /** Returns the facts that an object states; none if this reader does not know its kind. */
    List<StorageFact> read(ObjectId id, Map<?, ?> object);
}

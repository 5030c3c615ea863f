package dev.holdfast.cluster.update;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What applying one object of a manifest changes in the stored object.
 *
 * @param pods whether that replaces the pods which have the stored template
 * @param storage whether it changes the PVCs that an operator gives each member
 * @param paths the fields that it certainly changes, such as {@code spec.storage.size}
 */
public record ObjectChange(Replacement pods, boolean storage, Set<String> paths) {
    /** For an object whose stored version was not read, or only in part. */
    public static final ObjectChange NOT_SHOWN =
            new ObjectChange(Replacement.MAYBE, false, Set.of());

    /** For an object that is applied as it is stored. */
    public static final ObjectChange NONE = new ObjectChange(Replacement.NONE, false, Set.of());

    /** Whether it certainly changes this field, or one inside it. */
    public boolean changes(String path) {
        return paths.stream().anyMatch(each -> each.equals(path) || each.startsWith(path + "."));
    }

    /** Returns the change of two objects that describe one database. */
    public ObjectChange and(ObjectChange other) {
        return new ObjectChange(
                pods.or(other.pods),
                storage || other.storage,
                Stream.concat(paths.stream(), other.paths.stream()).collect(Collectors.toSet()));
    }
}

package dev.holdfast.cluster;

import dev.holdfast.cluster.bundle.BundleInventory;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.update.ComparedKinds;
import dev.holdfast.view.ListedFact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the objects of a dump that a plan compares with its manifest, with all their fields. Of an
 * object that is there twice, it keeps the newer version.
 */
final class WholeObjects {
    private record Kept(Map<String, Object> object, String file) {}

    private final Map<ObjectId, Kept> kept = new TreeMap<>();

    void see(ObjectId id, Map<String, Object> object, String file) {
        if (ComparedKinds.has(id)) {
            kept.merge(
                    new ObjectId(
                            id.group(),
                            id.kind(),
                            id.namespace().isEmpty() ? "default" : id.namespace(),
                            id.name()),
                    new Kept(object, file),
                    (one, other) ->
                            ObjectVersions.of(other.object) > ObjectVersions.of(one.object)
                                    ? other
                                    : one);
        }
    }

    /** Returns the objects as facts of a view. A support bundle has values blacked out. */
    List<ListedFact> facts(BundleInventory files) {
        return kept.entrySet().stream()
                .filter(each ->
                        !files.isDropped(each.getValue().file)
                                && !files.isOfBundle(each.getValue().file))
                .map(each -> ComparedKinds.fact(each.getKey(), each.getValue().object))
                .toList();
    }
}

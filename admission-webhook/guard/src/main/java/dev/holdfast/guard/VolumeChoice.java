package dev.holdfast.guard;

/**
 * A scheduler's choice of a node or a PersistentVolume for an unbound claim, which the API server
 * is about to store. It comes before the pod's binding, and fixes the pod's zone.
 *
 * @param uid the claim's
 * @param version the resourceVersion of the object that is written: the claim or the volume
 */
public record VolumeChoice(
        String namespace, String claim, String uid, Target target, String version) {
    /** What was chosen. */
    public sealed interface Target {}

    /** A provisioner is to make a volume for this node. */
    public record OfNode(String name) implements Target {}

    /** The claim is to get this volume, which exists. */
    public record OfVolume(String name) implements Target {}

    /**
     * Returns the name of the chosen PersistentVolume, or an empty text if one is to be
     * provisioned.
     */
    String volume() {
        return target instanceof OfVolume(String name) ? name : "";
    }
}

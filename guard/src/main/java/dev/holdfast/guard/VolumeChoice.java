package dev.holdfast.guard;

/**
 * A scheduler's choice of the place for a claim's volume, which the API server is about to write.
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

    /** As in {@link Ledger.ClaimEntry#volume}. */
    String volume() {
        return target instanceof OfVolume(String name) ? name : "";
    }
}

package dev.holdfast.view.manifest;

import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;

/**
 * One object of a manifest that a user gave to the dry run, and what the dry run did with it. The
 * answer lists these, so that the user sees what was not checked.
 *
 * @param name with its namespace, if its kind has one
 * @param pod for an unplanned workload, its template as far as that is known
 * @param nfsMounts for a workload, the names of the volumes that mount NFS without a claim
 * @param harmless for an object that was not rendered, whether it equals the stored one, or its
 *     annotation says that it has no data
 */
public record ManifestObject(
        String kind,
        String name,
        Use use,
        Optional<PodState> pod,
        List<String> nfsMounts,
        boolean harmless) {
    /** What the dry run did with an object. The names appear in the answer. */
    public enum Use {
        /** Its pods get nodes. */
        planned,
        /** It changes the cluster that is asked about. */
        used,
        /** It is of no concern to placement. */
        unrelated,
        /** It makes or limits pods, and the plan leaves it out. */
        unplanned
    }

    /** Returns this object with another use. */
    public ManifestObject as(Use other) {
        return new ManifestObject(kind, name, other, pod, nfsMounts, harmless);
    }

    /** Returns this object, which was not rendered, as one that need not be. */
    public ManifestObject asHarmless() {
        return new ManifestObject(kind, name, use, Optional.empty(), nfsMounts, true);
    }
}

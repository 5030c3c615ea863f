package dev.holdfast.view;

import java.util.Optional;

/**
 * One object of a manifest, and what a plan makes of it.
 *
 * @param name with its namespace, if its kind has one
 * @param pod for an unplanned workload, its template as far as that is known
 */
public record ManifestObject(String kind, String name, Use use, Optional<PodState> pod) {
    /** The words are those of the answer. */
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

    /** The same with another use. */
    public ManifestObject as(Use other) {
        return new ManifestObject(kind, name, other, pod);
    }
}

package dev.holdfast.presets.facts;

import java.util.Set;

/**
 * The risks that the options of one drain accept. The guard does not see them, so under an enforced
 * policy only {@code lossOf} counts.
 *
 * @param pause a pod that cannot move may be down until its node is back
 * @param emptyDirs a pod whose pause is accepted may lose the data that no claim keeps
 * @param lossOf the pods or Deployments, {@code namespace/name}, whose last copy may go with a node
 *     that is replaced
 */
public record DrainConsent(boolean pause, boolean emptyDirs, Set<String> lossOf) {
    /** Nothing. */
    public static final DrainConsent NONE = new DrainConsent(false, false, Set.of());

    public DrainConsent {
        lossOf = Set.copyOf(lossOf);
    }
}

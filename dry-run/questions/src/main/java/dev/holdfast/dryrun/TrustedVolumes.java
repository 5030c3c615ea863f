package dev.holdfast.dryrun;

import dev.holdfast.presets.facts.DrainConsent;
import java.util.Optional;

/**
 * The option {@code --trust-new-volumes} of a command that asks several times. The option means "I
 * have checked", so it covers the volumes of the first question, and none that is created later.
 * For one thread.
 */
public final class TrustedVolumes {
    private Optional<DrainConsent> consent = Optional.empty();

    /** Returns questions in which the members of the first call count as filled. */
    public Questions in(Questions cluster) {
        if (consent.isEmpty()) {
            consent = Optional.of(DrainConsent.NONE.trustingVolumesIn(cluster.situation().view()));
        }
        return cluster.accepting(consent.get());
    }
}

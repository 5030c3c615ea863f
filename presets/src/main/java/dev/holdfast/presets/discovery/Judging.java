package dev.holdfast.presets.discovery;

import dev.holdfast.presets.facts.Consent;

/**
 * How the data that no policy covers is judged.
 *
 * @param generates whether it gets policies of presets and of the general rules; otherwise it is
 *     only named
 * @param required a yes with weaker evidence is unknown
 */
public record Judging(boolean generates, Evidence required, Consent consent) {
    /** All of it, by whatever there is. */
    public static final Judging ALL = new Judging(true, Evidence.NONE, Consent.NONE);

    /** None of it. Presets still tell what is wrong now, and which database needs which. */
    public static final Judging POLICIES_ONLY = new Judging(false, Evidence.NONE, Consent.NONE);
}

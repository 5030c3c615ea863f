package dev.holdfast.presets.discovery;

import dev.holdfast.presets.facts.DrainConsent;

/**
 * How the data that no policy covers is judged.
 *
 * @param generates whether it gets policies of presets and of the general rules; otherwise it is
 *     only named
 * @param required a yes with weaker evidence is unknown
 */
public record PresetMode(boolean generates, Evidence required, DrainConsent consent) {
    /** All of it, by whatever there is. */
    public static final PresetMode ALL = new PresetMode(true, Evidence.NONE, DrainConsent.NONE);

    /** None of it. Presets still tell what is wrong now, and which database needs which. */
    public static final PresetMode POLICIES_ONLY =
            new PresetMode(false, Evidence.NONE, DrainConsent.NONE);
}

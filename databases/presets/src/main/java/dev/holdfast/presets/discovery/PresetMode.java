package dev.holdfast.presets.discovery;

import dev.holdfast.presets.facts.DrainConsent;

/**
 * How a question treats workloads that keep data and have no policy. Holdfast can generate policies
 * for them, or only name them.
 *
 * @param generates whether such workloads get policies from presets and from the general rules;
 *     otherwise they are only named
 * @param required the evidence that a yes needs; a yes with weaker evidence is unknown
 * @param consent the risks that the options of a drain accept
 */
public record PresetMode(boolean generates, Evidence required, DrainConsent consent) {
    /** Generates a policy for every such workload, and accepts any evidence. */
    public static final PresetMode ALL = new PresetMode(true, Evidence.NONE, DrainConsent.NONE);

    /**
     * Generates no policies. Presets still tell what is wrong now, and which database needs which.
     */
    public static final PresetMode POLICIES_ONLY =
            new PresetMode(false, Evidence.NONE, DrainConsent.NONE);
}

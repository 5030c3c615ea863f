package dev.holdfast.presets.format;

import java.util.List;

/**
 * What was found when one pod or object was asked for a setting, at the place that a {@link
 * SettingSource} names. A setting that is absent differs from a place that could not be read: only
 * in the first case does the database's default apply.
 */
public sealed interface SourceValue {
    /**
     * The place was read.
     *
     * @param origin for people, for example {@code Kafka db/bus}
     * @param texts none when the setting is not there
     */
    record Read(String origin, List<String> texts) implements SourceValue {}

    /**
     * The place could not be read.
     *
     * @param cause a sentence
     * @param withheld whether the place is there and could not be read, so that it may overrule
     *     whatever is read instead
     */
    record Unread(String cause, boolean withheld) implements SourceValue {
        public Unread(String cause) {
            this(cause, false);
        }
    }

    static Unread unlisted(PresetResources resources, PresetResources.Kind kind, String namespace) {
        return new Unread(
                resources.whyUnlisted(kind, namespace) + ", which have the real settings.", true);
    }

    static SourceValue missing(String origin) {
        return new Unread(origin + " has the real settings, and was not read.");
    }
}

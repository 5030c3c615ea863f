package dev.holdfast.presets.discovery;

import java.util.Locale;

/** What an answer rests on, the weakest first. */
public enum Evidence {
    /** The general rules for any workload with data. */
    NONE,
    /** A preset, with something that is usual for the software and that nothing tells. */
    ASSUMED,
    /** A policy, an annotation, or the settings of the database. */
    DECLARED,
    /** A fresh report: what the database says about itself. */
    REPORTED;

    /** The weaker of both. */
    public Evidence and(Evidence other) {
        return compareTo(other) <= 0 ? this : other;
    }

    /** For people, as a sentence. */
    public String text() {
        return "Evidence: " + this + ".";
    }

    /** As answers have it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

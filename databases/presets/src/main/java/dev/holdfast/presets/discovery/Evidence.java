package dev.holdfast.presets.discovery;

import java.util.Locale;

/**
 * A yes that rests on a database's own report is worth more than one that rests on its software's
 * usual settings. So each answer names its evidence, and a user can require a minimum. The weakest
 * comes first.
 */
public enum Evidence {
    /** The general rules for any workload with data. */
    NONE,
    /**
     * A preset that assumes a usual value of the software, because nothing in the cluster tells the
     * real one.
     */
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

    /** Returns the name in lower case, as answers print it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

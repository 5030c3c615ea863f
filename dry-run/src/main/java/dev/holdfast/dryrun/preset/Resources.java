package dev.holdfast.dryrun.preset;

import java.util.function.UnaryOperator;

/** The resources in which operators keep the settings of their databases. */
@FunctionalInterface
public interface Resources {
    /** For a cluster of which none is known. */
    Resources NONE = (_, _, _) -> new Lookup.Missing();

    /** The resource of this kind in a namespace that has this name, or has it at its key. */
    Lookup find(Preset.Resource kind, String namespace, String name);

    /** What is known of a resource. */
    sealed interface Lookup {
        /**
         * It was read.
         *
         * @param values the text or number at a path of the preset, as text; empty without one
         */
        record Found(UnaryOperator<String> values) implements Lookup {}

        /** There is none, or nobody looked. */
        record Missing() implements Lookup {}

        /** Its kind could not be listed, for want of the right or otherwise. */
        record Unlisted() implements Lookup {}
    }
}

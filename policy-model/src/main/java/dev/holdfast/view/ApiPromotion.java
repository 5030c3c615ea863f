package dev.holdfast.view;

import java.util.Optional;
import java.util.Set;

/**
 * A database whose next primary is chosen through the API server.
 *
 * @param primaries the names of the pods that say that they are one; empty if none does
 * @param operator a regular expression for the image of the operator that promotes; absent if the
 *     members do
 */
public record ApiPromotion(Set<String> primaries, StepsDown stepsDown, Optional<String> operator) {
    public ApiPromotion {
        primaries = Set.copyOf(primaries);
    }

    /** When a primary that lives gives up its role without the API server. */
    public enum StepsDown {
        NEVER,
        /**
         * Patroni's failsafe_mode and CloudNativePG's isolation check keep it while all other
         * members answer.
         */
        WITHOUT_ANY_MEMBER,
        ALWAYS,
        UNKNOWN
    }
}

package dev.holdfast.presets.expression;

import java.util.Optional;

/** Gives the names in a preset's {@link Expression}, such as {@code members}, their values. */
@FunctionalInterface
public interface ExpressionNames {
    /**
     * Returns a name's value: a {@code Long}, a {@code String} or a {@code Boolean}; empty when it
     * is not known.
     */
    Optional<Object> get(String name);

    /** Returns these names with one more, which hides an existing name that is spelled the same. */
    default ExpressionNames and(String name, Optional<?> value) {
        return asked -> asked.equals(name) ? value.map(Object.class::cast) : get(asked);
    }
}

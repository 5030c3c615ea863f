package dev.holdfast.presets.expression;

import java.util.Optional;

/** What the names in an expression stand for. */
@FunctionalInterface
public interface ExpressionNames {
    /** A {@code Long}, a {@code String} or a {@code Boolean}; empty when it is not known. */
    Optional<Object> get(String name);

    /** The same with one more name, which hides another one. */
    default ExpressionNames and(String name, Optional<?> value) {
        return asked -> asked.equals(name) ? value.map(Object.class::cast) : get(asked);
    }
}

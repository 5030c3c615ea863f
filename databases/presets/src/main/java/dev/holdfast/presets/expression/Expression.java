package dev.holdfast.presets.expression;

import java.util.Optional;
import java.util.Set;

/**
 * An expression in a preset, such as {@code majority of members up to 7}. Presets use them for
 * numbers and conditions that depend on a database's size and settings. A setting may be
 * unreadable, so a value can be unknown. What is computed from an unknown value is unknown, unless
 * the rest decides it.
 */
public final class Expression {
    private final String text;
    private final Term term;
    private final Set<String> names;

    Expression(String text, Term term, Set<String> names) {
        this.text = text;
        this.term = term;
        this.names = Set.copyOf(names);
    }

    /**
     * Reads the text form.
     *
     * @throws IllegalArgumentException when the text is no expression
     */
    public static Expression of(String text) {
        return new ExpressionParser(text).whole();
    }

    /**
     * Evaluates the expression to a {@code Long}, a {@code String} or a {@code Boolean}; empty if
     * the value is unknown.
     */
    public Optional<Object> value(ExpressionNames known) {
        return term.value(known);
    }

    /** Whether the expression is known to be true. */
    public boolean holds(ExpressionNames known) {
        return value(known).flatMap(Term::truth).orElse(false);
    }

    /** The names that the expression uses. */
    public Set<String> names() {
        return names;
    }

    @Override
    public String toString() {
        return text;
    }
}

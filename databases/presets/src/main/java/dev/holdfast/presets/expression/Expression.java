package dev.holdfast.presets.expression;

import java.util.Optional;
import java.util.Set;

/**
 * An expression such as {@code majority of members up to 7}. What is computed from an unknown value
 * is unknown, unless the rest decides it.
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

    /** Its value, as {@link ExpressionNames#get} has them. */
    public Optional<Object> value(ExpressionNames known) {
        return term.value(known);
    }

    /** Whether it is known to be true. */
    public boolean holds(ExpressionNames known) {
        return value(known).flatMap(Term::truth).orElse(false);
    }

    /** The names that it uses. */
    public Set<String> names() {
        return names;
    }

    @Override
    public String toString() {
        return text;
    }
}

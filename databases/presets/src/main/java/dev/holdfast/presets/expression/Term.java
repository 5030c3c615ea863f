package dev.holdfast.presets.expression;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * A node of a parsed {@link Expression}, with the operators that combine nodes. An empty value
 * means unknown. The logic has three values: {@code true or unknown} is true, and {@code false or
 * unknown} is unknown.
 */
@FunctionalInterface
interface Term {
    Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");

    Optional<Object> value(ExpressionNames names);

    static Term constant(Object value) {
        return _ -> Optional.of(value);
    }

    static Optional<Long> number(Object value) {
        return NUMBER.matcher(value.toString()).matches()
                ? Optional.of(Long.valueOf(value.toString()))
                : Optional.empty();
    }

    static Optional<Boolean> truth(Object value) {
        return switch (value.toString()) {
            case "true" -> Optional.of(true);
            case "false" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    default Term with(Term other, BiFunction<Object, Object, Object> operation) {
        return names ->
                value(names).flatMap(a -> other.value(names).map(b -> operation.apply(a, b)));
    }

    /** Combines two numbers. The result of a division by 0 or an overflow is unknown. */
    default Term withNumber(Term other, BiFunction<Long, Long, Object> operation) {
        return names -> {
            Optional<Long> second = other.value(names).flatMap(Term::number);
            try {
                return value(names)
                        .flatMap(Term::number)
                        .flatMap(a -> second.map(b -> operation.apply(a, b)));
            } catch (ArithmeticException _) {
                return Optional.empty();
            }
        };
    }

    default Term not() {
        return names -> value(names).flatMap(Term::truth).map(truth -> !truth);
    }

    default Term or(Term other) {
        return names -> {
            Optional<Boolean> first = value(names).flatMap(Term::truth);
            if (first.orElse(false)) {
                return Optional.of(true);
            }
            // The result is false only if both sides are known to be false.
            return other.value(names)
                    .flatMap(Term::truth)
                    .filter(second -> second || first.isPresent())
                    .map(Object.class::cast);
        };
    }

    default Term and(Term other) {
        // De Morgan's law: one false side makes the result false, even if the other is unknown.
        return not().or(other.not()).not();
    }
}

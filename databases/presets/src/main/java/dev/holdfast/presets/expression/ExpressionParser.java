package dev.holdfast.presets.expression;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses one {@link Expression} of a preset by recursive descent. Each method reads the operators
 * that bind more tightly than those of the method before it. Operators stand between spaces,
 * because the keys of labels have dashes and slashes.
 */
final class ExpressionParser {
    private static final Pattern TOKEN = Pattern.compile("\\G\\s*('[^']*'|[<>()]|[^\\s<>()']+)");

    /** The search for a divisor tries each number. */
    private static final int LARGEST_DIVISOR = 1000;

    private final String text;
    private final List<String> tokens = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private int next;

    ExpressionParser(String text) {
        this.text = text;
        Matcher matcher = TOKEN.matcher(text);
        int end = 0;
        while (matcher.find()) {
            tokens.add(matcher.group(1));
            end = matcher.end();
        }
        if (!text.substring(end).isBlank()) {
            throw mistake("a quote is not closed");
        }
    }

    Expression whole() {
        // A single word is never an operator: a label may have an operator's name.
        Term term = tokens.size() == 1 ? atom() : choice();
        if (next < tokens.size()) {
            throw mistake(
                    tokens.get(next) + " is no operator here; operators stand between spaces");
        }
        return new Expression(text, term, names);
    }

    private Term choice() {
        if (!take("if")) {
            return either();
        }
        Term condition = either();
        expect("then");
        Term yes = either();
        expect("else");
        Term no = choice();
        return known ->
                condition
                        .value(known)
                        .flatMap(Term::truth)
                        .flatMap(it -> (it ? yes : no).value(known));
    }

    private Term either() {
        Term term = both();
        while (take("or")) {
            term = term.or(both());
        }
        return term;
    }

    private Term both() {
        Term term = negation();
        while (take("and")) {
            term = term.and(negation());
        }
        return term;
    }

    private Term negation() {
        return take("not") ? negation().not() : comparison();
    }

    private Term comparison() {
        Term left = amount();
        if (take("is", "known")) {
            return known -> Optional.of(left.value(known).isPresent());
        }
        if (take("is", "unknown")) {
            return known -> Optional.of(left.value(known).isEmpty());
        }
        if (take("is", "one", "of")) {
            return left.with(
                    amount(),
                    (a, b) -> List.of(b.toString().split(",", -1)).contains(a.toString()));
        }
        if (take("is", "not")) {
            return left.with(amount(), ExpressionParser::equal).not();
        }
        if (take("is")) {
            return left.with(amount(), ExpressionParser::equal);
        }
        if (take("above")) {
            return left.withNumber(amount(), (a, b) -> a > b);
        }
        if (take("below")) {
            return left.withNumber(amount(), (a, b) -> a < b);
        }
        if (take("starts", "with")) {
            return left.with(amount(), (a, b) -> a.toString().startsWith(b.toString()));
        }
        if (take("matches")) {
            Pattern pattern = Pattern.compile(quoted());
            return known -> left.value(known).map(it -> pattern.matcher(it.toString()).find());
        }
        return left;
    }

    private static Boolean equal(Object one, Object other) {
        return one.toString().equals(other.toString());
    }

    private Term amount() {
        if (take("majority", "of")) {
            return amount().withNumber(Term.constant(2L), (a, b) -> a / b + 1);
        }
        if (take("largest", "divisor", "of")) {
            Term whole = sum();
            expect("up");
            expect("to");
            return whole.withNumber(sum(), ExpressionParser::largestDivisor);
        }
        Term term = sum();
        while (true) {
            if (take("up", "to")) {
                term = term.withNumber(sum(), Math::min);
            } else if (take("at", "least")) {
                term = term.withNumber(sum(), Math::max);
            } else {
                return term;
            }
        }
    }

    private static Long largestDivisor(long whole, long most) {
        long divisor = Math.clamp(most, 1, LARGEST_DIVISOR);
        while (whole % divisor != 0) {
            divisor--;
        }
        return divisor;
    }

    private Term sum() {
        boolean ofFactor = isNext("factor", "-");
        Term term = product();
        while (true) {
            if (take("+")) {
                term = term.withNumber(product(), Math::addExact);
            } else if (take("-")) {
                term = term.withNumber(product(), Math::subtractExact);
            } else {
                // What is left of a factor is a quorum, and no quorum is 0.
                return ofFactor ? term.withNumber(Term.constant(1L), Math::max) : term;
            }
        }
    }

    private Term product() {
        Term term = fallback();
        while (true) {
            if (take("*")) {
                term = term.withNumber(fallback(), Math::multiplyExact);
            } else if (take("/")) {
                term = term.withNumber(fallback(), Math::floorDiv);
            } else if (take("mod")) {
                term = term.withNumber(fallback(), Math::floorMod);
            } else {
                return term;
            }
        }
    }

    private Term fallback() {
        Term first = atom();
        if (!take("otherwise")) {
            return first;
        }
        Term second = fallback();
        return known -> first.value(known).or(() -> second.value(known));
    }

    private Term atom() {
        if (take("(")) {
            return closedBy(")");
        }
        if (take("<")) {
            return closedBy(">");
        }
        if (next == tokens.size() || isNext(")") || isNext(">")) {
            throw mistake("a value is missing");
        }
        if (tokens.get(next).startsWith("'")) {
            return Term.constant(quoted());
        }
        String token = tokens.get(next++);
        Optional<?> literal =
                Term.number(token).isPresent() ? Term.number(token) : Term.truth(token);
        if (literal.isPresent()) {
            return Term.constant(literal.get());
        }
        names.add(token);
        return known -> known.get(token);
    }

    private Term closedBy(String bracket) {
        Term inner = choice();
        expect(bracket);
        return inner;
    }

    private String quoted() {
        if (next == tokens.size() || !tokens.get(next).startsWith("'")) {
            throw mistake("a text in single quotes is missing");
        }
        String token = tokens.get(next++);
        return token.substring(1, token.length() - 1);
    }

    private boolean isNext(String... words) {
        int end = next + words.length;
        return end <= tokens.size() && tokens.subList(next, end).equals(List.of(words));
    }

    private boolean take(String... words) {
        boolean there = isNext(words);
        next += there ? words.length : 0;
        return there;
    }

    private void expect(String word) {
        if (!take(word)) {
            throw mistake(word + " is missing");
        }
    }

    private IllegalArgumentException mistake(String cause) {
        return new IllegalArgumentException("\"" + text + "\" is no expression: " + cause);
    }
}

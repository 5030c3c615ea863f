package dev.holdfast.presets.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expressions of presets, alone and in texts. */
final class ExpressionTest {
    private static final Map<String, Object> KNOWN =
            Map.of(
                    "members",
                    9L,
                    "factor",
                    3L,
                    "mode",
                    "sentinel",
                    "a.b/c-d",
                    "12",
                    "not",
                    "x",
                    "sly",
                    "<members>");
    private static final ExpressionNames NAMES = name -> Optional.ofNullable(KNOWN.get(name));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    majority of members up to 7            | 4
                    members up to <factor + 1>             | 4
                    1 + members * 2 - 3                    | 16
                    (1 + members) / 4                      | 2
                    members mod 2 at least 5               | 5
                    factor - 7                             | 1
                    members - 10                           | -1
                    a.b/c-d + 1                            | 13
                    not                                    | x
                    largest divisor of 20 up to 16         | 10
                    absent otherwise 2 + 1                 | 3
                    if members above 9 then 1 else 2       | 2
                    mode is 'sentinel' and factor below 4  | true
                    mode is one of 'plain,sentinel'        | true
                    'sent' is one of mode                  | false
                    mode matches '^sent' and not false     | true
                    mode starts with 'x' or mode is not 3  | true
                    absent is known                        | false
                    absent is 1 or members is 9            | true
                    absent is 1 and members is 8           | false
                    absent is 1 or members is 8            | unknown
                    not absent is 1                        | unknown
                    if absent then 1 else 2                | unknown
                    mode + 1                               | unknown
                    members / 0                            | unknown
                    999999999999999999 * 99                | unknown
                    """)
    void hasItsValue(String text, String value) {
        assertThat(Expression.of(text).value(NAMES).orElse("unknown")).hasToString(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    members +           | a value is missing
                    (members + 1        | ) is missing
                    members +1          | +1 is no operator here
                    mode is 'open       | a quote is not closed
                    mode matches mode   | a text in single quotes is missing
                    if true then 1      | else is missing
                    """)
    void aMistakeIsNamed(String text, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Expression.of(text))
                .withMessageContaining(cause);
    }

    @Test
    void aTextKeepsWhatIsNoExpressionOrUnknown() {
        assertThat(TextTemplate.text("(?P<name>.+) < <factor> <absent + 1>", NAMES))
                .isEqualTo("(?P<name>.+) < 3 <absent + 1>");
    }

    @Test
    void aValueIsNeverReadAsAnExpression() {
        assertThat(TextTemplate.text("<sly>", NAMES)).isEqualTo("<members>");
    }

    @Test
    void numbersStayTextsInSelectors() {
        Map<String, Object> tree = Map.of("factor", "<factor>", "values", List.of("<factor>"));

        assertThat(TextTemplate.tree(tree, NAMES))
                .isEqualTo(Map.of("factor", 3, "values", List.of("3")));
    }
}

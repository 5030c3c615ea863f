package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words of real answers that get a colour: 31 is red, 32 green and 33 yellow. */
final class ColoursTest {
    private static final Pattern COLOURED = Pattern.compile("\u001b\\[(3.)m(.*?)\u001b\\[0m");

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    survive                             | 31 NO, 31 NO, 31 NO, 32 yes
                    drain-check a1                      | 31 must not be drained
                    drain-check c1                      | 32 may be drained
                    drain-check cassandra/dc1-r3-sts-1  | 32 may be evicted
                    plan --drain c2                     | 31 No, 31 NO, 31 NO, 31 NO, 31 NO, 31 NO, 31 NO, 32 yes, 31 NO
                    """)
    void verdictsGetAColourAndKeepTheirWords(String command, String coloured) {
        String plain =
                Run.of((command + " --state ../manifests/examples/demo/cluster").split(" ", -1))
                        .out();

        String text = Colours.of(plain);

        assertThat(words(text)).containsExactly(coloured.split(", ", -1));
        assertThat(COLOURED.matcher(text).replaceAll("$2")).isEqualTo(plain);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Whether a1 may be drained is unknown: | 33 is unknown
                    any 1 zone   unknown   copy unknown   | 33 unknown
                    Probably: every member has a node.    | 33 Probably
                    """)
    void whatIsUnknownIsNeverGreen(String line, String coloured) {
        assertThat(words(Colours.of(line))).containsExactly(coloured);
    }

    private static List<String> words(String text) {
        return COLOURED.matcher(text)
                .results()
                .map(one -> one.group(1) + " " + one.group(2))
                .toList();
    }
}

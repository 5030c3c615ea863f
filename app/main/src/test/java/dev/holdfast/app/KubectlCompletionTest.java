package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KubectlCompletionTest {
    @ParameterizedTest
    @CsvSource({
        "'dr', drain-check drain :4",
        "'wa', waves :4",
        "'drain-check a1 a2 --sel', --selector :4",
        "'co', completion :4",
        "'_', :0",
        "'--h', --help :4",
        "'certs st', status :4",
        "'survive --help --sta', --state :4",
        "'survive -o ', table json yaml junit :4",
        "'drain-check -o ', table json yaml :4",
        "'survive --state ', :0",
        "'survive ', :0"
    })
    void offersWhatMayFollow(String typed, String offered) {
        Run run = Run.of(("__complete " + typed).split(" ", -1));

        assertThat(run).isEqualTo(new Run(0, offered.replace(' ', '\n') + "\n", ""));
    }
}

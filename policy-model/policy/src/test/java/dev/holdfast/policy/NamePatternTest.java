package dev.holdfast.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamePatternTest {
    @ParameterizedTest
    @ValueSource(strings = {"^([a-z]{2})-\\d{1,3}$", "(db|es){1,}-([0-9]){2}", "(d?){450}b"})
    void smallCountsMatch(String pattern) {
        assertThat(NamePattern.compile(pattern).matcher("db-12").find()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(((a{1000}){1000}){1000})",
                "((a{0,99}){99,})",
                "(a{1000}b{1000}c{1000})",
                "(a{1000}\\Q\\E{1000})",
                "(a{1000}(?i){1000})",
                "((a{1000}){0}b{1000}){9}"
            })
    void countsThatWouldFillTheMemoryAreRefused(String pattern) {
        assertThatThrownBy(() -> NamePattern.compile(pattern)).hasMessageContaining("too large");
    }
}

package dev.holdfast.policy.document;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PrintableTest {
    @Test
    void controlCharactersCannotForgeALineOrSteerATerminal() {
        assertThat(Printable.escape("a\r\n\tb\u001B[2J\u009B\u2028\u202E"))
                .isEqualTo("a\\r\\n\\tb\\u001B[2J\\u009B\\u2028\\u202E");
    }

    @Test
    void lettersOfAnyScriptStay() {
        assertThat(Printable.escape("Zürich 東京 🐘 a\\b")).isEqualTo("Zürich 東京 🐘 a\\b");
    }

    @Test
    void aQuoteThatIsCutInsideACharacterIsStillText() {
        assertThat(Printable.escape(Printable.quote("x".repeat(63) + "🐘"))).endsWith("x\\uD83D\"");
    }

    @Test
    void anInvisibleCharacterIsNamedWithWhatToDo() {
        assertThat(Printable.invisible("a\u00A0b"))
                .contains("a no-break space (U+00A0): replace it with a plain space");
        assertThat(Printable.invisible("a\u200Bb"))
                .contains("a zero width space (U+200B): delete it");
        assertThat(Printable.invisible("a b\né")).isEmpty();
    }

    @Test
    void aProblemNamesTheCharacterOnceHoweverOftenItIsPassedOn() {
        Problem problem = new Problem("[\"\u00A0name\"]", "unknown field");

        assertThat(new Problem(problem.path(), problem.message()))
                .hasToString(
                        "[\"\\u00A0name\"]: unknown field; it has a no-break space (U+00A0):"
                                + " replace it with a plain space");
    }
}

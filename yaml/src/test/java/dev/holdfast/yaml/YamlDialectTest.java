package dev.holdfast.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlDialectTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    MANIFEST   | {a=[true, 8, null, 1.1]}
                    STRICT     | {a=[yes, 010, ~, 1.1]}
                    SETTINGS   | {a=[yes, 010, ~, 1.1], b=null}
                    PROFILE    | {a=[yes, 010, ~, 1.10], b=null}
                    KUBECONFIG | {a=[yes, 010, null, 1.1]}
                    """)
    void theDialectDecidesWhatWordsMean(YamlDialect dialect, String tree) throws IOException {
        assertThat(read(dialect, "a: [yes, 010, ~, 1.10]\nb:\n")).hasToString(tree);
    }

    @ParameterizedTest
    @EnumSource
    void everyDialectReadsAliasesMergeKeysAndTabs(YamlDialect dialect) throws IOException {
        assertThat(read(dialect, "a:\t&a {b: &b x}\t# c\nc: {<<: *a, d: *b}\n"))
                .hasToString("{a={b=x}, c={b=x, d=x}}");
    }

    @ParameterizedTest
    @EnumSource
    void aMergeKeyMayHaveItsTag(YamlDialect dialect) throws IOException {
        assertThat(read(dialect, "a: &a {b: x}\nc:\n  !!merge <<: *a\nd: {!!str <<: z}\n"))
                .hasToString("{a={b=x}, c={b=x}, d={<<=z}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE"})
    void aByteOrderMarkTellsTheEncoding(String charset) throws IOException {
        assertThat(read(YamlDialect.SETTINGS, "\uFEFFa: \u00e9", Charset.forName(charset)))
                .isEqualTo(Map.of("a", "\u00e9"));
    }

    @Test
    void latin1IsRefusedInTheValueOfASetting() throws IOException {
        String text = "# \u00e9\na: \u00e9\n";

        assertThat(read(YamlDialect.MANIFEST, text, ISO_8859_1)).isEqualTo(Map.of("a", "\uFFFD"));
        assertThatThrownBy(() -> read(YamlDialect.SETTINGS, text, ISO_8859_1))
                .hasMessageStartingWith("line 2: is not UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: 1;a: 1           | line 2: has a twice
                    a: 1;---;---;b: 1   | line 4: has a second document
                    a: 1;---;\uFEFFb: 1 | line 3: has a byte order mark
                    a: 1;b: c\u001Bd    | line 2: has the control character \\u001B
                    a: "b;c: d;         | while scanning a quoted scalar from line 1
                    a: 1;b: "it\\'s"    | line 2: found unknown escape character
                    a: "\\UFFFFFFFF"    | line 1:
                    a: {{ .Values.a }}  | line 1: has a list or an object as a key
                    a: !!binary a       | not Base64
                    """)
    void aMistakeIsRefusedWithItsLineAndCause(String text, String message) {
        assertThatThrownBy(() -> read(YamlDialect.SETTINGS, text.replace(';', '\n')))
                .isInstanceOf(InvalidYaml.class)
                .hasMessageContaining(message);
    }

    @Test
    void theItemsOfAListArriveBeforeItsEndIsRead() throws IOException {
        byte[] text = "kind: List\nitems:\n- &a {b: 1}\n- *a\n- [".getBytes(UTF_8);
        List<String> seen = new ArrayList<>();
        YamlReader.Items items =
                new YamlReader.Items() {
                    @Override
                    public void begin(YamlNode.Mapping before) {
                        seen.add(before.text("kind"));
                    }

                    @Override
                    public void accept(YamlNode item) {
                        seen.add(String.valueOf(YamlDialect.STRICT.tree(item, (_, _) -> {})));
                    }
                };
        YamlReader reader = new YamlReader(new ByteArrayInputStream(text), 1024);

        assertThatThrownBy(() -> reader.next(items)).isInstanceOf(InvalidYaml.class);
        assertThat(seen).containsExactly("List", "{b=1}", "{b=1}");
    }

    private static @Nullable Object read(YamlDialect dialect, String text) throws IOException {
        return read(dialect, text, UTF_8);
    }

    private static @Nullable Object read(YamlDialect dialect, String text, Charset charset)
            throws IOException {
        return dialect.read(new ByteArrayInputStream(text.getBytes(charset)));
    }
}

package dev.holdfast.cluster.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ListPartsTest {
    private static final String HEAD = "apiVersion: v1\nitems:\n";
    private static final String TAIL = "kind: List\nmetadata:\n  resourceVersion: \"\"\n";

    /** More than one part. */
    private static final String ITEMS = items();

    private static String items() {
        StringBuilder items = new StringBuilder();
        while (items.length() <= ListParts.PART) {
            items.append(
                    """
                    - apiVersion: v1
                      kind: ConfigMap
                      number: %d
                      text: |+
                        - apiVersion: Zürich %s

                    """
                            .formatted(items.length(), "x".repeat(5000)));
        }
        return items.toString();
    }

    static Stream<Named<String>> lists() {
        return Stream.of(
                Named.of("whole", around("")),
                Named.of("truncated", HEAD + ITEMS + ITEMS),
                Named.of("one page", around("") + "  continue: more\n"),
                Named.of("two documents", around(TAIL + "---\n" + HEAD)),
                Named.of("no separator", around(TAIL + HEAD)),
                Named.of("items of another field", around("others:\n")),
                Named.of("a comment", around("# comment\n")),
                Named.of("a carriage return", around("  a: b\r  c: d\n")),
                Named.of("a long item", around("  long: " + "x".repeat(ListParts.PART) + "\n")),
                Named.of("a field twice", around("  kind: Pod\n")),
                Named.of("an alias", around("  a: *b\n")),
                Named.of("no YAML", around("  a: b: c\n")));
    }

    private static String around(String middle) {
        return HEAD + ITEMS + middle + ITEMS + TAIL;
    }

    @ParameterizedTest
    @MethodSource("lists")
    void objectsLinesAndErrorsAreThoseOfAListThatIsNotCut(String list) {
        assertThat(read(list))
                .hasSizeGreaterThan(100)
                .isEqualTo(read(list.replaceFirst("v1", "v1 # not cut")));
    }

    @Test
    void aLongListIsParsedInParts() throws IOException {
        AtomicInteger parts = new AtomicInteger();

        ListParts.read(bytes(around("")), (_, _, _) -> parts.incrementAndGet(), (_, _, _) -> {});

        assertThat(parts).hasValue(3);
    }

    private static List<String> read(String list) {
        List<String> seen = new ArrayList<>();
        try {
            DocumentReader.read(
                    bytes(list),
                    "list",
                    Long.MAX_VALUE,
                    (object, _, line) -> seen.add(line + " " + object.hashCode()));
        } catch (UnreadableDocumentException e) {
            seen.add(e.toString());
        }
        return seen;
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }
}

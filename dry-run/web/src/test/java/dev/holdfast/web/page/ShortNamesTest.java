package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No two names on a map become the same. */
final class ShortNamesTest {
    @Test
    void namesThatDifferAtAnyPlacesStayApartAndShort() {
        List<String> names =
                IntStream.range(0, 60)
                        .mapToObj(at -> "a".repeat(at) + "b" + "a".repeat(59 - at))
                        .toList();

        assertThat(ShortNames.of(names, 19).values())
                .hasSize(60)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.length() <= 19);
    }
}

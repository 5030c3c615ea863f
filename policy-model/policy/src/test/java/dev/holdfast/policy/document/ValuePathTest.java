package dev.holdfast.policy.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ValuePathTest {
    @Test
    void aListMatchesOnlyIfItHasNothingButTheValue() {
        Object pools =
                List.of(
                        Map.of("name", "mixed", "roles", List.of("master", "data")),
                        Map.of("name", "dedicated", "roles", List.of("master")));

        assertThat(ValuePath.of("[roles=master].name").text(pools)).isEqualTo("dedicated");
    }
}

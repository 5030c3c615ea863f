package dev.holdfast.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackgroundSinkTest {
    private static final int OBJECTS = 2000;

    @Test
    void sinkGetsAllObjectsInTheirOrder() {
        List<Integer> lines = new ArrayList<>();

        try (BackgroundSink other = new BackgroundSink((_, _, line) -> lines.add(line))) {
            feed(other);
        }

        assertThat(lines).isEqualTo(IntStream.range(0, OBJECTS).boxed().toList());
    }

    @Test
    void failureOfTheSinkReachesTheReader() {
        List<Integer> lines = new ArrayList<>();
        BackgroundSink other =
                new BackgroundSink((_, _, line) -> {
                    if (line == 7) {
                        throw new IllegalStateException("seven");
                    }
                    lines.add(line);
                });

        feed(other);

        assertThatThrownBy(other::close).hasRootCauseMessage("seven");
        assertThat(lines).hasSize(7);
    }

    private static void feed(BackgroundSink other) {
        for (int line = 0; line < OBJECTS; line++) {
            other.accept(Map.of(), "dump", line);
        }
    }
}

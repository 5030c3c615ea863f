package dev.holdfast.controller.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MoveWindowTest {
    /** 2 January 2026 is a Friday. Berlin skips from 02:00 to 03:00 on Sunday, 29 March. */
    @ParameterizedTest
    @CsvSource({
        "'', 0:00, 23:59:59, UTC, 2026-01-02T03:00:00Z, 2026-01-02T03:00:00Z",
        "sat Su, 0:00, 23:59:59, UTC, 2026-01-02T03:00:00Z, 2026-01-03T00:00:00Z",
        "Friday, 1am, 2:30AM, UTC, 2026-01-02T02:30:00Z, 2026-01-09T01:00:00Z",
        "'', 22, 04:00, Europe/Berlin, 2026-01-02T02:59:00Z, 2026-01-02T02:59:00Z",
        "'', 10pm, 04am, Europe/Berlin, 2026-01-02T03:00:00Z, 2026-01-02T21:00:00Z",
        "sa, 22:00, 4:00, UTC, 2026-01-02T23:00:00Z, 2026-01-03T00:00:00Z",
        "su, 2:00, 2:30, Europe/Berlin, 2026-03-28T12:00:00Z, 2026-04-05T00:00:00Z"
    })
    void theNextTimeInTheWindow(
            String days, String start, String end, String zone, Instant from, Instant next) {
        List<String> names = days.isEmpty() ? List.of() : List.of(days.split(" ", -1));

        assertThat(new MoveWindow(names, start, end, zone).next(from)).isEqualTo(next);
    }
}

package dev.holdfast.controller.move;

import dev.holdfast.policy.Schema;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The times at which a default move may start, as kured has them for reboots. A window that ends
 * before it starts spans midnight, and each half counts for the day on which it lies.
 *
 * @param days such as {@code sa}, {@code sat} or {@code Saturday}; empty for all
 * @param start such as {@code 22:00} or {@code 10pm}
 * @param timeZone such as {@code Europe/Berlin}
 */
public record MoveWindow(
        List<String> days,
        @Schema.Default("\"0:00\"") String start,
        @Schema.Default("\"23:59:59\"") String end,
        @Schema.Default("\"UTC\"") String timeZone) {
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern("[h[:mm]a][H[:mm[:ss]]]")
                    .toFormatter(Locale.US);

    public MoveWindow {
        days = List.copyOf(days);
        days.forEach(MoveWindow::day);
        if (time("start", start).equals(time("end", end))) {
            throw refused("end", end, "a time other than start");
        }
        if (!ZoneId.getAvailableZoneIds().contains(timeZone)) {
            throw refused("timeZone", timeZone, "a time zone such as Europe/Berlin");
        }
    }

    /** Returns a time itself if it is in the window, or else the window's next start. */
    Instant next(Instant from) {
        ZoneId zone = ZoneId.of(timeZone);
        LocalDate today = LocalDate.ofInstant(from, zone);
        // A change to summer time can skip one week's window.
        Stream<ZonedDateTime> starts =
                today.datesUntil(today.plusWeeks(3))
                        .flatMap(date ->
                                Stream.of(
                                        date.atStartOfDay(zone),
                                        date.atTime(time("start", start)).atZone(zone)));
        return Stream.concat(Stream.of(from.atZone(zone)), starts)
                .filter(time -> !time.toInstant().isBefore(from) && contains(time))
                .findFirst()
                .orElseThrow()
                .toInstant();
    }

    private boolean contains(ZonedDateTime time) {
        LocalTime first = time("start", start);
        LocalTime last = time("end", end);
        boolean started = !time.toLocalTime().isBefore(first);
        boolean ended = !time.toLocalTime().isBefore(last);
        return (days.isEmpty() || days.stream().anyMatch(name -> day(name) == time.getDayOfWeek()))
                && (first.isBefore(last) ? started && !ended : started || !ended);
    }

    private static DayOfWeek day(String name) {
        return Stream.of(DayOfWeek.values())
                .filter(day ->
                        name.length() >= 2 && day.name().startsWith(name.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> refused("days", name, "a list such as [sat, sun]"));
    }

    private static LocalTime time(String key, String text) {
        try {
            return LocalTime.parse(text, TIME);
        } catch (DateTimeException _) {
            throw refused(key, text, "a time such as 22:00 or 10pm");
        }
    }

    private static IllegalArgumentException refused(String key, String value, String wanted) {
        return new IllegalArgumentException(
                "leader.moveWindow.%s is \"%s\"; write %s".formatted(key, value, wanted));
    }
}

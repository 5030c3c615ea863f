package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.drain.ReplacedCopies;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.status.Wording;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Prints what a drain does, one line for each event, as text or as JSON. A message about a wait is
 * repeated only once a minute. Safe for concurrent use.
 */
public final class DrainProgress {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final JsonMapper JSON = new JsonMapper();

    /** A wait is told again after so long, although its reason is the same. */
    private static final Duration REMINDER = Duration.ofMinutes(1);

    /** The values of {@code event} in JSON. */
    public enum Event {
        note,
        wave,
        cordoned,
        evicted,
        waiting,
        command,
        output,
        back,
        uncordoned,
        recovered,
        moved,
        blocked,
        done
    }

    private final PrintWriter out;
    private final boolean json;
    private final Supplier<Instant> clock;
    private final Map<String, Instant> told = new HashMap<>();
    private int wave;

    public DrainProgress(PrintWriter out, boolean json, Supplier<Instant> clock) {
        this.out = out;
        this.json = json;
        this.clock = clock;
    }

    /** Announces the next wave. */
    synchronized void wave(List<String> nodes, String more) {
        wave++;
        told.clear();
        say(Event.wave, nodes, "Wave " + wave + ": " + String.join(", ", nodes) + more);
    }

    synchronized int waves() {
        return wave;
    }

    /**
     * Prints a sentence whose {@code %s} stands for some nodes. Prints nothing if there is no node.
     */
    public void about(Event event, List<String> nodes, String sentence) {
        if (!nodes.isEmpty()) {
            say(event, nodes, sentence.replace("%s", Wording.names(nodes)));
        }
    }

    /** Says what is waited for, unless that was just said. */
    void waiting(List<String> nodes, String message) {
        waiting(message, nodes, message, Optional.empty());
    }

    /** Says what is waited for and until when, unless that was just said. */
    public void waiting(List<String> nodes, String message, Instant deadline) {
        waiting(message, nodes, message, Optional.of(deadline));
    }

    /**
     * Says what is waited for and until when, unless the same subject was just mentioned. Use it
     * for a message with numbers that keep changing.
     */
    void waitingFor(String subject, String message, Instant deadline) {
        waiting(subject, List.of(), message, Optional.of(deadline));
    }

    private synchronized void waiting(
            String subject, List<String> nodes, String message, Optional<Instant> deadline) {
        Instant now = clock.get();
        if (told.getOrDefault(subject, Instant.MIN).plus(REMINDER).isBefore(now)) {
            told.put(subject, now);
            say(Event.waiting, nodes, message, deadline, Map.of());
        }
    }

    /** Prints why a node cannot go, in JSON only. The text form has it in the final error. */
    void blocked(String node, String why) {
        if (json) {
            say(Event.blocked, List.of(node), why);
        }
    }

    /** Prints a line that the user's command wrote. */
    void output(String node, String line) {
        say(
                Event.output,
                List.of(node),
                json ? line : "[" + node + "] " + line.replace("\t", "    "));
    }

    /** Says which copies of volumes the commands of these nodes are about to destroy. */
    void replacing(List<String> nodes, ReplacedCopies copies) {
        say(
                Event.note,
                nodes,
                copies.summary(nodes),
                Optional.empty(),
                Map.of("copies", OutputFormat.tree(copies.json())));
    }

    public void say(Event event, List<String> nodes, String message) {
        say(event, nodes, message, Optional.empty(), Map.of());
    }

    /**
     * @param fields further fields of the event in JSON
     */
    private synchronized void say(
            Event event,
            List<String> nodes,
            String message,
            Optional<Instant> deadline,
            Map<String, Object> fields) {
        Instant now = clock.get();
        if (json) {
            Map<String, Object> line = new LinkedHashMap<>();
            line.put("time", now.truncatedTo(ChronoUnit.MILLIS).toString());
            line.put("event", event.name());
            line.put("wave", wave);
            line.put("nodes", nodes);
            line.put("message", message);
            deadline.ifPresent(
                    time -> line.put("deadline", time.truncatedTo(ChronoUnit.SECONDS).toString()));
            line.putAll(fields);
            out.println(JSON.writeValueAsString(line));
        } else {
            // A message may end with a command, so the deadline stands before it.
            out.println(
                    clockTime(now)
                            + deadline.map(time -> " [until " + clockTime(time) + "]").orElse("")
                            + " "
                            + Printable.escape(message));
        }
        out.flush();
    }

    private static String clockTime(Instant time) {
        return TIME.format(time.atZone(ZoneId.systemDefault()));
    }

    /** Formats a duration, for example as {@code 1m30s}. */
    public static String text(Duration time) {
        return time.truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .substring(2)
                .toLowerCase(Locale.ROOT);
    }
}

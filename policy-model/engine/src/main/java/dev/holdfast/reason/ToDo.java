package dev.holdfast.reason;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What a person can do about a cause.
 *
 * @param text a clause, without a full stop
 * @param commands do it, in this order; none where no command does
 */
public record ToDo(String text, List<String> commands) {
    public ToDo {
        commands = List.copyOf(commands);
    }

    /** With these commands, or none. */
    public static ToDo of(String text, String... commands) {
        return new ToDo(text, List.of(commands));
    }

    /** What a remedy says. */
    public static ToDo of(Remedy remedy) {
        return new ToDo(remedy.action(), remedy.command().stream().toList());
    }

    /** With its commands, for an event. */
    public String inOneLine() {
        return text + commands.stream().map(": "::concat).collect(Collectors.joining());
    }
}

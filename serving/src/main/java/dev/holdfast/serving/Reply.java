package dev.holdfast.serving;

import dev.holdfast.serving.log.OneLine;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * What an endpoint answers.
 *
 * @param status the HTTP status
 * @param body owned by the receiver
 * @param outcome value of the metrics' label {@code outcome}, from a short list
 * @param problem value of the metrics' label {@code kind} when the caller made a mistake; else
 *     empty
 * @param headers further ones
 */
public record Reply(
        int status,
        String contentType,
        byte[] body,
        String outcome,
        String problem,
        Map<String, String> headers) {
    /** Without further headers. */
    public Reply(int status, String contentType, byte[] body, String outcome, String problem) {
        this(status, contentType, body, outcome, problem, Map.of());
    }

    /** The same with these headers only. */
    public Reply with(Map<String, String> others) {
        return new Reply(status, contentType, body, outcome, problem, others);
    }

    /** JSON with status 200. */
    public static Reply json(byte[] body, String outcome) {
        return new Reply(200, "application/json", body, outcome, "");
    }

    /** One line for people; its control characters are escaped. */
    public static Reply text(int status, String line, String outcome, String problem) {
        return new Reply(
                status,
                "text/plain; charset=utf-8",
                (OneLine.of(line) + "\n").getBytes(StandardCharsets.UTF_8),
                outcome,
                problem);
    }
}

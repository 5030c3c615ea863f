package dev.holdfast.web.api;

import dev.holdfast.policy.document.Problem;
import dev.holdfast.serving.Reply;
import dev.holdfast.web.access.PageAccess.Decision;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Why there is no answer, as an object {@code Status} of Kubernetes (meta/v1) that its clients can
 * read.
 */
public enum FailureStatus {
    /** What was sent is no question. */
    BAD_REQUEST(400, "BadRequest"),
    /** Nobody knows who asks. */
    UNAUTHORIZED(401, "Unauthorized"),
    /** The caller may not have the answer. */
    FORBIDDEN(403, "Forbidden"),
    /** What is asked about is not there. */
    NOT_FOUND(404, "NotFound"),
    /** The question is too long. */
    TOO_LARGE(413, "RequestEntityTooLarge"),
    /** The question cannot be answered as it was asked. */
    INVALID(422, "Invalid"),
    /** There is no answer now. */
    UNAVAILABLE(503, "ServiceUnavailable");

    private static final JsonMapper JSON = new JsonMapper();

    private final int code;
    private final String reason;

    FailureStatus(int code, String reason) {
        this.code = code;
        this.reason = reason;
    }

    /** The HTTP status. */
    public int code() {
        return code;
    }

    /** The value of the metrics' label {@code outcome}. */
    public String outcome() {
        return this == UNAVAILABLE ? "not_ready" : "refused";
    }

    /** Why a program gets no answer; empty when it gets one. */
    static Optional<Reply> refusal(Decision decision) {
        return RefusedReview.of(decision).map(RefusedReview::reply);
    }

    /** The answer to a program. */
    public Reply reply(String message) {
        return reply(message, Map.of());
    }

    /** The answer to a program whose question is wrong: every mistake with its field. */
    public Reply reply(List<Problem> problems) {
        return reply(
                String.join("; ", problems.stream().map(Problem::toString).toList()),
                Map.of("causes", problems.stream().map(FailureStatus::cause).toList()));
    }

    private static Map<String, Object> cause(Problem problem) {
        Map<String, Object> cause = new LinkedHashMap<>();
        cause.put("field", problem.path());
        cause.put("message", problem.message());
        return cause;
    }

    private Reply reply(String message, Map<String, Object> details) {
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("kind", "Status");
        status.put("apiVersion", "v1");
        status.put("metadata", Map.of());
        status.put("status", "Failure");
        status.put("message", message);
        status.put("reason", reason);
        if (!details.isEmpty()) {
            status.put("details", details);
        }
        status.put("code", code);
        Reply reply =
                new Reply(code, "application/json", JSON.writeValueAsBytes(status), outcome(), "");
        return this == UNAUTHORIZED ? reply.with(Map.of("WWW-Authenticate", "Bearer")) : reply;
    }
}

package dev.holdfast.web.api;

import dev.holdfast.policy.document.Problem;
import dev.holdfast.serving.Reply;
import dev.holdfast.web.access.PageAccess;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Ends a dry run that cannot be answered, or whose answer the caller may not have. */
public final class RefusedReview extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final FailureStatus status;
    private final transient Reply reply;
    private final transient List<Problem> problems;

    public RefusedReview(FailureStatus status, String message) {
        this(status, message, status.reply(message), List.of());
    }

    RefusedReview(FailureStatus status, List<Problem> problems) {
        this(
                status,
                problems.stream().map(Problem::toString).collect(Collectors.joining("; ")),
                status.reply(problems),
                problems);
    }

    private RefusedReview(
            FailureStatus status, String message, Reply reply, List<Problem> problems) {
        super(message, null, false, false);
        this.status = status;
        this.reply = reply;
        this.problems = List.copyOf(problems);
    }

    /** Returns what is wrong with the question; none if the message says it all. */
    public List<Problem> problems() {
        return problems;
    }

    public FailureStatus status() {
        return status;
    }

    /** Returns the refusal as a {@code Status} of Kubernetes. */
    Reply reply() {
        return reply;
    }

    /** Returns why a caller gets no answer, or empty if it gets one. */
    static Optional<RefusedReview> of(PageAccess.Decision decision) {
        return switch (decision) {
            case PageAccess.Decision.Granted() -> Optional.empty();
            case PageAccess.Decision.Unknown(String message) ->
                    Optional.of(new RefusedReview(FailureStatus.UNAUTHORIZED, message));
            case PageAccess.Decision.Denied(String message) ->
                    Optional.of(new RefusedReview(FailureStatus.FORBIDDEN, message));
            case PageAccess.Decision.Unavailable(String message) ->
                    Optional.of(new RefusedReview(FailureStatus.UNAVAILABLE, message));
        };
    }
}

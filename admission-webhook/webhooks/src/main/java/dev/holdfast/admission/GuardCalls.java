package dev.holdfast.admission;

import dev.holdfast.guard.Refusal;
import dev.holdfast.guard.Verdict;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ViewState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shared steps of the webhooks that ask the guard: decode the AdmissionReview, take a snapshot of
 * the cluster, and turn the guard's verdict into a response. Cancelling a response also removes its
 * call from the guard's queue.
 */
public final class GuardCalls {
    /** The only status after which {@code kubectl drain} retries an eviction. */
    static final int TOO_MANY_REQUESTS = 429;

    static final int FORBIDDEN = 403;

    private final Supplier<ViewState> views;
    private final Consumer<Refusal> refusals;

    /**
     * Creates the shared steps for all webhooks of the guard.
     *
     * @param refusals is told of each refused eviction, restart or scale-down; must not block
     */
    public GuardCalls(Supplier<ViewState> views, Consumer<Refusal> refusals) {
        this.views = views;
        this.refusals = refusals;
    }

    /** Asks the guard. It may block for reads. */
    interface Asking {
        CompletableFuture<Verdict> verdict() throws IOException;
    }

    /** What one webhook asks. It may block for a read. */
    interface Question {
        CompletableFuture<WebhookAnswer> ask(AdmissionReview review, ClusterView view)
                throws IOException;
    }

    CompletableFuture<WebhookAnswer> ask(
            byte[] body, AdmissionReview.Rule rule, Question question) {
        try {
            AdmissionReview review = AdmissionReview.read(body, rule);
            try {
                return switch (views.get()) {
                    case ViewState.Ready(ClusterView view) -> question.ask(review, view);
                    case ViewState.Incomplete(String reason) ->
                            notReady(review, ReasonCode.VIEW_INCOMPLETE, reason);
                    case ViewState.Stale(String reason, var _) ->
                            notReady(review, ReasonCode.VIEW_STALE, reason);
                };
            } catch (IOException e) {
                return CompletableFuture.completedFuture(noAnswer(review, e));
            }
        } catch (BadReview e) {
            return CompletableFuture.completedFuture(WebhookAnswer.badRequest(e));
        }
    }

    static CompletableFuture<WebhookAnswer> notReady(
            AdmissionReview review, ReasonCode code, String why) {
        return CompletableFuture.completedFuture(
                WebhookAnswer.notReady(review, code.text() + ": " + why));
    }

    private static WebhookAnswer noAnswer(AdmissionReview review, IOException failure) {
        return WebhookAnswer.notReady(
                review, "the API server does not answer Holdfast: " + failure.getMessage());
    }

    /**
     * Maps a future verdict to a response. A failed read from the API server becomes status 503.
     */
    static CompletableFuture<WebhookAnswer> then(
            AdmissionReview review,
            CompletableFuture<Verdict> verdict,
            Function<Verdict, WebhookAnswer> answers) {
        CompletableFuture<WebhookAnswer> answer =
                verdict.thenApply(answers)
                        .exceptionallyCompose(failure ->
                                failure.getCause() instanceof IOException cause
                                        ? CompletableFuture.completedFuture(noAnswer(review, cause))
                                        : CompletableFuture.failedFuture(failure));
        var _ = answer.whenComplete((_, _) -> verdict.cancel(false));
        return answer;
    }

    /**
     * Asks about an eviction or a restart. A webhook that times out aborts {@code kubectl drain},
     * so a verdict that takes too long becomes a refusal that the caller retries.
     *
     * @param timeout how long the API server waits from now
     */
    CompletableFuture<WebhookAnswer> departure(
            AdmissionReview review,
            Refusal.Action action,
            boolean dryRun,
            Asking asking,
            Duration timeout,
            int code)
            throws IOException {
        long begun = System.nanoTime();
        CompletableFuture<Verdict> verdict = asking.verdict();
        long left = timeout.toNanos() - (System.nanoTime() - begun);
        return then(
                review,
                verdict.completeOnTimeout(new Verdict.Busy(), left, TimeUnit.NANOSECONDS),
                said -> departure(review, action, dryRun, said, code));
    }

    /**
     * Turns the verdict on an eviction, restart or scale-down into a response, and reports a
     * refusal.
     */
    WebhookAnswer departure(
            AdmissionReview review,
            Refusal.Action action,
            boolean dryRun,
            Verdict verdict,
            int code) {
        WebhookAnswer answer = answer(review, review.object(), verdict, code);
        if (answer.outcome() == WebhookOutcome.DENIED && !dryRun) {
            refusals.accept(
                    new Refusal(
                            action,
                            review.namespace(),
                            review.name(),
                            review.user(),
                            verdict instanceof Verdict.Refused(List<Reason> reasons)
                                    ? reasons
                                    : List.of()));
        }
        return answer;
    }

    /**
     * The answer for a verdict.
     *
     * @param changed the object as it is to be if it is allowed
     * @param code the HTTP status of a refusal
     */
    static WebhookAnswer answer(
            AdmissionReview review, ObjectNode changed, Verdict verdict, int code) {
        return switch (verdict) {
            case Verdict.NotAsked() -> WebhookAnswer.untouched(review);
            case Verdict.Allowed(PodState _, String _, List<String> warnings) ->
                    WebhookAnswer.allowed(
                            review, JsonPatch.between(review.object(), changed), warnings);
            case Verdict.Warned(List<String> warnings) ->
                    WebhookAnswer.allowed(review, AdmissionJson.MAPPER.createArrayNode(), warnings);
            case Verdict.Refused(List<Reason> reasons) ->
                    WebhookAnswer.denied(review, code, Reason.withFixes(reasons));
            case Verdict.Exempted(String because, List<Reason> reasons) ->
                    WebhookAnswer.exempted(
                            review, "allowed because \"" + because + "\"; " + text(reasons));
            case Verdict.Busy() ->
                    WebhookAnswer.denied(
                            review,
                            code,
                            "Holdfast is busy with other members, of this policy or of others; try again");
        };
    }

    private static String text(List<Reason> reasons) {
        return reasons.stream().map(Reason::toString).collect(Collectors.joining("; "));
    }
}

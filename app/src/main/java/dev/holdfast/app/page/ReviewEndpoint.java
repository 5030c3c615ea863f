package dev.holdfast.app.page;

import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Endpoint.Runs;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.Request;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The dry-run API: takes a {@link PlacementReview} by POST, and stores nothing. */
public final class ReviewEndpoint {
    private static final JsonMapper JSON = new JsonMapper();
    private static final YAMLMapper YAML = new YAMLMapper();

    private final Access access;
    private final Snapshot.Source source;
    private final Reviewer questions;

    private ReviewEndpoint(Access access, Snapshot.Source source, Reviewer questions) {
        this.access = access;
        this.source = source;
        this.questions = questions;
    }

    /** Answers questions. */
    @FunctionalInterface
    public interface Reviewer {
        /**
         * The answer to one question, or why there is none.
         *
         * @param body JSON or YAML
         * @param live the cluster, for questions that bring none along; gets the namespace that the
         *     question is about, if it is about one
         */
        Reply answer(byte[] body, Function<Optional<String>, Situation> live);
    }

    /** The endpoint. */
    public static Endpoint of(Access access, Snapshot.Source source, Reviewer questions) {
        ReviewEndpoint endpoint = new ReviewEndpoint(access, source, questions);
        return new Endpoint(
                Pages.SERVICE,
                "review",
                PlacementReview.PATH,
                Runs.ON_VIRTUAL_THREAD,
                request -> Future.succeededFuture(endpoint.review(request)),
                Optional.of(() ->
                        Failure.TOO_LARGE.reply(
                                "the question is longer than dryRun.limits.bodyBytes allows; leave out"
                                        + " objects that it does not need, or ask holdfast plan without"
                                        + " --server")));
    }

    private Reply review(Request request) {
        if (!Pages.isFromOurPage(request)) {
            return Failure.FORBIDDEN.reply("pages of other sites may not ask");
        }
        try {
            // A state that the question brings along is nobody's secret, but work.
            require(request, Optional.empty());
            Reply reply = questions.answer(request.body(), namespace -> live(request, namespace));
            return request.header("accept").orElse("").contains("yaml") ? yaml(reply) : reply;
        } catch (Refused e) {
            return e.reply;
        }
    }

    private Situation live(Request request, Optional<String> namespace) {
        require(request, Optional.of(namespace.orElse("")));
        try {
            return source.read().questions().situation();
        } catch (Snapshot.NotKnown e) {
            throw new Refused(Failure.UNAVAILABLE.reply(String.valueOf(e.getMessage())));
        }
    }

    private void require(Request request, Optional<String> namespace) {
        Optional<Reply> refusal = access.refusal(request, namespace);
        if (refusal.isPresent()) {
            throw new Refused(refusal.get());
        }
    }

    private static Reply yaml(Reply reply) {
        return new Reply(
                reply.status(),
                "application/yaml",
                YAML.writeValueAsBytes(JSON.readTree(reply.body())),
                reply.outcome(),
                reply.problem(),
                reply.headers());
    }

    /** Ends a question whose answer the caller may not have, or not now. */
    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Reply reply;

        Refused(Reply reply) {
            super(null, null, false, false);
            this.reply = reply;
        }
    }
}

package dev.holdfast.web.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.dryrun.Format;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.survive.Survive.Detail;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Endpoint.Runs;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.Request;
import dev.holdfast.web.access.Access;
import dev.holdfast.web.snapshot.Snapshot;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code survive}, {@code why} and {@code drain-check} by GET, for whoever may list the pods that
 * an answer is about. They are answered as the command line does.
 */
public final class AnswerEndpoints {
    /** What the endpoints belong to, for metrics. */
    public static final String SERVICE = "dryrun";

    /** The header with the exit code of the command. */
    public static final String EXIT_CODE = "Holdfast-Exit-Code";

    private final Access access;
    private final Snapshot.Source source;

    private AnswerEndpoints(Access access, Snapshot.Source source) {
        this.access = access;
        this.source = source;
    }

    /** A question about the pods of one namespace; of all when it is empty. */
    private record Asked(String namespace, Answering answering) {}

    private interface Answering {
        Printout answer(Questions cluster) throws Unanswerable;
    }

    private interface Command {
        Asked asked(Query query) throws Unanswerable;
    }

    /** All of them. */
    public static List<Endpoint> of(Access access, Snapshot.Source source) {
        AnswerEndpoints endpoints = new AnswerEndpoints(access, source);
        return List.of(
                endpoints.endpoint("survive", AnswerEndpoints::survive),
                endpoints.endpoint(
                        "why",
                        query -> {
                            PodName pod = PodName.of(query.get("pod"));
                            return new Asked(
                                    pod.namespace(), cluster -> Printout.of(cluster.why(pod)));
                        }),
                endpoints.endpoint(
                        "drain-check",
                        query -> {
                            PodName pod = PodName.of(query.get("pod"));
                            return new Asked(
                                    pod.namespace(), cluster -> Printout.of(cluster.evict(pod)));
                        }));
    }

    private static Asked survive(Query query) {
        String namespace = query.get("namespace");
        Set<Detail> details = EnumSet.allOf(Detail.class);
        details.removeIf(detail -> query.get(detail.name().toLowerCase(Locale.ROOT)).isEmpty());
        return new Asked(namespace, cluster -> Printout.of(cluster.survive(namespace), details));
    }

    private Endpoint endpoint(String name, Command command) {
        return new Endpoint(
                SERVICE,
                name,
                HttpMethod.GET,
                "/" + name,
                Runs.ON_VIRTUAL_THREAD,
                request -> Future.succeededFuture(answer(request, command)),
                Optional.empty());
    }

    private Reply answer(Request request, Command command) {
        try {
            Query query = Query.of(request.query());
            Asked asked = command.asked(query);
            Optional<Reply> refusal =
                    FailureStatus.refusal(access.decide(request, Optional.of(asked.namespace)));
            if (refusal.isPresent()) {
                return refusal.get();
            }
            return reply(
                    format(request),
                    !query.get("color").isEmpty(),
                    asked.answering.answer(source.read().questions()));
        } catch (IllegalArgumentException _) {
            return FailureStatus.BAD_REQUEST.reply("the query of the URL cannot be decoded");
        } catch (Unanswerable e) {
            return e.reason() == Unanswerable.Cause.MALFORMED
                    ? FailureStatus.BAD_REQUEST.reply(String.valueOf(e.getMessage()))
                    : FailureStatus.NOT_FOUND.reply(
                            e.getMessage()
                                    + "; a running Holdfast knows namespaces with a policy only");
        } catch (Snapshot.NotKnown e) {
            return FailureStatus.UNAVAILABLE.reply(String.valueOf(e.getMessage()));
        }
    }

    private static Format format(Request request) {
        String accept = request.header("accept").orElse("");
        return accept.contains("yaml")
                ? Format.yaml
                : accept.contains("json") ? Format.json : Format.table;
    }

    private static Reply reply(Format format, boolean coloured, Printout answer) {
        String body = answer.in(format, coloured) + answer.warnings(format);
        return new Reply(200, format.mediaType(), body.getBytes(UTF_8), "ok", "")
                .with(
                        Map.of(
                                EXIT_CODE,
                                Integer.toString(answer.exitCode()),
                                "Cache-Control",
                                "no-store",
                                "X-Content-Type-Options",
                                "nosniff"));
    }
}

package dev.holdfast.web.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.locality.LocalityGaps;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.survive.FailOn;
import dev.holdfast.dryrun.survive.Survive.Detail;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.RouteTable;
import dev.holdfast.serving.RoutedRequest;
import dev.holdfast.web.access.PageAccess;
import dev.holdfast.web.snapshot.LongAnswers;
import dev.holdfast.web.snapshot.Snapshot;
import io.vertx.core.Future;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * {@code survive}, {@code why}, {@code locality}, {@code drain-check} and {@code waves} by GET, for
 * whoever may list the pods that an answer is about. They are answered as the command line does.
 */
public final class AnswerEndpoints {
    /** The header with the exit code of the command. */
    public static final String EXIT_CODE = "Holdfast-Exit-Code";

    private static final Reply BUSY =
            FailureStatus.UNAVAILABLE
                    .reply("too many questions about nodes wait for their answers; try again")
                    .with(Map.of("Retry-After", "10"));

    private final PageAccess access;
    private final Snapshot.Source source;
    private final LongAnswers longAnswers;

    private AnswerEndpoints(PageAccess access, Snapshot.Source source, LongAnswers longAnswers) {
        this.access = access;
        this.source = source;
        this.longAnswers = longAnswers;
    }

    /**
     * A question about the pods of one namespace; of all when it is empty.
     *
     * @param ofNodes whether it is about nodes, and so may take long
     */
    private record Asked(String namespace, boolean ofNodes, Answering answering) {
        static Asked aboutPods(String namespace, Answering answering) {
            return new Asked(namespace, false, answering);
        }

        /** A node has pods of any namespace. */
        static Asked aboutNodes(Answering answering) {
            return new Asked("", true, answering);
        }
    }

    private interface Answering {
        Printout answer(Snapshot cluster, FailOn failOn) throws Unanswerable;
    }

    private interface QuestionReader {
        Asked read(RoutedRequest request) throws Unanswerable;
    }

    /** Adds their routes. */
    public static void addTo(
            RouteTable routes, PageAccess access, Snapshot.Source source, LongAnswers longAnswers) {
        AnswerEndpoints api = new AnswerEndpoints(access, source, longAnswers);
        api.add(routes, "survive", AnswerEndpoints::survive);
        api.add(routes, "why", AnswerEndpoints::why);
        api.add(routes, "drain-check", AnswerEndpoints::drainCheck);
        api.add(routes, "locality", AnswerEndpoints::locality);
        api.add(routes, "waves", AnswerEndpoints::waves);
    }

    private void add(RouteTable routes, String command, QuestionReader question) {
        routes.getLater("/" + command, command, request -> answer(request, question));
    }

    private static Asked survive(RoutedRequest request) {
        String namespace = request.parameter("namespace");
        Set<Detail> details = EnumSet.allOf(Detail.class);
        details.removeIf(detail -> !isOn(request, detail.name().toLowerCase(Locale.ROOT)));
        return Asked.aboutPods(
                namespace,
                (cluster, failOn) ->
                        Printout.of(
                                cluster.questions().survive(namespace),
                                details,
                                // Whoever asks about one namespace may have no permission to know
                                // others.
                                namespace.isEmpty() ? cluster.coverage() : NamespaceScope.ALL,
                                failOn));
    }

    private static Asked locality(RoutedRequest request) {
        String namespace = request.parameter("namespace");
        return new Asked(
                namespace,
                true,
                (cluster, _) ->
                        Printout.of(
                                cluster.questions().locality(namespace),
                                LocalityGaps.of(cluster.questions().situation(), namespace)
                                        .asOfInstallation(),
                                namespace.isEmpty() ? cluster.coverage() : NamespaceScope.ALL));
    }

    private static Asked why(RoutedRequest request) throws Unanswerable {
        PodName pod = PodName.of(request.parameter("pod"));
        return Asked.aboutPods(
                pod.namespace(), (cluster, _) -> Printout.of(cluster.questions().why(pod)));
    }

    private static Asked drainCheck(RoutedRequest request) throws Unanswerable {
        Set<String> given = request.query().orElse(Map.of()).keySet();
        if (given.contains("pod")
                && Stream.of(NodeQuery.NODES, NodeQuery.SELECTOR, NodeQuery.REPLACE)
                        .noneMatch(given::contains)) {
            PodName pod = PodName.of(request.parameter("pod"));
            return Asked.aboutPods(
                    pod.namespace(), (cluster, _) -> Printout.of(cluster.questions().evict(pod)));
        }
        NodeQuery query = NodeQuery.read(request);
        return Asked.aboutNodes((cluster, _) ->
                query.choice().isAll()
                        ? Printout.of(cluster.questions().drainEach(query.replace()))
                        : Printout.of(
                                cluster.questions().drain(nodes(query, cluster), query.replace())));
    }

    private static Asked waves(RoutedRequest request) throws Unanswerable {
        NodeQuery query = NodeQuery.read(request, NodeQuery.MAX);
        return Asked.aboutNodes((cluster, _) ->
                Printout.of(
                        cluster.questions()
                                .waves(
                                        new WaveOptions(
                                                nodes(query, cluster),
                                                query.max(),
                                                query.replace()))));
    }

    private static List<String> nodes(NodeQuery query, Snapshot cluster) throws Unanswerable {
        return query.choice().in(cluster.questions().situation().view());
    }

    /** Any value turns an option on. */
    private static boolean isOn(RoutedRequest request, String option) {
        return !request.parameter(option).isEmpty();
    }

    private Future<Reply> answer(RoutedRequest request, QuestionReader question) {
        try {
            if (request.query().isEmpty()) {
                throw new Unanswerable(
                        Unanswerable.Cause.MALFORMED, "the query of the URL cannot be decoded");
            }
            Asked asked = question.read(request);
            StricterOptions demands = StricterOptions.of(request);
            Optional<Reply> refusal =
                    FailureStatus.refusal(access.decide(request, Optional.of(asked.namespace)));
            if (refusal.isPresent()) {
                return Future.succeededFuture(refusal.get());
            }
            return asked.ofNodes
                    ? Future.fromCompletionStage(
                            longAnswers.later(() -> granted(request, asked, demands), BUSY))
                    : Future.succeededFuture(granted(request, asked, demands));
        } catch (Unanswerable e) {
            return Future.succeededFuture(noAnswer(e, ""));
        }
    }

    private Reply granted(RoutedRequest request, Asked asked, StricterOptions demands) {
        try {
            Snapshot snapshot = asked.ofNodes ? source.withBudgets(source.read()) : source.read();
            Printout answer =
                    asked.answering.answer(
                            snapshot.requiring(demands.required()), demands.failOn());
            return reply(
                    format(request, answer),
                    isOn(request, "color"),
                    isOn(request, "verbose") ? answer.verbose() : answer);
        } catch (Unanswerable e) {
            return noAnswer(
                    e,
                    asked.ofNodes
                            ? ""
                            : "; a running Holdfast knows only protected namespaces and those with a policy");
        } catch (Snapshot.NotKnown e) {
            return FailureStatus.UNAVAILABLE.reply(String.valueOf(e.getMessage()));
        }
    }

    private static Reply noAnswer(Unanswerable why, String ifNotFound) {
        String message = String.valueOf(why.getMessage());
        return switch (why.reason()) {
            case MALFORMED -> FailureStatus.BAD_REQUEST.reply(message);
            case NOT_FOUND -> FailureStatus.NOT_FOUND.reply(message + ifNotFound);
            case UNREAD -> FailureStatus.UNAVAILABLE.reply(message);
        };
    }

    private static OutputFormat format(RoutedRequest request, Printout answer) {
        String accept = request.header("accept").orElse("");
        if (accept.contains("junit") && answer.junit().isPresent()) {
            return OutputFormat.junit;
        }
        if (accept.contains("yaml")) {
            return OutputFormat.yaml;
        }
        return accept.contains("json") ? OutputFormat.json : OutputFormat.table;
    }

    private static Reply reply(OutputFormat format, boolean coloured, Printout answer) {
        Map<String, String> headers = new HashMap<>();
        headers.put(EXIT_CODE, Integer.toString(answer.exitCode()));
        headers.put("Cache-Control", "no-store");
        headers.put("X-Content-Type-Options", "nosniff");
        String body = answer.in(format, coloured) + answer.warnings(format);
        return ApiVersion.addTo(
                new Reply(200, format.mediaType(), body.getBytes(UTF_8), "ok", "").with(headers));
    }
}

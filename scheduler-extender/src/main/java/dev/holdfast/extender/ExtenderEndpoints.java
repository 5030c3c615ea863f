package dev.holdfast.extender;

import dev.holdfast.placement.WorkLimit;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Endpoint.Runs;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.WarmUp;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The routes that kube-scheduler calls: {@code /extender/filter}, {@code /extender/prioritize} and
 * {@code /extender/preempt}. Each passes the request to {@link Extender}, and counts and logs the
 * answer.
 *
 * <p>Filter and prioritize are tried on the event loop with {@link WorkLimit#QUICK}. A call that
 * needs more starts again on a virtual thread.
 */
public final class ExtenderEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger(ExtenderEndpoints.class);

    /** The name of these routes in metrics and logs. */
    public static final String SERVICE = "extender";

    private static final String FILTER = "/extender/filter";
    private static final String PRIORITIZE = "/extender/prioritize";
    private static final String PREEMPT = "/extender/preempt";

    private final Consumer<ExtenderAnswer> answered;
    private final MeterRegistry registry;
    private final Set<String> misconfigured = ConcurrentHashMap.newKeySet();
    private final Map<String, Counter> refused = new ConcurrentHashMap<>();

    /** Filter or prioritize. */
    private interface Verb {
        Optional<ExtenderAnswer> answer(byte[] body, WorkLimit limit);
    }

    private ExtenderEndpoints(Consumer<ExtenderAnswer> answered, MeterRegistry registry) {
        this.answered = answered;
        this.registry = registry;
    }

    /**
     * Returns the three routes.
     *
     * @param answered is handed each answer; must not wait
     * @param refusedPreemptions is handed each answer of preempt that leaves no node
     * @param crowded tells whether bindings queue up. Filter then waits a moment, to slow
     *     kube-scheduler down
     */
    public static List<Endpoint> of(
            Extender extender,
            Consumer<ExtenderAnswer> answered,
            Consumer<ExtenderAnswer> refusedPreemptions,
            BooleanSupplier crowded,
            MeterRegistry registry) {
        ExtenderEndpoints endpoints = new ExtenderEndpoints(answered, registry);
        return List.of(
                new Backpressure(crowded)
                        .before(
                                endpoints
                                        .onVirtualThread(
                                                FILTER,
                                                extender::filter,
                                                Optional.of(Extender::filterTooLong))
                                        .withQuickAttempt(
                                                endpoints.quickly(FILTER, extender::filter))),
                endpoints
                        .onVirtualThread(PRIORITIZE, extender::prioritize, Optional.empty())
                        .withQuickAttempt(endpoints.quickly(PRIORITIZE, extender::prioritize)),
                endpoints.onVirtualThread(
                        PREEMPT,
                        body -> {
                            ExtenderAnswer answer = extender.preempt(body);
                            if (answer.outcome() == ExtenderOutcome.REFUSED_ALL) {
                                refusedPreemptions.accept(answer);
                            }
                            return answer;
                        },
                        Optional.empty()));
    }

    /**
     * Returns filter and prioritize without counting and logging, for the requests that the process
     * makes to itself before it is ready.
     */
    public static List<WarmUp.Rehearsal> rehearsals(Extender extender, List<byte[]> bodies) {
        return List.of(
                rehearsal(FILTER, extender::filter, bodies),
                rehearsal(PRIORITIZE, extender::prioritize, bodies));
    }

    /** Tries a verb on the event loop, where nearly every call is answered. */
    private Function<byte[], Optional<Reply>> quickly(String path, Verb verb) {
        return body -> verb.answer(body, WorkLimit.QUICK).map(answer -> observe(path, answer));
    }

    private Endpoint onVirtualThread(
            String path,
            Function<byte[], ExtenderAnswer> verb,
            Optional<Supplier<ExtenderAnswer>> tooLarge) {
        return endpoint(
                path,
                body -> observe(path, verb.apply(body)),
                tooLarge.map(answer -> () -> observe(path, answer.get())));
    }

    private static WarmUp.Rehearsal rehearsal(String path, Verb verb, List<byte[]> bodies) {
        Endpoint endpoint =
                endpoint(
                                path,
                                body -> reply(verb.answer(body, WorkLimit.FULL).orElseThrow()),
                                Optional.empty())
                        .withQuickAttempt(body ->
                                verb.answer(body, WorkLimit.QUICK).map(ExtenderEndpoints::reply));
        return new WarmUp.Rehearsal(endpoint, 2, bodies);
    }

    private static String verbOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static Endpoint endpoint(
            String path, Function<byte[], Reply> function, Optional<Supplier<Reply>> tooLarge) {
        return new Endpoint(
                SERVICE,
                verbOf(path),
                path,
                Runs.ON_VIRTUAL_THREAD,
                request -> Future.succeededFuture(function.apply(request.body())),
                tooLarge);
    }

    private Reply observe(String path, ExtenderAnswer answer) {
        answer.refused().forEach((code, nodes) -> counter(code).increment(nodes));
        answered.accept(answer);
        log(path, answer);
        return reply(answer);
    }

    private Counter counter(String code) {
        return refused.computeIfAbsent(
                code,
                _ ->
                        Counter.builder("holdfast.extender.nodes.refused")
                                .description("Nodes refused, by the code of the reason")
                                .tag("code", code)
                                .register(registry));
    }

    private void log(String path, ExtenderAnswer answer) {
        // kube-scheduler tries again and again.
        if (answer.outcome() == ExtenderOutcome.MISCONFIGURED
                && misconfigured.add(answer.problem())) {
            LOG.atWarn()
                    .addKeyValue("verb", verbOf(path))
                    .addKeyValue("answer", new String(answer.body(), StandardCharsets.UTF_8))
                    .log(
                            "kube-scheduler is configured wrongly for this extender; this is logged once");
        }
        if (answer.wholeNodes() && misconfigured.add(ReasonCode.WHOLE_NODES.code())) {
            LOG.warn(
                    "{}. That is faster, and lets kube-scheduler see how full the nodes are. This is logged once",
                    ReasonCode.WHOLE_NODES.text());
        }
        Level level = level(answer.outcome());
        if (LOG.isEnabledForLevel(level)) {
            LOG.atLevel(level)
                    .addKeyValue("verb", verbOf(path))
                    .addKeyValue("outcome", answer.outcome().label())
                    .addKeyValue("problem", answer.problem())
                    .addKeyValue("pod", answer.pod())
                    .addKeyValue("offered", answer.offered())
                    .addKeyValue("refused", answer.refusedInAll())
                    .addKeyValue(
                            "codes",
                            String.join(",", answer.refused().keySet().stream().sorted().toList()))
                    .log("answered");
        }
    }

    private static Level level(ExtenderOutcome outcome) {
        return switch (outcome) {
            case REFUSED_ALL -> Level.INFO;
            case OK, NO_POLICY, UNCHECKED, NOT_READY, MISCONFIGURED, BAD_REQUEST -> Level.DEBUG;
        };
    }

    private static Reply reply(ExtenderAnswer answer) {
        String type = answer.status() == 200 ? "application/json" : "text/plain; charset=utf-8";
        return new Reply(
                answer.status(), type, answer.body(), answer.outcome().label(), answer.problem());
    }
}

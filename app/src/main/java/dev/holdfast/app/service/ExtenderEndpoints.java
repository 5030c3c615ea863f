package dev.holdfast.app.service;

import dev.holdfast.extender.Answer;
import dev.holdfast.extender.Extender;
import dev.holdfast.extender.Outcome;
import dev.holdfast.extender.Sampling;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Endpoint.Runs;
import dev.holdfast.serving.Reply;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The extender's verbs as endpoints, counted and logged. */
final class ExtenderEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger(ExtenderEndpoints.class);
    private static final String SERVICE = "extender";

    private final Consumer<Sampling> sampling;
    private final MeterRegistry registry;
    private final Set<String> misconfigured = ConcurrentHashMap.newKeySet();
    private final Map<String, Counter> refused = new ConcurrentHashMap<>();

    private ExtenderEndpoints(Consumer<Sampling> sampling, MeterRegistry registry) {
        this.sampling = sampling;
        this.registry = registry;
    }

    /**
     * Under {@code /extender/}.
     *
     * @param sampling is handed what a filter call tells about kube-scheduler's samples; must not
     *     wait
     */
    static List<Endpoint> of(
            Extender extender, Consumer<Sampling> sampling, MeterRegistry registry) {
        ExtenderEndpoints endpoints = new ExtenderEndpoints(sampling, registry);
        return List.of(
                endpoints.observed(
                        "filter",
                        Runs.ON_EVENT_LOOP,
                        extender::filter,
                        Optional.of(Extender::filterTooLong)),
                endpoints.observed(
                        "prioritize", Runs.ON_EVENT_LOOP, extender::prioritize, Optional.empty()),
                endpoints.observed(
                        "preempt", Runs.ON_VIRTUAL_THREAD, extender::preempt, Optional.empty()));
    }

    /**
     * Where a pod may run now.
     *
     * @throws Endpoint.TakesLong on an event loop, if that takes more than some milliseconds
     */
    static PlacementDecision decide(ClusterView view, PodState pod) {
        return Thread.currentThread().isVirtual()
                ? Placement.decide(view, pod, Instant.now())
                : Placement.ifQuick(view, pod, Instant.now()).orElseThrow(Endpoint.TakesLong::new);
    }

    /** The same without counting and logging, for the requests that the process makes to itself. */
    static List<WarmUp.Rehearsal> rehearsing(Extender extender) {
        return List.of(
                rehearsal("filter", body -> reply(extender.filter(body))),
                rehearsal("prioritize", body -> reply(extender.prioritize(body))));
    }

    private Endpoint observed(
            String verb,
            Runs runs,
            Function<byte[], Answer> function,
            Optional<Supplier<Answer>> tooLarge) {
        return new Endpoint(
                SERVICE,
                verb,
                path(verb),
                runs,
                request -> Future.succeededFuture(observe(verb, function.apply(request.body()))),
                tooLarge.map(answer -> () -> observe(verb, answer.get())));
    }

    private Reply observe(String verb, Answer answer) {
        answer.refused().forEach((code, nodes) -> counter(code).increment(nodes));
        answer.sampling().ifPresent(sampling);
        log(verb, answer);
        return reply(answer);
    }

    private static WarmUp.Rehearsal rehearsal(String verb, Function<byte[], Reply> function) {
        return new WarmUp.Rehearsal(
                new Endpoint(SERVICE, verb, path(verb), function), 2, WarmUpBodies::calls);
    }

    private static String path(String verb) {
        return "/extender/" + verb;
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

    private void log(String verb, Answer answer) {
        // kube-scheduler tries again and again.
        if (answer.outcome() == Outcome.MISCONFIGURED && misconfigured.add(answer.problem())) {
            LOG.atWarn()
                    .addKeyValue("verb", verb)
                    .addKeyValue("answer", new String(answer.body(), StandardCharsets.UTF_8))
                    .log("kube-scheduler asks in a way that cannot work; said once");
        }
        Level level = level(answer.outcome());
        if (LOG.isEnabledForLevel(level)) {
            LOG.atLevel(level)
                    .addKeyValue("verb", verb)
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

    private static Level level(Outcome outcome) {
        return switch (outcome) {
            case REFUSED_ALL -> Level.INFO;
            case OK, NO_POLICY, UNCHECKED, NOT_READY, MISCONFIGURED, BAD_REQUEST -> Level.DEBUG;
        };
    }

    private static Reply reply(Answer answer) {
        String type = answer.status() == 200 ? "application/json" : "text/plain; charset=utf-8";
        return new Reply(
                answer.status(), type, answer.body(), answer.outcome().label(), answer.problem());
    }
}

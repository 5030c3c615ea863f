package dev.holdfast.app.service;

import dev.holdfast.admission.FirstPodWebhook;
import dev.holdfast.admission.GateWebhook;
import dev.holdfast.admission.LocalityWebhook;
import dev.holdfast.admission.PodWebhook;
import dev.holdfast.admission.PolicyWebhook;
import dev.holdfast.admission.ProbeWebhook;
import dev.holdfast.admission.WebhookAnswer;
import dev.holdfast.app.config.AdmissionConfig;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.generate.NewPods;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Endpoint.Runs;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.Request;
import dev.holdfast.serving.WarmUp;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The API server's webhooks as endpoints under {@code /admission/}, logged. */
final class AdmissionEndpoints {
    static final String SERVICE = "admission";

    /**
     * Webhooks are called less often than the extender, and the first call is the slowest by far.
     */
    private static final int SHARE = 10;

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionEndpoints.class);
    private static final ObjectReader READER = new ObjectReader(new StorageReader(List.of()));

    private static final ObjectReader WITH_SOFTWARE =
            new ObjectReader(new StorageReader(List.of()), true);

    private final Set<String> mistakes = ConcurrentHashMap.newKeySet();

    private final boolean logs;

    private AdmissionEndpoints(boolean logs) {
        this.logs = logs;
    }

    /**
     * The webhooks.
     *
     * @param scheduler which one members get
     * @param guarding bindings and evictions are not guarded without it
     */
    static List<Endpoint> of(
            Supplier<ViewState> views,
            Supplier<Schedulers> scheduler,
            Optional<GuardService> guarding) {
        return new AdmissionEndpoints(true).all(views, scheduler, guarding);
    }

    /** The webhooks for members and for other pods, as the default installation has them. */
    static List<Endpoint> podsOnly(Supplier<ViewState> views) {
        return of(
                        views,
                        () ->
                                Schedulers.of(AdmissionConfig.SCHEDULER_NAME)
                                        .in(Schedulers.State.LEADING),
                        Optional.empty())
                .stream()
                .filter(endpoint -> Set.of("pods", "locality").contains(endpoint.name()))
                .toList();
    }

    private Endpoint pods(Supplier<ViewState> views, Supplier<Schedulers> scheduler) {
        PodWebhook pods = new PodWebhook(views, AdmissionEndpoints::pod, scheduler);
        return endpoint("pods", Runs.ON_EVENT_LOOP, pods::review);
    }

    private List<Endpoint> all(
            Supplier<ViewState> views,
            Supplier<Schedulers> scheduler,
            Optional<GuardService> guarding) {

        List<Endpoint> all = new ArrayList<>();
        all.add(pods(views, scheduler));
        NewPods newPods = new NewPods(Presets.builtIn());
        FirstPodWebhook firstPods =
                new FirstPodWebhook(
                        views,
                        tree -> pod(WITH_SOFTWARE, tree),
                        scheduler,
                        guarding.map(GuardService::owners),
                        newPods::mayGetPolicy,
                        newPods::peers,
                        InstantSource.system());
        all.add(endpoint("first-pods", Runs.ON_VIRTUAL_THREAD, firstPods::review));
        all.add(endpoint("restored-pods", Runs.ON_EVENT_LOOP, firstPods::reviewRestored));
        LocalityWebhook locality =
                guarding.map(GuardService::locality)
                        .orElseGet(() ->
                                new LocalityWebhook(
                                        views,
                                        AdmissionEndpoints::pod,
                                        scheduler,
                                        Set.of(),
                                        (_, _) -> Optional.empty()));
        all.add(endpoint("locality", Runs.ON_VIRTUAL_THREAD, locality::review));
        all.add(endpoint("locality-required", Runs.ON_VIRTUAL_THREAD, locality::reviewRequired));
        all.add(
                endpoint(
                        "ungated-pods",
                        Runs.ON_EVENT_LOOP,
                        new GateWebhook(views, AdmissionEndpoints::pod, InstantSource.system())
                                ::review));
        all.add(endpoint("probe", Runs.ON_EVENT_LOOP, ProbeWebhook::review));
        // The checks try placements, which may take long.
        PolicyWebhook policies =
                guarding.map(guard -> new PolicyWebhook(views, guard::selectsNothing))
                        .orElseGet(() -> new PolicyWebhook(views));
        all.add(endpoint("policies", Runs.ON_VIRTUAL_THREAD, policies::review));
        guarding.ifPresent(
                guard -> guard.hooks().forEach((name, hook) -> all.add(waiting(name, hook))));
        return all;
    }

    /**
     * Those that are asked about new pods, policies and evictions, for the requests that the
     * process makes to itself. These write nothing: evictions are dry runs.
     */
    static List<WarmUp.Rehearsal> rehearsals(
            ClusterView view,
            Supplier<ViewState> views,
            Supplier<Schedulers> scheduler,
            Optional<GuardService> guarding) {
        Map<String, List<byte[]>> bodies =
                Map.of(
                        "pods", WarmUpBodies.pods(view),
                        "first-pods", WarmUpBodies.firstPods(),
                        "locality", WarmUpBodies.pods(view),
                        "policies", WarmUpBodies.policies(view),
                        "evictions", WarmUpBodies.evictions(view));
        return new AdmissionEndpoints(false)
                .all(views, scheduler, guarding).stream()
                        .filter(endpoint -> bodies.containsKey(endpoint.name()))
                        .map(endpoint ->
                                new WarmUp.Rehearsal(
                                        endpoint,
                                        SHARE,
                                        bodies.getOrDefault(endpoint.name(), List.of())))
                        .toList();
    }

    /** A Pod from its plain tree. */
    static PodState pod(Map<?, ?> tree) {
        return pod(READER, tree);
    }

    private static PodState pod(ObjectReader reader, Map<?, ?> tree) {
        if (reader.read(tree).orElse(null) instanceof ObservedObject.OfPod(PodState pod)) {
            return pod;
        }
        throw new IllegalArgumentException("it is no Pod of v1");
    }

    private Endpoint endpoint(String name, Runs runs, Function<byte[], WebhookAnswer> function) {
        return new Endpoint(
                SERVICE,
                name,
                path(name),
                runs,
                request -> Future.succeededFuture(reply(name, function.apply(request.body()))),
                Optional.empty());
    }

    /** A webhook that answers later. It gives up when the API server does. */
    private Endpoint waiting(
            String name, Function<Request, CompletableFuture<WebhookAnswer>> hook) {
        return new Endpoint(
                SERVICE,
                name,
                path(name),
                Runs.ON_VIRTUAL_THREAD,
                request -> {
                    CompletableFuture<WebhookAnswer> answer = hook.apply(request);
                    request.gone().onSuccess(_ -> answer.cancel(false));
                    return Future.fromCompletionStage(answer).map(said -> reply(name, said));
                },
                Optional.empty());
    }

    private static String path(String hook) {
        return "/" + SERVICE + "/" + hook;
    }

    private Reply reply(String hook, WebhookAnswer answer) {
        Level level = level(answer);
        if (logs && LOG.isEnabledForLevel(level)) {
            LOG.atLevel(level)
                    .addKeyValue("hook", hook)
                    .addKeyValue("outcome", answer.outcome().label())
                    .addKeyValue("object", answer.object())
                    .addKeyValue("message", answer.message())
                    .log("answered");
        }
        String type = answer.status() == 200 ? "application/json" : "text/plain; charset=utf-8";
        return new Reply(
                answer.status(), type, answer.body(), answer.outcome().label(), answer.problem());
    }

    /** What a wrong webhook configuration brings comes again and again: it is told once. */
    private Level level(WebhookAnswer answer) {
        return switch (answer.outcome()) {
            case EXEMPTED -> Level.WARN;
            // The API server tells nobody why it was not answered.
            case DENIED, NOT_READY -> Level.INFO;
            case BAD_REQUEST -> mistakes.add(answer.problem()) ? Level.WARN : Level.DEBUG;
            case ALLOWED, PATCHED -> Level.DEBUG;
        };
    }
}

package dev.holdfast.admission;

import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.scaledown.Parking;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Refusal;
import dev.holdfast.guard.Restarts;
import dev.holdfast.guard.ScaleDowns;
import dev.holdfast.guard.Verdict;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.whatif.ScaleUp;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The webhooks that keep a change of a workload from breaking a quorum: a rolling restart, a
 * scale-down, and parking, which keeps chosen members of a StatefulSet from starting. Each method
 * takes the body of an AdmissionReview, and may block.
 */
public final class WorkloadWebhooks {
    private static final AdmissionReview.Rule RESTART =
            new AdmissionReview.Rule("Pod", Set.of("DELETE"));
    private static final AdmissionReview.Rule SCALE =
            new AdmissionReview.Rule("Scale.autoscaling", "scale", Set.of("UPDATE"));
    private static final AdmissionReview.Rule STATEFUL_SET =
            new AdmissionReview.Rule("StatefulSet.apps", Set.of("UPDATE"));

    private final GuardCalls calls;
    private final Guard guard;
    private final Restarts restarts;
    private final ScaleDowns scaleDowns;
    private final Set<String> operators;
    private final InstantSource time;

    /**
     * Creates the webhooks.
     *
     * @param operators the users that the installation names as operators of all policies
     */
    public WorkloadWebhooks(
            GuardCalls calls,
            Guard guard,
            Restarts restarts,
            ScaleDowns scaleDowns,
            Set<String> operators,
            InstantSource time) {
        this.calls = calls;
        this.guard = guard;
        this.restarts = restarts;
        this.scaleDowns = scaleDowns;
        this.operators = Set.copyOf(operators);
        this.time = time;
    }

    /**
     * Reviews a DELETE of a pod by the StatefulSet controller or an operator. A refusal has status
     * 403, which they all report and retry. Elastic's operator would take a 409 for its own stale
     * cache, and report nothing.
     *
     * @param timeout how long the API server waits from now
     */
    public CompletableFuture<WebhookAnswer> restart(byte[] body, Duration timeout) {
        return calls.ask(
                body,
                RESTART,
                (review, view) ->
                        calls.departure(
                                review,
                                Refusal.Action.RESTART,
                                review.dryRun(),
                                () ->
                                        restarts.judge(
                                                view,
                                                review.namespace(),
                                                review.name(),
                                                caller(review),
                                                review.dryRun()),
                                timeout,
                                GuardCalls.FORBIDDEN));
    }

    /** Reviews an UPDATE of {@code statefulsets/scale}. More replicas get at most a warning. */
    public CompletableFuture<WebhookAnswer> scale(byte[] body) {
        return calls.ask(
                body,
                SCALE,
                (review, view) ->
                        resize(review, view, stored -> stored.withReplicas(replicas(review))));
    }

    /** Reviews an UPDATE of a StatefulSet that removes ordinals, or only adds some. */
    public CompletableFuture<WebhookAnswer> statefulSet(byte[] body) {
        return calls.ask(
                body,
                STATEFUL_SET,
                (review, view) -> resize(review, view, stored -> edited(stored, review)));
    }

    /** Reviews an UPDATE of a StatefulSet that changes the annotation {@link WellKnown#PARKED}. */
    public CompletableFuture<WebhookAnswer> parking(byte[] body) {
        return calls.ask(
                body,
                STATEFUL_SET,
                (review, view) -> CompletableFuture.completedFuture(park(review, view)));
    }

    private EvictionCaller caller(AdmissionReview review) {
        return new EvictionCaller(review.user(), operators);
    }

    private static int replicas(AdmissionReview review) {
        return review.object().path("spec").path("replicas").asInt(0);
    }

    private static StatefulSetState edited(StatefulSetState stored, AdmissionReview review) {
        JsonNode spec = review.object().path("spec");
        JsonNode whenScaled = spec.path("persistentVolumeClaimRetentionPolicy").path("whenScaled");
        return stored.scaled(
                spec.path("ordinals").path("start").asInt(0),
                replicas(review),
                whenScaled.asString("").equals("Delete"));
    }

    private CompletableFuture<WebhookAnswer> resize(
            AdmissionReview review, ClusterView view, UnaryOperator<StatefulSetState> edit)
            throws IOException {
        if (onlyGrows(review)) {
            return CompletableFuture.completedFuture(scaleUp(review, view));
        }
        Verdict verdict =
                scaleDowns.judge(
                        view,
                        review.namespace(),
                        review.name(),
                        edit,
                        caller(review),
                        time.instant());
        return CompletableFuture.completedFuture(
                calls.departure(
                        review,
                        Refusal.Action.SCALE_DOWN,
                        review.dryRun(),
                        verdict,
                        GuardCalls.FORBIDDEN));
    }

    /** Whether an update keeps all ordinals. A Scale has no {@code ordinals}. */
    private static boolean onlyGrows(AdmissionReview review) {
        JsonNode before = review.oldObject().orElse(review.object()).path("spec");
        JsonNode after = review.object().path("spec");
        int start = after.at("/ordinals/start").asInt(0);
        int oldStart = before.at("/ordinals/start").asInt(0);
        return before.path("replicas").asInt(0) > 0
                && start <= oldStart
                && start + replicas(review) > oldStart + before.path("replicas").asInt(0);
    }

    private WebhookAnswer scaleUp(AdmissionReview review, ClusterView view) {
        List<String> warnings =
                Optional.ofNullable(view.owner(review.namespace(), review.name()))
                        .map(set -> ScaleUp.warnings(view, set, replicas(review), time.instant()))
                        .orElse(List.of());
        return GuardCalls.answer(
                review,
                review.object(),
                warnings.isEmpty() ? new Verdict.NotAsked() : new Verdict.Warned(warnings),
                GuardCalls.FORBIDDEN);
    }

    private WebhookAnswer park(AdmissionReview review, ClusterView view) throws IOException {
        ObjectNode statefulSet = review.object();
        JsonNode annotations = statefulSet.path("metadata").path("annotations");
        String order = statefulSet.path("spec").path("podManagementPolicy").asString("");
        String ordinals = annotations.path(WellKnown.PARKED).asString("");
        Parking.Request request =
                new Parking.Request(
                        review.namespace(),
                        review.name(),
                        ordinals,
                        order.equals("Parallel") || annotations.has(WellKnown.MOVING + ordinals));
        return GuardCalls.answer(
                review, statefulSet, guard.park(view, request), GuardCalls.FORBIDDEN);
    }
}

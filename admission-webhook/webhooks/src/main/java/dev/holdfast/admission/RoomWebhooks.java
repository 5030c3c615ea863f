package dev.holdfast.admission;

import dev.holdfast.guard.room.SharedNodes;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ViewState;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The webhooks that keep Holdfast's kube-scheduler ("ours") and other schedulers from taking the
 * same room on a node. {@link SharedNodes} decides. No method blocks, and a binding that cannot be
 * judged in time is allowed.
 */
public final class RoomWebhooks {
    private static final AdmissionReview.Rule DELETION =
            new AdmissionReview.Rule("Pod", Set.of("DELETE"));

    /**
     * The time that the leader needs to add the victim's node to the webhook for other schedulers'
     * bindings.
     */
    private static final Duration VICTIM_DELAY = Duration.ofSeconds(1);

    private static final Duration MAX_DECISION_TIME = Duration.ofMillis(4500);

    /** kube-scheduler repeats a failed preemption without a pause of its own. */
    private static final Duration PREEMPTOR_DELAY = Duration.ofMillis(250);

    private static final AdmissionReview.Rule STATUS =
            new AdmissionReview.Rule("Pod", "status", Set.of("UPDATE"));

    private final Supplier<ViewState> views;
    private final SharedNodes nodes;

    /** Asks about the nodes as they are known when a call comes. */
    public RoomWebhooks(Supplier<ViewState> views, SharedNodes nodes) {
        this.views = views;
        this.nodes = nodes;
    }

    /** For CREATE of pods/binding by our scheduler. */
    public CompletableFuture<WebhookAnswer> ours(byte[] body) {
        return binding(body, true, RoomWebhooks::allow);
    }

    /**
     * Checks a binding of Holdfast's scheduler for room, and then lets the guard's webhook answer.
     */
    public CompletableFuture<WebhookAnswer> ours(
            byte[] body, Supplier<CompletableFuture<WebhookAnswer>> next) {
        return binding(body, true, _ -> next.get());
    }

    /** Checks another scheduler's binding to a node on which a pod of ours has preempted pods. */
    public CompletableFuture<WebhookAnswer> others(byte[] body) {
        return binding(body, false, RoomWebhooks::allow);
    }

    /**
     * Delays the DELETE of a pod that our scheduler preempts, and then allows it. Otherwise its
     * replacement could take the freed room before the reservation is in force.
     */
    public static CompletableFuture<WebhookAnswer> victim(byte[] body) {
        return delayed(body, DELETION, VICTIM_DELAY, WebhookAnswer::untouched);
    }

    /**
     * Refuses the status update by which another scheduler begins to preempt a pod that has neither
     * a node nor a controller. That scheduler counts the pod as running while Holdfast refuses its
     * binding, and would delete it for good. The entry's match conditions select these calls.
     */
    public static CompletableFuture<WebhookAnswer> pendingVictim(byte[] body) {
        return delayed(
                body,
                STATUS,
                PREEMPTOR_DELAY,
                review ->
                        WebhookAnswer.denied(
                                review,
                                ReasonCode.ROOM_CLEARED.code()
                                        + ": this pod has no node yet, and nothing would recreate it; the scheduler tries again"));
    }

    private static CompletableFuture<WebhookAnswer> delayed(
            byte[] body,
            AdmissionReview.Rule rule,
            Duration delay,
            Function<AdmissionReview, WebhookAnswer> answer) {
        try {
            return new CompletableFuture<WebhookAnswer>()
                    .completeOnTimeout(
                            answer.apply(AdmissionReview.read(body, rule)),
                            delay.toMillis(),
                            TimeUnit.MILLISECONDS);
        } catch (BadReview e) {
            return CompletableFuture.completedFuture(WebhookAnswer.badRequest(e));
        }
    }

    private static CompletableFuture<WebhookAnswer> allow(AdmissionReview review) {
        return CompletableFuture.completedFuture(WebhookAnswer.untouched(review));
    }

    private CompletableFuture<WebhookAnswer> binding(
            byte[] body,
            boolean ours,
            Function<AdmissionReview, CompletableFuture<WebhookAnswer>> next) {
        try {
            AdmissionReview review = AdmissionReview.read(body, GuardWebhooks.BINDING);
            if (review.dryRun() || !(views.get() instanceof ViewState.Ready(ClusterView view))) {
                return next.apply(review);
            }
            return bindingOf(review, ours, view)
                    .filter(nodes::concerns)
                    .map(binding -> judge(review, binding, view, () -> next.apply(review)))
                    .orElseGet(() -> next.apply(review));
        } catch (BadReview e) {
            return CompletableFuture.completedFuture(WebhookAnswer.badRequest(e));
        }
    }

    /** Returns the binding of a review, or empty if its node is not known. */
    private static Optional<SharedNodes.Binding> bindingOf(
            AdmissionReview review, boolean ours, ClusterView view) {
        String uid = review.object().at("/metadata/uid").asString("");
        return Optional.ofNullable(view.node(review.object().at("/target/name").asString("")))
                .map(node ->
                        new SharedNodes.Binding(
                                review.namespace(), review.name(), uid, node, ours));
    }

    private CompletableFuture<WebhookAnswer> judge(
            AdmissionReview review,
            SharedNodes.Binding binding,
            ClusterView view,
            Supplier<CompletableFuture<WebhookAnswer>> next) {
        @SuppressWarnings("FutureReturnValueIgnored") // The inner one is composed below.
        CompletableFuture<CompletableFuture<WebhookAnswer>> step =
                CompletableFuture.supplyAsync(
                                () -> nodes.refusal(binding, view), Thread::startVirtualThread)
                        .exceptionally(_ -> Optional.empty())
                        .completeOnTimeout(
                                Optional.empty(),
                                MAX_DECISION_TIME.toMillis(),
                                TimeUnit.MILLISECONDS)
                        .thenApplyAsync(
                                refusal ->
                                        refusal.map(code -> deny(review, binding, code))
                                                .orElseGet(next),
                                Thread::startVirtualThread);
        CompletableFuture<WebhookAnswer> answer = step.thenCompose(later -> later);
        // A caller that gives up drops its call in the guard, too.
        var _ =
                answer.whenComplete((_, _) -> {
                    var _ = step.thenAccept(later -> later.cancel(false));
                });
        return answer;
    }

    /** The other pod is not named: it may be of another tenant. */
    private static CompletableFuture<WebhookAnswer> deny(
            AdmissionReview review, SharedNodes.Binding binding, ReasonCode code) {
        return CompletableFuture.completedFuture(
                WebhookAnswer.denied(
                        review,
                        "%s (%s); the scheduler tries again"
                                .formatted(code.text(), binding.node().name())));
    }
}

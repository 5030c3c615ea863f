package dev.holdfast.controller.ledger;

import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Refusal;
import dev.holdfast.guard.Verdict;
import dev.holdfast.kube.PodPatch;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ViewState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the members whose restart this instance refused, and annotates each one when it may
 * restart. That write makes the StatefulSet controller retry at once, although its backoff grows to
 * 17 minutes. The list is only in memory: if the instance ends, the controller retries after its
 * backoff.
 */
public final class RefusedRestarts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedRestarts.class);
    private static final int MOST = 1000;
    private static final long PERIOD_SECONDS = 2;

    private final Supplier<ViewState> views;
    private final KubernetesClient client;
    private final Guard guard;

    /** {@code namespace/name}. */
    private final Set<String> pods = ConcurrentHashMap.newKeySet();

    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("holdfast-restarts").daemon().factory());

    private RefusedRestarts(Supplier<ViewState> views, KubernetesClient client, Guard guard) {
        this.views = views;
        this.client = client;
        this.guard = guard;
    }

    /** The caller closes the client. */
    public static RefusedRestarts start(
            Supplier<ViewState> views, KubernetesClient client, Guard guard) {
        RefusedRestarts restarts = new RefusedRestarts(views, client, guard);
        var _ =
                restarts.executor.scheduleWithFixedDelay(
                        restarts::recheck, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
        return restarts;
    }

    /** Remembers the pod if its restart was refused. */
    public void note(Refusal refusal) {
        // Only a person ends the refusal of a Recreate, with a write that wakes the controller.
        boolean endsByItself =
                refusal.reasons().stream()
                        .flatMap(reason -> reason.remedies().stream())
                        .noneMatch(RiskRemedy.RecreateEmpty.class::isInstance);
        if (refusal.action() == Refusal.Action.RESTART && endsByItself && pods.size() < MOST) {
            pods.add(refusal.namespace() + "/" + refusal.name());
        }
    }

    private void recheck() {
        try {
            if (!pods.isEmpty() && views.get() instanceof ViewState.Ready(ClusterView view)) {
                Instant now = Instant.now();
                pods.removeIf(pod -> isDone(view, pod, now));
            }
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("the check of refused restarts failed; this is a bug");
        }
    }

    private boolean isDone(ClusterView view, String key, Instant now) {
        int slash = key.indexOf('/');
        @Nullable PodState pod = view.pod(key.substring(0, slash), key.substring(slash + 1));
        if (pod == null) {
            return true;
        }
        return Eviction.of(view, pod, PodAction.RESTART, now).allowed()
                && mayRestart(view, pod)
                && wake(pod, now);
    }

    /** The webhook knows more than the view, and would refuse it again. */
    private boolean mayRestart(ClusterView view, PodState pod) {
        try {
            Verdict verdict = Guard.await(guard.restart(view, pod.namespace(), pod.name(), true));
            return !(verdict instanceof Verdict.Refused || verdict instanceof Verdict.Busy);
        } catch (IOException _) {
            return false;
        }
    }

    /** False when it is to be tried again. */
    private boolean wake(PodState pod, Instant now) {
        try {
            new PodPatch(PodRef.of(pod))
                    .annotation(WellKnown.MAY_RESTART_SINCE, Optional.of(now.toString()))
                    .apply(client);
            return true;
        } catch (KubernetesClientException _) {
            return false;
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}

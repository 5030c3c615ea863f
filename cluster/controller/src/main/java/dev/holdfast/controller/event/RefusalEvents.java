package dev.holdfast.controller.event;

import dev.holdfast.guard.Refusal;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ViewState;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a warning on the pod and on its policies when the guard does not let a pod go. An
 * autoscaler or an operator that is refused shows that to nobody. Any thread may record refusals,
 * and none waits; the limits of {@link EventLimits} hold.
 */
public final class RefusalEvents implements AutoCloseable {
    /** More refusals than these are not told. Those who were refused ask again. */
    private static final int MOST_WAITING = 100;

    private final Supplier<ViewState> views;
    private final PodEvents pods;
    private final PolicyEvents policies;
    private final Consumer<String> evictions;
    private final ExecutorService thread =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(MOST_WAITING),
                    Thread.ofPlatform().name("holdfast-refusals").daemon().factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    /**
     * The caller closes the client.
     *
     * @param instance who we are, at most 128 characters
     * @param evictions is told the key of each policy whose member was not evicted
     */
    public RefusalEvents(
            Supplier<ViewState> views,
            KubernetesClient client,
            String instance,
            Clock clock,
            Consumer<String> evictions) {
        this.views = views;
        this.evictions = evictions;
        this.pods = new PodEvents(client, instance, clock);
        this.policies = new PolicyEvents(client, instance, clock);
    }

    /** Writes the events soon, unless the refusal has no reasons. */
    public void recordRefusal(Refusal refusal) {
        if (!refusal.reasons().isEmpty()) {
            thread.execute(() -> write(refusal));
        }
    }

    /**
     * Writes an event on a pod that may preempt on no node. That of kube-scheduler names no cause.
     *
     * @param pod {@code namespace/name}
     * @param nodes how many were refused, by the code of the reason
     */
    public void recordRefusedPreemption(String pod, Map<String, Integer> nodes) {
        String causes =
                Stream.of(ReasonCode.values())
                        .filter(code ->
                                nodes.containsKey(code.code()) && code != ReasonCode.AWAITS_POLICY)
                        .map(code ->
                                "%s (%s)"
                                        .formatted(
                                                code.text(),
                                                Wording.count(
                                                        nodes.getOrDefault(code.code(), 0),
                                                        "node")))
                        .collect(Collectors.joining("; "));
        String[] name = pod.split("/", 2);
        if (!causes.isEmpty()) {
            thread.execute(() ->
                    pods.warn(
                            name[0],
                            name[1],
                            new PodEvents.Warning(
                                    "PreemptionRefused",
                                    "Preempt",
                                    "Holdfast did not let this pod preempt others. "
                                            + causes
                                            + ". Free up CPU and memory, or add a node.")));
        }
    }

    /**
     * Writes an event on a pod that is refused the only node where it could start now.
     *
     * @param pod {@code namespace/name}
     */
    public void recordRefusedVolume(String pod, VolumeInUse volume) {
        String[] name = pod.split("/", 2);
        String note =
                "This pod cannot start while %s, because a Required locality or spread refuses that node. To start it, %s."
                        .formatted(
                                volume.text(),
                                "allow that node. If it is to replace that pod, use strategy: Recreate");
        thread.execute(() ->
                pods.warn(
                        name[0], name[1], new PodEvents.Warning("VolumeInUse", "Filtering", note)));
    }

    /**
     * Writes an event on a member, and on its policies, that the strategy {@code Recreate} stops.
     */
    public void recordRecreation(PodState pod) {
        PodEvents.Warning warning =
                new PodEvents.Warning(
                        "RecreateAllowed",
                        "Delete",
                        "%s has the update strategy Recreate, so Holdfast lets its controller delete all pods at once. The database is down until the new pods are Ready."
                                .formatted(pod.workload()));
        thread.execute(() -> {
            pods.warn(pod, warning);
            if (views.get() instanceof ViewState.Ready(ClusterView view)) {
                view.policiesOf(pod)
                        .forEach(policy ->
                                policies.warn(pod.namespace(), policy.policy().name(), warning));
            }
        });
    }

    private void write(Refusal refusal) {
        if (!(views.get() instanceof ViewState.Ready(ClusterView view))) {
            return;
        }
        PodEvents.Warning warning = warning(refusal);
        Optional<PodState> pod =
                refusal.action() == Refusal.Action.SCALE_DOWN
                        ? lastPod(view, refusal)
                        : Optional.ofNullable(view.pod(refusal.namespace(), refusal.name()));
        if (pod.isEmpty()) {
            // A storage system's pod is in no view.
            pods.warn(refusal.namespace(), refusal.name(), warning);
            return;
        }
        pods.warn(pod.get(), warning);
        for (PolicyMembers policy : view.policiesOf(pod.get())) {
            if (refusal.action() == Refusal.Action.EVICTION) {
                evictions.accept(policy.policy().key());
            }
            policies.warn(refusal.namespace(), policy.policy().name(), warning);
        }
    }

    private static Optional<PodState> lastPod(ClusterView view, Refusal refusal) {
        return Optional.ofNullable(view.owner(refusal.namespace(), refusal.name()))
                .filter(owner -> owner.replicas() > 0)
                .map(owner -> view.pod(owner.namespace(), owner.pod(owner.replicas() - 1).name()));
    }

    private static PodEvents.Warning warning(Refusal refusal) {
        return switch (refusal.action()) {
            case EVICTION -> warning("EvictionRefused", "Evict", "evict pod", refusal);
            case RESTART -> warning("RestartRefused", "Delete", "delete pod", refusal);
            case SCALE_DOWN ->
                    warning("ScaleDownRefused", "Scale", "scale down StatefulSet", refusal);
        };
    }

    private static PodEvents.Warning warning(
            String reason, String action, String what, Refusal refusal) {
        return new PodEvents.Warning(
                reason,
                action,
                "Holdfast did not let %s %s %s. %s"
                        .formatted(
                                refusal.user(),
                                what,
                                refusal.name(),
                                Reason.withFixes(refusal.reasons())));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

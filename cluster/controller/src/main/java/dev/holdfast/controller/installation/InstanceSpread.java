package dev.holdfast.controller.installation;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.installation.OwnDeployment.NodeLease;
import dev.holdfast.controller.installation.OwnDeployment.Pods;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts Holdfast's own pods so that it survives the loss of a node. The leader evicts an instance
 * whose node has stopped renewing its Lease, which takes the pod out of the Service before
 * Kubernetes marks the node NotReady. It also evicts one if all instances share a node or a zone,
 * as they may after a drain.
 *
 * <p>In both cases another instance is Ready. The PodDisruptionBudget protects that one from a
 * concurrent drain.
 *
 * <p>To spread the instances, their nodes must have renewed their Leases since all became ready,
 * and no rollout may be in progress. A node elsewhere must be Ready and uncordoned, and fit the
 * pod's node selector and tolerations.
 */
public final class InstanceSpread implements LeaderTask {
    /** Between two reconciles. */
    static final Duration PERIOD = Duration.ofSeconds(3);

    /** For so long settled pods are not read again. Before an eviction they always are. */
    static final Duration REMEMBERED = Duration.ofSeconds(30);

    /** So long all must have been ready in one place, and so long is it between two searches. */
    static final Duration CALM = Duration.ofSeconds(15);

    /** After an eviction that did not help. It doubles with each further one. */
    static final Duration FIRST_PAUSE = Duration.ofMinutes(10);

    /** The pods of so many nodes are listed in one search for room. */
    private static final int SAMPLE = 5;

    private static final Logger LOG = LoggerFactory.getLogger(InstanceSpread.class);

    private final OwnDeployment deployment;
    private final LongSupplier nanos;

    private final NodeHeartbeats heartbeats = new NodeHeartbeats();
    private long nextReconcile;
    private boolean failing;
    private Pods known = new Pods(List.of(), false);
    private long readAt;

    /** Where all were when they were last settled. */
    private Optional<SharedDomain> sharedDomain = Optional.empty();

    private long nextSearch;
    private Duration pause = FIRST_PAUSE;

    InstanceSpread(OwnDeployment deployment, LongSupplier nanos) {
        this.deployment = deployment;
        this.nanos = nanos;
        this.nextReconcile = nanos.getAsLong();
    }

    /** The pods of a Deployment; the caller closes the client. */
    public static InstanceSpread of(KubernetesClient client, String namespace, String deployment) {
        return new InstanceSpread(
                new DeploymentObjects(client, namespace, deployment), System::nanoTime);
    }

    /**
     * A standby instance tracks the nodes' Leases too, because the node that fails may be the
     * leader's.
     */
    @Override
    public void standBy(ClusterView view) {
        reconcile(view, false);
    }

    @Override
    public void lead(ClusterView view) {
        reconcile(view, true);
    }

    private void reconcile(ClusterView view, boolean leads) {
        long now = nanos.getAsLong();
        if (now - nextReconcile < 0) {
            return;
        }
        nextReconcile = now + PERIOD.toNanos();
        try {
            Pods pods = known.settled() && now - readAt < REMEMBERED.toNanos() ? known : read(now);
            Optional<PodState> dead = onSilentNode(pods, now);
            if (leads && dead.isPresent()) {
                evict(dead.get(), "its node does not renew its Lease", now);
            } else if (leads && pods.settled()) {
                spreadOut(pods.all(), view, now);
            }
            failing = false;
        } catch (KubernetesClientException e) {
            heartbeats.observeFailure(now);
            if (!failing) {
                LOG.atWarn().log("cannot keep the instances apart: {}", ApiErrors.of(e));
            }
            failing = true;
        }
    }

    private Pods read(long now) {
        known = deployment.pods();
        readAt = now;
        return known;
    }

    /** Only nodes of ready instances are heard, so there is a ready one on a node that lives. */
    private Optional<PodState> onSilentNode(Pods pods, long now) {
        List<PodState> ready = pods.all().stream().filter(PodState::ready).toList();
        Map<String, NodeLease> leases = new HashMap<>();
        for (PodState pod : ready) {
            pod.node()
                    .ifPresent(node ->
                            deployment.lease(node).ifPresent(lease -> leases.put(node, lease)));
        }
        heartbeats.observe(leases, now);
        return heartbeats
                .silent(now)
                .flatMap(node -> ready.stream().filter(pod -> pod.isOn(node)).findFirst());
    }

    private void spreadOut(List<PodState> pods, ClusterView view, long now) {
        Optional<SharedDomain> found = SharedDomain.of(pods, view);
        if (!found.equals(sharedDomain)) {
            sharedDomain = found;
            pause = FIRST_PAUSE;
            nextSearch = now + CALM.toNanos();
        }
        if (found.isEmpty() || now - nextSearch < 0) {
            return;
        }
        // A pod stays Ready on a node that has just died.
        if (!pods.stream()
                .flatMap(pod -> pod.node().stream())
                .allMatch(node -> heartbeats.renewedSince(node, nextSearch))) {
            return;
        }
        nextSearch = now + CALM.toNanos();
        // The oldest stays. So it leads after one eviction at the latest, and remembers the pause.
        PodState youngest =
                Collections.max(
                        pods,
                        Comparator.comparingLong(PodState::created).thenComparing(PodState::name));
        List<NodeState> nodes = found.get().waysOut(youngest, view);
        Collections.shuffle(nodes);
        if (nodes.stream().limit(SAMPLE).anyMatch(node -> hasRoom(view, node, youngest))
                && evict(youngest, "all instances share " + found.get(), now)) {
            nextSearch = now + pause.toNanos();
            pause = pause.multipliedBy(2);
        }
    }

    /** Without room the next pod would preempt others, perhaps members, or wait. */
    private boolean hasRoom(ClusterView view, NodeState node, PodState pod) {
        List<PodState> others = deployment.podsOn(node.name());
        return new NodeFit(
                        view,
                        (_, resource) ->
                                others.stream()
                                        .mapToLong(other ->
                                                other.needs().requests().getOrDefault(resource, 0L))
                                        .sum())
                .hasRoom(pod, node);
    }

    private boolean evict(PodState pod, String because, long now) {
        Pods judged = known;
        boolean evicted = (readAt == now || judged.equals(read(now))) && deployment.evict(pod);
        if (evicted) {
            known = new Pods(List.of(), false);
            LOG.atInfo()
                    .addKeyValue("pod", pod.key())
                    .addKeyValue("node", pod.node().orElse(""))
                    .log("evicted an instance of Holdfast, because {}", because);
        }
        return evicted;
    }
}

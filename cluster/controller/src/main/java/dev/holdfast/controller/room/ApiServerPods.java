package dev.holdfast.controller.room;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.OccupantReader;
import dev.holdfast.fit.Occupant;
import dev.holdfast.guard.PodsByNode;
import dev.holdfast.guard.room.SharedNodes;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ListRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Reads pods, a few requests at a time, so that the guard's requests do not wait behind them. */
public final class ApiServerPods implements SharedNodes.Pods, PodsByNode {
    private static final int AT_ONCE = 8;
    private static final Duration TURN = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final Semaphore requests = new Semaphore(AT_ONCE, true);

    public ApiServerPods(KubernetesClient client) {
        this.client = ClusterClient.impatient(client);
    }

    @Override
    public Optional<Occupant> named(String namespace, String name) throws IOException {
        return list(namespace, "metadata.name=" + name, false).stream().findFirst();
    }

    @Override
    public List<Occupant> on(String node, boolean cached) throws IOException {
        return list(
                "",
                "spec.nodeName=" + node + ",status.phase!=Succeeded,status.phase!=Failed",
                cached);
    }

    @Override
    public List<Occupant> on(String node) throws IOException {
        return on(node, true);
    }

    private List<Occupant> list(String namespace, String fields, boolean cached)
            throws IOException {
        awaitTurn();
        try {
            List<Occupant> pods = new ArrayList<>();
            ListRequest.of(Kinds.POD, namespace)
                    .where(fields)
                    .without(ObjectReader.UNREAD)
                    .fromCache(cached)
                    .all(client, tree -> OccupantReader.read(tree).ifPresent(pods::add));
            return pods;
        } catch (KubernetesClientException e) {
            throw new IOException(ApiErrors.of(e), e);
        } finally {
            requests.release();
        }
    }

    private void awaitTurn() throws IOException {
        try {
            if (!requests.tryAcquire(TURN.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("too many lists of pods are under way");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}

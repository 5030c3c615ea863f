package dev.holdfast.operations.drain;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.TreeWatch;
import dev.holdfast.cluster.object.Field;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.ListRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The nodes and pods of a cluster, reduced to what a drain needs. Safe for concurrent use. */
final class DrainWatch implements AutoCloseable {
    private final Map<String, DrainNode> nodes = new ConcurrentHashMap<>();
    private final Map<String, DrainPod> pods = new HashMap<>();
    private final Map<String, Map<String, DrainPod>> byNode = new HashMap<>();
    private final Map<String, Map<String, DrainPod>> byWorkload = new HashMap<>();
    private final List<TreeWatch> watches = new ArrayList<>();
    private final ScheduledExecutorService mender =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

    /** Reads them once. */
    void list(KubernetesClient client) {
        ListRequest.of(Kinds.NODE, "").all(client, this::putNode);
        ListRequest.of(Kinds.POD, "").all(client, this::putPod);
    }

    /** Keeps them current, and returns when all have been listed. */
    void watch(KubernetesClient client, PatientApi api) throws CommandFailed {
        watches.add(
                new TreeWatch(
                        client, Kinds.NODE, "", this::putNode, id -> nodes.remove(id.name())));
        watches.add(
                new TreeWatch(
                        client,
                        Kinds.POD,
                        "",
                        this::putPod,
                        id -> removePod(id.namespace() + "/" + id.name())));
        for (TreeWatch watch : watches) {
            var _ = mender.scheduleWithFixedDelay(watch::look, 1, 1, TimeUnit.SECONDS);
        }
        Instant start = Instant.now();
        for (TreeWatch watch : watches) {
            while (!watch.isListed()) {
                if (Instant.now().isAfter(start.plusSeconds(5))) {
                    api.away(start, watch.lag(Duration.ZERO).orElse("no list yet"));
                }
                PatientApi.sleep(Duration.ofMillis(10));
            }
        }
    }

    private void putNode(Map<?, ?> tree) {
        Field object = Field.root(tree);
        DrainNode node = DrainObjects.node(object, 0);
        @Nullable DrainNode before = nodes.get(node.name());
        nodes.put(
                node.name(),
                before == null
                        ? node
                        : DrainObjects.node(
                                object,
                                before.outages() + (before.ready() && !node.ready() ? 1 : 0)));
    }

    private synchronized void putPod(Map<?, ?> tree) {
        DrainPod pod = DrainObjects.occupant(Field.root(tree));
        removePod(pod.key());
        pods.put(pod.key(), pod);
        byNode.computeIfAbsent(pod.node(), _ -> new HashMap<>()).put(pod.key(), pod);
        byWorkload.computeIfAbsent(pod.workload(), _ -> new HashMap<>()).put(pod.key(), pod);
    }

    private synchronized void removePod(String key) {
        @Nullable DrainPod pod = pods.remove(key);
        if (pod != null) {
            Objects.requireNonNull(byNode.get(pod.node())).remove(key);
            Objects.requireNonNull(byWorkload.get(pod.workload())).remove(key);
        }
    }

    Map<String, DrainNode> nodes() {
        return Collections.unmodifiableMap(nodes);
    }

    synchronized List<DrainPod> pods(String node) {
        return List.copyOf(byNode.getOrDefault(node, Map.of()).values());
    }

    synchronized List<DrainPod> podsOf(String workload) {
        return List.copyOf(byWorkload.getOrDefault(workload, Map.of()).values());
    }

    synchronized boolean isReady(String pod) {
        return Optional.ofNullable(pods.get(pod)).filter(DrainPod::ready).isPresent();
    }

    @Override
    public void close() {
        mender.shutdownNow();
        watches.forEach(TreeWatch::close);
    }
}

package dev.holdfast.controller.room;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.TreeWatch;
import dev.holdfast.cluster.object.OccupantReader;
import dev.holdfast.fit.AssumedPods;
import dev.holdfast.guard.room.ReservedRoom;
import dev.holdfast.guard.room.SharedNodes;
import dev.holdfast.guard.room.UnboundPods;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the pods without a node in all namespaces, and reads the pods of nominated nodes. Every
 * instance has one. It asks nothing while no pod is nominated.
 */
public final class UnboundWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnboundWatch.class);

    /** Between two reads of nodes. */
    private static final long PAUSE_MILLIS = 200;

    private final ReservedRoom cleared;
    private final ApiServerPods pods;
    private final SharedNodes nodes;
    private final TreeWatch watch;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("holdfast-unbound").daemon().factory());
    private volatile Runnable listener = () -> {};

    /**
     * Starts without waiting. The caller closes the client.
     *
     * @param restores how many times etcd was restored from a backup
     */
    public UnboundWatch(
            KubernetesClient client,
            Schedulers schedulers,
            AssumedPods assumed,
            LongSupplier restores) {
        this.cleared = new ReservedRoom(InstantSource.system(), () -> listener.run());
        this.pods = new ApiServerPods(client);
        UnboundPods unbound = new UnboundPods(schedulers, cleared, InstantSource.system());
        this.nodes =
                new SharedNodes(
                        unbound,
                        cleared,
                        assumed,
                        pods,
                        InstantSource.system(),
                        time -> LockSupport.parkNanos(time.toNanos()));
        this.watch =
                new TreeWatch(
                        client,
                        ListRequest.of(Kinds.POD, "").where("spec.nodeName="),
                        tree -> OccupantReader.read(tree).ifPresent(unbound::put),
                        id -> unbound.remove(id.namespace() + "/" + id.name()));
        var _ =
                thread.scheduleWithFixedDelay(
                        this::readNext, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        watch.supervise(restores);
    }

    /** What decides bindings by this watch. */
    public SharedNodes nodes() {
        return nodes;
    }

    /** As {@link ReservedRoom#nodesOfOurs}. */
    public List<String> clearedNodes() {
        return cleared.nodesOfOurs();
    }

    /** Has this run when {@link #clearedNodes} may have grown. It must not block. */
    public void onCleared(Runnable action) {
        listener = action;
    }

    private void readNext() {
        nodes.tick(watch.isWatching());
        cleared.nextToRead()
                .ifPresent(node -> {
                    try {
                        cleared.saw(node, pods.on(node, true));
                    } catch (IOException | RuntimeException e) {
                        LOG.atWarn()
                                .addKeyValue("node", node)
                                .log(
                                        "could not list the pods of a nominated node: {}",
                                        e.getMessage());
                    }
                });
    }

    @Override
    public void close() {
        thread.shutdownNow();
        watch.close();
    }
}

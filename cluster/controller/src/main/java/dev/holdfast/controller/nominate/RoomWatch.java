package dev.holdfast.controller.nominate;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.ReducedStore;
import dev.holdfast.kube.ObjectTree;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.function.LongSupplier;

/**
 * Keeps {@link NodeResources} by a watch of every pod of the cluster that has not finished. That
 * costs some hundred bytes for each, which is why only who nominates does it.
 */
final class RoomWatch implements AutoCloseable {
    private final KubernetesClient client;
    private final NodeResources rooms;
    private final LongSupplier restores;
    private volatile long restored;
    private SharedIndexInformer<GenericKubernetesResource> informer;

    private RoomWatch(KubernetesClient client, NodeResources rooms, LongSupplier restores) {
        this.client = client;
        this.rooms = rooms;
        this.restores = restores;
        this.restored = restores.getAsLong();
        this.informer = informer();
    }

    /**
     * Starts to watch; the caller closes the client.
     *
     * @param restores how many times etcd was restored from a backup
     */
    static RoomWatch start(KubernetesClient client, NodeResources rooms, LongSupplier restores) {
        return new RoomWatch(client, rooms, restores);
    }

    private SharedIndexInformer<GenericKubernetesResource> informer() {
        SharedIndexInformer<GenericKubernetesResource> made =
                client.genericKubernetesResources(Kinds.POD.context())
                        .inAnyNamespace()
                        .withoutField("status.phase", "Succeeded")
                        .withoutField("status.phase", "Failed")
                        .withLimit(ReducedStore.PAGE)
                        .runnableInformer(0);
        made.itemStore(ReducedStore.withUids());
        made.removeNamespaceIndex();
        made.exceptionHandler((_, _) -> true);
        made.addEventHandler(new Handler());
        var _ = made.start();
        return made;
    }

    /**
     * Lists everything again after etcd was restored: a watch would go on from a revision that is
     * still to come, and not hear of pods that the backup does not have. For one thread.
     */
    void relistIfRestored() {
        long now = restores.getAsLong();
        if (now != restored) {
            restored = now;
            informer.stop();
            rooms.clear();
            informer = informer();
        }
    }

    @Override
    public void close() {
        informer.stop();
    }

    /** What an informer tells that was stopped is not heard. */
    private final class Handler implements ResourceEventHandler<GenericKubernetesResource> {
        private final long since = restored;

        private boolean counts() {
            return since == restored;
        }

        @Override
        public void onAdd(GenericKubernetesResource pod) {
            if (counts()) {
                rooms.put(WatchedPod.of(Field.root(ObjectTree.of(Kinds.POD, pod))));
            }
        }

        @Override
        public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource now) {
            if (!before.getMetadata().getUid().equals(now.getMetadata().getUid())) {
                onDelete(before, false);
            }
            onAdd(now);
        }

        @Override
        public void onDelete(GenericKubernetesResource pod, boolean stateUnknown) {
            if (counts()) {
                rooms.remove(pod.getMetadata().getUid());
            }
        }

        @Override
        public void onList(String resourceVersion, boolean remainedEmpty) {
            if (counts()) {
                rooms.markListed();
            }
        }
    }
}

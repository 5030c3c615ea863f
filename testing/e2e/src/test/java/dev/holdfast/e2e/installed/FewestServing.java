package dev.holdfast.e2e.installed;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.HashSet;
import java.util.Set;

/** Follows how many pods of a namespace serve, from now on. */
final class FewestServing implements ResourceEventHandler<Pod>, AutoCloseable {
    private final Set<String> serving = new HashSet<>();
    private final SharedIndexInformer<Pod> informer;
    private int fewest;

    FewestServing(Cluster cluster, String namespace) {
        cluster.in(namespace).pods().stream()
                .filter(Namespaced::serves)
                .forEach(pod -> serving.add(pod.getMetadata().getUid()));
        this.fewest = serving.size();
        this.informer = cluster.client().pods().inNamespace(namespace).inform(this);
    }

    synchronized int fewest() {
        return fewest;
    }

    private synchronized void now(Pod pod, boolean serves) {
        if (serves) {
            serving.add(pod.getMetadata().getUid());
        } else if (serving.remove(pod.getMetadata().getUid())) {
            fewest = Math.min(fewest, serving.size());
        }
    }

    @Override
    public void onAdd(Pod pod) {
        now(pod, Namespaced.serves(pod));
    }

    @Override
    public void onUpdate(Pod old, Pod pod) {
        now(pod, Namespaced.serves(pod));
    }

    @Override
    public void onDelete(Pod pod, boolean unknown) {
        now(pod, false);
    }

    @Override
    public void close() {
        informer.close();
    }
}

package dev.holdfast.e2e.installed;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Tells of every moment at which members of more than one zone were down. */
final class Outages implements ResourceEventHandler<Pod>, AutoCloseable {
    final List<String> seen = new CopyOnWriteArrayList<>();
    private final Map<String, String> zones;
    private final Map<String, Boolean> serving = new ConcurrentHashMap<>();
    private final SharedIndexInformer<Pod> informer;

    /** The members are the pods of the namespace. All of them serve now. */
    Outages(Cluster cluster, String namespace) {
        this.zones = zones(cluster, namespace);
        zones.keySet().forEach(member -> serving.put(member, true));
        this.informer = cluster.client().pods().inNamespace(namespace).inform(this);
    }

    /** The zone of each pod of a namespace, by its name. */
    static Map<String, String> zones(Cluster cluster, String namespace) {
        return cluster.in(namespace).pods().stream()
                .collect(
                        Collectors.toMap(
                                pod -> pod.getMetadata().getName(),
                                pod -> Holdfast.zone(pod.getSpec().getNodeName())));
    }

    private void now(Pod pod, boolean serves) {
        serving.put(pod.getMetadata().getName(), serves);
        var down =
                serving.entrySet().stream()
                        .filter(member -> !member.getValue())
                        .map(Map.Entry::getKey)
                        .toList();
        if (down.stream().map(zones::get).distinct().count() > 1) {
            seen.add(down.toString());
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

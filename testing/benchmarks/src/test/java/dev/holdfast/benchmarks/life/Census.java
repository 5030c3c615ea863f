package dev.holdfast.benchmarks.life;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches the pods and Longhorn's replicas, and counts them without Holdfast's code. */
final class Census implements AutoCloseable {
    private final Cluster cluster;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<GenericKubernetesResource> replicas;

    /**
     * How many pods each namespace, and how many replicas each volume, has got since the last row.
     */
    private final Map<String, Integer> added = new ConcurrentHashMap<>();

    Census(Cluster cluster) {
        this.cluster = cluster;
        this.pods =
                cluster.client()
                        .pods()
                        .inAnyNamespace()
                        .inform(counting(pod -> pod.getMetadata().getNamespace()));
        this.replicas =
                cluster.client()
                        .genericKubernetesResources("longhorn.io/v1beta2", "Replica")
                        .inAnyNamespace()
                        .inform(counting(replica -> spec(replica, "volumeName")));
    }

    private <T> ResourceEventHandler<T> counting(Function<T, String> key) {
        return new ResourceEventHandler<>() {
            @Override
            public void onAdd(T object) {
                added.merge(key.apply(object), 1, Integer::sum);
            }

            @Override
            public void onUpdate(T before, T object) {
                if (!uid(before).equals(uid(object))) {
                    onAdd(object);
                }
            }

            @Override
            public void onDelete(T object, boolean unknown) {}
        };
    }

    private static String uid(Object object) {
        return ((HasMetadata) object).getMetadata().getUid();
    }

    private static String spec(GenericKubernetesResource replica, String field) {
        return Objects.toString(replica.get("spec", field), "");
    }

    private List<Pod> serving(Arm arm) {
        return pods.getIndexer().byIndex(Cache.NAMESPACE_INDEX, arm.namespace()).stream()
                .filter(Namespaced::serves)
                .toList();
    }

    /** Whether all pods serve on nodes that pass a test. */
    boolean allServe(Predicate<String> node) {
        return Stream.of(Arm.values())
                .allMatch(arm ->
                        serving(arm).stream()
                                        .filter(pod -> node.test(pod.getSpec().getNodeName()))
                                        .count()
                                == Arm.PODS);
    }

    /** Whether each volume has three replicas, all current, on nodes that pass a test. */
    boolean allRebuilt(Predicate<String> node) {
        List<GenericKubernetesResource> all = replicas.getStore().list();
        return all.size() == 3 * Arm.PODS * Arm.values().length
                && all.stream()
                        .allMatch(replica ->
                                isCurrent(replica) && node.test(spec(replica, "nodeID")));
    }

    private static boolean isCurrent(GenericKubernetesResource replica) {
        return !spec(replica, "healthyAt").isEmpty() && spec(replica, "failedAt").isEmpty();
    }

    void printRows(String event) {
        Map<String, List<String>> copies =
                replicas.getStore().list().stream()
                        .filter(Census::isCurrent)
                        .collect(
                                Collectors.groupingBy(
                                        replica -> spec(replica, "volumeName"),
                                        Collectors.mapping(
                                                replica -> spec(replica, "nodeID"),
                                                Collectors.toList())));
        for (Arm arm : Arm.values()) {
            Map<String, String> volumes =
                    cluster
                            .client()
                            .persistentVolumeClaims()
                            .inNamespace(arm.namespace())
                            .list()
                            .getItems()
                            .stream()
                            .collect(
                                    Collectors.toMap(
                                            claim -> claim.getMetadata().getName(),
                                            claim -> claim.getSpec().getVolumeName()));
            int localMembers = 0;
            int localSingles = 0;
            int possible = 0;
            Map<String, Set<Character>> zones = new HashMap<>();
            for (Pod pod : serving(arm)) {
                String name = pod.getMetadata().getName();
                String node = pod.getSpec().getNodeName();
                List<String> its = copies.getOrDefault(volumes.get("data-" + name), List.of());
                int local = its.contains(node) ? 1 : 0;
                if (Arm.isMember(name)) {
                    localMembers += local;
                    possible +=
                            its.stream().anyMatch(copy -> copy.charAt(0) == node.charAt(0)) ? 1 : 0;
                    zones.computeIfAbsent(
                                    name.substring(0, name.indexOf('-')), _ -> new HashSet<>())
                            .add(node.charAt(0));
                } else {
                    localSingles += local;
                }
            }
            print(
                    event,
                    arm,
                    localMembers,
                    possible,
                    localSingles,
                    zones.values().stream().filter(used -> used.size() == 3).count(),
                    added.getOrDefault(arm.namespace(), 0),
                    volumes.values().stream()
                            .mapToInt(volume -> added.getOrDefault(volume, 0))
                            .sum());
        }
        added.clear();
    }

    /** The first rows are to count no restart and no rebuild. */
    void forgetAdded() {
        added.clear();
    }

    static void print(Object event, Object arm, Object... cells) {
        // printf writes in pieces, and lines of the log would come between them.
        System.out.println(
                "row "
                        + "%-9s %-12s".formatted(event, arm)
                        + Stream.of(cells).map("%12s"::formatted).collect(Collectors.joining()));
    }

    @Override
    public void close() {
        pods.close();
        replicas.close();
    }
}

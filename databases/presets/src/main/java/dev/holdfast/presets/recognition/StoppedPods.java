package dev.holdfast.presets.recognition;

import dev.holdfast.presets.format.Pool;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A database that is scaled to zero or hibernated has no pods, but its disks still hold its data.
 * Presets recognise a database only by its pods. So this class makes up the pods that a stopped
 * database would have, from its StatefulSets or its operator's resource, and its claims.
 *
 * <p>A <em>pool</em> is a set of pods whose number stands in an operator's resource, such as the
 * {@code spec.instances} of a CloudNativePG Cluster. A {@link Pool} is the preset's entry that says
 * where, and a {@link Pool.Sized} is one pool in the cluster.
 */
public final class StoppedPods {
    /** The most pods to make up for one StatefulSet or pool. */
    private static final int MOST = 100;

    private StoppedPods() {}

    /** Returns made-up pods for the databases that have no pod in the view. */
    public static List<PodState> of(
            ClusterView view, List<Preset> presets, PresetResources resources) {
        Set<String> namespaces = new TreeSet<>();
        view.forEachIdleClaim(claim -> namespaces.add(claim.namespace()));
        view.forEachPod(pod -> {
            if (pod.finished() && !pod.claims().isEmpty()) {
                namespaces.add(pod.namespace());
            }
        });
        return namespaces.stream()
                .flatMap(namespace -> in(view, namespace, presets, resources).stream())
                .toList();
    }

    /**
     * Makes up the pods of a namespace's stopped StatefulSets and pools, and groups them with the
     * real pods into databases. Only the databases without any real pod are stopped.
     */
    private static List<PodState> in(
            ClusterView view, String namespace, List<Preset> presets, PresetResources resources) {
        List<PodState> absent = new ArrayList<>();
        view.statefulSets(namespace).stream()
                .filter(set -> set.replicas() == 0)
                .forEach(set -> absent.addAll(withClaims(view, set)));
        presets.stream()
                .filter(preset -> !preset.pools().isEmpty())
                .forEach(preset -> absent.addAll(ofPools(view, namespace, preset, resources)));
        if (absent.isEmpty()) {
            return List.of();
        }
        List<PodState> all =
                Stream.concat(
                                view.pods(namespace).stream().filter(PolicyMembers::counts),
                                absent.stream())
                        .toList();
        Set<PodState> unrecognised = new LinkedHashSet<>(all);
        List<List<PodState>> databases = new ArrayList<>();
        for (RecognisedDatabase database : Recognition.of(view, all, presets, resources)) {
            databases.add(database.pods());
            database.pods().forEach(unrecognised::remove);
        }
        Workload.of(unrecognised).forEach(workload -> databases.add(workload.pods()));
        return databases.stream()
                .filter(Set.copyOf(absent)::containsAll)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Makes up a StatefulSet's pods from the first ordinal on, as long as each is absent and has
     * left a claim.
     */
    private static List<PodState> withClaims(ClusterView view, StatefulSetState set) {
        return IntStream.range(0, MOST)
                .mapToObj(set::pod)
                .takeWhile(pod ->
                        view.pod(pod.namespace(), pod.name()) == null
                                && pod.claims().stream()
                                        .map(PodState.Mount::claim)
                                        .anyMatch(claim ->
                                                claim.endsWith(pod.name())
                                                        && view.claim(pod.namespace(), claim)
                                                                != null))
                .toList();
    }

    /**
     * Makes up the pods of an operator's pools that have none. The operator's resources are asked
     * for only where a claim or a finished pod has the labels of the preset's {@code each}, whose
     * values identify one database, such as {@code cnpg.io/cluster}.
     */
    private static List<PodState> ofPools(
            ClusterView view, String namespace, Preset preset, PresetResources resources) {
        List<PodState> pods = view.pods(namespace);
        List<ClaimState> idle = view.idleClaims(namespace);
        List<Map<String, String>> leftoverLabels =
                Stream.concat(
                                idle.stream().map(ClaimState::labels),
                                pods.stream()
                                        .filter(pod -> pod.finished() && !pod.claims().isEmpty())
                                        .map(PodState::labels))
                        .filter(labels -> labels.keySet().containsAll(preset.each()))
                        .toList();
        if (leftoverLabels.isEmpty()) {
            return List.of();
        }
        List<PodState> absent = new ArrayList<>();
        for (Pool entry : preset.pools()) {
            Map<String, Map<?, ?>> objects =
                    resources.in(entry.resource().type(), namespace).orElse(Map.of());
            objects.forEach((name, object) -> {
                for (Pool.Sized pool : entry.of(name, object)) {
                    if (isStopped(preset, pool, leftoverLabels, pods)) {
                        List<ClaimState> claims =
                                idle.stream()
                                        .filter(claim ->
                                                isOfSameDatabase(preset, pool, claim.labels()))
                                        .toList();
                        absent.addAll(members(entry, pool, namespace, absent.size(), claims));
                    }
                }
            });
        }
        return absent;
    }

    /**
     * Whether a pool has no pod, and its database has left a claim or a finished pod. The pool also
     * needs {@code labels}: the labels of its pods beyond its selector, without which no pod can be
     * made up.
     */
    private static boolean isStopped(
            Preset preset,
            Pool.Sized pool,
            List<Map<String, String>> leftoverLabels,
            List<PodState> pods) {
        return !pool.labels().isEmpty()
                && leftoverLabels.stream()
                        .anyMatch(labels -> isOfSameDatabase(preset, pool, labels))
                && pods.stream()
                        .noneMatch(pod -> PolicyMembers.counts(pod) && pool.has(pod.labels()));
    }

    /**
     * Whether these labels and those of the pool's pods agree in each label that identifies a
     * database.
     */
    private static boolean isOfSameDatabase(
            Preset preset, Pool.Sized pool, Map<String, String> labels) {
        return preset.each().stream()
                .allMatch(key -> labels.getOrDefault(key, "").equals(pool.allLabels().get(key)));
    }

    /**
     * Makes up the pods of one pool. The first mounts all claims, because a claim without a pod
     * would count as one more member.
     */
    private static List<PodState> members(
            Pool entry,
            Pool.Sized pool,
            String namespace,
            int firstNumber,
            List<ClaimState> claims) {
        return IntStream.range(0, (int) Math.min(pool.replicas(), MOST))
                .mapToObj(i ->
                        pool.pod(entry.resource().type(), namespace)
                                .with(pod -> {
                                    pod.name = pool.object() + "-stopped-" + (firstNumber + i);
                                    pod.claims =
                                            claims.stream()
                                                    .limit(i == 0 ? claims.size() : 0)
                                                    .map(claim ->
                                                            new PodState.Mount(
                                                                    claim.name(), claim.name()))
                                                    .toList();
                                }))
                .toList();
    }
}

package dev.holdfast.dryrun.preset;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Pods that may keep data, and that no policy covers. */
final class UnknownData {

    private UnknownData() {}

    /** Their names as {@link #nameOf} gives them, sorted. */
    static List<String> in(ClusterView view) {
        Map<String, Set<String>> usedOn = new HashMap<>();
        view.forEachPod(pod -> {
            if (pod.ready() && !pod.terminating()) {
                for (PodState.Mount mount : pod.claims()) {
                    Set<String> nodes =
                            usedOn.computeIfAbsent(key(pod, mount), _ -> new HashSet<>());
                    pod.node().ifPresent(nodes::add);
                }
            }
        });
        List<PodState> pods = Databases.open(view);
        EmptyStatefulSets.of(view).forEach(statefulSet -> pods.add(statefulSet.pod(0)));
        Set<String> names = new TreeSet<>();
        for (PodState pod : pods) {
            if (Databases.isOpen(view, pod) && mayKeepData(pod, usedOn)) {
                names.add(nameOf(pod));
            }
        }
        return List.copyOf(names);
    }

    private static boolean mayKeepData(PodState pod, Map<String, Set<String>> usedOn) {
        if (pod.claims().isEmpty()) {
            return pod.needs().notModelled().contains(PodNeeds.HOST_DATA);
        }
        if (pod.owner().filter(owner -> owner.kind().equals("ReplicaSet")).isEmpty()) {
            return true;
        }
        // Neither an ephemeral volume nor files that several nodes share make a database.
        return pod.claims().stream()
                .filter(mount -> !mount.claim().equals(pod.name() + "-" + mount.volume()))
                .anyMatch(mount -> usedOn.getOrDefault(key(pod, mount), Set.of()).size() < 2);
    }

    private static String key(PodState pod, PodState.Mount mount) {
        return pod.namespace() + "/" + mount.claim();
    }

    /** {@code namespace/name} of what controls the pod, or else of the pod. */
    static String nameOf(PodState pod) {
        return pod.namespace() + "/" + pod.owner().map(PodState.Owner::name).orElse(pod.name());
    }
}

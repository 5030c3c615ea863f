package dev.holdfast.e2e.scheduling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Enumerates every order in which the new pods of a {@link PlanCase} may get any node with room. It
 * shares no code with the planner, and takes the pods as the API server has stored them.
 */
final class SchedulingOutcomes {
    private static final int CORES = 16;

    private final List<Pod> waiting = new ArrayList<>();
    private final List<Integer> free = new ArrayList<>(List.of(CORES, CORES, CORES));
    private final Set<List<Object>> seen = new HashSet<>();
    private final Set<Boolean> outcomes = new HashSet<>();

    SchedulingOutcomes(List<Pod> before, List<Pod> after) {
        Set<String> old =
                before.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        for (Pod pod : after) {
            if (old.contains(pod.getMetadata().getUid())) {
                take(zoneOf(pod.getSpec().getNodeName()), cores(pod));
            } else {
                waiting.add(pod);
            }
        }
    }

    /**
     * Returns true if all pods get a node in some order, and false if one stays Pending in some.
     */
    Set<Boolean> allStart() {
        search(new BitSet());
        return outcomes;
    }

    private void search(BitSet placed) {
        if (outcomes.size() == 2 || !seen.add(List.of(placed, List.copyOf(free)))) {
            return;
        }
        boolean stuck = true;
        for (int i = placed.nextClearBit(0); i < waiting.size(); i = placed.nextClearBit(i + 1)) {
            Pod pod = waiting.get(i);
            BitSet next = (BitSet) placed.clone();
            next.set(i);
            for (int zone = 0; zone < free.size(); zone++) {
                if (allows(pod, zone) && free.get(zone) >= cores(pod)) {
                    stuck = false;
                    take(zone, cores(pod));
                    search(next);
                    take(zone, -cores(pod));
                }
            }
        }
        if (stuck) {
            outcomes.add(placed.cardinality() == waiting.size());
        }
    }

    private void take(int zone, int cores) {
        free.set(zone, free.get(zone) - cores);
    }

    /** The DaemonSet controller names the node in the pod's affinity. */
    private static boolean allows(Pod pod, int zone) {
        if (pod.getSpec().getAffinity() != null) {
            return zone
                    == zoneOf(
                            pod.getSpec()
                                    .getAffinity()
                                    .getNodeAffinity()
                                    .getRequiredDuringSchedulingIgnoredDuringExecution()
                                    .getNodeSelectorTerms()
                                    .getFirst()
                                    .getMatchFields()
                                    .getFirst()
                                    .getValues()
                                    .getFirst());
        }
        return pod.getSpec().getNodeSelector().values().stream()
                .allMatch(selected -> zoneOf(selected) == zone);
    }

    /** The name of a node begins with its zone. */
    private static int zoneOf(String name) {
        return name.charAt(0) - 'a';
    }

    private static int cores(Pod pod) {
        return pod.getSpec()
                .getContainers()
                .getFirst()
                .getResources()
                .getRequests()
                .getOrDefault("cpu", new Quantity("0"))
                .getNumericalAmount()
                .intValue();
    }
}

package dev.holdfast.view;

import java.util.Map;
import java.util.Set;

/**
 * What people have accepted for the members of one namespace. The sets have the names of pods.
 *
 * @param pause may be down until their node is back, although their database stops meanwhile
 * @param lossWithPod may lose the only copy of data that no claim keeps
 * @param lossWithNode may lose the last copy of their data with a node that is replaced
 * @param resources by the key of a policy, its operator's resource as kubectl names it
 */
public record AcceptedRisks(
        Set<String> pause,
        Set<String> lossWithPod,
        Set<String> lossWithNode,
        Map<String, String> resources) {
    /** Nothing. */
    public static final AcceptedRisks NONE =
            new AcceptedRisks(Set.of(), Set.of(), Set.of(), Map.of());

    public AcceptedRisks {
        pause = Set.copyOf(pause);
        lossWithPod = Set.copyOf(lossWithPod);
        lossWithNode = Set.copyOf(lossWithNode);
        resources = Map.copyOf(resources);
    }
}

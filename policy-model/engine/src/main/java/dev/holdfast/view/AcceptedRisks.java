package dev.holdfast.view;

import java.util.Map;
import java.util.Set;

/**
 * The outages and losses that people have accepted for the pods of one namespace, by annotations or
 * by options of {@code holdfast drain}. For example, a single PostgreSQL on a local disk may be
 * down while its node reboots. The sets have the names of pods.
 *
 * @param pause the pods that may be down until their node is back, although their database stops
 *     meanwhile
 * @param lossWithPod the pods whose only copy of data may be deleted with them, such as a cache in
 *     an emptyDir
 * @param lossWithNode the pods whose last copy of data may be destroyed with a replaced node
 * @param checkedUntil the user has checked that the members whose volumes were created until then
 *     have all their data, in seconds since the epoch; 0 without such a statement
 * @param resources for each policy's key, the operator's resource as kubectl names it. Advice names
 *     that as the object to annotate
 */
public record AcceptedRisks(
        Set<String> pause,
        Set<String> lossWithPod,
        Set<String> lossWithNode,
        long checkedUntil,
        Map<String, String> resources) {
    /** No risk is accepted. */
    public static final AcceptedRisks NONE =
            new AcceptedRisks(Set.of(), Set.of(), Set.of(), 0, Map.of());

    public AcceptedRisks {
        pause = Set.copyOf(pause);
        lossWithPod = Set.copyOf(lossWithPod);
        lossWithNode = Set.copyOf(lossWithNode);
        resources = Map.copyOf(resources);
    }
}

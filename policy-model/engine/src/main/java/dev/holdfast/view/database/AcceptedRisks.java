package dev.holdfast.view.database;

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
 * @param trusted by the key of each policy whose database the user has checked, the creation time
 *     of the newest disk that the check covers, in seconds since the epoch
 * @param resources for each policy's key, the operator's resource as kubectl names it. Advice names
 *     that as the object to annotate
 * @param unmoved the pods whose operator's resource opts out of the moves that nobody asked for
 */
public record AcceptedRisks(
        Set<String> pause,
        Set<String> lossWithPod,
        Set<String> lossWithNode,
        Map<String, Long> trusted,
        Map<String, String> resources,
        Set<String> unmoved) {
    /** No risk is accepted. */
    public static final AcceptedRisks NONE =
            new AcceptedRisks(Set.of(), Set.of(), Set.of(), Map.of(), Map.of(), Set.of());

    public AcceptedRisks {
        pause = Set.copyOf(pause);
        lossWithPod = Set.copyOf(lossWithPod);
        lossWithNode = Set.copyOf(lossWithNode);
        trusted = Map.copyOf(trusted);
        resources = Map.copyOf(resources);
        unmoved = Set.copyOf(unmoved);
    }
}

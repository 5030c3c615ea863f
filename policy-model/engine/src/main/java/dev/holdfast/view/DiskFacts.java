package dev.holdfast.view;

import java.util.Map;
import java.util.Set;

/**
 * What presets and annotations say about the disks of the pods in one namespace. It decides whether
 * such a disk may be destroyed or left behind.
 *
 * @param unfilledPods the members whose database does not copy older data to an empty disk, such as
 *     the replicas of Prometheus
 * @param unfilledClaims the claims of those members, which outlive their pods
 * @param retention by pod, after how many seconds its database deletes data
 * @param storedOutside the pods whose hostPaths are declared to be network storage
 * @param withoutData by pod, the hostPaths that hold no data that matters, such as logs
 * @param acceptedLoss the pods and workloads that {@code --accept-data-loss} names
 */
public record DiskFacts(
        Set<String> unfilledPods,
        Set<String> unfilledClaims,
        Map<String, Long> retention,
        Set<String> storedOutside,
        Map<String, Set<String>> withoutData,
        Set<String> acceptedLoss) {

    /** Nothing is said about any disk. */
    public static final DiskFacts NONE =
            new DiskFacts(Set.of(), Set.of(), Map.of(), Set.of(), Map.of(), Set.of());

    public DiskFacts {
        unfilledPods = Set.copyOf(unfilledPods);
        unfilledClaims = Set.copyOf(unfilledClaims);
        storedOutside = Set.copyOf(storedOutside);
        retention = Map.copyOf(retention);
        withoutData = Map.copyOf(withoutData);
        acceptedLoss = Set.copyOf(acceptedLoss);
    }
}

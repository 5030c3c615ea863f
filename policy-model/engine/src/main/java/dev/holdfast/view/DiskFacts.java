package dev.holdfast.view;

import java.util.Map;
import java.util.Set;

/**
 * What presets and annotations say about the disks of the pods in one namespace. It decides whether
 * such a disk may be destroyed or left behind.
 *
 * @param members by pod, how its database keeps data
 * @param unfilledClaims the claims of members that are not known to resync. They outlive their pods
 * @param storedOutside the pods whose hostPaths are declared to be network storage
 * @param withoutData by pod, the paths of hostPaths and the names of emptyDirs that hold no data
 *     that matters, such as logs
 * @param acceptedLoss the pods and workloads that {@code --accept-data-loss} names
 * @param disposable the pods with hostPaths of which nobody would miss any
 * @param trusted by each name of {@code --trust}, the creation time of the newest pod or disk that
 *     the user has checked, in seconds since the epoch
 */
public record DiskFacts(
        Map<String, Durability> members,
        Set<String> unfilledClaims,
        Set<String> storedOutside,
        Map<String, Set<String>> withoutData,
        Set<String> acceptedLoss,
        Set<String> disposable,
        Map<String, Long> trusted) {
    /** Nothing is said about any disk. */
    public static final DiskFacts NONE = of(Map.of());

    public DiskFacts {
        members = Map.copyOf(members);
        unfilledClaims = Set.copyOf(unfilledClaims);
        storedOutside = Set.copyOf(storedOutside);
        withoutData = Map.copyOf(withoutData);
        acceptedLoss = Set.copyOf(acceptedLoss);
        disposable = Set.copyOf(disposable);
        trusted = Map.copyOf(trusted);
    }

    /** Returns facts that only say how the database of each member keeps data. */
    public static DiskFacts of(Map<String, Durability> members) {
        return new DiskFacts(members, Set.of(), Set.of(), Map.of(), Set.of(), Set.of(), Map.of());
    }
}

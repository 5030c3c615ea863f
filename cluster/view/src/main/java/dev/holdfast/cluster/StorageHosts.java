package dev.holdfast.cluster;

import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.CopyIndex;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.view.NodeState;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A storage system often has disks on only some nodes, and no copy of a volume can lie on the
 * others. This class tracks the nodes with disks for each system. A system that names no such node,
 * or that cannot be read, may have copies anywhere.
 */
final class StorageHosts {
    private final List<StorageProfile> profiles;

    /** By profile, the names of the nodes with disks. */
    private final Map<String, Set<String>> hosts = new HashMap<>();

    private final Set<String> unread = new HashSet<>();

    StorageHosts(List<StorageProfile> profiles) {
        this.profiles = profiles.stream().filter(profile -> profile.copies().isPresent()).toList();
    }

    /** Replaces what an object of a storage system said about nodes with what it says now. */
    void replace(List<StorageFact.NodeOf> before, List<StorageFact.NodeOf> now) {
        before.forEach(fact -> of(fact.profile()).remove(fact.node()));
        now.stream()
                .filter(fact -> !fact.diskless())
                .forEach(fact -> of(fact.profile()).add(fact.node()));
    }

    void trust(StorageProfile profile, CopyIndex.Trust trust) {
        if (trust instanceof CopyIndex.Trust.Lost) {
            unread.add(profile.name());
        } else {
            unread.remove(profile.name());
        }
    }

    /** The storage systems whose nodes are known. When that changes, any node may change. */
    List<StorageProfile> known() {
        return profiles.stream()
                .filter(profile ->
                        !of(profile.name()).isEmpty() && !unread.contains(profile.name()))
                .toList();
    }

    /**
     * Returns the drivers whose storage systems have no disk on a node. A system with hosts outside
     * the cluster may know the node by another name, so there its CSI driver must be missing, too.
     */
    List<String> driversWithoutDisks(String node, NodeState.MissingDrivers missing) {
        return known().stream()
                .filter(profile -> !of(profile.name()).contains(node))
                .filter(profile ->
                        !profile.runsOutside()
                                || !Collections.disjoint(profile.drivers(), missing.names()))
                .flatMap(profile -> profile.drivers().stream())
                .toList();
    }

    private Set<String> of(String profile) {
        return hosts.computeIfAbsent(profile, _ -> new HashSet<>());
    }
}

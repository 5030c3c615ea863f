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

    /**
     * By profile and by the name of each node with disks, how many objects say so. A node that
     * joins its storage system anew may be listed twice for a while.
     */
    private final Map<String, Map<String, Integer>> hosts = new HashMap<>();

    private final Set<String> unread = new HashSet<>();

    StorageHosts(List<StorageProfile> profiles) {
        this.profiles = profiles.stream().filter(profile -> profile.copies().isPresent()).toList();
    }

    /** Replaces what an object of a storage system said about nodes with what it says now. */
    void replace(List<StorageFact.NodeOf> before, List<StorageFact.NodeOf> now) {
        before.forEach(fact -> count(fact, -1));
        now.forEach(fact -> count(fact, 1));
    }

    private void count(StorageFact.NodeOf fact, int change) {
        if (!fact.diskless()) {
            Map<String, Integer> counts = of(fact.profile());
            counts.merge(fact.node(), change, Integer::sum);
            counts.remove(fact.node(), 0);
        }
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
                .filter(profile -> !of(profile.name()).containsKey(node))
                .filter(profile ->
                        !profile.runsOutside()
                                || !Collections.disjoint(profile.drivers(), missing.names()))
                .flatMap(profile -> profile.drivers().stream())
                .toList();
    }

    private Map<String, Integer> of(String profile) {
        return hosts.computeIfAbsent(profile, _ -> new HashMap<>());
    }
}

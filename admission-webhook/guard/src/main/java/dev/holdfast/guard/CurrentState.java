package dev.holdfast.guard;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The guard's access to the API server. The guard cannot rely on watches, which may lag, so every
 * method except {@link #recentLedger} bypasses the caches. Methods may block, and are called from
 * several threads.
 */
public interface CurrentState {
    /**
     * A pod that was just read from the API server.
     *
     * @param version its resourceVersion
     * @param exemption a user's annotation that allows its eviction against its policy
     * @param drivers for a pod of a storage system, the CSI drivers whose copies on its node are
     *     down while it is; otherwise empty
     */
    record CurrentPod(
            PodState pod, String version, Optional<Exemption> exemption, Set<String> drivers) {
        /**
         * Returns the node on which this pod serves copies of volumes, if it is a storage system's
         * pod.
         */
        Optional<StorageNode> storageNode() {
            return drivers.isEmpty()
                    ? Optional.empty()
                    : pod.node().map(node -> new StorageNode(node, drivers));
        }
    }

    /** A claim as it is now, and its resourceVersion. */
    record CurrentClaim(ClaimState claim, String version) {}

    /**
     * A PersistentVolume as it is now.
     *
     * @param claimUid of the claim that it is reserved for; empty while it is free
     */
    record CurrentVolume(String claimUid, String version) {}

    /** Reads one object by its name. */
    interface Read<T> {
        /** Empty when there is none. */
        Optional<T> of(String name) throws IOException;
    }

    /** Reads the ledger of a policy. A policy without a stored ledger gets an empty one. */
    Ledger ledger(String namespace, String policy) throws IOException;

    /**
     * Returns the ledger of a policy from a cache. An outdated ledger does no harm, because {@link
     * #write} then fails.
     */
    default Ledger recentLedger(String namespace, String policy) throws IOException {
        return ledger(namespace, policy);
    }

    /**
     * Writes a ledger, which gets a new resourceVersion even if its content is unchanged. Returns
     * false if another instance has written it since it was read.
     */
    boolean write(Ledger ledger) throws IOException;

    /** A pod; empty when there is none of that name. */
    Optional<CurrentPod> pod(String namespace, String name) throws IOException;

    /** The pods that a policy selects. */
    List<CurrentPod> selected(DataPlacementPolicy policy) throws IOException;

    /** The pods of a namespace that have no node. */
    List<CurrentPod> unbound(String namespace) throws IOException;

    /** A DataReport; empty when there is none of that name. */
    Optional<ReportState> report(String namespace, String name) throws IOException;

    /** A claim; empty when there is none of that name. */
    Optional<CurrentClaim> claim(String namespace, String name) throws IOException;

    /** A PersistentVolume; empty when there is none of that name. */
    Optional<CurrentVolume> volume(String name) throws IOException;

    /** When a node's Lease says that it was renewed; empty without a Lease that may be read. */
    Optional<Instant> leaseRenewed(String node) throws IOException;

    /** Reads many objects, maybe several at a time. Those that are not there are left out. */
    default <T> Map<String, T> each(Collection<String> names, Read<T> read) throws IOException {
        Map<String, T> found = new HashMap<>();
        for (String name : names) {
            read.of(name).ifPresent(object -> found.put(name, object));
        }
        return found;
    }

    /**
     * Returns what operators say about the databases in a policy's namespace. Facts that come from
     * the members' pods are read again from the pods in this view.
     */
    default DatabaseFacts facts(ClusterView view, PolicyMembers policy) {
        return view.facts(policy.policy().namespace());
    }

    /** The PodDisruptionBudgets of a namespace. */
    List<DisruptionBudget> budgets(String namespace) throws IOException;

    /**
     * Annotates a pod, which changes its resourceVersion. A binding that the guard allowed earlier
     * is conditional on the old version, and now fails.
     *
     * @return the pod with its new version; empty when it had another version than this
     */
    Optional<CurrentPod> touch(CurrentPod pod, String key, String value) throws IOException;

    /**
     * Changes the resourceVersion of an entry's claim or volume, so that kube-scheduler's update
     * that the entry allowed fails. Does nothing if the object has already changed, or may not be
     * patched.
     */
    void cancel(String namespace, String claim, Ledger.ClaimEntry entry) throws IOException;
}

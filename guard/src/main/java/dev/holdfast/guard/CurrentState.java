package dev.holdfast.guard;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.StorageNode;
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
 * The API server's own state: every call but {@link #recentLedger} reads or writes there, never
 * from a cache. Calls may block, and come from several threads.
 */
public interface CurrentState {
    /**
     * A pod as it is now.
     *
     * @param version its resourceVersion
     * @param exemption by which it may go although its policy says no
     * @param drivers whose volumes lose their copies on its node while it is down; none unless it
     *     is a storage system's
     */
    record CurrentPod(
            PodState pod, String version, Optional<Exemption> exemption, Set<String> drivers) {
        /** The node that it serves copies on; empty unless it is a storage system's. */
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

    /** The ledger of a policy; an empty one when there is none. */
    Ledger ledger(String namespace, String policy) throws IOException;

    /**
     * The same from memory, maybe some moments old: for a decision that is written on condition of
     * its version.
     */
    default Ledger recentLedger(String namespace, String policy) throws IOException {
        return ledger(namespace, policy);
    }

    /**
     * Writes a ledger, which gets a new version even if it says the same; false when the stored one
     * has another version than this.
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
     * The facts of a policy's namespace, with what presets read on its members as this view has
     * them.
     */
    default DatabaseFacts facts(ClusterView view, PolicyMembers policy) {
        return view.facts(policy.policy().namespace());
    }

    /** The PodDisruptionBudgets of a namespace. */
    List<DisruptionBudget> budgets(String namespace) throws IOException;

    /**
     * Gives a pod a new version and notes the node, so that a binding on condition of an older
     * version fails.
     *
     * @return the pod with its new version; empty when it had another version than this
     */
    Optional<CurrentPod> touch(CurrentPod pod, String node) throws IOException;

    /**
     * Gives the claim or volume of an entry a new version, so that the choice cannot arrive any
     * more. Does nothing if the object has another version, or may not be patched.
     */
    void cancel(String namespace, String claim, Ledger.ClaimEntry entry) throws IOException;
}

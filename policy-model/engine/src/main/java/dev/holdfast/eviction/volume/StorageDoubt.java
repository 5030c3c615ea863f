package dev.holdfast.eviction.volume;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DiskImage;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.LonghornManagers;
import java.util.List;

/**
 * Says why a storage system's statements about its copies prove nothing now. Ask it before data is
 * destroyed because of such a statement. Answers that destroy nothing do not ask.
 */
public final class StorageDoubt {
    private StorageDoubt() {}

    /**
     * Returns unknown if nothing proves that the copies which a CSI driver's storage system lists
     * have their data, and otherwise a yes.
     */
    public static EvictionAnswer ofCopies(ClusterView view, String driver) {
        return ofRecord(view).and(ofUpdates(view, driver));
    }

    /**
     * Returns unknown if nobody keeps the objects of a CSI driver's storage system up to date, and
     * otherwise a yes.
     */
    public static EvictionAnswer ofUpdates(ClusterView view, String driver) {
        return driver.equals(DiskImage.Source.LONGHORN.driver())
                ? LonghornManagers.of(view)
                        .stoppedIn()
                        .map(StorageDoubt::withoutManagers)
                        .orElse(EvictionAnswer.ALLOWED)
                : EvictionAnswer.ALLOWED;
    }

    /** Without the record of {@link WipedCopies}, any listed copy may be an empty one. */
    private static EvictionAnswer ofRecord(ClusterView view) {
        return view.listed().has(ListedFact.WipedCopiesUnread.class)
                ? EvictionAnswer.unknown(
                        "whether a drain has wiped the other copies of the data is unknown: you may not get the Lease %s/%s"
                                .formatted(WellKnown.DRAIN_LEASE_NAMESPACE, WellKnown.DRAIN_LEASE),
                        List.of(
                                new Remedy.InWords(
                                        "allow the verb get on that Lease (leases.coordination.k8s.io), and ask again")))
                : EvictionAnswer.ALLOWED;
    }

    private static EvictionAnswer withoutManagers(String namespace) {
        return EvictionAnswer.unknown(
                "whether Longhorn's copies have all writes is unknown: no pod of %s is Ready, so nothing keeps Longhorn's objects up to date"
                        .formatted(LonghornManagers.MANAGER),
                List.of(
                        new Remedy.InWords(
                                "get the DaemonSet %s/%s running, and ask again"
                                        .formatted(namespace, LonghornManagers.MANAGER))));
    }
}

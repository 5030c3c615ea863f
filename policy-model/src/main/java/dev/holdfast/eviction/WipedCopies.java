package dev.holdfast.eviction;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import java.util.List;

/** What follows when the record of {@linkplain WipedNode wiped copies} cannot be read. */
public final class WipedCopies {
    /** Marks a view whose reader may not get the record. */
    public static final Change UNREAD =
            new Change.ListedPut(List.of(new ListedFact.WipedCopiesUnread()));

    private WipedCopies() {}

    /**
     * Returns unknown if the record is unread. For answers that destroy data because other copies
     * have it.
     */
    static EvictionAnswer doubt(ClusterView view) {
        return view.listed().has(ListedFact.WipedCopiesUnread.class)
                ? EvictionAnswer.unknown(
                        "whether a drain has wiped the other copies of the data is unknown: you may not get the Lease %s/%s"
                                .formatted(WellKnown.DRAIN_LEASE_NAMESPACE, WellKnown.DRAIN_LEASE),
                        List.of(
                                new Remedy.InWords(
                                        "allow the verb get on that Lease (leases.coordination.k8s.io), and ask again")))
                : EvictionAnswer.ALLOWED;
    }
}

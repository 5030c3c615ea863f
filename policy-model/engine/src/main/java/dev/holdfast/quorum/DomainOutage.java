package dev.holdfast.quorum;

import dev.holdfast.quorum.ReplicaGroup.Loss;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Values of domains that are lost, and with them every site that is in one of them. */
final class DomainOutage {
    private final Sites sites;
    private final int domain;
    private final int value;

    /** What was lost before this value; null when nothing is lost at all. */
    private final @Nullable DomainOutage before;

    private @Nullable BitSet all;

    private DomainOutage(Sites sites, int domain, int value, @Nullable DomainOutage before) {
        this.sites = sites;
        this.domain = domain;
        this.value = value;
        this.before = before;
    }

    /** No value yet, but the sites that are lost with any value of the domains that lose some. */
    static DomainOutage of(Sites sites, int... lose) {
        DomainOutage lost = new DomainOutage(sites, 0, Sites.ANY, null);
        for (int domain = 0; sites.hasAny() && domain < lose.length; domain++) {
            lost = lose[domain] > 0 ? lost.with(domain, Sites.ANY) : lost;
        }
        return lost;
    }

    DomainOutage with(int domain, int value) {
        return new DomainOutage(sites, domain, value, this);
    }

    boolean has(int site) {
        return before != null && (sites.valueOf(domain, site) == value || before.remembers(site));
    }

    private boolean remembers(int site) {
        if (all == null && before != null) {
            all = new BitSet();
            for (int each = 0; each < sites.size(); each++) {
                all.set(each, has(each));
            }
        }
        return all != null && all.get(site);
    }

    /** The values that were added, in this order. */
    List<Loss> losses() {
        List<Loss> losses = before == null ? new ArrayList<>() : before.losses();
        if (value != Sites.ANY) {
            losses.add(new Loss(domain, value));
        }
        return losses;
    }
}

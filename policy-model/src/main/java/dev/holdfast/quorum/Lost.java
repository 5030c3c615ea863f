package dev.holdfast.quorum;

import dev.holdfast.quorum.ReplicaGroup.Loss;
import java.util.ArrayList;
import java.util.List;

/** Values of domains that are lost, and with them every site that is in one of them. */
final class Lost {
    private final Sites sites;

    /** One bit for each site that is lost with the losses. */
    private final long[] bits;

    private final List<Loss> losses;

    /** One more value, whose sites have no bits. */
    private final Loss last;

    private static final Loss NONE = new Loss(0, Integer.MIN_VALUE);

    private Lost(Sites sites, long[] bits, List<Loss> losses, Loss last) {
        this.sites = sites;
        this.bits = bits;
        this.losses = losses;
        this.last = last;
    }

    /** No value yet, but the sites that are lost with any value of the domains that lose some. */
    static Lost of(Sites sites, int... lose) {
        Lost lost = new Lost(sites, new long[sites.size() / Long.SIZE + 1], List.of(), NONE);
        for (int domain = 0; domain < lose.length; domain++) {
            lost = lose[domain] > 0 ? lost.with(domain, Sites.ANY) : lost;
        }
        return lost;
    }

    /** With one more value, to be asked often. */
    Lost with(int domain, int value) {
        long[] more = bits.clone();
        for (int site = 0; site < sites.size(); site++) {
            if (sites.valueOf(domain, site) == value) {
                more[site / Long.SIZE] |= 1L << site;
            }
        }
        List<Loss> longer = value == Sites.ANY ? losses : new ArrayList<>(losses);
        if (value != Sites.ANY) {
            longer.add(new Loss(domain, value));
        }
        return new Lost(sites, more, longer, NONE);
    }

    /** The same, to be asked about few sites. */
    Lost andJust(Loss one) {
        return new Lost(sites, bits, losses, one);
    }

    boolean has(int site) {
        return (bits[site / Long.SIZE] & 1L << site) != 0
                || sites.valueOf(last.domain(), site) == last.value();
    }

    /** The values that were added, in this order. */
    List<Loss> losses() {
        return losses;
    }
}

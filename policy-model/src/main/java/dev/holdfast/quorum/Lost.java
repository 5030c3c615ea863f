package dev.holdfast.quorum;

import dev.holdfast.quorum.ReplicaGroup.Loss;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Values of domains that are lost, and with them every site that is in one of them.
 *
 * @param before the values that were lost before this one; null when nothing is lost at all
 */
record Lost(Sites sites, int domain, int value, @Nullable Lost before) {
    /** No value yet, but the sites that are lost with any value of the domains that lose some. */
    static Lost of(Sites sites, int... lose) {
        Lost lost = new Lost(sites, 0, Sites.ANY, null);
        for (int domain = 0; sites.hasAny() && domain < lose.length; domain++) {
            lost = lose[domain] > 0 ? lost.with(domain, Sites.ANY) : lost;
        }
        return lost;
    }

    Lost with(int domain, int value) {
        return new Lost(sites, domain, value, this);
    }

    boolean has(int site) {
        for (Lost lost = this; lost.before != null; lost = lost.before) {
            if (sites.valueOf(lost.domain, site) == lost.value) {
                return true;
            }
        }
        return false;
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

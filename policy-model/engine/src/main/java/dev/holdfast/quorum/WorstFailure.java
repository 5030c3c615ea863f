package dev.holdfast.quorum;

import dev.holdfast.quorum.ReplicaGroup.Harm;
import dev.holdfast.quorum.ReplicaGroup.Measure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The failure of a given size that takes most of a group, by branch and bound: what the loss of
 * several values takes together is never more than the sum of what each can take alone. Values that
 * can take the most are tried first, so the first try is usually the worst.
 *
 * <p>More failures never raise a margin, so only failures of the size that the goal names are
 * checked.
 *
 * <p>The search is limited in steps. Beyond the limit, the margin becomes two bounds, and the
 * result is unknown if these disagree about the goal.
 */
final class WorstFailure {
    /**
     * Work, as the group counts it, before the search ends with two bounds in place of one number.
     */
    private static final long BUDGET = 2_000_000;

    private final ReplicaGroup group;
    private final Measure measure;
    private final boolean failover;
    private final int[] lose;
    private final List<List<Harm>> candidates = new ArrayList<>();
    private final int[] harmOfDomainsFrom;
    private final long begun;
    private boolean exhausted;
    private int least = -1;
    private final int most;
    private DomainOutage worst;

    WorstFailure(ReplicaGroup group, int[] lose, Measure measure, boolean failover) {
        this.group = group;
        this.measure = measure;
        this.failover = failover;
        this.lose = lose;
        this.begun = group.work();
        this.worst = DomainOutage.of(group.sites(), lose);
        this.harmOfDomainsFrom = new int[lose.length + 1];
        int before = group.loss(worst, measure, failover);
        int only = onlyDomain();
        if (only >= 0 && !group.isJoint(measure, failover)) {
            keep(worst, before);
            chooseLast(only, worst);
            this.most = least;
            return;
        }
        for (int domain = 0; domain < lose.length; domain++) {
            candidates.add(lose[domain] == 0 ? List.of() : group.harms(domain, measure));
        }
        for (int domain = lose.length - 1; domain >= 0; domain--) {
            harmOfDomainsFrom[domain] =
                    harmOfDomainsFrom[domain + 1] + harm(domain, 0, lose[domain]);
        }
        choose(0, 0, lose.length == 0 ? 0 : lose[0], worst, before);
        this.most = exhausted ? before + harmOfDomainsFrom[0] : least;
    }

    /** Whether this is the answer for a failure of this size. */
    boolean answers(int[] size, Measure of, boolean afterFailover) {
        return measure == of && failover == afterFailover && Arrays.equals(lose, size);
    }

    /** The domain of a failure of one value, else -1. */
    private int onlyDomain() {
        int only = -1;
        for (int domain = 0; domain < lose.length; domain++) {
            if (lose[domain] > 1 || (lose[domain] == 1 && only >= 0)) {
                return -1;
            }
            only = lose[domain] == 1 ? domain : only;
        }
        return only;
    }

    /** The most that {@code count} values of a domain can take, from a position on. */
    private int harm(int domain, int from, int count) {
        List<Harm> all = candidates.get(domain);
        int sum = 0;
        for (int i = from; i < Math.min(all.size(), from + count); i++) {
            sum += all.get(i).units();
        }
        return sum;
    }

    /** Chooses {@code left} more values of a domain, from a position on, then of the next ones. */
    private void choose(int domain, int from, int left, DomainOutage lost, int loss) {
        keep(lost, loss);
        if (domain == lose.length || exhausted) {
            return;
        }
        List<Harm> all = candidates.get(domain);
        int later = harmOfDomainsFrom[domain + 1];
        if (left == 1 && later == 0 && !group.isJoint(measure, failover)) {
            if (loss + harm(domain, from, 1) > least) {
                chooseLast(domain, lost);
            }
            return;
        }
        for (int i = from; left > 0 && i < all.size(); i++) {
            if (loss + harm(domain, i, left) + later <= least) {
                return;
            }
            DomainOutage more = lost.with(domain, all.get(i).value());
            exhausted |= group.work() - begun > BUDGET;
            choose(domain, i + 1, left - 1, more, group.loss(more, measure, failover));
        }
        if (domain + 1 < lose.length && loss + later > least) {
            choose(domain + 1, 0, lose[domain + 1], lost, loss);
        }
    }

    /** Looks at all members once, not once for each value. */
    private void chooseLast(int domain, DomainOutage lost) {
        for (Harm harm : group.losses(lost, domain, measure, failover)) {
            if (harm.units() > least) {
                keep(lost.with(domain, harm.value()), harm.units());
            }
        }
    }

    private void keep(DomainOutage lost, int loss) {
        if (loss > least) {
            least = loss;
            worst = lost;
        }
    }

    /** What the worst failure that was found takes. */
    int least() {
        return least;
    }

    /** No failure takes more. */
    int most() {
        return most;
    }

    /** The worst failure that was found. */
    DomainOutage lost() {
        return worst;
    }
}

package dev.holdfast.quorum;

import java.util.List;

/**
 * One member of a group, as far as it counts.
 *
 * @param votes what it adds to a quorum
 * @param data how many units of data it holds
 * @param serves how many of these count for a read or a write
 * @param leads 1 if it can lead; read where the group needs a leader
 * @param rack the number of its rack, {@link #UNKNOWN} when nobody knows it; read where the
 *     database chooses
 * @param runsAt the site where it is up, -1 when it is down
 * @param mayRunAt the sites where it may restart after a failure
 * @param serving what its volumes need to be attached
 * @param living what its data needs to be alive somewhere
 */
public record Unit(
        int votes,
        int data,
        int serves,
        int leads,
        int rack,
        int runsAt,
        int[] mayRunAt,
        SiteNeed[] serving,
        SiteNeed[] living) {
    /** The rack that nobody knows. */
    public static final int UNKNOWN = -1;

    /** A member whose data all serves. */
    public Unit(
            int votes,
            int data,
            int rack,
            int runsAt,
            int[] mayRunAt,
            SiteNeed[] serving,
            SiteNeed[] living) {
        this(votes, data, data, 0, rack, runsAt, mayRunAt, serving, living);
    }

    /** A member that is gone with its data. */
    public static Unit gone(int votes, int data, int rack) {
        return new Unit(votes, data, rack, -1, new int[0], SiteNeed.never(), SiteNeed.never());
    }

    /** A member that runs on a site and has its data only there. */
    public static Unit local(int votes, int data, int rack, int site) {
        SiteNeed[] there = {SiteNeed.of(site)};
        return new Unit(votes, data, rack, site, new int[0], there, there);
    }

    boolean isUp(DomainOutage lost) {
        return runsAt >= 0 && !lost.has(runsAt) && SiteNeed.allMet(serving, lost);
    }

    /** Whether it can restart on some site that is left. */
    boolean canRestart(DomainOutage lost) {
        return new SiteNeed(mayRunAt, 1).met(lost) && SiteNeed.allMet(serving, lost);
    }

    boolean lives(DomainOutage lost) {
        return SiteNeed.allMet(living, lost);
    }

    void describe(List<Integer> print) {
        print.addAll(List.of(votes, data, serves, leads, rack, runsAt, mayRunAt.length));
        for (int site : mayRunAt) {
            print.add(site);
        }
        for (SiteNeed[] needs : List.of(serving, living)) {
            print.add(needs.length);
            for (SiteNeed need : needs) {
                print.add(need.count());
                print.add(need.sites().length);
                for (int site : need.sites()) {
                    print.add(site);
                }
            }
        }
    }
}

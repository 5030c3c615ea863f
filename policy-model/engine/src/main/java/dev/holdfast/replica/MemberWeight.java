package dev.holdfast.replica;

import dev.holdfast.quorum.SiteNeed;
import dev.holdfast.quorum.Unit;

/**
 * What one member contributes to its replica group. An arbiter, for example, has a vote and no
 * data.
 *
 * @param votes its votes in the group's quorum
 * @param data how many copies of the group's data it holds
 * @param serves how many of these copies answer reads and writes
 * @param leads 1 if it may become the leader, else 0
 */
record MemberWeight(int votes, int data, int serves, int leads) {
    /**
     * Returns the weight of a member that a policy declares and no report describes. All its data
     * serves. {@code leads} is 0, since only a report can say that a group needs a leader.
     */
    static MemberWeight of(int votes, int data) {
        return new MemberWeight(votes, data, data, 0);
    }

    /**
     * Returns this weight as an input of the quorum arithmetic. A site is the index of a set of
     * nodes that fail together.
     *
     * @param rack the index of the member's rack
     * @param runsAt the site where it is up, or -1
     * @param mayRunAt the sites where it may restart
     * @param serving the sites whose copies its volumes need to be attached
     * @param living the sites whose copies its data needs to survive
     */
    Unit unit(int rack, int runsAt, int[] mayRunAt, SiteNeed[] serving, SiteNeed[] living) {
        return new Unit(votes, data, serves, leads, rack, runsAt, mayRunAt, serving, living);
    }

    /**
     * Returns the unit of this member after it is lost with its data: it runs nowhere, and no site
     * can serve it.
     */
    Unit gone(int rack) {
        return unit(rack, -1, new int[0], SiteNeed.never(), SiteNeed.never());
    }
}

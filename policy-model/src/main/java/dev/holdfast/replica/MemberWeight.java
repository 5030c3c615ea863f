package dev.holdfast.replica;

import dev.holdfast.quorum.SiteNeed;
import dev.holdfast.quorum.Unit;

/** What a member adds to one replica group. Each number means what it means in {@link Unit}. */
record MemberWeight(int votes, int data, int serves, int leads) {
    /** A member of a declared group: all its data serves. */
    static MemberWeight of(int votes, int data) {
        return new MemberWeight(votes, data, data, 0);
    }

    Unit unit(int rack, int runsAt, int[] mayRunAt, SiteNeed[] serving, SiteNeed[] living) {
        return new Unit(votes, data, serves, leads, rack, runsAt, mayRunAt, serving, living);
    }

    /** The member, gone with its data. */
    Unit gone(int rack) {
        return unit(rack, -1, new int[0], SiteNeed.never(), SiteNeed.never());
    }
}

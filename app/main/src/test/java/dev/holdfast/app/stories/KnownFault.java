package dev.holdfast.app.stories;

/**
 * The harmless faults that stories meet, and that are not mended. A story notes such a fault and
 * goes on, so it hides no other. {@link StoriesTest} fails once the seed of one no longer meets it.
 */
enum KnownFault {
    /**
     * Advice starts a waiting member whose replicated volume does not exist yet, and takes it for
     * granted that the copies will be in good places. The storage system chooses their nodes, and
     * with {@code dataLocality: Required} the member follows them. The goal may then still fail,
     * and the status says so.
     */
    ADVICE_BEFORE_THE_VOLUME(-11_888),

    /**
     * Advice starts a waiting member, and counts on its copy on a drained node. Longhorn calls that
     * copy healthy while the volume is detached, and lets it fail at the attachment. The goal may
     * then still fail, and the status says so.
     */
    ADVICE_WITH_A_STOPPED_COPY(-7877),

    /**
     * Advice counts a copy where it is, while the storage system moves it to a node that breaks the
     * goal. The advice must warn of that copy.
     */
    ADVICE_WHILE_A_COPY_MOVES(-1_000_781),

    /**
     * A refusal names two members that cannot leave a node, and advises an uncordon. That frees one
     * of them, while the other also needs a copy of its volume. The next refusal names only that
     * one.
     */
    UNCORDON_FOR_ONE_OF_TWO(-89_052),

    /**
     * A node has two members of a group that needs all its members, and one is down. The refusal
     * offers an exemption for the other, but an exemption never lets two members go at once. The
     * refusal stays.
     */
    EXEMPTION_FOR_ONE_OF_TWO(-9674);

    final long seed;

    KnownFault(long seed) {
        this.seed = seed;
    }
}

package dev.holdfast.app.stories;

/** A story has broken one of its promises. */
final class Harm extends AssertionError {
    private static final long serialVersionUID = 1;

    enum Promise {
        /**
         * Nothing that Holdfast allows takes a read or a write, but for an outage that it
         * announces.
         */
        SAFE,
        /**
         * A database is never down while the plain scheduler could start a member that brings it
         * back.
         */
        NO_HARM,
        /** In a whole cluster all members with a disk run, and one may go if the others suffice. */
        NOT_STUCK,
        /** A database that was scaled has the spec and the verdicts of one that was made so. */
        NO_MEMORY,
        /** A printed command makes no answer worse, and says so if it cannot be undone. */
        ADVICE_HELPS,
        /** The guard and the status say what the command line says, and a refusal has a way out. */
        ONE_ANSWER
    }

    final Promise promise;

    private Harm(Promise promise, String what) {
        super(promise + ": " + what);
        this.promise = promise;
    }

    static void unless(boolean kept, Promise promise, String format, Object... facts) {
        if (!kept) {
            throw new Harm(promise, format.formatted(facts));
        }
    }
}

package dev.holdfast.app.stories;

/** A story has broken one of its promises. */
final class Harm extends AssertionError {
    private static final long serialVersionUID = 1;

    /** Each is checked only where it could be broken, and some story must get there. */
    enum Promise {
        /**
         * A member that the guard lets go takes no read or write with it, but for an outage that is
         * announced.
         */
        SAFE_EVICTION,
        /** Nor does a scale-down that is not refused. */
        SAFE_SCALE_DOWN,
        /** Nor does an instance manager that the guard lets go. */
        SAFE_STORAGE_EVICTION,
        /** Nor do the copies on a node that may be drained. */
        SAFE_DRAIN,
        /** A node that may be replaced has no last write that exists nowhere else. */
        KEEPS_LAST_WRITE,
        /** Nodes with local disks may be replaced only if a disk that stays has the last write. */
        REPLACE_KEEPS_DATA,
        /**
         * A node that may be drained may also be replaced, if old and healthy members keep its
         * data.
         */
        SPARE_DISK_MAY_GO,
        /** A move deletes a member's local disk only if a disk that stays has the last write. */
        MOVE_KEEPS_DATA,
        /** An enforced member gets no node without the driver of its volume. */
        HAS_DRIVER,
        /** A member that requires it gets a node whose disk has the last write. */
        BESIDE_DATA,
        /**
         * Without a policy, the label Required allows only such nodes, and Preferred allows all.
         */
        LABEL_HOLDS,
        /** No member stays Pending because of the node affinity that admission wrote. */
        FOLLOWS_DATA,
        /** A pod's replacement may use the nodes that why or move has predicted, and no others. */
        SAME_NODES,
        /** A restart that is said to bring a pod home leads to such a node. */
        COMES_HOME,
        /**
         * A database is never down while the plain scheduler could start a member that brings it
         * back.
         */
        NO_HARM,
        /** In a whole cluster all members with a disk run. */
        ALL_RUN,
        /** In a whole cluster a member may go if the others suffice. */
        SPARE_MAY_GO,
        /**
         * A node whose pods may leave in turn and start elsewhere is drained, although they may not
         * go together.
         */
        EMPTIED,
        /** An operator may stop its database. */
        MAY_STOP,
        /** A database that was scaled has the spec and the verdicts of one that was made so. */
        NO_MEMORY,
        /** A generated policy goes with its database. */
        POLICY_GOES,
        /** A printed command makes no answer worse. */
        ADVICE_HELPS,
        /** Advice adds only pods that join the database. */
        ADVICE_ADDS_COPIES,
        /** Advice that deletes data says that this cannot be undone. */
        ADVICE_WARNS,
        /** The status says what the command line says. */
        ONE_STATUS,
        /** So does the guard. */
        ONE_ANSWER,
        /** A refusal has a way out. */
        WAY_OUT,
        /** A pod that only has the labels of the members changes no verdict and no mode. */
        BYSTANDER,
        /** No refusal of the guard ends because a request fails. */
        FAILED_READ,
        /** The command of a refusal ends that reason. */
        COMMAND_ENDS_REASON,
        /**
         * A database whose members are all stuck gets no yes, and a pod without a living copy no
         * node.
         */
        SEEN_FIRST,
        /** The goals hold that advice promises, once all its commands are typed. */
        ADVICE_HOLDS,
        /** A primary without failover may restart while its replicas are broken. */
        PRIMARY_RESTARTS,
        /**
         * When a change has ended on a healthy cluster with free capacity, each enforced goal that
         * held before still holds. A scale-down that the user asked for is exempt.
         */
        KEEPS_GOALS,
        /**
         * When the cluster has been whole for a while, no enforced database misses a goal that a
         * permitted move would meet.
         */
        RETURNS_TO_SAFETY,
        /** The moves that nobody asked for come to an end. */
        MOVES_END,
        /** None of them takes a read, a write or the primary with it. */
        MOVES_KEEP_QUORUM
    }

    final Promise promise;

    Harm(Promise promise, String what) {
        super(promise + ": " + what);
        this.promise = promise;
    }
}

package dev.holdfast.operations.drain;

import java.util.Optional;

/** Runs the user's command. */
interface NodeCommands {
    /** Starts it for a node, without waiting. */
    Started start(String node);

    /** The command of one node. */
    interface Started {
        /** Empty while it runs. */
        Optional<Ending> ending();

        /** Ends it, with the processes that it has started. */
        void kill();
    }

    /**
     * How a command ended.
     *
     * @param failure as a clause; empty when it ended well
     * @param interrupted by Ctrl-C or SIGTERM, so that nobody knows how far it came
     */
    record Ending(Optional<String> failure, boolean interrupted) {}
}

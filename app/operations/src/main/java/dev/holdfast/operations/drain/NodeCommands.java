package dev.holdfast.operations.drain;

import java.util.Optional;

/**
 * Starts the command that a user gave to {@code holdfast drain}, such as {@code ssh {} reboot},
 * once for each emptied node. Tests replace it with a simulation.
 */
interface NodeCommands {
    /** Starts the command for a node, and returns without waiting. */
    Started start(String node);

    /** The command of one node. */
    interface Started {
        /** Returns how the command ended, or empty while it runs. */
        Optional<Ending> ending();

        /** Ends the command and the processes that it has started. */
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

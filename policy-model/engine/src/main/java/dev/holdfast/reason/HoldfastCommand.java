package dev.holdfast.reason;

/** Holdfast's own commands that refusals, status and advice name, ready for a shell. */
public final class HoldfastCommand {
    private HoldfastCommand() {}

    /** Gives a member a better place. It asks before it deletes data. */
    public static String move(String namespace, String pod) {
        return ShellCommand.of("holdfast", "move", namespace + "/" + pod);
    }

    /** Says why a pod may or may not run on each node. */
    public static String why(String namespace, String pod) {
        return ShellCommand.of("holdfast", "why", namespace + "/" + pod);
    }

    /** Lets one parked member start. */
    public static String unpark(String namespace, String pod) {
        return ShellCommand.of("holdfast", "unpark", namespace + "/" + pod);
    }

    /** Returns the command that restarts one pod beside its copies. */
    public static String moveToCopies(String namespace, String pod) {
        return ShellCommand.of("holdfast", "move", "--to-copies", namespace + "/" + pod);
    }

    /** Returns the command that says what would make the databases of a namespace safer. */
    public static String advise(String namespace) {
        return ShellCommand.of("holdfast", "advise", "-n", namespace);
    }

    /** Returns the command that says what would make the pods of a namespace local. */
    public static String locality(String namespace) {
        return ShellCommand.of("holdfast", "locality", "-n", namespace);
    }
}

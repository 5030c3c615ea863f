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
}

package dev.holdfast.reporters.real;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adapts three real members of one database to {@link DiskTrial}. The methods that look at a member
 * ask the database itself, and not the reporter. The defaults suit a member that is one process,
 * with its data in a folder of its name.
 */
public interface Members extends AutoCloseable {
    /** Something that hinders a member until it ends. */
    interface Fault {
        Fault NONE = () -> {};

        /** Ends the fault. Other members may have died since it began. */
        void end() throws Exception;
    }

    /** Starts all members, and makes a place for the keys. */
    void start() throws Exception;

    Processes processes();

    /** The pods, all Ready. */
    Layout layout();

    PresetFacts preset();

    /** Whether the leader acknowledges a write that no follower has. */
    default boolean isAsynchronous() {
        return false;
    }

    /** Has the reporter ask the pods of a layout. */
    Asked ask(Layout pods);

    /** Whether a member takes the writes. */
    boolean leads(String pod) throws Exception;

    /** Whether a member passes the readiness probe of the usual chart. */
    boolean passesProbe(String pod) throws Exception;

    /** Writes keys, and returns only if the database has acknowledged them all. */
    void write(String leader, List<Integer> keys) throws Exception;

    /** Returns all keys that the database has. */
    Set<Integer> read(String leader) throws Exception;

    /** Keeps a follower from catching up, while it stays in the cluster and answers. */
    Fault lag(String pod, String leader) throws Exception;

    /** Keeps a follower from its leader. By default it answers nobody. */
    default Fault cutOff(String pod, String leader) throws Exception {
        processes().freeze(pod);
        return () -> processes().thaw(pod);
    }

    /** Prepares the leader's death, where the election would otherwise come too soon. */
    default Fault delayElection(String leader) throws Exception {
        return Fault.NONE;
    }

    /** Does what an administrator must do if the leader is gone for good and nobody is elected. */
    default void forceElection(String candidate) throws Exception {}

    /** Ends a member as a power cut does. */
    default void kill(String pod) throws Exception {
        processes().kill(pod);
    }

    /** Ends a member as an eviction does. */
    default void stop(String pod) throws Exception {
        processes().terminate(pod);
    }

    /** Deletes the data of a member that does not run. */
    default void wipe(String pod) throws Exception {
        processes().run("wipe", List.of("rm", "-rf", pod), Map.of());
    }

    /** Starts a member with its old data. */
    default void restart(String pod) throws Exception {
        processes().restart(pod);
    }

    /**
     * Starts a member without data.
     *
     * @return what keeps the member from resyncing, where the database allows that
     */
    default Fault startEmpty(String pod, String leader) throws Exception {
        restart(pod);
        return Fault.NONE;
    }

    /**
     * Does what an operator or the kubelet does to bring a started member into the cluster. It is
     * called for each member until all are healthy.
     */
    default void join(String pod) throws Exception {
        if (!processes().isRunning(pod)) {
            restart(pod);
        }
    }

    @Override
    void close();
}

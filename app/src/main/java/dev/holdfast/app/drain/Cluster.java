package dev.holdfast.app.drain;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A running cluster and its time. Safe for concurrent use. A call waits for an API server that is
 * away, and fails with {@link CommandFailed} when it stays away or refuses.
 */
interface Cluster {
    Instant now();

    /** Lets time pass. */
    void pause(Duration time) throws CommandFailed;

    /**
     * Reads all of it anew, for the engine.
     *
     * @param about the pods whose databases {@code --ask} asks
     */
    Questions look(Predicate<PodState> about) throws CommandFailed;

    /** The nodes by name as a watch has them: without a request, and perhaps behind. */
    Map<String, Node> nodes();

    /** The pods of a node as a watch has them. */
    List<Occupant> pods(String node);

    /** The pods of a workload as a watch has them. */
    List<Occupant> podsOf(String workload);

    /** Whether a watch has this pod, {@code namespace/name}, as Ready. */
    boolean isReady(String pod);

    /** A node as it is now. */
    Optional<Node> read(String node) throws CommandFailed;

    /** The pods of a node as they are now. */
    List<Occupant> readPods(String node) throws CommandFailed;

    /** When the kubelet last renewed its Lease; empty when that cannot be read. */
    Optional<String> heartbeat(String node) throws CommandFailed;

    /**
     * Changes the cordon and the marks of a node in one write, on condition that nobody has written
     * it since it was read. Otherwise {@code change} is asked again.
     *
     * @return the node after it; empty when there is none
     */
    Optional<Node> change(String node, UnaryOperator<Node> change) throws CommandFailed;

    /**
     * Asks the eviction API for this very pod.
     *
     * @return why it may not go now; empty when it goes or is gone
     */
    Optional<String> evict(Occupant pod) throws CommandFailed;
}

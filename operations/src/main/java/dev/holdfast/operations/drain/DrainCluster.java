package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A running cluster and its time. Calls about single nodes and pods are safe for concurrent use. A
 * call waits for an API server that is away, and fails with {@link CommandFailed} when it stays
 * away or refuses.
 */
interface DrainCluster {
    Instant now();

    /** Lets time pass. */
    void pause(Duration time) throws CommandFailed;

    /** The same, but only until the view has changed. */
    void awaitChange(Duration limit) throws CommandFailed;

    /** Reads again what an eviction rests on, and waits until the view has it. */
    void confirm(AffectedData affected) throws CommandFailed;

    /** The next {@link #look} lists all that it does not watch. */
    void expire();

    /**
     * Judges the view, once that is up to date and shows the drain's own writes.
     *
     * @param about the pods whose databases {@code --ask} asks
     */
    Questions look(Predicate<PodState> about) throws CommandFailed;

    /** The nodes by name as a watch has them: without a request, and perhaps behind. */
    Map<String, DrainNode> nodes();

    /** The watched view: without a request, and perhaps behind. */
    ClusterView view();

    default List<PodState> pods(String node) {
        return view().podsOn(node);
    }

    /** A node as it is now. */
    Optional<DrainNode> read(String node) throws CommandFailed;

    /** The pods of a node as they are now. */
    List<PodState> readPods(String node) throws CommandFailed;

    /** When the kubelet last renewed its Lease; empty when that cannot be read. */
    Optional<String> heartbeat(String node) throws CommandFailed;

    /** The same for those of some nodes that have one. */
    default Map<String, Instant> renewals(List<String> nodes) throws CommandFailed {
        return ParallelRequests.each(
                        nodes,
                        node -> heartbeat(node).map(time -> Map.entry(node, Instant.parse(time))))
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * Changes the cordon and the marks of a node in one write, on condition that nobody has written
     * it since it was read. Otherwise {@code change} is asked again.
     *
     * @return the node after it; empty when there is none
     */
    Optional<DrainNode> change(String node, UnaryOperator<DrainNode> change) throws CommandFailed;

    /**
     * Asks the eviction API for this very pod.
     *
     * @return why it may not go now; empty when it goes or is gone
     */
    Optional<String> evict(PodState pod) throws CommandFailed;
}

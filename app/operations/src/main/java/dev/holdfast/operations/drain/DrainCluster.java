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

/**
 * Everything that a drain does to a cluster, and its clock. Tests replace it with a simulation.
 * Only an {@link EvictionGate} evicts.
 *
 * <p>Calls about single nodes and pods are safe for concurrent use. A call waits for an API server
 * that is unavailable, and throws {@link CommandFailed} if it stays so or refuses the request.
 */
public interface DrainCluster extends EvictionGate.Signs, EvictionGate.Evictor {

    /** Sleeps. */
    void pause(Duration time) throws CommandFailed;

    /** Sleeps until the view has changed, but no longer than the limit. */
    void awaitChange(Duration limit) throws CommandFailed;

    /** Reads the given objects again from the API server, and waits until the view has them. */
    void confirm(AffectedData affected) throws CommandFailed;

    /** Makes the next {@link #look} list all resources again that are not watched. */
    void expire();

    /**
     * Returns questions about the cluster, once the view is up to date and shows the drain's own
     * writes.
     *
     * @param about the pods whose databases {@code --ask} asks
     */
    Questions look(Predicate<PodState> about) throws CommandFailed;

    /** Returns the nodes by name from the watch. This makes no request, and may lag behind. */
    Map<String, DrainNode> nodes();

    /** Returns the watched view. This makes no request, and may lag behind. */
    ClusterView view();

    default List<PodState> pods(String node) {
        return view().podsOn(node);
    }

    /** Reads a node from the API server. Empty if it does not exist. */
    Optional<DrainNode> read(String node) throws CommandFailed;

    /** Lists the pods of a node from the API server. */
    List<PodState> readPods(String node) throws CommandFailed;

    /** Returns when a node's kubelet last renewed its Lease, or empty if that cannot be read. */
    Optional<String> heartbeat(String node) throws CommandFailed;

    @Override
    default Optional<ClusterView> watched() {
        return Optional.of(view());
    }

    @Override
    default Map<String, Instant> renewals(List<String> nodes) throws CommandFailed {
        return KubeletLeases.renewals(nodes, this::heartbeat);
    }

    /**
     * Changes the cordon and the annotations of a node in one write. If somebody else has written
     * the node since it was read, {@code change} is applied again.
     *
     * @return the node after the write; empty if it does not exist
     */
    Optional<DrainNode> change(String node, UnaryOperator<DrainNode> change) throws CommandFailed;
}

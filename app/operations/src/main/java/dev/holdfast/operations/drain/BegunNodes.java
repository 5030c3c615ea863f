package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.storage.NodeHostPaths;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps {@code drain --replace} from being blocked by its own evictions. The successor of a pod
 * that it evicts may have left a hostPath there. But a drain accounts for a node's disks before it
 * begins with the node, so that doubt is settled, also when the same command is run again.
 */
final class BegunNodes {
    /** The drain's annotation and the cordon's taint get their times from different clocks. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    private BegunNodes() {}

    /** Returns a state in which the nodes that this command has begun have its own cordon. */
    static Questions withOwnCordons(
            Questions state, DrainOptions options, Collection<DrainNode> nodes) {
        if (!options.replaces()) {
            return state;
        }
        ClusterView view = state.situation().view();
        List<Change> changes =
                nodes.stream()
                        .filter(DrainNode::isInWave)
                        .flatMap(node ->
                                Stream.ofNullable(view.node(node.name()))
                                        .filter(seen ->
                                                isCovered(
                                                        seen, node.mark().orElseThrow(), options)))
                        .<Change>map(
                                seen -> new Change.NodePut(seen.cordonedAt(NodeState.OWN_CORDON)))
                        .toList();
        return changes.isEmpty() ? state : state.supposing(changes);
    }

    /**
     * Checks the nodes that a drain takes over in the middle of a wave. Another command may have
     * emptied them without accounting for their disks, and they count as begun from then on.
     */
    static void requireNoDataLeft(Questions state, DrainOptions options, List<String> nodes)
            throws CommandFailed {
        for (String node : options.replaces() ? nodes : List.<String>of()) {
            List<String> left = NodeHostPaths.mayHaveLeftData(state.databases().view(), node);
            if (!left.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.NO,
                        "data in the hostPaths of %s may still be on %s, which was cordoned for another command; copy what you need from that node, then give %s"
                                .formatted(
                                        Wording.names(left),
                                        node,
                                        ShellCommand.of("--trust", String.join(",", left))));
            }
        }
    }

    /** A cordon that is newer than the annotation is somebody else's: the node served meanwhile. */
    private static boolean isCovered(NodeState node, DrainAnnotation mark, DrainOptions options) {
        return !node.schedulable()
                && mark.work().equals(options.work())
                && node.cordonedSince() <= mark.at().plus(CLOCK_SKEW).getEpochSecond();
    }
}

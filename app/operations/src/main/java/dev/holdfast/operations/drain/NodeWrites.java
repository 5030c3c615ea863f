package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.drain.DrainAnnotation.Phase;
import dev.holdfast.view.NodeState.Drained;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Makes all changes of a drain to Node objects: the cordon, the annotation that records its
 * progress, and the annotations that keep evicted pods in the node's zone. It also tracks which
 * nodes are cordoned, so that a drain can always say so when it ends. It never lifts somebody
 * else's cordon.
 */
final class NodeWrites {
    private final DrainCluster cluster;
    private final DrainOptions options;
    private final Set<String> ours = new ConcurrentSkipListSet<>();
    private final Set<String> others = new ConcurrentSkipListSet<>();

    private volatile boolean frozen;

    NodeWrites(DrainCluster cluster, DrainOptions options) {
        this.cluster = cluster;
        this.options = options;
    }

    /** Refuses all further steps. The process is ending, and its last message must stay true. */
    void freeze() {
        frozen = true;
    }

    /** Records the nodes that earlier drains have left cordoned. */
    void survey() {
        cluster.nodes().values().stream().filter(DrainNode::isInWave).forEach(this::note);
    }

    /** The nodes that a drain has cordoned and not uncordoned, sorted. */
    List<String> cordoned() {
        return ours.stream().filter(cluster.nodes()::containsKey).toList();
    }

    /** The nodes of this drain that somebody else has cordoned, sorted. */
    List<String> cordonedByOthers() {
        return others.stream().filter(cluster.nodes()::containsKey).toList();
    }

    /**
     * Cordons a node and annotates it.
     *
     * @param members the pods that are to stay in its zone and rack while it is down
     */
    Optional<DrainNode> begin(String name, List<String> members) throws CommandFailed {
        // If the answer is lost, the node may be cordoned all the same.
        ours.add(name);
        return change(
                name,
                node -> {
                    boolean tried =
                            node.isInWave() && !node.serves() && node.mark().orElseThrow().tried();
                    boolean cordons = !node.unschedulable() || node.hasOurCordon();
                    DrainAnnotation mark =
                            new DrainAnnotation(
                                    options.work(),
                                    Phase.Evicting,
                                    cluster.now(),
                                    cordons,
                                    tried,
                                    node.life());
                    Stream<String> held =
                            node.isInWave() ? node.hold().members().stream() : Stream.empty();
                    return node.with(
                            true,
                            Optional.of(mark),
                            hold(Stream.concat(held, members.stream()).distinct().toList()));
                });
    }

    /**
     * Records that the node's command is about to start, unless somebody has uncordoned the node.
     */
    Optional<DrainNode> running(String name) throws CommandFailed {
        return marked(
                name,
                (node, mark) ->
                        node.unschedulable()
                                ? new DrainAnnotation(
                                        mark.work(),
                                        Phase.Running,
                                        cluster.now(),
                                        mark.cordoned(),
                                        true,
                                        node.life())
                                : mark);
    }

    /**
     * Records a node's next phase. A new node with the name of an old one has no annotation, and
     * gets none.
     */
    Optional<DrainNode> enter(String name, Phase phase) throws CommandFailed {
        return marked(name, (_, mark) -> mark.in(phase, cluster.now()));
    }

    private Optional<DrainNode> marked(
            String name, BiFunction<DrainNode, DrainAnnotation, DrainAnnotation> next)
            throws CommandFailed {
        return change(
                name,
                node ->
                        node.with(
                                node.unschedulable(),
                                node.mark().map(mark -> next.apply(node, mark)),
                                hold(node.hold().members())));
    }

    /** Marks a node as done, and uncordons it if the cordon is the drain's. */
    Optional<DrainNode> finish(String name) throws CommandFailed {
        return change(
                name,
                node -> {
                    DrainAnnotation done =
                            new DrainAnnotation(
                                    options.work(),
                                    Phase.Done,
                                    cluster.now(),
                                    false,
                                    true,
                                    node.life());
                    return node.with(
                            staysCordoned(node), Optional.of(done), hold(node.hold().members()));
                });
    }

    /**
     * Restores a node whose command never ran. Its evicted pods stay held in its zone, where the
     * node takes them again.
     */
    Optional<DrainNode> putBack(String name) throws CommandFailed {
        return change(name, node -> node.with(staysCordoned(node), Optional.empty(), node.hold()));
    }

    private static boolean staysCordoned(DrainNode node) {
        return node.unschedulable() && !node.hasOurCordon();
    }

    /** Sets which pods are to stay in the zone and the rack of a node. */
    Optional<DrainNode> hold(String name, List<String> members) throws CommandFailed {
        return cluster.change(
                name, node -> node.with(node.unschedulable(), node.mark(), hold(members)));
    }

    /**
     * Returns a hold that expires after the timeout, so that no pod waits for a drain that was
     * abandoned.
     */
    private Drained hold(List<String> members) {
        return members.isEmpty()
                ? Drained.NOBODY
                : new Drained(members, cluster.now().plus(options.timeout()).getEpochSecond());
    }

    /** Removes the annotations of a node that is done. */
    Optional<DrainNode> clear(String name) throws CommandFailed {
        return cluster.change(
                name,
                node ->
                        node.isInWave()
                                ? node
                                : node.with(
                                        node.unschedulable(), Optional.empty(), Drained.NOBODY));
    }

    private Optional<DrainNode> change(String name, UnaryOperator<DrainNode> change)
            throws CommandFailed {
        if (frozen) {
            throw new CommandFailed(ExitCode.NO, "the drain was interrupted");
        }
        Optional<DrainNode> after = cluster.change(name, change);
        after.ifPresentOrElse(this::note, () -> ours.remove(name));
        return after;
    }

    private void note(DrainNode node) {
        ours.remove(node.name());
        others.remove(node.name());
        if (node.unschedulable()) {
            (node.hasOurCordon() ? ours : others).add(node.name());
        }
    }

    /**
     * Returns the last lines of a drain that has stopped: which nodes are still cordoned, and how
     * to go on.
     */
    List<String> farewell() {
        List<String> lines = new ArrayList<>();
        List<String> byDrain = cordoned();
        List<String> byOthers = cordonedByOthers();
        lines.add(
                byDrain.isEmpty()
                        ? "No node is still cordoned by the drain."
                        : "Still cordoned: " + String.join(", ", byDrain));
        if (!byOthers.isEmpty()) {
            lines.add("Cordoned by somebody else: " + String.join(", ", byOthers));
        }
        lines.add(
                "To go on, run the same command again%s. It skips the nodes that are done."
                        .formatted(
                                options.has(DrainOptions.Flag.START_OVER)
                                        ? ", without --start-over"
                                        : ""));
        return lines;
    }
}

package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.drain.DrainAnnotation.Phase;
import dev.holdfast.view.NodeState.Drained;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Every write of a drain to a node, and which nodes are cordoned after them. */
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

    /** Begins no further step: the process ends, and its last message has to stay true. */
    void freeze() {
        frozen = true;
    }

    /** Takes note of what earlier drains have left. */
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
     * Cordons and marks a node.
     *
     * @param members those that are to wait for its zone and rack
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

    /** Says that the command is about to start, unless somebody has uncordoned the node. */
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

    /** A node that has taken the name of another has no mark, and gets none. */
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
     * Leaves a node as it was found. Its members keep waiting for its zone, which now takes them.
     */
    Optional<DrainNode> putBack(String name) throws CommandFailed {
        return change(name, node -> node.with(staysCordoned(node), Optional.empty(), node.hold()));
    }

    private static boolean staysCordoned(DrainNode node) {
        return node.unschedulable() && !node.hasOurCordon();
    }

    /** Lets only these members wait for the zone and the rack of a node. */
    Optional<DrainNode> hold(String name, List<String> members) throws CommandFailed {
        return cluster.change(
                name, node -> node.with(node.unschedulable(), node.mark(), hold(members)));
    }

    /** It ends by itself, so that no member waits for a drain that was abandoned. */
    private Drained hold(List<String> members) {
        return members.isEmpty()
                ? Drained.NOBODY
                : new Drained(members, cluster.now().plus(options.timeout()).getEpochSecond());
    }

    /** Removes the marks of a node that is done. */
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
}

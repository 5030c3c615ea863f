package dev.holdfast.operations.drain;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The progress of one node through a {@link Wave}, from the eviction of its pods to its uncordon.
 * It is mutable, and lives only in memory; {@link DrainAnnotation} is what survives a crash.
 */
final class NodeStep {
    /**
     * Limits how often new pods on the node are evicted. A pod that tolerates the cordon can come
     * back after each eviction.
     */
    private static final int MAX_EVICTION_ROUNDS = 3;

    /** Detaching takes seconds. If the node goes down first, Kubernetes waits six minutes. */
    private static final Duration MAX_DETACH_WAIT = Duration.ofMinutes(2);

    /** The stages of a node, in their order. */
    enum Stage {
        EVICTING,
        /**
         * The node waits for its turn under {@code --parallel}, or for the last check that its
         * command is safe.
         */
        EMPTY,
        RUNNING,
        RETURNING,
        BACK,
        /** Uncordoned, gone, or given up. */
        OVER
    }

    final String name;

    /** The node as the drain last wrote it. */
    DrainNode node;

    Stage stage = Stage.EVICTING;
    Instant since;
    Instant nextEviction = Instant.MIN;

    /** Why the node cannot go on; empty while it does. */
    Optional<String> obstacle = Optional.empty();

    /** The uids of the pods whose eviction was accepted. */
    final Set<String> evicted = new HashSet<>();

    Optional<NodeCommands.Started> command = Optional.empty();
    Optional<NodeReturn> comeback = Optional.empty();

    private final DrainContext context;
    private final Set<String> toEvict = new HashSet<>();

    /** When its last pod went; empty once nothing is to be detached any more. */
    private Optional<Instant> emptiedAt = Optional.empty();

    private Optional<Instant> notReadyAt = Optional.empty();
    private int round = 1;
    private int evictedBeforeRound;

    NodeStep(DrainContext context, DrainNode node) {
        this.context = context;
        this.name = node.name();
        this.node = node;
        this.since = context.cluster().now();
    }

    void enter(Stage next) {
        stage = next;
        since = context.cluster().now();
        obstacle = Optional.empty();
    }

    /** Records that the node's pods are gone. */
    void markEmpty() {
        enter(Stage.EMPTY);
        emptiedAt = Optional.of(since).filter(_ -> !context.options().command().isEmpty());
    }

    /**
     * Whether the volumes of the evicted pods have left the node, or were waited for long enough.
     */
    boolean isDetached() {
        DrainNode now = context.cluster().nodes().getOrDefault(name, node);
        int kept =
                context.cluster().pods(name).stream()
                        .mapToInt(pod -> pod.finished() ? 0 : pod.claims().size())
                        .sum();
        if (emptiedAt.isEmpty() || !now.ready() || now.attached() <= kept) {
            return true;
        }
        Duration limit = Collections.min(List.of(MAX_DETACH_WAIT, context.options().timeout()));
        if (context.isOver(emptiedAt.get(), limit)) {
            emptiedAt = Optional.empty();
            context.progress()
                    .about(
                            Event.note,
                            List.of(name),
                            "Going on although volumes are still attached to %s");
            return true;
        }
        if (context.isOver(emptiedAt.get(), Wave.QUIET)) {
            context.progress()
                    .waiting(
                            List.of(name),
                            "Waiting for the volumes of " + name + " to be detached",
                            emptiedAt.get().plus(limit));
        }
        return false;
    }

    /**
     * Returns whether the node has been NotReady for a while and is to be replaced. No kubelet will
     * end its pods, so the drain does not wait for them.
     */
    boolean isDeadAndReplaced() {
        boolean ready = context.cluster().nodes().getOrDefault(name, node).ready();
        notReadyAt =
                ready
                        ? Optional.empty()
                        : notReadyAt.or(() -> Optional.of(context.cluster().now()));
        return context.options().replaces()
                && notReadyAt.filter(time -> context.isOver(time, context.grace())).isPresent();
    }

    /** Records that the node's command has succeeded. */
    void returns() {
        DrainOptions options = context.options();
        comeback =
                Optional.of(
                        new NodeReturn(context.cluster(), options, node, options.timeToGoDown()));
        enter(Stage.RETURNING);
    }

    /**
     * Returns those of the node's pods that must be gone before its command runs. Pods that keep
     * coming back after evictions are left out.
     */
    List<PodState> leaving(List<PodState> pods) {
        List<String> uids =
                pods.stream()
                        .filter(pod -> !DrainedPods.staysOnNode(pod))
                        .map(PodState::uid)
                        .toList();
        if (!toEvict.containsAll(uids) && evicted.size() > evictedBeforeRound) {
            evictedBeforeRound = evicted.size();
            round++;
        }
        if (round <= MAX_EVICTION_ROUNDS) {
            toEvict.addAll(uids);
        }
        return pods.stream().filter(pod -> toEvict.contains(pod.uid())).toList();
    }
}

package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.status.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Watches whether a node is back after the user's command. A command such as {@code ssh {} reboot}
 * often ends before the node goes down, so a node that is still Ready is not back yet.
 *
 * <p>A node is back once it has a new bootID, or was NotReady and is Ready again. A node that stays
 * up is back only if the user has given {@code --restart-wait}, or the command can restart nothing.
 */
final class NodeReturn {
    /** By then Kubernetes has marked a node NotReady whose kubelet is silent. */
    static final Duration SILENCE = Duration.ofSeconds(60);

    /** What to do after a node that stayed up has stopped the drain. */
    static final List<String> IF_NOT_RESTARTED =
            List.of(
                    "If your command only schedules the reboot, add --restart-wait with more than that delay, such as --restart-wait 10m.",
                    "If your command restarts nothing, add --restart-wait 0s.");

    /** Kubelets renew their Leases every ten seconds. */
    private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

    /** Where a node is on its way back. */
    enum State {
        RESTARTED,
        /** It has not gone down in the time allowed, and its kubelet still renews its Lease. */
        STAYED_UP,
        /** It is gone, as {@code --replace} expects. */
        REPLACED,
        STILL_UP,
        DOWN,
        MISSING
    }

    private final DrainCluster cluster;
    private final DrainOptions options;
    private final String name;
    private final DrainNode.Life before;
    private final Instant ended;
    private final Optional<Duration> timeToGoDown;
    private final int outagesAtStart;
    private final int outagesAtEnd;
    private boolean seenDown;
    private Optional<String> heartbeat = Optional.empty();
    private Optional<Instant> firstRead = Optional.empty();
    private Instant nextRead = Instant.MIN;

    /**
     * Starts to watch a node whose command has just ended.
     *
     * @param started the node when its command was started
     * @param timeToGoDown see {@link DrainOptions#timeToGoDown}
     */
    NodeReturn(
            DrainCluster cluster,
            DrainOptions options,
            DrainNode started,
            Optional<Duration> timeToGoDown) {
        this.timeToGoDown = timeToGoDown;
        this.cluster = cluster;
        this.options = options;
        this.name = started.name();
        this.before = started.mark().map(DrainAnnotation::before).orElse(started.life());
        this.ended = cluster.now();
        this.outagesAtStart = started.outages();
        this.outagesAtEnd = cluster.nodes().getOrDefault(name, started).outages();
    }

    /** Returns whether a node's object shows that it has rebooted or was recreated. */
    static boolean wentDown(DrainNode.Life before, DrainNode now) {
        DrainNode.Life life = now.life();
        // With the same bootID only the kubelet or its network was away.
        boolean hasBootId = !before.boot().isEmpty() && !life.boot().isEmpty();
        boolean restarted =
                hasBootId
                        ? !life.boot().equals(before.boot())
                        : !life.readySince().equals(before.readySince());
        return restarted || !life.uid().equals(before.uid());
    }

    State state() throws CommandFailed {
        State watched = of(Optional.ofNullable(cluster.nodes().get(name)));
        if (watched == State.STAYED_UP && !isAlive()) {
            return State.STILL_UP;
        }
        return switch (watched) {
            case RESTARTED, STAYED_UP, REPLACED -> of(cluster.read(name));
            case STILL_UP, DOWN, MISSING -> watched;
        };
    }

    /** Derives the state from the Node, which is empty if it was deleted. */
    private State of(Optional<DrainNode> found) {
        if (found.isEmpty()) {
            return options.replaces() ? State.REPLACED : State.MISSING;
        }
        DrainNode node = found.get();
        if (!node.ready()) {
            seenDown = true;
            return State.DOWN;
        }
        int outages = before.boot().isEmpty() ? outagesAtStart : outagesAtEnd;
        if (seenDown || node.outages() > outages || wentDown(before, node)) {
            return State.RESTARTED;
        }
        return timeToGoDown.isEmpty() || cluster.now().isBefore(ended.plus(timeToGoDown.get()))
                ? State.STILL_UP
                : State.STAYED_UP;
    }

    /**
     * Returns whether the kubelet still renews its Lease. A node that has just gone down stays
     * Ready for most of a minute.
     */
    private boolean isAlive() throws CommandFailed {
        Instant now = cluster.now();
        if (options.restartWait().isZero()) {
            return true;
        }
        if (now.isBefore(nextRead)) {
            return false;
        }
        if (firstRead.isEmpty()) {
            heartbeat = cluster.heartbeat(name);
            // After the answer: the API server itself may have been away.
            firstRead = Optional.of(cluster.now());
        }
        nextRead = now.plus(BETWEEN_READS);
        return heartbeat.isEmpty()
                || !heartbeat.equals(cluster.heartbeat(name))
                || now.isAfter(firstRead.get().plus(SILENCE));
    }

    /** Returns a clause that says why a node is not back, or empty if it is. */
    static Optional<String> lacks(State state) {
        return switch (state) {
            case RESTARTED, STAYED_UP, REPLACED -> Optional.empty();
            case STILL_UP -> Optional.of("has not gone down");
            case DOWN -> Optional.of("is not Ready");
            case MISSING -> Optional.of("is deleted, and --replace is not given");
        };
    }

    /** Prints the state of some nodes, and when the wait for the first of them ends. */
    static void tell(DrainContext context, State state, List<String> nodes, Instant deadline) {
        DrainProgress progress = context.progress();
        String names = Wording.names(nodes);
        switch (state) {
            case RESTARTED -> progress.about(Event.back, nodes, "Back after a restart: %s");
            case REPLACED -> progress.about(Event.back, nodes, "Gone: %s");
            case STAYED_UP ->
                    progress.about(Event.back, nodes, "Ready, and no restart was seen: %s");
            case STILL_UP -> progress.waiting(nodes, stillUp(context.options(), names), deadline);
            case DOWN -> progress.waiting(nodes, "Waiting for " + names + " to be Ready", deadline);
            case MISSING ->
                    progress.waiting(
                            nodes,
                            "Waiting for "
                                    + names
                                    + " to register again. If the command replaces nodes, press Ctrl-C and add --replace --resume",
                            deadline);
        }
    }

    private static String stillUp(DrainOptions options, String names) {
        if (options.command().isEmpty()) {
            return "Waiting for somebody to "
                    + (options.replaces() ? "replace " : "restart ")
                    + names;
        }
        return "Waiting up to %s for %s to go down, because a command may end before its node does. If yours takes no node down, or waits for it itself, press Ctrl-C and add --restart-wait 0s"
                .formatted(
                        DrainProgress.text(options.timeToGoDown().orElse(options.timeout())),
                        names);
    }
}

package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainAnnotation.Phase;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.status.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The waits around a wave for things that Node objects do not show at once: a reboot that an
 * earlier drain has started, pod statuses that are stale after a quick reboot, and replacement
 * nodes. Each wait has a limit, and none fails the drain.
 */
final class NodeWaits {
    private static final Duration KUBELET_REPORTS_WITHIN = Duration.ofSeconds(10);

    private final DrainContext context;
    private final DrainCluster cluster;
    private final DrainOptions options;
    private final DrainProgress progress;

    NodeWaits(DrainContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.options = context.options();
        this.progress = context.progress();
    }

    /**
     * Waits to see whether the command of an earlier drain takes down a node that is still Ready.
     * The command must not run twice, and no other node may be drained on the assumption that this
     * one is up.
     */
    void awaitEarlierCommands(List<DrainNode> nodes) throws CommandFailed {
        Map<String, NodeReturn> unsure = new TreeMap<>();
        for (DrainNode node : nodes) {
            node.mark()
                    .map(this::timeToGoDown)
                    .filter(Duration::isPositive)
                    .ifPresent(time ->
                            unsure.put(
                                    node.name(),
                                    new NodeReturn(cluster, options, node, Optional.of(time))));
        }
        while (true) {
            for (String each : new ArrayList<>(unsure.keySet())) {
                if (Objects.requireNonNull(unsure.get(each)).state() != NodeReturn.State.STILL_UP) {
                    unsure.remove(each);
                }
            }
            if (unsure.isEmpty()) {
                return;
            }
            List<String> names = List.copyOf(unsure.keySet());
            progress.waiting(
                    names,
                    "Waiting to see whether the command of an earlier drain takes "
                            + Wording.names(names)
                            + " down");
            cluster.awaitChange(DrainContext.TICK);
        }
    }

    private Duration timeToGoDown(DrainAnnotation mark) {
        Duration age = context.since(mark.at());
        if (mark.phase() == Phase.Running && age.compareTo(DrainHistory.ABANDONED) < 0) {
            return Collections.min(List.of(KUBELET_REPORTS_WITHIN, options.restartWait()));
        }
        return mark.phase() == Phase.Returning
                ? Collections.min(List.of(options.restartWait().minus(age), options.restartWait()))
                : Duration.ZERO;
    }

    /**
     * Waits for fresh pod statuses. After a quick reboot, a pod that was not evicted, such as etcd,
     * still has its old status Ready.
     */
    void awaitStatus(Questions before, List<String> nodes) throws CommandFailed {
        if (!options.command().isEmpty() && WaveApproval.keepsMember(before, Set.copyOf(nodes))) {
            progress.waiting(
                    nodes,
                    "Waiting "
                            + DrainProgress.text(KUBELET_REPORTS_WITHIN)
                            + " for the status of the members that stayed on their nodes");
            cluster.pause(KUBELET_REPORTS_WITHIN);
        }
    }

    /**
     * Counts the schedulable nodes of each zone. The watch may not show the drain's own uncordon
     * yet.
     */
    Map<String, Long> openNodes() {
        return cluster.nodes().values().stream()
                .filter(node -> node.serves() || (node.ready() && node.hasOurCordon()))
                .collect(Collectors.groupingBy(DrainNode::zone, Collectors.counting()));
    }

    /**
     * Waits until each zone has as many nodes as before, or {@code --restart-wait} is over. An
     * autoscaler adds a node only if pods need one.
     */
    void awaitReplacements(Map<String, Long> before) throws CommandFailed {
        Instant since = cluster.now();
        while (true) {
            Map<String, Long> now = openNodes();
            if (before.entrySet().stream()
                    .allMatch(zone -> now.getOrDefault(zone.getKey(), 0L) >= zone.getValue())) {
                return;
            }
            if (context.isOver(since, options.restartWait())) {
                progress.say(
                        Event.note, List.of(), "Going on with fewer nodes than before the wave");
                return;
            }
            progress.waiting(
                    List.of(),
                    "Waiting up to "
                            + DrainProgress.text(options.restartWait())
                            + " for new nodes");
            cluster.awaitChange(DrainContext.TICK);
        }
    }
}
